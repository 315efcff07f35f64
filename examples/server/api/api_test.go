package api_test

import (
	"bufio"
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
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/api"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
)

type object = map[string]any

// door is a server as its visitors see it. It holds every answer to the description.
type door struct {
	*testing.T
	url     string
	log     *journal.Journal
	house   *house.House
	schemas *jsonschema.Compiler
	used    map[string]bool // operations, by operationId
}

func newDoor(t *testing.T) *door {
	nc, stop, err := journal.Start(journal.Node{Name: t.Name(), Dir: t.TempDir()})
	require.NoError(t, err)
	t.Cleanup(stop)
	j, err := journal.Open(t.Context(), nc, journal.Options{Replicas: 1, Most: -1})
	require.NoError(t, err)
	log := slog.New(slog.DiscardHandler)
	h, err := house.Open(t.Context(), j, log)
	require.NoError(t, err)
	t.Cleanup(h.Close)
	require.Eventually(t, func() bool { return h.Healthy(t.Context()) == nil }, time.Minute, 5*time.Millisecond)
	server := httptest.NewUnstartedServer(api.New(t.Context(), h, log))
	server.Config.ReadHeaderTimeout, server.Config.ReadTimeout = time.Second, 2*time.Second
	server.Start()
	t.Cleanup(server.CloseClientConnections)
	d := &door{t, server.URL, j, h, jsonschema.NewCompiler(), map[string]bool{}}
	description, err := jsonschema.UnmarshalJSON(bytes.NewReader(api.Description))
	require.NoError(t, err)
	require.NoError(t, d.schemas.AddResource("openapi.json", description))
	return d
}

