package border_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/goofspiel"
)

// A custom game is played like the built-in ones. Unsupported features are failures, and illegal actions are refusals.
func TestCustomGame(t *testing.T) {
	b := border.New(border.Core7(), goofspiel.Game())
	open := object{"type": "open", "game": "goofspiel", "seats": []string{"person", "easy"}, "names": []string{"Ann", "Ben"}, "seed": "1"}
	match := send(t, b, open)["match"]
	for round := range 4 {
		require.Equal(t, "person", send(t, b, object{"type": "run", "match": match})["waits"])
		bid := object{"type": "bid", "seat": 0, "card": 9}
		act := object{"type": "act", "match": match, "seat": 0, "made": round, "action": bid}
		refused := send(t, b, act)
		require.Equal(t, "bid", refused["refusal"].(object)["reason"], "%v", refused)
		require.Equal(t, "nothing_to_do", send(t, b, object{"type": "hint", "match": match, "seat": -1})["code"])
		require.Equal(t, "not_in_game", send(t, b, object{"type": "hint", "match": match, "seat": 0})["code"])
		bid["card"] = "four"
		require.Equal(t, "action", send(t, b, act)["member"])
		view := send(t, b, object{"type": "view", "match": match, "seat": 0})["view"].(object)
		act["action"] = view["legal"].([]any)[0]
		require.Equal(t, "acted", send(t, b, act)["type"])
		require.Equal(t, "legal", send(t, b, object{"type": "check", "view": view, "action": act["action"]})["type"])
	}
	require.Equal(t, "nobody", send(t, b, object{"type": "run", "match": match})["waits"])
	seen := send(t, b, object{"type": "observations", "match": match, "seat": 0})
	require.Len(t, seen["observations"], 8)
	require.Contains(t, fmt.Sprint(seen["sentences"]), "Ann bids")
	require.Equal(t, "not_in_game", send(t, b, object{"type": "record", "match": match})["code"])
	require.Equal(t, "unknown_value", send(t, b, object{"type": "replay", "record": object{"v": 1, "game": "goofspiel"}})["code"])
}

// recordOf plays a match between bots and returns its record as JSON and as notation.
func recordOf(t *testing.T, b *border.Border, names ...string) (document object, text string) {
	open := object{"type": "open", "game": "core7", "seats": []string{"easy", "hard"}, "seed": "1", "names": names}
	match := send(t, b, open)["match"]
	send(t, b, object{"type": "run", "match": match})
	record := send(t, b, object{"type": "record", "match": match})
	return record["record"].(object), record["text"].(string)
}

// recordVariants returns the JSON and notation variants of a record that a request must accept.
func recordVariants(t *testing.T, document object, text string) map[string]any {
	indented, err := json.MarshalIndent(document, "", "\t")
	require.NoError(t, err)
	return map[string]any{
		"document": document, "text": text, "JSON as a string": string(indented),
		"JSON with BOM and CRLF": "\ufeff" + strings.ReplaceAll(string(indented), "\n", "\r\n"),
		"text with BOM and CRLF": "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"),
		"indented text":          "\n  " + strings.ReplaceAll(strings.TrimSpace(text), "\n", "  \n  "),
	}
}

// Every variant of a record file is accepted and yields the same match.
func TestRecords(t *testing.T) {
	b := newBorder()
	document, text := recordOf(t, b, "Ann", "Zoë")
	for name, form := range recordVariants(t, document, text) {
		for _, request := range []object{{"type": "replay"}, {"type": "resume", "seats": []string{"easy", "hard"}}} {
			request["record"] = form
			opened := send(t, b, request)
			require.Equal(t, "opened", opened["type"], "%s: %v", name, opened)
			require.Equal(t, text, send(t, b, object{"type": "record", "match": opened["match"]})["text"], name)
		}
	}
}

// MaxName applies to names in open requests and in every variant of a record.
func TestNameLengthLimit(t *testing.T) {
	b := newBorder()
	longestName := strings.Repeat("ก", border.MaxName)
	document, text := recordOf(t, b, longestName, longestName)
	for name, form := range recordVariants(t, document, text) {
		require.Equal(t, "opened", send(t, b, object{"type": "replay", "record": form})["type"], name)
	}
	document["tags"].(object)["players"] = []string{longestName, longestName + "ก"}
	for name, form := range recordVariants(t, document, strings.Replace(text, longestName, longestName+"ก", 1)) {
		for _, request := range []object{{"type": "replay"}, {"type": "resume", "seats": []string{"easy", "hard"}}} {
			request["record"] = form
			refused := send(t, b, request)
			require.Equal(t, "out_of_range", refused["code"], "%s: %v", name, refused)
			require.Equal(t, "record", refused["member"])
		}
	}
	open := object{"type": "open", "game": "core7", "seats": []string{"easy", "hard"}, "names": []string{longestName, longestName + "ก"}}
	require.Equal(t, "out_of_range", send(t, b, open)["code"])
}

