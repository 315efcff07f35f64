package president_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The conformance vectors are for ports of President to other languages: named cases for every clause, and whole
// matches, as JSON. testdata/conformance/README.md describes the format. The -update flag generates the JSON from the
// lists in conformance_cases_test.go.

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

type match gametest.Recorded

// matches lists short, eventful matches, and records that exercise the other fields.
func matches(t *testing.T) (list []match) {
	for _, of := range []struct {
		name, clauses, why, rules string
		what                      presidenttest.Situation
		seed                      uint32 // generates a short match
	}{
		{"three players", "P1 P11", "A whole match of three, in which a trick is won by a seat that is out.",
			"3x1+last", presidenttest.LeadAfterWinnerOut, 956},
		{"four players", "P8", "A whole match of four, with a revolution.", "4x1+last",
			presidenttest.Revolution, 937},
		{"five players", "P17", "A whole match of five, in which a seat goes out on three of a kind.", "5x1+last",
			presidenttest.OutOnTriple, 501},
		{"six players", "P10", "A whole match of six, in which a play ends a trick.", "6x1+last",
			presidenttest.TrickEndsOnPlay, 1224},
		{"without revolution", "P16", "A seat goes out on four of a kind, and the order stays as it is.",
			"4x1-last", presidenttest.OutOnFour, 522},
		{"a counter-revolution", "P14", "A set of four answers a set of four.", "3x1+last",
			presidenttest.CounterRevolution, 112},
		{"two rounds, the last place leads", "P5 P15",
			"An exchange follows a round that ended in the reversed order.", "4x2+last",
			presidenttest.ReversedExchange, 1249},
		{"two rounds, the president leads", "P5 P23", "Suits decide which cards are given.", "5x2-president",
			presidenttest.TiesAmongBest, 229},
		{"two rounds, seat 0 leads", "P5 P24", "The president returns what it was given.", "3x2+seat0",
			presidenttest.GiftsComeBack, 647},
		{"three rounds", "P20 P21", "Points and roles over three rounds.", "3x3+last",
			presidenttest.OutOnSingle, 307},
	} {
		record, err := presidenttest.Situated(parseRules(t, of.rules), of.what, lcgPick(of.seed))
		require.NoError(t, err)
		list = append(list, match{of.name, of.clauses, of.why, record})
	}
	for _, of := range []struct {
		name, clauses, why, rules string
		seed                      uint32 // generates a match with many kinds of event
	}{
		{"house rules", "H1 H2 H3 H4 H5 H6", "Two rounds of four by all house rules.",
			"4x2+last,opener=3c,reenter,equal=skips,enders=8,penalty,exchange=one", 1},
		{"house rules of six players", "H3 H5 H6", "Equal sets answer, and nothing is exchanged.",
			"6x2+president,equal=answers,enders=32,penalty,exchange=none", 1},
	} {
		list = append(list, match{of.name, of.clauses, of.why, presidenttest.Match(parseRules(t, of.rules), lcgPick(of.seed))})
	}
	tagged := president.Record{Rules: parseRules(t, "3x1-last"), Tags: president.Tags{
		Players: []string{"Ann \"A\"", "บี", ""}, Date: "2026-11-30", Event: "a\\b",
		Extra: []cards.Tag{{Name: "Table", Value: "7"}, {Name: "Note", Value: "two\nlines, \x01\x7f"}},
	}}
	told := func(rules, words string) president.Record {
		r := parseRules(t, rules)
		return president.Record{Rules: r, Actions: newSetupBuilder(t, r).run(words)}
	}
	cut := told("4x2+last", "round=2013 deal="+suitPerSeat+" 2:return=3h4h")
	wrong := told("4x1+last", "deal="+suitPerSeat+" 0:play=5c")
	wrong.Actions = append(wrong.Actions, parseVectorAction(t, "1:play=5d"), parseVectorAction(t, "1:pass"))
	return append(list,
		match{"tags", "P1", "A record with tags and without actions: how they are quoted in text.", tagged},
		match{"cut in an exchange", "P26", "The match is not over: each transcript has what its seat may know.", cut},
		match{"broken", "P8", "The action with index 5 is not legal: what comes before it is a match.", wrong})
}

// TestConformanceRecords checks whole matches against the model and compares them with records.json.
func TestConformanceRecords(t *testing.T) {
	var list []gametest.Recorded
	for _, m := range matches(t) {
		list = append(list, gametest.Recorded(m))
	}
	gametest.Golden(t, conformanceDir+"records.json", conformance.Matches(t, list), *update)
}

// shuffleJSON is one case of shuffle.json, with the fields that the README describes.
type shuffleJSON struct {
	Name    string             `json:"name"`
	Clauses []string           `json:"clauses"`
	Why     string             `json:"why"`
	Rules   president.Rules    `json:"rules"`
	Setup   []president.Action `json:"setup"`
	Picks   []int              `json:"picks"`
	Deals   []president.Action `json:"deals"`
}

