package core7_test

import (
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/stretchr/testify/require"
)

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
