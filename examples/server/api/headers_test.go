package api_test

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/api"
	"github.com/cardverse/rules/examples/server/house"
)

// serve runs the handler to completion on a request with the given Authorization fields.
func (s *testServer) serve(method, path string, authorization ...string) *httptest.ResponseRecorder {
	ctx, cancel := context.WithTimeout(s.Context(), time.Minute)
	defer cancel()
	r, w := httptest.NewRequestWithContext(ctx, method, path, nil), httptest.NewRecorder()
	r.Header["Authorization"] = authorization
	api.New(ctx, s.house, slog.New(slog.DiscardHandler)).ServeHTTP(w, r)
	require.NoError(s, ctx.Err())
	return w
}

func TestAuthorization(t *testing.T) {
	s := newTestServer(t)
	table, token := s.open()
	for fields, want := range map[string]int{
		"Bearer $": 200, "bearer $": 200, "BEARER   $": 200, "$": 200, "Bearer $\nbearer $": 200, "Basic YTpi\nBearer $": 200,
		"": 403, "Bearer": 403, "Bearer$": 403, "Basic $": 403, "Bearer $ x": 403, "Bearer $, Bearer x": 403,
		"Bearer $\nBearer x": 400, "Bearer x\nBearer $": 400,
	} {
		w := s.serve("PUT", "/api/tables/"+table+"/seats", strings.Split(strings.ReplaceAll(fields, "$", token), "\n")...)
		require.Equal(t, want, w.Code, fields)
		require.NotContains(t, w.Body.String(), token)
	}
}

func TestIdempotencyKey(t *testing.T) {
	s := newTestServer(t)
	// post sends a request with each spelling of one key.
	post := func(path, token string, body any) object {
		status, first := s.call("POST", path, token, body, `0123456789abcde\`)
		require.Equal(t, 200, status, first)
		for _, key := range []string{`"0123456789abcde\\"`, `"0123456789abcde\\";a=1`} {
			_, again := s.call("POST", path, token, body, key)
			require.Equal(t, first, again)
		}
		return first
	}
	ann := post("/api/tables", "", with(core7Options, "name", "Ann"))
	table := "/api/tables/" + ann["table"].(string)
	ben := post(table+"/seats", "", object{"name": "Ben"})
	require.NotEqual(t, ann["token"], ben["token"])
	post(table+"/matches", ben["token"].(string), nil)
	_, reply := s.call("POST", table+"/matches", ben["token"].(string), nil, house.NewToken())
	require.Equal(t, "started", reply["code"])

	for path, body := range map[string]object{"/api/tables": with(core7Options, "name", "Eve"), table + "/seats": {"name": "Eve"}} {
		status, reply := s.call("POST", path, "", body, `0123456789abcde\`)
		require.Equal(t, 422, status, path)
		require.Equal(t, "key_reused", reply["code"])
		require.NotContains(t, reply["message"], "0123")
	}
}

func TestIdempotencyKey_Syntax(t *testing.T) {
	s := newTestServer(t)
	const short = "0123456789abcde"
	longest := strings.Repeat("$", 255/len(short))
	for fields, want := range map[string]int{
		`$f`: 200, `$+/=`: 200, `"$, \""`: 200, longest: 200, `"` + longest + `"`: 200,
		``: 400, `""`: 400, `$`: 400, `"$"`: 400, longest + "x": 400, `"$f`: 400, `"$f"x`: 400, `"$\n"`: 400, `"$é"`: 400,
		`$ f`: 400, `$f,$f`: 400, `"$f", "$f"`: 400, "$f\n$f": 400,
	} {
		status, reply := s.call("POST", "/api/tables", "", with(core7Options, "name", "Ann"), strings.Split(strings.ReplaceAll(fields, "$", short), "\n")...)
		require.Equal(t, want, status, fields)
		if want == 400 {
			require.Contains(t, reply["message"], "16 to 255")
			require.NotContains(t, reply["message"], short)
		}
	}
}
