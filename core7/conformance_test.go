package core7_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// The conformance vectors are for people who write CORE7 in another language: named cases of every clause, and
// whole matches, as JSON. Their format is described in testdata/conformance/README.md. The lists in the files
// conformance_*_test.go are their only source: -update writes the JSON from them.

// vector is one case as it stands in a list. Its text is in notation; see setupOf for the setup.
type vector struct {
	name    string // the clause is put in front of it
	clauses string // what it is about, the clause that it counts for first
	why     string
	setup   string
	do      string // the action; none if the rules are the point
	code    string // the reason if it is refused

	cycle core7.Cycle
	rules string // if not empty, the document of rules that no match can have
	asked string // the seat whose View is asked, if it is not the State
	whole bool   // write lists of 120 hands, too
}

const conformanceDir = "testdata/conformance/"

var conformance = gametest.Conformance[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
	Game: game, Name: "core7", Long: 120,
	Start: func(raw json.RawMessage) (core7.State, int, error, error) {
		var rules core7.Rules
		parseErr := rules.UnmarshalJSON(raw)
		if parseErr != nil {
			rules.Cycle = 255
		}
		start, err := core7.New(rules)
		return start, core7.NumSeats, parseErr, err
	},
	Action: func(raw json.RawMessage) (a core7.Action, parseErr error) {
		if parseErr = a.UnmarshalJSON(raw); parseErr != nil { // a color or a kind that there is not
			var w struct {
				Type string
				Seat cards.Seat
			}
			_ = json.Unmarshal(raw, &w)
			switch w.Type {
			case "lock":
				a = core7.Lock(w.Seat, 0)
			case "discard":
				a = core7.Discard(w.Seat, 0)
			}
		}
		return a, parseErr
	},
	Reason: func(err error) (code, clause string) {
		var reason core7.Reason
		errors.As(err, &reason)
		return reason.Code(), reason.Clause().String()
	},
	Result: func(s core7.State) any {
		if result, over := s.Result(); over {
			return result
		}
		return nil
	},
	Record: func(raw json.RawMessage) (string, func(int, cards.Seat) any) {
		var record core7.Record
		_ = record.UnmarshalJSON(raw)
		return record.Notation(), func(actions int, seat cards.Seat) any {
			part := record
			part.Actions = record.Actions[:actions]
			transcript, _ := part.For(seat)
			return transcript
		}
	},
}

// TestConformanceCases compares the cases with the files, once engine and model agree on them.
func TestConformanceCases(t *testing.T) {
	files := []gametest.CaseFile[core7.Action]{
		{Name: "setup", Cases: buildCases(t, setupVectors(t))}, {Name: "rounds", Cases: buildCases(t, roundVectors(t))},
		{Name: "endings", Cases: buildCases(t, endingVectors(t))}, {Name: "fairness", Cases: buildCases(t, fairnessVectors(t))},
		{Name: "knowledge", Cases: buildCases(t, knowledgeVectors(t))},
	}
	documents, report := conformance.Cases(t, files, reasons, "C", int(core7.C19))
	t.Log(report)
	for name, text := range documents {
		gametest.Golden(t, conformanceDir+name+".json", text, *update)
	}
}

// buildCases reads a list of vectors.
func buildCases(t *testing.T, list []vector) (read []gametest.Case[core7.Action]) {
	for _, v := range list {
		rules := core7.Rules{Cycle: v.cycle}
		c := gametest.Case[core7.Action]{
			Name: v.name, Clauses: v.clauses, Why: v.why, Rules: rules, Code: v.code, Asked: v.asked, Whole: v.whole,
		}
		if v.rules != "" {
			c.Rules = json.RawMessage(v.rules)
			read = append(read, c)
			continue
		}
		c.Setup = parseSetup(t, rules, v)
		switch {
		case strings.HasSuffix(v.do, "=?"): // a color that there is not
			seat, kind, _ := strings.Cut(strings.TrimSuffix(v.do, "=?"), ":")
			c.Action = json.RawMessage(fmt.Sprintf(`{"type":"%v","seat":%v,"color":"purple"}`, kind, seat))
		case v.do == "0:resign":
			c.Action = json.RawMessage(`{"type":"resign","seat":0}`)
		default:
			c.Action = parseActions(t, v.do)[0]
		}
		read = append(read, c)
	}
	return read
}

// parseSetup reads a setup: hands to choose, as RRGGBBX/RRGGBBX; rounds as they lie in the pile afterwards, as RG:B;
// and actions. A first word auto makes up the hands: the cards that are used, filled up to seven with gray cards.
func parseSetup(t *testing.T, r core7.Rules, v vector) (list []core7.Action) {
	t.Helper()
	words := strings.Fields(v.setup)
	auto := len(words) > 0 && words[0] == "auto"
	if auto {
		words = words[1:]
	}
	round := regexp.MustCompile(`^[RGBX]{2}(:[RGBX])?$`)
	for _, word := range words {
		hands, second, both := strings.Cut(word, "/")
		switch {
		case both:
			list = append(list, core7.Choose(0, parseHand(t, hands)), core7.Choose(1, parseHand(t, second)))
		case round.MatchString(word):
			list = append(list, parseRound(t, r, word)...)
		default:
			list = append(list, parseActions(t, word)...)
		}
	}
	if auto {
		var hands [2]core7.Hand
		used := slices.Clone(list)
		if v.code == "" {
			used = append(used, parseActions(t, v.do)...)
		}
		for _, a := range used {
			hands[a.Seat()] = hands[a.Seat()].With(a.Color())
		}
		for seat := range hands {
			require.LessOrEqual(t, hands[seat].Len(), core7.HandSize, v.name)
			for hands[seat].Len() < core7.HandSize {
				hands[seat] = hands[seat].With(core7.Gray)
			}
		}
		list = append([]core7.Action{core7.Choose(0, hands[0]), core7.Choose(1, hands[1])}, list...)
	}
	return list
}

// parseRound reads a round as it lies in the pile, as RG:B: both locks, and the discard of the loser.
func parseRound(t *testing.T, r core7.Rules, word string) []core7.Action {
	locks := parseActions(t, fmt.Sprintf("0:lock=%c 1:lock=%c", word[0], word[1]))
	if len(word) < len("RG:B") {
		return locks
	}
	loser := 0
	if r.Beats(locks[0].Color(), locks[1].Color()) {
		loser = 1
	}
	return append(locks, parseActions(t, fmt.Sprintf("%d:discard=%c", loser, word[3]))...)
}

// TestConformanceREADME asserts that the description of the format has every reason, event, code and file.
func TestConformanceREADME(t *testing.T) {
	var words []string
	for kind := core7.Chosen; kind <= core7.Ended; kind++ {
		words = append(words, kind.String()+"`")
	}
	for _, code := range parseCodes {
		words = append(words, string(code)+"`")
	}
	conformance.Readme(t, conformanceDir, reasons, words...)
}

var reasons = func() (list []gametest.Refusal) {
	for _, reason := range core7.Reasons() {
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
