package border_test

import (
	"encoding/json"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// After an undo, the match continues as if the actions had never happened, earlier moves are stale, and observers rewind. A
// client is up to date until the next change, and no longer.
func TestUndo(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		b, open := drawMatch(t)
		for seat := range open["seats"].([]string) {
			open["seats"].([]string)[seat] = []string{"person", "easy"}[min(seat, 1)]
		}
		id := send(t, b, open)["match"]
		sendToMatch := func(kind string, fields object) object {
			fields["type"], fields["match"] = kind, id
			return send(t, b, fields)
		}
		var cursor any = ""
		requireUpdate := func(changed bool) {
			response := sendToMatch("update", object{"seat": 0, "cursor": cursor})
			require.Equal(t, !changed, response["up_to_date"])
			response["update"].(object)["view"] = sendToMatch("view", object{"seat": 0})["view"]
			require.Equal(t, response, sendToMatch("update", object{"seat": 0, "cursor": cursor, "view": true}), "asking for the view changes nothing else")
			cursor = response["update"].(object)["cursor"]
		}
		sendToMatch("run", object{})
		before := sendToMatch("view", object{"seat": 0})
		move := func(made any) object {
			return sendToMatch("act", object{"seat": 0, "made": made, "action": before["view"].(object)["legal"].([]any)[0]})
		}
		acted := move(before["made"])
		sendToMatch("run", object{})
		after := sendToMatch("view", object{"seat": 0})
		requireUpdate(true)
		requireUpdate(false)
		if rapid.Bool().Draw(t, "resign") {
			end := object{"cause": "resigned", "seat": 0.0}
			sentence := sendToMatch("terminate", object{"termination": end})["sentence"]
			ended := sendToMatch("view", object{"seat": -1})
			require.Equal(t, []any{end, sentence}, []any{ended["termination"], ended["sentence"]})
			require.Contains(t, sentence, "resigns")
			require.NotContains(t, sendToMatch("view", object{"seat": 0, "at": acted["at"]}), "termination")
			requireUpdate(true)
		}

		undo := object{"to": acted["at"]}
		if rapid.Bool().Draw(t, "by count") {
			undo = object{"actions": after["actions"].(float64) - acted["at"].(float64)}
		}
		undone := sendToMatch("undo", undo)
		require.Equal(t, []any{before["actions"], before["observed"]}, []any{undone["actions"], undone["observed"]})
		requireUpdate(true)
		if open["game"] != "goofspiel" && rapid.Bool().Draw(t, "restart") {
			id = send(t, b, object{"type": "resume", "record": sendToMatch("record", object{})["text"], "seats": open["seats"], "seed": open["seed"]})["match"]
		} else {
			defer func() {
				require.Equal(t, before["observed"], sendToMatch("observations", object{"seat": 0, "from": after["observed"], "undos": 0})["from"])
				require.Equal(t, after["observed"], sendToMatch("observations", object{"seat": 0, "from": after["observed"], "undos": 1})["from"])
			}()
		}
		requireUpdate(false)
		require.Equal(t, "stale", move(before["made"])["refusal"].(object)["reason"])
		require.Equal(t, acted, move(sendToMatch("view", object{"seat": 0})["made"]))
		sendToMatch("run", object{})
		require.Equal(t, after["view"], sendToMatch("view", object{"seat": 0})["view"])
	})
}

