package api_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// An error names all invalid fields at once, without Go terminology.
func TestBody_Errors(t *testing.T) {
	s := newTestServer(t)
	_, ann := s.call("POST", "/api/tables", "", with(core7Options, "name", "Ann"))
	table := "/api/tables/" + ann["table"].(string)
	s.call("POST", table+"/matches", ann["token"].(string), nil)
	for _, c := range []struct {
		path, body string
		want       []string
	}{
		{"/api/tables", `{"game":"core7","limit":"x","pause":-1,"public":1,"level":"god","name":7,"more":1}`, []string{
			"limit: expected an integer from 0 to 3600", "pause: expected an integer from 0 to 10000", "public: expected true or false", "level: expected random, easy", "name: expected a string", `"more": unknown field`,
		}},
		{"/api/tables", `{"game":"core7","limit":1.5}`, []string{"limit: expected an integer"}},
		{"/api/tables", `{"game":"core7","rules":5}`, []string{"rules", "an object is expected"}},
		{"/api/tables", `{"game":"president","rules":{"players":9,"rounds":1,"revolution":true,"leader":"last"}}`, []string{"players", "from 3 to 6"}},
		{table + "/actions", `{"match":1,"made":0,"action":[]}`, []string{"action", "an object is expected"}},
		{table + "/actions", `{}`, []string{"match: missing field", "made: missing field", "action: missing field"}},
		{table + "/actions", `{"match":true,"made":"1","action":null}`, []string{"match: expected an integer", "made: expected an integer", "action: missing field"}},
		{table + "/seats", `{"name":"\u200b"}`, []string{"name: expected 1 to 20 visible characters"}},
		{table + "/seats", `{"name":"\u3164\u00a0\u2800"}`, []string{"name: "}},
		{table + "/seats", `{"seat":"first"}`, []string{"name: ", "seat: expected an integer"}},
		{table + "/seats", `{"name":"Ben"} x`, []string{"data after the end"}},
		{table + "/seats", `{"name":"Ben"}}`, []string{"data after the end"}},
		{table + "/seats", `{"name":"Ben"}]`, []string{"data after the end"}},
		{table + "/seats", `{"name":"Ben","name":"Eve"}`, []string{"name", "duplicate field"}},
		{table + "/seats", `{"name":"Ben","Name":"Eve"}`, []string{"name", "duplicate field"}},
		{table + "/seats", `["Ben"]`, []string{"an object is expected"}},
		{table + "/seats", `{"name":"Be`, []string{"line 1, column"}},
		{table + "/seats", ``, []string{"line 1, column 1"}},
	} {
		status, reply := s.call("POST", c.path, ann["token"].(string), c.body)
		require.Equal(t, 400, status, c.body)
		field, _ := reply["member"].(string) // engine errors name the field separately
		for _, want := range c.want {
			require.Contains(t, field+": "+reply["message"].(string), want, c.body)
		}
		require.NotRegexp(t, "json:|struct|Go |int64", reply["message"])
	}
	_, l := s.call("GET", table, "", nil)
	require.Equal(t, false, l["seats"].([]any)[1].(object)["person"])
}

// Unambiguous variations of a body are accepted.
func TestBody_Lenient(t *testing.T) {
	s := newTestServer(t)
	_, ann := s.call("POST", "/api/tables", "", `{"Game":"core7","Name":"Ann","limit":6e1,"pause":null}`)
	table, token := "/api/tables/"+ann["table"].(string), ann["token"].(string)
	status, _ := s.call("POST", table+"/seats", "", "\ufeff"+`{"name":"Ben","seat":1.0}`)
	require.Equal(t, 200, status)
	s.call("POST", table+"/matches", token, nil)
	choose := `{"match":1.0,"made":0.0,"action":{"type":"choose","seat":0.0,"hand":["red","red","green","green","blue","blue","gray"]}}`
	for _, repeated := range []bool{false, true} {
		status, reply := s.call("POST", table+"/actions", token, choose)
		require.Equal(t, 200, status, "%v", reply)
		_, l := s.call("GET", table, token, nil)
		require.Equal(t, repeated, reply["repeated"])
		require.Equal(t, l["observed"], reply["observed"], "the count includes the action")
	}
}

// Unknown paths and methods get JSON errors too.
func TestUnknownRoutes(t *testing.T) {
	s := newTestServer(t)
	allowed := map[string]string{"/api/tables": "GET, HEAD, POST", "/api/openapi.json": "GET, HEAD", "/healthz": "GET, HEAD"}
	for request, want := range map[string]string{
		"GET /api/": "no_such_path", "GET /api/chairs": "no_such_path", "POST /api/tables/a/b/c": "no_such_path",
		"PATCH /api/tables": "no_such_method", "DELETE /api/openapi.json": "no_such_method", "POST /healthz": "no_such_method",
	} {
		method, path, _ := strings.Cut(request, " ")
		r, err := http.NewRequest(method, s.url+path, nil)
		require.NoError(t, err)
		response, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		reply := s.decode(response, "openapi.json#/components/schemas/Failure")
		require.Equal(t, want, reply["code"], request)
		require.Equal(t, "application/json", response.Header.Get("Content-Type"))
		require.Equal(t, allowed[path], response.Header.Get("Allow"), request)
	}
}
