package president_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The conformance vectors are for ports of President to other languages: named cases for every clause, and whole
// matches, as JSON. testdata/conformance/README.md describes the format. The -update flag generates the JSON from the
// lists in conformance_*_test.go.

// vector is the source of one conformance case, in notation. See setupBuilder.run for the syntax of the setup.
type vector struct {
	name    string // prefixed with the first clause in the output
	clauses string // the clauses covered, the main one first
	why     string
	setup   string
	do      string // the action; empty if the case tests invalid rules
	code    string // the reason code, if the action is rejected

	rules string // in notation, or as JSON for invalid rules; the default is 4x1+last
	asked string // the seat whose View checks the action; empty for the State
}

const conformanceDir = "testdata/conformance/"

var conformance = gametest.Conformance[president.State, president.View, president.Action, president.Event, president.Observation]{
	Game: game, Name: "president",
	Start: func(raw json.RawMessage) (president.State, int, error, error) {
		var rules president.Rules
		parseErr := rules.UnmarshalJSON(raw)
		if parseErr != nil {
			var w struct {
				Players, Rounds int
				Revolution      bool

				Leader, Opener, Equal, Exchange string
				Enders                          []string
			}
			_ = json.Unmarshal(raw, &w)
			rules = president.Rules{Players: w.Players, Rounds: w.Rounds, Revolution: w.Revolution}
			for rules.Leader.String() != w.Leader && rules.Leader.String() != "unknown" {
				rules.Leader++
			}
			if w.Opener != "" {
				rules.Opener = 255
			}
			if w.Equal != "" {
				rules.Equal = 255
			}
			if w.Enders != nil {
				rules.Enders = 1 << 15
			}
			if w.Exchange != "" {
				rules.Exchange = 255
			}
		}
		start, err := president.New(rules)
		return start, rules.Players, parseErr, err
	},
	Action: func(raw json.RawMessage) (a president.Action, parseErr error) {
		if parseErr = a.UnmarshalJSON(raw); parseErr != nil { // an unknown card or kind
			var w struct {
				Type string
				Seat cards.Seat
			}
			_ = json.Unmarshal(raw, &w)
			const beyond = cards.Set(1) << 63 // no card
			switch w.Type {
			case "deal":
				a = president.Deal(w.Seat, beyond)
			case "play":
				a = president.Play(w.Seat, beyond)
			case "return":
				a = president.Return(w.Seat, beyond)
			}
		}
		return a, parseErr
	},
	Reason: func(err error) (code, clause string) {
		var reason president.Reason
		errors.As(err, &reason)
		return reason.Code(), reason.Clause().String()
	},
	Result: func(s president.State) any {
		if result, over := s.Result(); over {
			return result
		}
		return nil
	},
	Distinct: func(v president.View) []president.Action { return v.AppendDistinct(nil) },
	Record: func(raw json.RawMessage) (string, func(int, cards.Seat) any) {
		var record president.Record
		_ = record.UnmarshalJSON(raw)
		return record.Notation(), func(actions int, seat cards.Seat) any {
			part := record
			part.Actions = record.Actions[:actions]
			transcript, _ := part.For(seat)
			return transcript
		}
	},
}

// TestConformanceCases checks that the engine and the model agree on every case, then compares the cases with the
// golden files.
func TestConformanceCases(t *testing.T) {
	files := []gametest.CaseFile[president.Action]{
		{Name: "setup", Cases: buildCases(t, setupVectors(t))},
		{Name: "tricks", Cases: buildCases(t, trickVectors(t))},
		{Name: "revolution", Cases: buildCases(t, revolutionVectors(t))},
		{Name: "endings", Cases: buildCases(t, endingVectors(t))},
		{Name: "exchange", Cases: buildCases(t, exchangeVectors(t))},
		{Name: "knowledge", Cases: buildCases(t, knowledgeVectors(t))},
		{Name: "house", Cases: buildCases(t, houseVectors(t))},
	}
	documents, report := conformance.Cases(t, files, reasons, "P", int(president.P27))
	_, houses := conformance.Cases(t, files[6:], nil, "H", int(president.H6-president.P31))
	t.Log(report + houses)
	for name, text := range documents {
		gametest.Golden(t, conformanceDir+name+".json", text, *update)
	}
}

// buildCases converts vectors to conformance cases.
func buildCases(t *testing.T, list []vector) (read []gametest.Case[president.Action]) {
	for _, v := range list {
		c := gametest.Case[president.Action]{Name: v.name, Clauses: v.clauses, Why: v.why, Code: v.code, Asked: v.asked}
		if strings.HasPrefix(v.rules, "{") {
			c.Rules = json.RawMessage(v.rules)
			read = append(read, c)
			continue
		}
		rules := parseRules(t, v.rules)
		c.Rules, c.Setup = rules, newSetupBuilder(t, rules).run(v.setup)
		switch {
		case v.do == "last":
			last := len(c.Setup) - 1
			c.Action, c.Setup = c.Setup[last], c.Setup[:last]
		case strings.HasSuffix(v.do, "=?"): // an unknown card
			seat, kind, _ := strings.Cut(strings.TrimSuffix(v.do, "=?"), ":")
			c.Action = json.RawMessage(fmt.Sprintf(`{"type":"%v","seat":%v,"cards":["1c"]}`, kind, seat))
		case v.do == "0:resign":
			c.Action = json.RawMessage(`{"type":"resign","seat":0}`)
		default:
			c.Action = parseVectorAction(t, v.do)
		}
		read = append(read, c)
	}
	return read
}

// parseRules parses rules in notation. The empty string means 4x1+last.
func parseRules(t *testing.T, text string) president.Rules {
	t.Helper()
	if text == "" {
		text = "4x1+last"
	}
	return newState(t, text).Rules()
}

// TestConformanceREADME checks that the vectors' README mentions every reason, event and file.
func TestConformanceREADME(t *testing.T) {
	var words []string
	for kind := president.Dealt; kind <= president.Skipped; kind++ {
		words = append(words, kind.String()+"`")
	}
	conformance.Readme(t, conformanceDir, reasons, words...)
}

var reasons = func() (list []gametest.Refusal) {
	for _, reason := range president.Reasons() {
		list = append(list, gametest.Refusal{Code: reason.Code(), Clause: reason.Clause().String()})
	}
	return list
}()

// parseCodes are all codes of cards.ParseError.
var parseCodes = []cards.Code{
	cards.CodeSyntax, cards.CodeEnd, cards.CodeTrailing, cards.CodeType, cards.CodeMissing, cards.CodeMember,
	cards.CodeRepeated, cards.CodeUnknown, cards.CodeRange, cards.CodeTwice, cards.CodeSeat, cards.CodeOrder,
	cards.CodeVersion, cards.CodeState, cards.CodeEmpty, cards.CodeUTF8, cards.CodeUTF16, cards.CodeSecond, cards.CodeForm,
}
