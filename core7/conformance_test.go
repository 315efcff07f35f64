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

// The conformance vectors are for ports of CORE7 to other languages: named cases for every clause, and whole matches,
// as JSON. testdata/conformance/README.md describes the format. The -update flag generates the JSON from the lists in
// conformance_cases_test.go.

// vector is the source of one conformance case, in notation. See parseSetup for the syntax of the setup.
type vector struct {
	name    string // prefixed with the first clause in the output
	clauses string // the clauses covered, the main one first
	why     string
	setup   string
	do      string // the action; empty if the case tests invalid rules
	code    string // the reason code, if the action is rejected

	cycle      core7.Cycle
	fewerGrays bool
	rules      string // invalid rules as JSON, if not empty
	asked      string // the seat whose View checks the action; empty for the State
	whole      bool   // also write out the legal lists of 120 hands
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
		if parseErr = a.UnmarshalJSON(raw); parseErr != nil { // an unknown color or kind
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

// TestConformanceCases checks that the engine and the model agree on every case, then compares the cases with the
// golden files.
func TestConformanceCases(t *testing.T) {
	files := []gametest.CaseFile[core7.Action]{
		{Name: "setup", Cases: buildCases(t, setupVectors(t))}, {Name: "rounds", Cases: buildCases(t, roundVectors(t))},
		{Name: "endings", Cases: buildCases(t, endingVectors(t))}, {Name: "fairness", Cases: buildCases(t, fairnessVectors(t))},
		{Name: "knowledge", Cases: buildCases(t, knowledgeVectors(t))}, {Name: "fewergrays", Cases: buildCases(t, fewerGraysVectors())},
	}
	documents, report := conformance.Cases(t, files, reasons, "C", int(core7.C19))
	t.Log(report)
	for name, text := range documents {
		gametest.Golden(t, conformanceDir+name+".json", text, *update)
	}
}

// buildCases converts vectors to conformance cases.
func buildCases(t *testing.T, list []vector) (read []gametest.Case[core7.Action]) {
	for _, v := range list {
		rules := core7.Rules{Cycle: v.cycle, FewerGrays: v.fewerGrays}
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
		case strings.HasSuffix(v.do, "=?"): // an unknown color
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

// parseSetup returns the actions of a vector's setup. Each word is a pair of hands to choose (RRGGBBX/RRGGBBX), a round
// in pile notation (RG:B), or an action. If the first word is auto, each hand consists of the cards that the seat uses,
// padded to seven with gray cards.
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

// parseRound returns the actions of a round in pile notation, such as RG:B: both locks, then any discard by the loser.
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

// TestConformanceREADME checks that the vectors' README mentions every reason, event, parse error code and file.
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

type match gametest.Recorded

// matches lists the complete matches, and records that exercise the other fields.
func matches(t *testing.T) (list []match) {
	for _, of := range wholeMatches {
		record := of.record(t)
		last, err := record.State()
		require.NoError(t, err)
		result, _ := last.Result()
		by := result.By.String()
		list = append(list, match{of.name, by, "A whole match, decided by " + by + ".", record})
	}
	first := wholeMatches[0].record(t)
	tagged := first.Clone()
	tagged.Tags = core7.Tags{
		Players: []string{"Ann \"A\"", "บี"}, Date: "2026-11-30", Event: "a\\b", Finished: true,
		Extra: []cards.Tag{{Name: "Table", Value: "7"}, {Name: "Note", Value: "two\nlines, \x01\x7f"}},
	}
	cut := first.Clone()
	cut.Tags.Finished, cut.Actions = false, cut.Actions[:3]
	wrong := cut.Clone()
	wrong.Actions = append(wrong.Actions, parseActions(t, "1:lock=X 1:lock=G")...)
	return append(list,
		match{"tags", "C17", "The first match again, with tags, which change nothing: how they are quoted in text.", tagged},
		match{"nothing done yet", "C3", "A record without actions.", core7.Record{}},
		match{"cut in a round", "C18", "The match goes on: seat 0 has locked, and only its own transcript says what.", cut},
		match{"broken", "C4", "The action with index 3 is not legal: what comes before it is a match.", wrong})
}

// TestConformanceRecords checks whole matches against the model and compares them with records.json.
func TestConformanceRecords(t *testing.T) {
	var list []gametest.Recorded
	for _, m := range matches(t) {
		list = append(list, gametest.Recorded(m))
	}
	gametest.Golden(t, conformanceDir+"records.json", conformance.Matches(t, list), *update)
}

// wholeMatch is a finished match.
type wholeMatch struct {
	name    string
	cycle   core7.Cycle
	actions string
}

// wholeMatches contains a match for each deciding clause, named after that clause, with both cycles, and with hands
// chosen and cards locked in either order.
var wholeMatches = []wholeMatch{
	{"c10", core7.RedGreenBlue, `0:choose=RRRRGGX 1:choose=GGGGGGB 0:lock=R 1:lock=G 1:discard=B
		1:lock=G 0:lock=R 1:discard=G 1:lock=G 0:lock=X 0:lock=R 1:lock=G`},
	{"c10_other_cycle", core7.RedBlueGreen, `1:choose=GGGBBBX 0:choose=RGGGBBX 0:lock=R 1:lock=X
		0:lock=B 1:lock=G 1:discard=G 0:lock=G 1:lock=B 0:discard=B 0:lock=G 1:lock=B 0:discard=X 1:lock=B 0:lock=G`},
	{"c11", core7.RedGreenBlue, `0:choose=RRRGGGX 1:choose=RRRRRRB 1:lock=B 0:lock=X 1:lock=R 0:lock=R
		1:lock=R 0:lock=G 0:discard=R 1:lock=R 0:lock=R 1:lock=R 0:lock=G 0:discard=G`},
	// Seat 0 wins a round with its last card, but seat 1 has a card left after discarding, and wins the match.
	{"c11_lost_round", core7.RedGreenBlue, `0:choose=RGGBBXX 1:choose=RRGGBXX 0:lock=G 1:lock=R 0:discard=B
		0:lock=G 1:lock=R 0:discard=B 0:lock=X 1:lock=X 1:lock=X 0:lock=X 0:lock=R 1:lock=G 1:discard=G`},
	{"c13", core7.RedGreenBlue, `0:choose=RRRRGGX 1:choose=GGGGGGB 0:lock=R 1:lock=G 1:discard=G 1:lock=B
		0:lock=R 0:discard=R 0:lock=X 1:lock=G 1:lock=G 0:lock=G 0:lock=G 1:lock=G 0:lock=R 1:lock=G`},
	// The discard of the last round empties the second hand.
	{"c13_other_cycle", core7.RedBlueGreen, `1:choose=GGGBBBX 0:choose=RGGGBBX 0:lock=R 1:lock=X 0:lock=B
		1:lock=G 1:discard=G 0:lock=G 1:lock=B 0:discard=G 0:lock=G 1:lock=B 0:discard=X 1:lock=G 0:lock=B 1:discard=B`},
	{"c14", core7.RedGreenBlue, `0:choose=GGGBBBX 1:choose=RRRGGBB 0:lock=B 1:lock=R 1:discard=R 1:lock=B
		0:lock=G 1:discard=G 0:lock=G 1:lock=R 0:discard=G 1:lock=G 0:lock=B 0:discard=B 1:lock=B 0:lock=X`},
	{"c15", core7.RedGreenBlue, `0:choose=GGGBBBX 1:choose=RRRGGBB 0:lock=B 1:lock=R 1:discard=R 1:lock=B
		0:lock=B 0:lock=X 1:lock=G 0:lock=B 1:lock=B 1:lock=R 0:lock=G 0:discard=G 0:lock=G 1:lock=G`},
	{"c16", core7.RedGreenBlue, `0:choose=RRXXXXX 1:choose=RBBBBBX 0:lock=R 1:lock=X 1:lock=B
		0:lock=X 0:lock=X 1:lock=B 0:lock=X 1:lock=B 1:lock=B 0:lock=X 1:lock=B 0:lock=X 0:lock=R 1:lock=R`},
}

func (m wholeMatch) record(t testing.TB) core7.Record {
	return core7.Record{
		Tags: core7.Tags{Finished: true}, Rules: core7.Rules{Cycle: m.cycle}, Actions: parseActions(t, m.actions),
	}
}
