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

// apiSession records requests to the JSON API and their responses.
type apiSession struct {
	border   *border.Border
	recorded []Document
	pick     func(n int) int
}

type jsonObject = map[string]any

// send sends a request and returns the response.
func (s *apiSession) send(kind string, m jsonObject) jsonObject {
	m = maps.Clone(m)
	m["v"], m["type"] = 1, kind
	if s.pick(3) == 0 {
		m["language"] = []string{"en", "th"}[s.pick(2)]
	}
	request, _ := json.Marshal(m) // an unencodable request also gets a response
	response := s.border.Call(context.Background(), request)
	s.recorded = append(s.recorded, Document{"Request", json.RawMessage(request)}, Document{"Answer", json.RawMessage(response)})
	var decoded jsonObject
	_ = json.Unmarshal(response, &decoded)
	return decoded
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
	s := &apiSession{border: border.New(border.Core7(), border.President()), pick: pick}
	s.border.Entropy = entropy(pick)
	s.send("about", jsonObject{})
	s.send("open", jsonObject{"game": "president", "seats": []string{"easy"}})
	players := 2
	open := jsonObject{"game": "core7", "rules": jsonObject{"cycle": "red-green-blue"}}
	if pick(2) == 0 {
		players = 3 + pick(4)
		open = jsonObject{"game": "president", "rules": jsonObject{"players": players, "rounds": 1 + pick(2), "revolution": true, "leader": "last"}}
	}
	seats, names := []string{"person"}, []string{"Anna"}
	for range players - 1 {
		seats = append(seats, []string{"person", "random", "easy", "hard"}[pick(4)])
		names = append(names, "")
	}
	if pick(4) == 0 {
		delete(open, "rules")
	}
	s.send("rules", open)
	open["seats"] = seats
	if pick(2) == 0 {
		open["names"], open["seed"] = names, "any text"
	}
	match := s.send("open", open)["match"]
	for turn := 0; ; turn++ {
		run := jsonObject{"match": match}
		if pick(4) == 0 {
			run["most"], run["task"] = 1, "bots"
		}
		if s.send("run", run)["waits"] == "nobody" {
			break
		}
		s.playHumanSeats(match, seats)
		if turn == 2 {
			s.interrupt(match)
		}
		if turn == 3 {
			record := s.send("record", jsonObject{"match": match, "binary": true})
			resume := jsonObject{"record": record[[]string{"record", "text", "binary"}[pick(3)]], "seats": seats}
			if pick(2) == 0 {
				resume["seed"] = ""
			}
			s.send("close", jsonObject{"match": match})
			match = s.send("resume", resume)["match"]
		}
	}
	for _, seat := range []int{-1, 0} {
		s.send("observations", jsonObject{"match": match, "seat": seat, "from": pick(3)})
		s.send("observations", jsonObject{"match": match, "seat": seat})
	}
	record := s.send("record", jsonObject{"match": match})["record"]
	replay := s.send("replay", jsonObject{"record": record})["match"]
	s.send("view", jsonObject{"match": replay, "seat": pick(players), "at": pick(5)})
	s.send("stop", jsonObject{"task": "look"})
	s.sendStatelessRequests(open["game"], open["rules"], record)
	s.addErrorResponses()
	return slices.Values(s.recorded)
}

// playHumanSeats checks and submits a legal action for each pending human seat, then resends it. It sometimes requests a
// hint.
func (s *apiSession) playHumanSeats(match any, seats []string) {
	for seat, kind := range seats {
		if kind != "person" {
			continue
		}
		viewResponse := s.send("view", jsonObject{"match": match, "seat": seat})
		view, _ := viewResponse["view"].(jsonObject)
		legal, _ := view["legal"].([]any)
		if len(legal) == 0 {
			continue
		}
		if s.pick(40) == 0 || view["phase"] == "returning" {
			hint := jsonObject{"match": match, "seat": seat}
			if s.pick(2) == 0 {
				hint["at"] = viewResponse["at"]
				hint["against"] = ai.Levels()[s.pick(5)].String()
				hint["task"] = "think"
			}
			s.send("hint", hint)
		}
		action := legal[s.pick(len(legal))]
		s.send("check", jsonObject{"view": view, "action": action})
		act := jsonObject{"match": match, "seat": seat, "made": viewResponse["made"], "action": action}
		s.send("act", act)
		s.send("act", act)
		act["made"] = 1 + s.pick(2)
		s.send("act", act)
	}
}

// interrupt terminates a match and takes that back, while a client follows it.
func (s *apiSession) interrupt(match any) {
	first := s.send("update", jsonObject{"match": match, "seat": 0})["update"].(jsonObject)
	s.send("terminate", jsonObject{"match": match, "termination": jsonObject{"cause": "resigned", "seat": 0}})
	s.send("view", jsonObject{"match": match, "seat": 0})
	s.send("update", jsonObject{"match": match, "seat": 0, "cursor": first["cursor"]})
	s.send("update", jsonObject{"match": match, "seat": 0, "cursor": first["cursor"], "view": true})
	undone := s.send("undo", jsonObject{"match": match, "actions": s.pick(2)})
	s.send("undo", jsonObject{"match": match, "to": undone["actions"]})
	s.send("observations", jsonObject{"match": match, "seat": 0, "from": 1, "undos": 0})
	s.send("act", jsonObject{"match": match, "seat": 0, "made": first["made"], "text": "pass"})
	made := s.send("view", jsonObject{"match": match, "seat": 0})["made"]
	s.send("act", jsonObject{"match": match, "seat": 0, "made": made, "text": "hello"})
}

// addErrorResponses adds the error responses that a correct client never receives.
func (s *apiSession) addErrorResponses() {
	for _, f := range border.Failures() {
		s.recorded = append(s.recorded, Document{"Answer", f})
	}
	for _, code := range parseCodes {
		s.recorded = append(s.recorded, Document{"Answer", &cards.ParseError{Code: cards.Code(code.Text)}})
	}
	s.recorded = append(s.recorded, Document{"Answer", &cards.ParseError{Code: cards.CodeRange, Member: "seat", Line: 1, Column: 9}})
}
