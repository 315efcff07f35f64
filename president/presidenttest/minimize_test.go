package presidenttest_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// hasEvents returns a predicate for records in which one action causes events of all the given kinds.
func hasEvents(kinds ...president.EventKind) func(president.Record) bool {
	return func(r president.Record) bool {
		for step := range r.Replay() {
			if !slices.ContainsFunc(kinds, func(kind president.EventKind) bool {
				return !slices.ContainsFunc(step.Events, func(e president.Event) bool { return e.Kind() == kind })
			}) {
				return true
			}
		}
		return false
	}
}

func TestMinimize(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for _, c := range []struct {
		kinds     []president.EventKind
		rules     string
		cards     int // the maximum total of all hands
		maxMedian int // the maximum median number of actions with FromBeginning
	}{
		{[]president.EventKind{president.Revolution}, "3x1+last", 7, 10},
		{[]president.EventKind{president.Skipped, president.WentOut}, "3x1+last,equal=skips", 5, 50},
		{[]president.EventKind{president.Revolution, president.RoundEnded}, "3x1+last", 5, 120},
		{[]president.EventKind{president.Gave}, "", 52, 120},
	} {
		fails := hasEvents(c.kinds...)
		simplest, lengths := 0, []int(nil)
		for found := 0; found < 10; {
			whole := presidenttest.Case(random.IntN)
			if !fails(whole) {
				require.Equal(t, whole, presidenttest.Minimize(whole, fails))
				continue
			}
			found++
			text := whole.Notation()
			valid := func(r president.Record) bool {
				require.NoError(t, r.Validate())
				return fails(r)
			}
			small := presidenttest.Minimize(whole, valid)
			require.True(t, valid(small))
			require.Len(t, small.Actions, 1, small.Notation())
			held := 0
			for seat := range cards.Seat(small.Rules.Players) {
				held += small.Start.Hand(seat).Len()
			}
			if held <= c.cards && (c.rules == "" || small.Rules.String() == c.rules) {
				simplest++
			}

			long := presidenttest.Minimize(whole, valid, presidenttest.FromBeginning)
			require.True(t, valid(long) && long.Start.IsZero())
			lengths = append(lengths, len(long.Actions))
			require.Equal(t, text, whole.Notation(), "Minimize must not change its argument")
		}
		require.GreaterOrEqual(t, simplest, 8, c.kinds)
		slices.Sort(lengths)
		require.LessOrEqual(t, lengths[len(lengths)/2], c.maxMedian, c.kinds)
	}
}

// The predicate sees a number of actions in proportion to the length of the match.
func TestMinimize_Long(t *testing.T) {
	rules := president.Default(3)
	rules.Rounds = 1000
	whole := presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN)
	for _, options := range [][]presidenttest.Option{nil, {presidenttest.FromBeginning}} {
		seen := 0
		small := presidenttest.Minimize(whole, func(r president.Record) bool {
			seen += len(r.Actions)
			return r.Tags.Finished
		}, options...)
		require.Less(t, len(small.Actions), 100*len(options)+1)
		require.Less(t, seen, 35*len(whole.Actions))
	}
}
