package api_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Whoever sends something wrong learns which members are at fault, all at once, and in no words of Go.
func TestFaults(t *testing.T) {
	d := newDoor(t)
	_, ann := d.ask("POST", "/api/tables", "", with(duel, "name", "Ann"))
	table := "/api/tables/" + ann["table"].(string)
	d.ask("POST", table+"/matches", ann["token"].(string), nil)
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
		status, answer := d.ask("POST", c.path, ann["token"].(string), c.body)
		require.Equal(t, 400, status, c.body)
		member, _ := answer["member"].(string) // which the engine names beside its message
		for _, want := range c.want {
			require.Contains(t, member+": "+answer["message"].(string), want, c.body)
		}
		require.NotRegexp(t, "json:|struct|Go |int64", answer["message"])
	}
	_, l := d.ask("GET", table, "", nil)
	require.Equal(t, false, l["seats"].([]any)[1].(object)["person"])
}

// What can mean one thing only is read as that.
func TestGenerous(t *testing.T) {
	d := newDoor(t)
	_, ann := d.ask("POST", "/api/tables", "", `{"Game":"core7","Name":"Ann","limit":6e1,"pause":null}`)
	table, token := "/api/tables/"+ann["table"].(string), ann["token"].(string)
	status, _ := d.ask("POST", table+"/seats", "", "\ufeff"+`{"name":"Ben","seat":1.0}`)
	require.Equal(t, 200, status)
	d.ask("POST", table+"/matches", token, nil)
	choose := `{"match":1.0,"made":0.0,"action":{"type":"choose","seat":0.0,"hand":["red","red","green","green","blue","blue","gray"]}}`
	for _, repeated := range []bool{false, true} {
		status, answer := d.ask("POST", table+"/actions", token, choose)
		require.Equal(t, 200, status, "%v", answer)
		_, l := d.ask("GET", table, token, nil)
		require.Equal(t, repeated, answer["repeated"])
		require.Equal(t, l["observed"], answer["observed"], "after it")
	}
}

// Where there is nothing, the answer is as everywhere.
func TestNowhere(t *testing.T) {
	d := newDoor(t)
	for request, want := range map[string]string{
		"GET /api/": "no_such_path", "GET /api/chairs": "no_such_path", "POST /api/tables/a/b/c": "no_such_path",
		"PATCH /api/tables": "no_such_method", "DELETE /api/openapi.json": "no_such_method", "POST /healthz": "no_such_method",
	} {
		method, path, _ := strings.Cut(request, " ")
		r, err := http.NewRequest(method, d.url+path, nil)
		require.NoError(t, err)
		response, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		answer := d.read(response, "openapi.json#/components/schemas/Failure")
		require.Equal(t, want, answer["code"], request)
		require.Equal(t, "application/json", response.Header.Get("Content-Type"))
		require.Equal(t, want == "no_such_method", response.Header.Get("Allow") != "", request)
	}
}