// Omitted rule options take their defaults, and options of another game are rejected.
func TestRules(t *testing.T) {
	b := newBorder()
	for _, c := range []struct {
		game        string
		seats       int
		rules, want string
	}{
		{"core7", 2, `{}`, `{"cycle":"red-green-blue"}`},
		{"core7", 2, `{"cycle":null}`, `{"cycle":"red-green-blue"}`},
		{"president", 3, `{}`, `{"players":3,"rounds":1,"revolution":true,"leader":"last"}`},
		{"president", 6, `{"rounds":2,"equal":"skips"}`, `{"players":6,"rounds":2,"revolution":true,"leader":"last","equal":"skips"}`},
		{"president", 5, `{"revolution":false}`, `{"players":5,"rounds":1,"revolution":false,"leader":"last"}`},
		{"president", 4, `{"players":5}`, "seats: expected one player per seat"},
		{"president", 4, `{"cycle":"red-green-blue"}`, "rules.cycle: unexpected field"},
		{"core7", 2, `{"cycle":"red-green-blue","rounds":1}`, "rules.rounds: unexpected field"},
	} {
		seats := slices.Repeat([]string{"person"}, c.seats)
		opened := send(t, b, object{"type": "open", "game": c.game, "seats": seats, "rules": json.RawMessage(c.rules)})
		if opened["type"] != "opened" {
			require.Equal(t, c.want, opened["message"])
			continue
		}
		rules, err := json.Marshal(send(t, b, object{"type": "view", "match": opened["match"], "seat": 0})["view"].(object)["rules"])
		require.NoError(t, err)
		require.JSONEq(t, c.want, string(rules))
	}
}

// A parse error gives the field and its position, both relative to the whole request. ^ marks the expected position.
func TestParseErrorLocation(t *testing.T) {
	b := newBorder()
	document, text := recordOf(t, b, "Ann", "Ben")
	record, err := json.Marshal(document)
	require.NoError(t, err)
	match := send(t, b, object{"type": "open", "game": "core7", "seats": []string{"person", "hard"}, "seed": "1"})["match"]
	view, err := json.Marshal(send(t, b, object{"type": "view", "match": match, "seat": 0})["view"])
	require.NoError(t, err)
	quoted, err := json.Marshal(strings.Replace(text, "0:choose", "0:chose", 1))
	require.NoError(t, err)
	line := strings.Count(text[:strings.Index(text, "0:choose")], "\n") + 1
	for _, c := range []struct{ request, field, message string }{
		{`"type":"open","game":"core7","seats":["easy","easy"],"seed":^5`, "seed", "seed: a string is expected"},
		{`"type":"open","game":"core7","seats":["easy",^"god"],"seed":""`, "seats[1]", "seats[1]: expected person, random, easy, normal, hard or expert"},
		{`"type":"open","game":"core7","seats":["easy","easy"],"rules":{"cycle":^7}`, "rules.cycle", "rules.cycle: a string is expected"},
		{`"type":"replay","record":` + strings.Replace(string(record), `"lock"`, `^"look"`, 1), "record.actions[2].type", "record.actions[2].type: "},
		{`"type":"check","action":{},"view":` + strings.Replace(string(view), `"phase":`, `"phase":^{},"more":`, 1), "view.phase", "view.phase: "},
		{`"type":"replay","record":^` + string(quoted), "record", fmt.Sprintf("record: line %d, column 3: ", line)},
	} {
		before, after, _ := strings.Cut("{\"v\":1,\n"+c.request+"}", "^")
		refused := sendText(t, b, before+after)
		require.Equal(t, c.field, refused["member"], "%v", refused)
		require.Contains(t, refused["message"], c.message)
		require.EqualValues(t, len(before), refused["offset"], "%v", refused)
		require.EqualValues(t, 2, refused["line"])
		require.EqualValues(t, len(before)-len("{\"v\":1,\n")+1, refused["column"])
	}
}