// lcgPick returns a pick function based on a linear congruential generator, so its output is the same in every version
// of Go.
func lcgPick(seed uint32) func(n int) int {
	return func(n int) int {
		seed = seed*1664525 + 1013904223
		return int(seed>>16) % n
	}
}

// shuffles lists the positions whose next deal shuffle.json records.
var shuffles = []struct{ name, why, rules, setup string }{
	{"four players", "A whole deck: 51 numbers are asked for, of 52, of 51, and so on down to 2.", "4x1+last", ""},
	{"three players", "The same numbers, cut into 18, 17 and 17 cards.", "3x1+last", ""},
	{"six players", "The same numbers, cut into 9, 9, 9, 9, 8 and 8 cards.", "6x1+last", ""},
	{"one hand is dealt", "The rest of the deck, in ascending order before it is shuffled.", "4x1+last",
		"0:deal=3d4c5h6s7c8d9h10sVcDdRhAs2c"},
	{"nothing is due", "In play no deal is due: no number is asked for, and nothing is dealt.", "3x1+last",
		"deal=*/*/*"},
}

// TestConformanceShuffle compares the deals with shuffle.json.
func TestConformanceShuffle(t *testing.T) {
	var list []shuffleJSON
	for _, of := range shuffles {
		rules := parseRules(t, of.rules)
		b := newSetupBuilder(t, rules)
		c := shuffleJSON{Name: of.name, Clauses: []string{"P3"}, Why: of.why, Rules: rules, Picks: []int{}}
		c.Setup = append([]president.Action{}, b.run(of.setup)...)
		pick := lcgPick(1)
		c.Deals = append([]president.Action{}, b.s.Shuffled(func(n int) int {
			c.Picks = append(c.Picks, pick(n))
			return c.Picks[len(c.Picks)-1]
		})...)
		for _, a := range c.Deals {
			b.apply(a)
		}
		list = append(list, c)
	}
	gametest.Golden(t, conformanceDir+"shuffle.json", conformance.Document(t, "shuffles", list, 3), *update)
}

// setupBuilder generates the actions that lead from the start of a match to a position.
type setupBuilder struct {
	t    *testing.T
	s    president.State
	list []president.Action
}

func newSetupBuilder(t *testing.T, rules president.Rules) *setupBuilder {
	s, err := president.New(rules)
	require.NoError(t, err)
	return &setupBuilder{t: t, s: s}
}

func (b *setupBuilder) apply(a president.Action) {
	b.t.Helper()
	next, err := b.s.Next(a)
	require.NoError(b.t, err, "%v in %v", a, b.s.Notation())
	b.s, b.list = next, append(b.list, a)
}

// run applies a setup and returns its actions. A setup consists of these words:
//
//	deal=3c*/*/2s*/*      deals a round; a * pads a hand with the lowest unused cards
//	round=2013            plays a whole round that ends with these places
//	late=4c8h/3cRc/6h@0   plays a round until these hands are left and seat 0 leads; seats without cards have gone out,
//	                      in seat order; @0r ends in the reversed order
//	passes                passes until the trick has ended
//
// Any other word is an action in notation, with cards in any order.
func (b *setupBuilder) run(words string) []president.Action {
	b.t.Helper()
	for word := range strings.FieldsSeq(words) {
		name, what, _ := strings.Cut(word, "=")
		switch name {
		case "deal":
			hands := fillHands(b.t, 0, handSizes(b.s.Rules()), strings.Split(what, "/")...)
			for seat, hand := range hands {
				b.apply(president.Deal(cards.Seat(seat), hand))
			}
		case "round":
			b.round(what)
		case "late":
			b.late(what)
		case "passes":
			b.passes()
		default:
			b.apply(parseVectorAction(b.t, word))
		}
	}
	return b.list
}

// passes makes every follower pass until the trick ends.
func (b *setupBuilder) passes() {
	for top, _ := b.s.Top(); top != 0; top, _ = b.s.Top() {
		b.apply(president.Pass(b.s.Turn()))
	}
}

// leadRun is a run of tricks that one seat leads.
type leadRun struct {
	seat cards.Seat
	sets cards.Set // the cards that it plays in them
}

// round plays a round with the given places: each seat in turn leads until it is out.
func (b *setupBuilder) round(places string) {
	n := len(places)
	last := cards.Seat(places[n-1] - '0')
	hands := make([]cards.Set, n)
	for rest := cards.Deck; hands[last].Len() < b.s.Rules().HandSize(last); rest = rest.Without(rest.Highest()) {
		hands[last] = hands[last].With(rest.Highest())
	}
	first := b.leader()
	if last == first { // it must lead once
		hands[last] = hands[last].Without(hands[last].Highest())
	}
	order := []cards.Seat{}
	for _, seat := range places[:n-1] {
		order = append(order, cards.Seat(seat-'0'))
	}
	b.play(hands, first, order, 0)
}

