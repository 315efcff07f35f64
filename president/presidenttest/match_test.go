package presidenttest_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestRandom(t *testing.T) {
	for i, from := range sources() {
		for k := range from.times {
			for _, r := range options(2*i + k) {
				record := presidenttest.Random(r, from.pick)
				require.Equal(t, r, record.Rules, from.name)
				finished(t, record)
			}
		}
	}
}

func TestRulesThatAreNotValid(t *testing.T) {
	want := president.Record{Rules: badOnes}
	require.Equal(t, want, presidenttest.Random(badOnes, nil))
	for k := range 2 + len(presidenttest.Situations()) {
		require.Equal(t, want, presidenttest.Match(badOnes, func(int) int { return k }))
	}
	for _, what := range presidenttest.Situations() {
		record, err := presidenttest.Situated(badOnes, what, nil)
		require.ErrorIs(t, err, president.ErrPlayers)
		require.Equal(t, want, record)
	}
}

// Match makes every situation common, and equal answers make equal matches.
func TestMatchHasEverySituation(t *testing.T) {
	const n = 250 // for each number of players
	random, again := rand.New(rand.NewPCG(5, 5)), rand.New(rand.NewPCG(5, 5))
	for _, r := range options(1) { // two rounds, with revolution
		got := map[presidenttest.Situation]int{}
		for range n {
			record := presidenttest.Match(r, random.IntN)
			require.Equal(t, record, presidenttest.Match(r, again.IntN))
			finished(t, record)
			match := steps(t, record)
			for _, what := range presidenttest.Situations() {
				if comesUp(match, what) {
					got[what]++
				}
			}
		}
		for _, what := range presidenttest.Situations() {
			require.Greater(t, got[what], n/15, "%v with %d players", what, r.Players)
		}
	}
}
