package ai_test

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
)

// runRace races choices with the given base scores. Each sample adds noise of 0, 10 or 20 that all choices share, and
// independent noise of 0 to 2.
func runRace(ctx context.Context, seed uint64, worlds int, means ...int) *ai.Race {
	random := rand.New(rand.NewPCG(seed, 7))
	race := ai.NewRace(len(means))
	race.Run(ctx, worlds, func() func(int) int {
		shared := random.IntN(3)
		return func(i int) int { return means[i] + 10*shared + random.IntN(3) }
	})
	return race
}

func TestRace_FindsTheBest(t *testing.T) {
	for seed := range uint64(50) {
		race := runRace(t.Context(), seed, 500, 3, 5, 4, 1)
		require.Equal(t, 1, race.Best())
		best, worst := race.Estimate(1), race.Estimate(3)
		require.Less(t, best.Worlds, 500, "the race ends when one choice remains")
		require.LessOrEqual(t, worst.Worlds, best.Worlds)
		require.InDelta(t, 16, best.Mean, 4*best.Half)
		require.Positive(t, best.Half)
	}
}

// Shared noise cancels out: a difference of two points is detected quickly, although the noise comes in steps of ten.
func TestRace_CommonRandomNumbers(t *testing.T) {
	race := runRace(t.Context(), 1, 10_000, 0, 2)
	require.Equal(t, 1, race.Best())
	require.Less(t, race.Estimate(1).Worlds, 100)
	require.Greater(t, race.Estimate(1).Half, 1.0)
}

// Choices that tie in every sample are eventually eliminated, and the first one wins.
func TestRace_Ties(t *testing.T) {
	race := ai.NewRace(3)
	calls := 0
	race.Run(t.Context(), 1_000_000, func() func(int) int {
		calls++
		return func(int) int { return calls % 5 }
	})
	require.Zero(t, race.Best())
	require.Equal(t, 24+36+54, calls, "three batches")
	require.Equal(t, calls, race.Estimate(0).Worlds)

	same := func() func(int) int { return func(int) int { return 1 } }
	race = ai.NewRace(2)
	race.Run(t.Context(), 63, same)
	require.Equal(t, 63, race.Estimate(1).Worlds)
	race.Run(t.Context(), 1, same)
	race.Run(t.Context(), 10, same)
	require.Equal(t, 64, race.Estimate(1).Worlds, "eliminated after 64 samples")
}

// A choice is eliminated only when the best one leads by more than three standard errors. With 24 samples and
// differences of 0 or 1, that takes a lead in at least 7 samples.
func TestRace_ThreeStandardErrors(t *testing.T) {
	for ahead, worlds := range map[int]int{6: 25, 7: 24} {
		race, n := ai.NewRace(2), 0
		world := func() func(int) int {
			n++
			if n <= ahead {
				return func(i int) int { return 1 + i }
			}
			return func(int) int { return 1 }
		}
		race.Run(t.Context(), 24, world)
		race.Run(t.Context(), 1, world)
		require.Equal(t, worlds, race.Estimate(0).Worlds, "%d ahead", ahead)
	}
}

// A few samples have no usable standard error, however the caller divides them among calls.
func TestRace_MinimumSamples(t *testing.T) {
	for _, perCall := range []int{1, 2, 8, 24} {
		race := ai.NewRace(2)
		for range 30 {
			race.Run(t.Context(), perCall, func() func(int) int { return func(i int) int { return i } })
		}
		require.Equal(t, 24, race.Estimate(0).Worlds, "calls of %d", perCall)
	}
}

func TestRace_Estimate(t *testing.T) {
	race, n := ai.NewRace(1), 0
	race.Run(t.Context(), 4, func() func(int) int { n++; return func(int) int { return n%2*2 + 1 } })
	require.Equal(t, ai.Estimate{Mean: 2, Half: 1.96 / 2, Worlds: 4}, race.Estimate(0))
}

func TestRace_Bounds(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	for name, race := range map[string]*ai.Race{
		"no samples": runRace(t.Context(), 1, 0, 1, 2), "negative samples": runRace(t.Context(), 1, -1, 1, 2),
		"canceled context": runRace(canceled, 1, 100, 1, 2),
	} {
		require.Zero(t, race.Best(), name)
		require.Equal(t, ai.Estimate{}, race.Estimate(0), name)
	}
	require.Equal(t, 7, runRace(t.Context(), 1, 7, 1, 1, 1).Estimate(2).Worlds, "no more samples than requested")
	for _, n := range []int{0, -5} {
		race := ai.NewRace(n)
		race.GiveUp(0)
		race.Run(t.Context(), 10, func() func(int) int { return func(int) int { return 1 } })
		require.Zero(t, race.Best())
	}
	race := ai.NewRace(2)
	race.GiveUp(-1)
	race.GiveUp(2)
	race.GiveUp(0)
	race.GiveUp(1) // ignored, because it is the last choice
	race.Run(t.Context(), 30, func() func(int) int { return func(i int) int { return 5 - i } })
	require.Equal(t, 1, race.Best())
	require.Zero(t, race.Estimate(0).Worlds)
	require.Equal(t, ai.Estimate{Mean: 4, Worlds: 24}, race.Estimate(1), "one choice needs no more than a batch")
	require.Equal(t, ai.Estimate{}, race.Estimate(2))
	require.Equal(t, ai.Estimate{}, race.Estimate(-1))
	race = ai.NewRace(2)
	race.Run(t.Context(), 5, nil)
	require.Zero(t, race.Estimate(1).Worlds)
	race.Run(t.Context(), 5, func() func(int) int { return nil })
	require.Equal(t, ai.Estimate{Worlds: 5}, race.Estimate(1))
}