// late plays a round until some hands are left.
func (b *setupBuilder) late(what string) {
	words, lead, _ := strings.Cut(what, "@")
	hands := fillHands(b.t, 0, handSizes(b.s.Rules()), strings.Split(words, "/")...)
	last := cards.Seat(lead[0] - '0')
	order, with := []cards.Seat{}, []cards.Seat{}
	for seat, hand := range hands {
		switch {
		case cards.Seat(seat) == last:
		case hand == 0:
			order = append(order, cards.Seat(seat))
		case hand.Len() < b.s.Rules().HandSize(cards.Seat(seat)):
			with = append(with, cards.Seat(seat))
		}
	}
	four := cards.Set(0)
	if strings.HasSuffix(lead, "r") {
		rest := cards.Deck
		for _, hand := range hands {
			rest &^= hand
		}
		for rank := cards.Three; rank <= cards.Two; rank++ {
			if set := rest.OfRank(rank); set.Len() == 4 {
				four = set // the highest rank whose four cards are all played
			}
		}
		require.NotZero(b.t, four)
	}
	b.play(hands, b.leader(), append(append(order, with...), last), four)
}

// leader returns the seat that will lead the next round.
func (b *setupBuilder) leader() cards.Seat {
	places, n := b.s.Places(), b.s.Rules().Players
	switch leader := b.s.Rules().Leader; {
	case b.s.Round() == 0 || leader == president.LeaderSeat0:
		return 0
	case leader == president.LeaderPresident:
		return places.At(1)
	}
	return places.At(n)
}

// play deals a round and plays until each seat holds only its cards in keep. The seats take the lead in the given order
// and play all their other cards. If four is not empty, the last seat then plays it to reverse the order. In an
// exchange, each taker returns the cards that it received.
func (b *setupBuilder) play(keep []cards.Set, first cards.Seat, order []cards.Seat, four cards.Set) {
	b.t.Helper()
	rules := b.s.Rules()
	rest := cards.Deck &^ four
	need := make([]int, rules.Players)
	for seat := range need {
		rest &^= keep[seat]
		need[seat] = rules.HandSize(cards.Seat(seat)) - keep[seat].Len()
	}
	last := order[len(order)-1]
	need[last] -= four.Len()
	visits := []leadRun{}
	add := func(seat cards.Seat, n int) {
		v := leadRun{seat: seat}
		for ; n > 0; n-- {
			v.sets, rest = v.sets.With(rest.Lowest()), rest.Without(rest.Lowest())
			need[seat]--
		}
		if v.sets != 0 {
			visits = append(visits, v)
		}
	}
	if order[0] != first {
		add(first, 1)
	}
	for _, seat := range order {
		add(seat, need[seat])
	}
	require.Zero(b.t, rest, "unassigned cards: %v", rest)
	hands := append([]cards.Set{}, keep...)
	hands[last] |= four
	for _, v := range visits {
		hands[v.seat] |= v.sets
	}
	for seat, hand := range hands {
		b.apply(president.Deal(cards.Seat(seat), hand))
	}
	for seat := range b.s.Pending().All() {
		if b.s.Phase() == president.Returning {
			b.apply(president.Return(seat, b.s.View(seat).Got()))
		}
	}
	for i := range visits {
		v := &visits[i]
		handover := v.sets.Lowest() // led last, so that the next seat can beat it
		sets := v.sets.Without(handover)
		for sets != 0 && b.s.Phase() == president.Playing {
			one, most := cards.Set(0), 3 // a set of four would be a revolution
			for c := range sets.OfRank(sets.Lowest().Rank()).All() {
				if one.Len() < most {
					one = one.With(c)
				}
			}
			sets &^= one
			b.apply(president.Play(v.seat, one))
			b.passes()
		}
		b.apply(president.Play(v.seat, cards.SetOf(handover)))
		if i == len(visits)-1 {
			break
		}
		next := &visits[i+1]
		for b.s.Turn() != next.seat {
			b.apply(president.Pass(b.s.Turn()))
		}
		for c := range next.sets.All() {
			if c.Rank() > handover.Rank() {
				b.apply(president.Play(next.seat, cards.SetOf(c)))
				next.sets = next.sets.Without(c)
				break
			}
		}
		b.passes()
		require.True(b.t, next.sets != 0 && b.s.Turn() == next.seat, "seat %v cannot take the lead", next.seat)
	}
	b.passes()
	if four != 0 {
		b.apply(president.Play(last, four))
		b.passes()
	}
}

// parseVectorAction parses an action whose cards may be in any order.
func parseVectorAction(t *testing.T, word string) president.Action {
	t.Helper()
	if kind, what, ok := strings.Cut(word, "="); ok {
		word = kind + "=" + formatSet(parseSet(t, what))
	}
	return parseAction(t, word)
}
