package main

import (
	"context"
	"encoding/json"
	"iter"
	"maps"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/embed/border"
)

// talk records requests to the JSON API and their responses.
type talk struct {
	border *border.Border
	said   []Document
	pick   func(n int) int
}

type fields = map[string]any

// ask sends a request and returns the response.
func (t *talk) ask(kind string, m fields) fields {
	m = maps.Clone(m)
	m["v"], m["type"] = 1, kind
	if t.pick(3) == 0 {
		m["language"] = []string{"en", "th"}[t.pick(2)]
	}
	request, _ := json.Marshal(m) // an unencodable request also gets a response
	answer := t.border.Call(context.Background(), request)
	t.said = append(t.said, Document{"Request", json.RawMessage(request)}, Document{"Answer", json.RawMessage(answer)})
	var read fields
	_ = json.Unmarshal(answer, &read)
	return read
}

// entropy is a host's random source, here derived from pick.
type entropy func(n int) int

func (e entropy) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = byte(e(256))
	}
	return len(p), nil
}

// borderMatch yields the requests and responses of one match that is played, closed, resumed and replayed.
func borderMatch(pick func(n int) int) iter.Seq[Document] {
	t := &talk{border.New(border.Core7(), border.President()), nil, pick}
	t.border.Entropy = entropy(pick)
	t.ask("about", fields{})
	t.ask("open", fields{"game": "president", "seats": []string{"easy"}})
	players := 2
	open := fields{"game": "core7", "rules": fields{"cycle": "red-green-blue"}}
	if pick(2) == 0 {
		players = 3 + pick(4)
		open = fields{"game": "president", "rules": fields{"players": players, "rounds": 1 + pick(2), "revolution": true, "leader": "last"}}
	}
	seats, names := []string{"person"}, []string{"Anna"}
	for range players - 1 {
		seats, names = append(seats, []string{"person", "random", "easy", "hard"}[pick(4)]), append(names, "")
	}
	if pick(4) == 0 {
		delete(open, "rules")
	}
	t.ask("rules", open)
	open["seats"] = seats
	if pick(2) == 0 {
		open["names"], open["seed"] = names, "any text"
	}
	match := t.ask("open", open)["match"]
	for turn := 0; ; turn++ {
		run := fields{"match": match}
		if pick(4) == 0 {
			run["most"], run["task"] = 1, "bots"
		}
		if t.ask("run", run)["waits"] == "nobody" {
			break
		}
		t.turn(match, seats)
		if turn == 2 {
			t.interrupt(match)
		}
		if turn == 3 {
			record := t.ask("record", fields{"match": match, "binary": true})
			again := fields{"record": record[[]string{"record", "text", "binary"}[pick(3)]], "seats": seats}
			if pick(2) == 0 {
				again["seed"] = ""
			}
			t.ask("close", fields{"match": match})
			match = t.ask("resume", again)["match"]
		}
	}
	for _, seat := range []int{-1, 0} {
		t.ask("observations", fields{"match": match, "seat": seat, "from": pick(3)})
		t.ask("observations", fields{"match": match, "seat": seat})
	}
	record := t.ask("record", fields{"match": match})["record"]
	replay := t.ask("replay", fields{"record": record})["match"]
	t.ask("view", fields{"match": replay, "seat": pick(players), "at": pick(5)})
	t.ask("stop", fields{"task": "look"})
	t.reduce(open["game"], open["rules"], record)
	t.troubles()
	return slices.Values(t.said)
}

// turn checks and submits a legal action for each pending human seat, then resends it. It sometimes requests a hint.
func (t *talk) turn(match any, seats []string) {
	for seat, kind := range seats {
		if kind != "person" {
			continue
		}
		seen := t.ask("view", fields{"match": match, "seat": seat})
		view, _ := seen["view"].(fields)
		legal, _ := view["legal"].([]any)
		if len(legal) == 0 {
			continue
		}
		if t.pick(40) == 0 || view["phase"] == "returning" {
			hint := fields{"match": match, "seat": seat}
			if t.pick(2) == 0 {
				hint["at"], hint["against"], hint["task"] = seen["at"], ai.Levels()[t.pick(5)].String(), "think"
			}
			t.ask("hint", hint)
		}
		action := legal[t.pick(len(legal))]
		t.ask("check", fields{"view": view, "action": action})
		act := fields{"match": match, "seat": seat, "made": seen["made"], "action": action}
		t.ask("act", act)
		t.ask("act", act)
		act["made"] = 1 + t.pick(2)
		t.ask("act", act)
	}
}

// interrupt terminates a match and takes that back, while a client follows it.
func (t *talk) interrupt(match any) {
	first := t.ask("update", fields{"match": match, "seat": 0})["update"].(fields)
	t.ask("terminate", fields{"match": match, "termination": fields{"cause": "resigned", "seat": 0}})
	t.ask("view", fields{"match": match, "seat": 0})
	t.ask("update", fields{"match": match, "seat": 0, "cursor": first["cursor"]})
	t.ask("update", fields{"match": match, "seat": 0, "cursor": first["cursor"], "view": true})
	undone := t.ask("undo", fields{"match": match, "actions": t.pick(2)})
	t.ask("undo", fields{"match": match, "to": undone["actions"]})
	t.ask("observations", fields{"match": match, "seat": 0, "from": 1, "undos": 0})
	t.ask("act", fields{"match": match, "seat": 0, "made": first["made"], "text": "pass"})
	made := t.ask("view", fields{"match": match, "seat": 0})["made"]
	t.ask("act", fields{"match": match, "seat": 0, "made": made, "text": "hello"})
}

// troubles adds the error responses that a correct client never receives.
func (t *talk) troubles() {
	for _, f := range border.Failures() {
		t.said = append(t.said, Document{"Answer", f})
	}
	for _, code := range parseCodes {
		t.said = append(t.said, Document{"Answer", &cards.ParseError{Code: cards.Code(code.Text)}})
	}
	t.said = append(t.said, Document{"Answer", &cards.ParseError{Code: cards.CodeRange, Member: "seat", Line: 1, Column: 9}})
}
