package presidenttest_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

var badOnes = president.Rules{Players: 7, Rounds: 1}

// options returns rules for each number of players; i picks the others, so that 18 of them in a row are all there are.
func options(i int) []president.Rules {
	var list []president.Rules
	for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
		list = append(list, president.Rules{
			Players: players, Rounds: 1 + i%3, Revolution: i/3%2 == 0, Leader: president.Leader(i / 6 % 3),
		})
	}
	return list
}

// source is a source of choice with a name, and how often it is worth being tried.
type source struct {
	name  string
	pick  func(n int) int
	times int
}

// sources are good and bad sources of choice.
func sources() []source {
	return []source{
		{"first", func(int) int { return 0 }, 1},
		{"last", func(n int) int { return n - 1 }, 1},
		{"too high", func(n int) int { return n }, 1},
		{"negative", func(int) int { return -1 << 31 }, 1},
		{"none", nil, 1},
		{"random", rand.New(rand.NewPCG(7, 7)).IntN, 4},
	}
}

// steps returns the steps of a record, all of whose actions must be legal.
func steps(t require.TestingT, r president.Record) []president.Step {
	var list []president.Step
	for step, err := range r.Replay() {
		require.NoError(t, err)
		list = append(list, step)
	}
	require.Len(t, list, len(r.Actions))
	return list
}

// finished asserts that a record is a match that came to its end.
func finished(t require.TestingT, r president.Record) {
	require.True(t, r.Tags.Finished)
	s, err := r.State()
	require.NoError(t, err)
	require.Equal(t, president.Over, s.Phase())
}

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