// A text that is not a move gets a sentence in the player's language, and the examples in that sentence can be typed.
func TestActText_Sentence(t *testing.T) {
	for game, seats := range map[string][]string{"core7": {"person", "easy"}, "president": {"person", "easy", "easy"}} {
		sendMove := func(text, language string) object {
			b := newBorder()
			send(t, b, object{"type": "open", "game": game, "seats": seats})
			send(t, b, object{"type": "run", "match": 1})
			return send(t, b, object{"type": "act", "match": 1, "seat": 0, "made": 0, "text": text, "language": language})
		}
		for _, text := range []string{"สวัสดี", "pink", ""} {
			english, thai := sendMove(text, "en"), sendMove(text, "th")
			require.Subset(t, english, object{"type": "unreadable", "member": "text", "sentence": english["message"]})
			require.Contains(t, thai["sentence"], "ให้พิมพ์")
			thai["sentence"] = english["sentence"]
			require.Equal(t, english, thai)
		}
		examples := regexp.MustCompile(`"(.*?)"`).FindAllStringSubmatch(sendMove("pink", "th")["sentence"].(string), -1)
		require.NotEmpty(t, examples)
		for _, example := range examples {
			require.Contains(t, []any{"acted", "refused"}, sendMove(example[1], "th")["type"], example[1])
		}
	}
}

func TestHost_Errors(t *testing.T) {
	b := newBorder()
	send(t, b, object{"type": "open", "game": "core7", "seats": []string{"person", "easy"}})
	send(t, b, object{"type": "open", "game": "president", "seats": []string{"person", "easy", "easy"}})
	send(t, b, object{"type": "run", "match": 2})
	record := send(t, b, object{"type": "record", "match": 2})["record"].(object)
	send(t, b, object{"type": "replay", "record": record})
	early := object{"cause": "early"}
	for _, c := range []struct {
		request object
		want    string // the reason, code or message
	}{
		{object{"type": "act", "match": 1, "seat": 0, "made": 0, "text": "red"}, "hand_size"},
		{object{"type": "act", "match": 1, "seat": 0, "made": 0, "text": "7 red"}, "acted"},
		{object{"type": "act", "match": 1, "seat": 0, "made": 0, "text": "7 red"}, `"repeated":true`},
		{object{"type": "act", "match": 1, "seat": 1, "made": 0, "text": "7 red"}, "not_your_seat"},
		{object{"type": "act", "match": 1, "seat": 0, "made": 1, "text": "pink"}, `"message":"\"pink\"`},
		{object{"type": "act", "match": 1, "seat": 0, "made": 1}, "missing_member"},
		{object{"type": "act", "match": 2, "seat": 0, "made": 0, "text": "pass", "action": object{"type": "pass", "seat": 0}}, "not both"},
		{object{"type": "update", "match": 1, "seat": 1}, "hidden"},
		{object{"type": "undo", "match": 1, "actions": 2}, "out_of_range"},
		{object{"type": "undo", "match": 1, "to": 2}, "out_of_range"},
		{object{"type": "undo", "match": 1, "to": -1}, "out_of_range"},
		{object{"type": "undo", "match": 1, "to": 0, "actions": 1}, "not both"},
		{object{"type": "undo", "match": 1, "to": 1, "actions": nil}, `"actions":1`},
		{object{"type": "undo", "match": 1}, "missing_member"},
		{object{"type": "undo", "match": 3, "to": 0}, "read-only"},
		{object{"type": "undo", "match": 3, "actions": 1}, "read-only"},
		{object{"type": "terminate", "match": 3, "termination": object{"cause": "canceled"}}, "read-only"},
		{object{"type": "terminate", "match": 1}, "missing_member"},
		{object{"type": "terminate", "match": 1, "termination": object{"cause": "resigned", "seat": 2}}, "not in the match"},
		{object{"type": "terminate", "match": 1, "termination": early}, "this game cannot end early"},
		{object{"type": "terminate", "match": 2, "termination": early}, "cannot end early in this position"},
		{object{"type": "save", "game": "president", "rules": record["rules"], "actions": record["actions"], "tags": object{"termination": early}}, "in this position"},
		{object{"type": "terminate", "match": 2, "termination": object{"cause": "canceled"}}, "called off"},
		{object{"type": "terminate", "match": 2, "termination": object{"cause": "canceled"}}, "called off"},
		{object{"type": "terminate", "match": 2, "termination": early}, `"reason":"ended"`},
	} {
		c.request["v"] = 1
		request, err := json.Marshal(c.request)
		require.NoError(t, err)
		require.Contains(t, string(b.Call(t.Context(), request)), c.want, "%s", request)
	}
}