// operation finds what the description says of a request.
func operation(t *testing.T, method, path string) (at string, described object) {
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

// ask sends a request, and checks that the answer is as it is described.
func (d *door) ask(method, path, token string, body any) (int, object) {
	d.Helper()
	text, isText := body.(string)
	if !isText && body != nil {
		data, err := json.Marshal(body)
		require.NoError(d, err)
		text = string(data)
	}
	r, err := http.NewRequest(method, d.url+path, strings.NewReader(text))
	require.NoError(d, err)
	r.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultClient.Do(r)
	require.NoError(d, err)
	at, op := operation(d.T, method, path)
	if op == nil {
		response.Body.Close()
		return response.StatusCode, nil
	}
	d.used[op["operationId"].(string)] = true
	status := "200"
	if response.StatusCode != 200 {
		status = "default"
	}
	return response.StatusCode, d.read(response, at+"/responses/"+status+"/content/application~1json/schema")
}

// read reads an answer, and holds it to a schema.
func (d *door) read(response *http.Response, schema string) (answer object) {
	d.Helper()
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	require.NoError(d, err)
	described, err := d.schemas.Compile(schema)
	require.NoError(d, err)
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(d, err, "%s", data)
	require.NoError(d, described.Validate(value), "%s", data)
	require.NoError(d, json.Unmarshal(data, &answer))
	return answer
}

var duel = object{"game": "core7", "rules": object{"cycle": "red-green-blue"}, "publish": true, "public": true, "level": "hard"}

func with(o object, name string, value any) object {
	next := object{name: value}
	for k, v := range o {
		if k != name {
			next[k] = v
		}
	}
	return next
}

// play plays a match for those who have tokens, any legal action.
func (d *door) play(table string, match int, tokens []string) {
	for {
		_, l := d.ask("GET", "/api/tables/"+table, "", nil)
		if l["state"] == "over" {
			return
		}
		for _, token := range tokens {
			_, l := d.ask("GET", "/api/tables/"+table, token, nil)
			legal := l["view"].(object)["legal"].([]any)
			if len(legal) == 0 {
				continue
			}
			status, answer := d.ask("POST", "/api/tables/"+table+"/actions", token, object{"match": match, "made": l["made"], "action": legal[rand.IntN(len(legal))]})
			require.Equal(d, 200, status, "%v", answer)
		}
	}
}

// The description names all operations, and all that they answer is as it says.
func TestAPI(t *testing.T) {
	d := newDoor(t)
	_, ann := d.ask("POST", "/api/tables", "", with(duel, "name", "Ann"))
	table := ann["table"].(string)
	_, lobby := d.ask("GET", "/api/tables", "", nil)
	require.Len(t, lobby["tables"], 1)
	_, ben := d.ask("POST", "/api/tables/"+table+"/seats", "", object{"name": "Ben"})
	tokens := []string{ann["token"].(string), ben["token"].(string)}
	d.ask("POST", "/api/tables/"+table+"/matches", tokens[1], nil)
	d.play(table, 1, tokens)
	status, _ := d.ask("GET", "/api/tables/"+table+"/matches/1", "", nil)
	require.Equal(t, 200, status)

	// Another match at the same table; Ben leaves, and a bot plays for him.
	d.ask("POST", "/api/tables/"+table+"/matches", tokens[0], nil)
	status, _ = d.ask("DELETE", "/api/tables/"+table+"/seats", tokens[1], nil)
	require.Equal(t, 200, status)
	d.play(table, 2, tokens[:1])
	status, _ = d.ask("PUT", "/api/tables/"+table+"/seats", tokens[1], nil)
	require.Equal(t, 200, status)
	_, l := d.ask("GET", "/api/tables/"+table, "", nil)
	require.Equal(t, true, l["seats"].([]any)[1].(object)["here"])
	d.ask("GET", "/healthz", "", nil)

	var doc struct{ Paths map[string]map[string]any }
	require.NoError(t, json.Unmarshal(api.Description, &doc))
	for path, item := range doc.Paths {
		for method, op := range item {
			if o, ok := op.(object); ok && o["operationId"] != "events" {
				require.True(t, d.used[o["operationId"].(string)], "%s %s", method, path)
			}
		}
	}
}

// Whoever comes to a table that another version has played on learns that nobody can act there, and so does whoever runs the
// server. Nothing else stands still.
func TestFrozen(t *testing.T) {
	d := newDoor(t)
	_, ann := d.ask("POST", "/api/tables", "", with(duel, "name", "Ann"))
	table, token := "/api/tables/"+ann["table"].(string), ann["token"].(string)
	_, health := d.ask("GET", "/healthz", "", nil)
	require.Equal(t, object{"status": "ok"}, health)
	newest, err := d.log.Newest(t.Context(), ann["table"].(string))
	require.NoError(t, err)
	_, err = d.log.Append(t.Context(), ann["table"].(string), newest.Seq, []byte(`{"type":"start","revision":"9.0.0"}`))
	require.NoError(t, err)
	l := object{}
	for end := time.Now().Add(10 * time.Second); l["frozen"] == nil; time.Sleep(time.Millisecond) {
		require.True(t, time.Now().Before(end))
		_, l = d.ask("GET", table+"?language=th", token, nil)
	}
	require.Contains(t, l["frozen"], "กติกา")
	for path, body := range map[string]any{
		"/matches": nil, "/seats": object{"name": "Ben"}, "/actions": object{"match": 1, "made": 0, "action": object{}},
	} {
		status, answer := d.ask("POST", table+path, token, body)
		require.Equal(t, 409, status, path)
		require.Equal(t, "frozen", answer["code"], path)
	}
	_, health = d.ask("GET", "/healthz", "", nil)
	require.Equal(t, object{"status": "ok", "frozen": 1.0}, health)
	response, err := http.Get(d.url + "/metrics")
	require.NoError(t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	require.Contains(t, string(text), "\ncardverse_frozen_tables 1\n")
	_, other := d.ask("POST", "/api/tables", "", duel)
	d.play(other["table"].(string), 1, nil)
}

// Whoever names no rules plays by the usual ones, and the log has them in words.
func TestOpen_Usual(t *testing.T) {
	d := newDoor(t)
	for game, want := range map[string]object{
		"core7":     {"cycle": "red-green-blue"},
		"president": {"players": 4.0, "rounds": 1.0, "revolution": true, "leader": "last"},
	} {
		for _, body := range []object{{"game": game, "name": "Ann"}, {"game": game, "name": "Ann", "rules": nil}} {
			status, ann := d.ask("POST", "/api/tables", "", body)
			require.Equal(t, 200, status, "%v", ann)
			_, l := d.ask("GET", "/api/tables/"+ann["table"].(string), "", nil)
			require.Equal(t, want, l["options"].(object)["rules"])
		}
	}
}

// A stream tells what happens, and goes on where another one broke off.
func TestEvents(t *testing.T) {
	d := newDoor(t)
	_, ann := d.ask("POST", "/api/tables", "", with(duel, "name", "Ann"))
	table, token := ann["table"].(string), ann["token"].(string)
	listen := func(last string) (next func() (id string, l object), stop func()) {
		r, err := http.NewRequest("GET", d.url+"/api/tables/"+table+"/events", nil)
		require.NoError(t, err)
		r.Header.Set("Authorization", "Bearer "+token)
		r.Header.Set("Last-Event-ID", last)
		response, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		lines := bufio.NewReader(response.Body)
		return func() (id string, l object) {
			for {
				line, err := lines.ReadString('\n')
				require.NoError(t, err)
				if text, ok := strings.CutPrefix(line, "id: "); ok {
					id = strings.TrimSpace(text)
				}
				if text, ok := strings.CutPrefix(line, "data: "); ok {
					require.NoError(t, json.Unmarshal([]byte(text), &l))
					return id, l
				}
			}
		}, func() { response.Body.Close() }
	}
	next, stop := listen("")
	_, l := next()
	require.Equal(t, "waiting", l["state"])
	d.ask("POST", "/api/tables/"+table+"/matches", token, nil)
	for l["state"] != "playing" || len(l["observations"].([]any)) == 0 { // the bot chooses its hand
		_, l = next()
	}
	hand := []string{"red", "red", "red", "gray", "gray", "gray", "gray"}
	d.ask("POST", "/api/tables/"+table+"/actions", token, object{"match": 1, "made": 0, "action": object{"type": "choose", "seat": 0, "hand": hand}})
	stop()
	next, stop = listen("1.1")
	defer stop()
	id, l := next()
	require.Regexp(t, `^1\.\d+$`, id)
	require.EqualValues(t, 1, l["from"])
	_, now := d.ask("GET", "/api/tables/"+table+"?from=1.1", token, nil)
	for now["observed"] != l["observed"] {
		_, l = next()
	}
	require.Equal(t, now["view"], l["view"], "two ways to look, one view")
}

// Whoever tries to act for others, out of turn, twice, in the past or with rubbish gets a refusal, and the match stands as
// it stood.
func TestAttack(t *testing.T) {
	d := newDoor(t)
	_, ann := d.ask("POST", "/api/tables", "", with(duel, "name", "Ann"))
	table := "/api/tables/" + ann["table"].(string)
	_, ben := d.ask("POST", table+"/seats", "", object{"name": "Ben", "seat": 1})
	_, foreign := d.ask("POST", "/api/tables", "", with(duel, "name", "Eve"))
	mine, others := ann["token"].(string), ben["token"].(string)
	d.ask("POST", table+"/matches", mine, nil)
	hand := []string{"red", "red", "green", "green", "blue", "blue", "gray"}
	act := func(match, made int, action any) object {
		return object{"match": match, "made": made, "action": action}
	}
	choose := object{"type": "choose", "seat": 0, "hand": hand}
	lock := object{"type": "lock", "seat": 0, "color": "red"}
	d.ask("POST", table+"/actions", mine, act(1, 0, choose))
	_, before := d.ask("GET", table, mine, nil)
	for name, c := range map[string]struct {
		token  string
		body   any
		status int
		reason string
	}{
		"for another seat":  {others, act(1, 0, choose), 409, "not_your_seat"},
		"another table":     {foreign["token"].(string), act(1, 1, lock), 403, ""},
		"no token":          {"", act(1, 1, lock), 403, ""},
		"wrong token":       {strings.Repeat("0", 32), act(1, 1, lock), 403, ""},
		"too early":         {mine, act(1, 1, lock), 409, "not_all_chosen"},
		"in the future":     {mine, act(1, 2, lock), 409, "ahead"},
		"in the past":       {mine, act(1, 0, lock), 409, "stale"},
		"another match":     {mine, act(2, 1, lock), 409, "stale"},
		"chance":            {mine, act(1, 1, object{"type": "deal", "seat": 0, "cards": []string{"3c"}}), 400, ""},
		"more members":      {mine, with(act(1, 1, lock), "seat", 1), 400, ""},
		"a huge body":       {mine, `{"match":1,"made":1,"action":"` + strings.Repeat("x", 1<<20) + `"}`, 400, ""},
		"without made":      {mine, object{"match": 1, "action": lock}, 400, ""},
		"two bodies in one": {mine, `{"match":1,"made":0,"action":{}} {}`, 400, ""},
	} {
		status, answer := d.ask("POST", table+"/actions", c.token, c.body)
		require.Equal(t, c.status, status, "%s: %v", name, answer)
		if c.reason != "" {
			require.Equal(t, c.reason, answer["reason"], name)
		}
	}
	for _, pattern := range []string{"*", "%3E", "%2A", mine} { // the log would find any table by the first ones
		for _, route := range []string{"", "/matches/1", "/events"} {
			status, _ := d.ask("GET", "/api/tables/"+pattern+route, "", nil)
			require.Equal(t, 404, status, pattern+route)
		}
	}
	for _, name := range []string{"", " ", "\u202eBen", "Be\nn", "Be\u0085n", strings.Repeat("n", 21)} {
		status, _ := d.ask("POST", table+"/seats", "", object{"name": name})
		require.Equal(t, 400, status, "%q", name)
	}
	r, err := http.NewRequest("DELETE", d.url+table+"/seats", nil)
	require.NoError(t, err)
	r.Header.Set("Authorization", "Bearer "+mine)
	r.Header.Set("Origin", "https://example.org")
	response, err := http.DefaultClient.Do(r)
	require.NoError(t, err)
	response.Body.Close()
	require.Equal(t, 403, response.StatusCode, "another site")
	good, err := json.Marshal(act(1, 1, lock))
	require.NoError(t, err)
	// The token is valid, so that corrupted bodies reach the parser and the rules.
	random, statuses := rand.New(rand.NewPCG(1, 1)), map[int]int{}
	for range 100 {
		handler := api.New(t.Context(), d.house, slog.New(slog.DiscardHandler)) // resets the rate limit
		for n := range 100 {
			bad := bytes.Clone(good)
			for range 1 + n%5 {
				bad[random.IntN(len(bad))] = byte(random.IntN(256))
			}
			r, response := httptest.NewRequest("POST", table+"/actions", bytes.NewReader(bad)), httptest.NewRecorder()
			r.Header.Set("Authorization", "Bearer "+mine)
			handler.ServeHTTP(response, r)
			require.Contains(t, []int{400, 409}, response.Code, "%q", bad)
			statuses[response.Code]++
		}
	}
	require.Len(t, statuses, 2)
	_, after := d.ask("GET", table, mine, nil)
	require.Equal(t, before, after)
}

// No route shows a hand to anybody else, before the match is over.
func TestSecrets(t *testing.T) {
	d := newDoor(t)
	rules := object{"players": 3, "rounds": 1, "revolution": true, "leader": "last"}
	_, ann := d.ask("POST", "/api/tables", "", object{"game": "president", "rules": rules, "name": "Ann", "publish": true, "public": true})
	id := ann["table"].(string)
	table := "/api/tables/" + id
	d.ask("POST", table+"/seats", "", object{"name": "Ben"})
	d.ask("POST", table+"/matches", ann["token"].(string), nil)
	hand := []any{}
	for len(hand) == 0 {
		_, l := d.ask("GET", table, ann["token"].(string), nil)
		hand = l["view"].(object)["hand"].([]any)
	}
	card := regexp.MustCompile(`"(10|[2-9VDRA])[cdhs]"`)
	for _, path := range []string{
		table, table + "?from=1.0", table + "/matches/1", table + "/matches/0", "/api/tables", "/metrics", "/healthz", "/api/openapi.json", table + "/actions", "/api/tables/" + id + "0",
	} {
		for _, token := range []string{"", id, strings.Repeat("f", 32)} {
			r, err := http.NewRequest("GET", d.url+path, nil)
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

// Slow bodies and connections that say nothing are cut off.
func TestSlow(t *testing.T) {
	d := newDoor(t)
	address := strings.TrimPrefix(d.url, "http://")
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
