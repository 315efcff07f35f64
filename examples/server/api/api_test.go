package api_test

import (
	"bytes"
	"encoding/json"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/api"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

type object = map[string]any

// testServer is a running server with a client that validates every response against the OpenAPI specification.
type testServer struct {
	*testing.T
	url     string
	log     *faultyLog
	house   *house.House
	schemas *jsonschema.Compiler
	used    map[string]bool // operations, by operationId
}

func newTestServer(t *testing.T) *testServer {
	nc, stop, err := journal.Start(journal.Node{Name: t.Name(), Dir: t.TempDir()})
	require.NoError(t, err)
	t.Cleanup(stop)
	j, err := journal.Open(t.Context(), nc, journal.Options{Replicas: 1, Most: -1})
	require.NoError(t, err)
	log := slog.New(slog.DiscardHandler)
	faulty := &faultyLog{Journal: j}
	h, err := house.Open(t.Context(), faulty, log)
	require.NoError(t, err)
	t.Cleanup(h.Close)
	require.EventuallyWithT(t, func(c *assert.CollectT) { require.NoError(c, h.Healthy(t.Context())) }, time.Minute, 5*time.Millisecond)
	server := httptest.NewUnstartedServer(api.New(t.Context(), h, log))
	server.Config.ReadHeaderTimeout, server.Config.ReadTimeout = time.Second, 2*time.Second
	server.Start()
	t.Cleanup(server.CloseClientConnections)
	s := &testServer{
		T:       t,
		url:     server.URL,
		log:     faulty,
		house:   h,
		schemas: jsonschema.NewCompiler(),
		used:    map[string]bool{},
	}
	description, err := jsonschema.UnmarshalJSON(bytes.NewReader(api.Description))
	require.NoError(t, err)
	require.NoError(t, s.schemas.AddResource("openapi.json", description))
	return s
}

// operation returns the specification of a request, and its JSON pointer.
func operation(t *testing.T, method, path string) (pointer string, spec object) {
	var doc struct{ Paths map[string]object }
	require.NoError(t, json.Unmarshal(api.Description, &doc))
	path, _, _ = strings.Cut(path, "?")
	for pattern, item := range doc.Paths {
		if regexp.MustCompile("^" + regexp.MustCompile(`\\\{[a-z]+\\\}`).ReplaceAllString(regexp.QuoteMeta(pattern), "[^/]+") + "$").MatchString(path) {
			op, _ := item[strings.ToLower(method)].(object)
			return "openapi.json#/paths/" + strings.ReplaceAll(strings.ReplaceAll(pattern, "~", "~0"), "/", "~1") + "/" + strings.ToLower(method), op
		}
	}
	return "", nil
}

// call sends a request with the given Idempotency-Key fields, and validates the response.
func (s *testServer) call(method, path, token string, body any, keys ...string) (int, object) {
	s.Helper()
	text, isText := body.(string)
	if !isText && body != nil {
		data, err := json.Marshal(body)
		require.NoError(s, err)
		text = string(data)
	}
	r, err := http.NewRequest(method, s.url+path, strings.NewReader(text))
	require.NoError(s, err)
	r.Header.Set("Authorization", "Bearer "+token)
	r.Header["Idempotency-Key"] = keys
	response, err := http.DefaultClient.Do(r)
	require.NoError(s, err)
	pointer, op := operation(s.T, method, path)
	if op == nil {
		response.Body.Close()
		return response.StatusCode, nil
	}
	s.used[op["operationId"].(string)] = true
	status := "200"
	if response.StatusCode != 200 {
		status = "default"
	}
	return response.StatusCode, s.decode(response, pointer+"/responses/"+status+"/content/application~1json/schema")
}

// decode reads a response and validates it against a schema.
func (s *testServer) decode(response *http.Response, schema string) (reply object) {
	s.Helper()
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	require.NoError(s, err)
	compiled, err := s.schemas.Compile(schema)
	require.NoError(s, err)
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(s, err, "%s", data)
	require.NoError(s, compiled.Validate(value), "%s", data)
	require.NoError(s, json.Unmarshal(data, &reply))
	return reply
}

var core7Options = object{"game": "core7", "rules": object{"cycle": "red-green-blue"}, "publish": true, "public": true, "level": "hard"}

func with(o object, name string, value any) object {
	next := object{name: value}
	for k, v := range o {
		if k != name {
			next[k] = v
		}
	}
	return next
}

// play finishes a match with random legal actions for the given tokens.
func (s *testServer) play(table string, match int, tokens []string) {
	for {
		_, l := s.call("GET", "/api/tables/"+table, "", nil)
		if l["state"] == "over" {
			return
		}
		for _, token := range tokens {
			_, l := s.call("GET", "/api/tables/"+table, token, nil)
			legal := l["view"].(object)["legal"].([]any)
			if len(legal) == 0 {
				continue
			}
			status, reply := s.call("POST", "/api/tables/"+table+"/actions", token, object{"match": match, "made": l["made"], "action": legal[rand.IntN(len(legal))]})
			require.Equal(s, 200, status, "%v", reply)
		}
	}
}

// Every specified operation exists, and its responses match the specification.
func TestAPI(t *testing.T) {
	s := newTestServer(t)
	_, ann := s.call("POST", "/api/tables", "", with(core7Options, "name", "Ann"))
	table := ann["table"].(string)
	_, lobby := s.call("GET", "/api/tables", "", nil)
	require.Len(t, lobby["tables"], 1)
	_, ben := s.call("POST", "/api/tables/"+table+"/seats", "", object{"name": "Ben"})
	tokens := []string{ann["token"].(string), ben["token"].(string)}
	s.call("POST", "/api/tables/"+table+"/matches", tokens[1], nil)
	s.play(table, 1, tokens)
	status, _ := s.call("GET", "/api/tables/"+table+"/matches/1", "", nil)
	require.Equal(t, 200, status)

	// Another match at the same table; Ben leaves, and a bot plays for him.
	s.call("POST", "/api/tables/"+table+"/matches", tokens[0], nil)
	status, _ = s.call("DELETE", "/api/tables/"+table+"/seats", tokens[1], nil)
	require.Equal(t, 200, status)
	s.play(table, 2, tokens[:1])
	status, _ = s.call("PUT", "/api/tables/"+table+"/seats", tokens[1], nil)
	require.Equal(t, 200, status)
	_, l := s.call("GET", "/api/tables/"+table, "", nil)
	require.Equal(t, true, l["seats"].([]any)[1].(object)["here"])
	s.call("GET", "/healthz", "", nil)

	var doc struct{ Paths map[string]map[string]any }
	require.NoError(t, json.Unmarshal(api.Description, &doc))
	for path, item := range doc.Paths {
		for method, op := range item {
			if o, ok := op.(object); ok && o["operationId"] != "events" {
				require.True(t, s.used[o["operationId"].(string)], "%s %s", method, path)
			}
		}
	}
}

// A table played under unknown rules is reported as frozen to players and to the operator. Other tables are unaffected.
func TestFrozen(t *testing.T) {
	s := newTestServer(t)
	_, ann := s.call("POST", "/api/tables", "", with(core7Options, "name", "Ann"))
	table, token := "/api/tables/"+ann["table"].(string), ann["token"].(string)
	_, health := s.call("GET", "/healthz", "", nil)
	replicas := object{}
	for _, stream := range []string{"KEPT", "TABLES", "TABLES-1", "TABLES-2", "TABLES-3"} {
		replicas[stream] = object{"current": 1.0, "wanted": 1.0}
	}
	require.Equal(t, object{"status": "ok", "replicas": replicas}, health)
	newest, err := s.log.Newest(t.Context(), ann["table"].(string))
	require.NoError(t, err)
	_, err = s.log.Append(t.Context(), ann["table"].(string), newest.Seq, []byte(`{"type":"start","revision":"9.0.0"}`))
	require.NoError(t, err)
	l := object{}
	for end := time.Now().Add(10 * time.Second); l["frozen"] == nil; time.Sleep(time.Millisecond) {
		require.True(t, time.Now().Before(end))
		_, l = s.call("GET", table+"?language=th", token, nil)
	}
	require.Contains(t, l["frozen"], "กติกา")
	for path, body := range map[string]any{
		"/matches": nil, "/seats": object{"name": "Ben"}, "/actions": object{"match": 1, "made": 0, "action": object{}},
	} {
		status, reply := s.call("POST", table+path, token, body)
		require.Equal(t, 409, status, path)
		require.Equal(t, "frozen", reply["code"], path)
	}
	_, health = s.call("GET", "/healthz", "", nil)
	require.Equal(t, object{"status": "ok", "frozen": 1.0, "replicas": replicas}, health)
	response, err := http.Get(s.url + "/metrics")
	require.NoError(t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.Contains(t, string(text), "\ncardverse_frozen_tables 1\n")
	_, other := s.call("POST", "/api/tables", "", core7Options)
	s.play(other["table"].(string), 1, nil)
}

// Omitted rules mean the defaults, which the log stores explicitly.
func TestOpen_DefaultRules(t *testing.T) {
	s := newTestServer(t)
	for game, want := range map[string]object{
		"core7":     {"cycle": "red-green-blue"},
		"president": {"players": 4.0, "rounds": 1.0, "revolution": true, "leader": "last"},
	} {
		for _, body := range []object{{"game": game, "name": "Ann"}, {"game": game, "name": "Ann", "rules": nil}} {
			status, ann := s.call("POST", "/api/tables", "", body)
			require.Equal(t, 200, status, "%v", ann)
			_, l := s.call("GET", "/api/tables/"+ann["table"].(string), "", nil)
			require.Equal(t, want, l["options"].(object)["rules"])
		}
	}
}

// The same moves draw by default, and are a win for the seat with fewer grays under that option.
func TestOpen_FewerGrays(t *testing.T) {
	for fewerGrays, want := range map[bool]struct{ revision, result string }{false: {"1.0.0", "draw"}, true: {"1.1.0", "Ben wins"}} {
		s := newTestServer(t)
		_, ann := s.call("POST", "/api/tables", "", object{"game": "core7", "name": "Ann", "publish": true, "rules": object{"fewergrays": fewerGrays}})
		path := "/api/tables/" + ann["table"].(string)
		_, ben := s.call("POST", path+"/seats", "", object{"name": "Ben"})
		tokens := []string{ann["token"].(string), ben["token"].(string)}
		s.call("POST", path+"/matches", tokens[0], nil)
		act := func(seat, made int, action object) {
			status, reply := s.call("POST", path+"/actions", tokens[seat], object{"match": 1, "made": made, "action": with(action, "seat", seat)})
			require.Equal(t, 200, status, "%v", reply)
		}
		hands := [][]string{strings.Fields("gray gray gray gray gray gray red"), strings.Fields("red red red red red red red")}
		for seat, hand := range hands {
			act(seat, 0, object{"type": "choose", "hand": hand})
		}
		for round := range hands[0] {
			for seat, hand := range hands {
				act(seat, 1+round, object{"type": "lock", "color": hand[round]})
			}
		}

		status, export := s.call("GET", path+"/matches/1", "", nil)
		require.Equal(t, 200, status, "%v", export)
		require.Equal(t, want.revision, export["record"].(object)["revision"])
		text, err := json.Marshal(export)
		require.NoError(t, err)
		_, result, err := table.Verify(text)
		require.NoError(t, err)
		require.Contains(t, result, want.result)
	}
}

// A stream delivers changes and resumes from Last-Event-ID.
func TestEvents(t *testing.T) {
	s := newTestServer(t)
	_, ann := s.call("POST", "/api/tables", "", with(core7Options, "name", "Ann"))
	table, token := ann["table"].(string), ann["token"].(string)
	next, stop := s.listen(table, token, "")
	_, l := next()
	require.Equal(t, "waiting", l["state"])
	s.call("POST", "/api/tables/"+table+"/matches", token, nil)
	for l["state"] != "playing" || len(l["observations"].([]any)) == 0 { // the bot chooses its hand
		_, l = next()
	}
	hand := []string{"red", "red", "red", "gray", "gray", "gray", "gray"}
	s.call("POST", "/api/tables/"+table+"/actions", token, object{"match": 1, "made": 0, "action": object{"type": "choose", "seat": 0, "hand": hand}})
	stop()
	next, stop = s.listen(table, token, "1.1")
	defer stop()
	id, l := next()
	require.Regexp(t, `^1\.\d+$`, id)
	require.EqualValues(t, 1, l["from"])
	_, now := s.call("GET", "/api/tables/"+table+"?from=1.1", token, nil)
	for now["observed"] != l["observed"] {
		_, l = next()
	}
	require.Equal(t, now["view"], l["view"], "the stream and GET disagree")
}

// Unauthorized, out-of-turn, stale and malformed requests are rejected and leave the match unchanged.
func TestInvalidRequests(t *testing.T) {
	s := newTestServer(t)
	_, ann := s.call("POST", "/api/tables", "", with(core7Options, "name", "Ann"))
	table := "/api/tables/" + ann["table"].(string)
	_, ben := s.call("POST", table+"/seats", "", object{"name": "Ben", "seat": 1})
	_, eve := s.call("POST", "/api/tables", "", with(core7Options, "name", "Eve"))
	annToken, benToken := ann["token"].(string), ben["token"].(string)
	s.call("POST", table+"/matches", annToken, nil)
	hand := []string{"red", "red", "green", "green", "blue", "blue", "gray"}
	act := func(match, made int, action any) object {
		return object{"match": match, "made": made, "action": action}
	}
	choose := object{"type": "choose", "seat": 0, "hand": hand}
	lock := object{"type": "lock", "seat": 0, "color": "red"}
	s.call("POST", table+"/actions", annToken, act(1, 0, choose))
	_, before := s.call("GET", table, annToken, nil)
	for name, c := range map[string]struct {
		token  string
		body   any
		status int
		reason string
	}{
		"for another seat":  {benToken, act(1, 0, choose), 409, "not_your_seat"},
		"another table":     {eve["token"].(string), act(1, 1, lock), 403, ""},
		"no token":          {"", act(1, 1, lock), 403, ""},
		"wrong token":       {strings.Repeat("0", 32), act(1, 1, lock), 403, ""},
		"too early":         {annToken, act(1, 1, lock), 409, "not_all_chosen"},
		"in the future":     {annToken, act(1, 2, lock), 409, "ahead"},
		"in the past":       {annToken, act(1, 0, lock), 409, "stale"},
		"another match":     {annToken, act(2, 1, lock), 409, "stale"},
		"chance":            {annToken, act(1, 1, object{"type": "deal", "seat": 0, "cards": []string{"3c"}}), 400, ""},
		"unknown field":     {annToken, with(act(1, 1, lock), "seat", 1), 400, ""},
		"a huge body":       {annToken, `{"match":1,"made":1,"action":"` + strings.Repeat("x", 1<<20) + `"}`, 400, ""},
		"without made":      {annToken, object{"match": 1, "action": lock}, 400, ""},
		"two bodies in one": {annToken, `{"match":1,"made":0,"action":{}} {}`, 400, ""},
	} {
		status, reply := s.call("POST", table+"/actions", c.token, c.body)
		require.Equal(t, c.status, status, "%s: %v", name, reply)
		if c.reason != "" {
			require.Equal(t, c.reason, reply["reason"], name)
		}
	}
	for _, pattern := range []string{"*", "%3E", "%2A", annToken} { // the first three are NATS wildcards, which would match any table
		for _, route := range []string{"", "/matches/1", "/events"} {
			status, _ := s.call("GET", "/api/tables/"+pattern+route, "", nil)
			require.Equal(t, 404, status, pattern+route)
		}
	}
	for _, name := range []string{"", " ", "\u202eBen", "Be\nn", "Be\u0085n", "Be\u2028n", "Be\u2029n", strings.Repeat("n", 21)} {
		status, _ := s.call("POST", table+"/seats", "", object{"name": name})
		require.Equal(t, 400, status, "%q", name)
	}
	r, err := http.NewRequest("DELETE", s.url+table+"/seats", nil)
	require.NoError(t, err)
	r.Header.Set("Authorization", "Bearer "+annToken)
	r.Header.Set("Origin", "https://example.org")
	response, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	response.Body.Close()
	require.Equal(t, 403, response.StatusCode, "cross-origin request")
	good, err := json.Marshal(act(1, 1, lock))
	require.NoError(t, err)
	// The token is valid, so that corrupted bodies reach the parser and the rules.
	random, statuses := rand.New(rand.NewPCG(1, 1)), map[int]int{}
	for range 100 {
		handler := api.New(t.Context(), s.house, slog.New(slog.DiscardHandler)) // resets the rate limit
		for n := range 100 {
			bad := bytes.Clone(good)
			for range 1 + n%5 {
				bad[random.IntN(len(bad))] = byte(random.IntN(256))
			}
			r, response := httptest.NewRequest("POST", table+"/actions", bytes.NewReader(bad)), httptest.NewRecorder()
			r.Header.Set("Authorization", "Bearer "+annToken)
			handler.ServeHTTP(response, r)
			require.Contains(t, []int{400, 409}, response.Code, "%q", bad)
			statuses[response.Code]++
		}
	}
	require.Len(t, statuses, 2)
	_, after := s.call("GET", table, annToken, nil)
	require.Equal(t, before, after)
}

// No route reveals a hand to another client before the match is over.
func TestSecrets(t *testing.T) {
	s := newTestServer(t)
	rules := object{"players": 3, "rounds": 1, "revolution": true, "leader": "last"}
	_, ann := s.call("POST", "/api/tables", "", object{"game": "president", "rules": rules, "name": "Ann", "publish": true, "public": true})
	id := ann["table"].(string)
	table := "/api/tables/" + id
	s.call("POST", table+"/seats", "", object{"name": "Ben"})
	s.call("POST", table+"/matches", ann["token"].(string), nil)
	hand := []any{}
	for len(hand) == 0 {
		_, l := s.call("GET", table, ann["token"].(string), nil)
		hand = l["view"].(object)["hand"].([]any)
	}
	card := regexp.MustCompile(`"(10|[2-9VDRA])[cdhs]"`)
	for _, path := range []string{
		table, table + "?from=1.0", table + "/matches/1", table + "/matches/0", "/api/tables", "/metrics", "/healthz", "/api/openapi.json", table + "/actions", "/api/tables/" + id + "0",
	} {
		for _, token := range []string{"", id, strings.Repeat("f", 32)} {
			r, err := http.NewRequest("GET", s.url+path, nil)
			require.NoError(t, err)
			r.Header.Set("Authorization", "Bearer "+token)
			response, err := http.DefaultClient.Do(r)
			require.NoError(t, err)
			text, err := io.ReadAll(response.Body)
			require.NoError(t, err)
			response.Body.Close()
			require.Empty(t, card.FindAllString(string(text), -1), path)
		}
	}
}

// The server closes silent connections and those with incomplete requests.
func TestSlowClients(t *testing.T) {
	s := newTestServer(t)
	address := strings.TrimPrefix(s.url, "http://")
	for _, start := range []string{"", "GET /api/tables HTTP/1.1\r\nHost: x\r\n", "POST /api/tables HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{"} {
		conn, err := net.Dial("tcp", address)
		require.NoError(t, err)
		_, err = io.WriteString(conn, start)
		require.NoError(t, err)
		require.NoError(t, conn.SetReadDeadline(time.Now().Add(20*time.Second)))
		_, err = io.ReadAll(conn)
		require.NoError(t, err, "%q is held open", start)
		conn.Close()
	}
}

// Generators such as openapi-typescript treat an object as empty unless it lists or explicitly allows properties.
func TestDescription_NoEmptyObjects(t *testing.T) {
	var check func(path string, value any)
	check = func(path string, value any) {
		switch value := value.(type) {
		case []any:
			for _, item := range value {
				check(path, item)
			}
		case object:
			if value["type"] == "object" && value["properties"] == nil {
				assert.NotEmpty(t, value["additionalProperties"], path)
			}
			for name, field := range value {
				check(path+"/"+name, field)
			}
		}
	}
	var description any
	require.NoError(t, json.Unmarshal(api.Description, &description))
	check("#", description)
}
