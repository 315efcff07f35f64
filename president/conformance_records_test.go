package president_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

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
