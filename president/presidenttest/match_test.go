package presidenttest_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestRandom(t *testing.T) {
	for i, p := range pickers() {
		for k := range p.runs {
			for _, r := range officialRules(2*i + k) {
				record := presidenttest.Random(r, p.pick)
				require.Equal(t, r, record.Rules, p.name)
				requireFinished(t, record)
			}
		}
	}
}

func TestGenerators_InvalidRules(t *testing.T) {
	want := president.Record{Rules: invalidRules}
	require.Equal(t, want, presidenttest.Random(invalidRules, nil))
	for k := range 2 + len(presidenttest.Situations()) {
		require.Equal(t, want, presidenttest.Match(invalidRules, func(int) int { return k }))
	}
	for _, situation := range presidenttest.Situations() {
		record, err := presidenttest.Situated(invalidRules, situation, nil)
		require.ErrorIs(t, err, president.ErrPlayers)
		require.Equal(t, want, record)
	}
}

// Match makes every situation common, and equal picks produce equal matches.
func TestMatch_CoversEverySituation(t *testing.T) {
	const n = 250 // for each number of players
	random, twin := rand.New(rand.NewPCG(5, 5)), rand.New(rand.NewPCG(5, 5))
	for _, r := range officialRules(1) { // two rounds, with revolution
		got := map[presidenttest.Situation]int{}
		for range n {
			record := presidenttest.Match(r, random.IntN)
			require.Equal(t, record, presidenttest.Match(r, twin.IntN))
			requireFinished(t, record)
			match := replaySteps(t, record)
			for _, situation := range presidenttest.Situations() {
				if occurs(match, situation) {
					got[situation]++
				}
			}
		}
		for _, situation := range presidenttest.Situations() {
			require.Greater(t, got[situation], n/15, "%v with %d players", situation, r.Players)
		}
	}
}
