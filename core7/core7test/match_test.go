package core7test_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Ending reaches every ending with any pick function, and calls it a bounded number of times.
func TestEnding(t *testing.T) {
	for _, p := range pickers() {
		for _, r := range optiontest.Combinations(cycles...) {
			for range p.runs {
				requireFinished(t, r, core7test.Random(r, p.pick))
				for _, by := range endings {
					picks := 0
					record, err := core7test.Ending(r, by, func(n int) int { picks++; return cards.Pick(p.pick, n) })
					require.NoError(t, err, p.name)
					require.Equal(t, by, requireFinished(t, r, record).By, p.name)
					// Two hands per attempt, then a seat and an action at each step.
					require.LessOrEqual(t, picks, 2*12+2*len(record.Actions), p.name)
				}
			}
		}
	}
}

// Matches with a given ending differ: both seats win, either may lock first, and few records are equal.
func TestEnding_Variety(t *testing.T) {
	const n = 300
	for _, by := range endings {
		random := rand.New(rand.NewPCG(11, uint64(by)))
		winners, firstLock, records := map[cards.Seat]int{}, map[cards.Seat]int{}, map[string]bool{}
		for range n {
			record, err := core7test.Ending(core7.Default(), by, random.IntN)
			require.NoError(t, err)
			winners[requireFinished(t, core7.Default(), record).Winner]++
			firstLock[record.Actions[2].Seat()]++
			records[record.Notation()] = true
		}
		for seat := range cards.Seat(core7.NumSeats) {
			require.Greater(t, firstLock[seat], n/4)
			require.True(t, by == core7.C16 || winners[seat] > n/4, "%v: %v", by, winners)
		}
		require.Greater(t, len(records), n*9/10)
	}
}

func TestEnding_Errors(t *testing.T) {
	for by := range core7.C19 + 3 {
		if !slices.Contains(endings, by) {
			record, err := core7test.Ending(core7.Default(), by, nil)
			require.ErrorIs(t, err, core7test.ErrClause, by.String())
			require.Equal(t, core7.Record{}, record)
		}
	}
	want := core7.Record{Rules: invalidRules}
	record, err := core7test.Ending(invalidRules, core7.C10, nil)
	require.ErrorIs(t, err, core7.ErrCycle)
	require.Equal(t, want, record)
	for k := range 1 + len(endings) {
		require.Equal(t, want, core7test.Match(invalidRules, func(int) int { return k }))
	}
}

// Match makes every ending common (random matches rarely end by C14 or C16), and equal picks produce equal matches.
func TestMatch(t *testing.T) {
	const n = 700
	random, twin := rand.New(rand.NewPCG(5, 5)), rand.New(rand.NewPCG(5, 5))
	got := map[core7.Clause]int{}
	for range n {
		record := core7test.Match(core7.Default(), random.IntN)
		require.Equal(t, record, core7test.Match(core7.Default(), twin.IntN))
		got[requireFinished(t, core7.Default(), record).By]++
	}
	for _, by := range endings {
		require.Greater(t, got[by], n/14, by.String())
	}
}
