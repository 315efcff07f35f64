package arena_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/president"
)

// These tests check the arena's figures on cases whose answers are known.

// newLevelArena returns an arena with shuffled seats for a list of President's levels, such as "easy normal normal'". A
// prime marks a copy of a level that has its own line in the report.
func newLevelArena(t *testing.T, levels string, deals int) *presidentArena {
	a := newArena(t, deals)
	a.Seats, a.ShuffleSeats = nil, true
	for name := range strings.FieldsSeq(levels) {
		level, err := ai.ParseLevel(strings.TrimRight(name, "'"))
		require.NoError(t, err)
		a.Seats = append(a.Seats, entrant{name, func(pick func(n int) int) bot {
			b, _ := presidentbot.New(level, pick)
			return b
		}})
	}
	var err error
	a.Start, err = president.New(president.Default(len(a.Seats)))
	require.NoError(t, err)
	return a
}

func run(t *testing.T, a *presidentArena) arena.Report {
	r, err := a.Run(t.Context())
	require.NoError(t, err)
	return withoutTimes(r)
}

func TestShuffleSeats_CopiesScoreAlike(t *testing.T) {
	for _, levels := range []string{
		"normal normal' random",
		"normal normal' easy random",
		"normal normal' easy easy random",
		"normal normal' easy easy random random",
	} {
		a := newLevelArena(t, levels, 400)
		mean, width := run(t, a).Difference(0, 1)
		require.Less(t, math.Abs(mean), 1.5*width, "%s: the copies differ by three standard errors", levels)

		a.ShuffleSeats = false
		mean, width = run(t, a).Difference(0, 1)
		require.Greater(t, math.Abs(mean), 1.5*width, "%s: this test must be able to see the effect of a fixed order", levels)
	}
}

func TestShuffleSeats_IgnoresListedOrder(t *testing.T) {
	points := func(levels string) map[string]int {
		r := run(t, newLevelArena(t, levels, 20))
		require.True(t, r.Shuffled)
		byName := map[string]int{}
		for _, line := range r.Lines {
			byName[line.Name] = line.Points
		}
		return byName
	}
	require.Equal(t, points("random easy normal"), points("random normal easy"))
	require.Equal(t, points("random easy normal hard"), points("hard easy random normal"))
	require.Equal(t, points("easy easy random random"), points("random easy random easy"))
}

// One entrant against equals has only one seating, so the option changes nothing.
func TestShuffleSeats_OneSeating(t *testing.T) {
	for _, levels := range []string{"random random random", "random easy random", "random random random random random easy"} {
		a := newLevelArena(t, levels, 10)
		got := run(t, a)
		a.ShuffleSeats = false
		require.Equal(t, run(t, a), got, levels)
		require.False(t, got.Shuffled, levels)
	}
}

func TestShuffleSeats_Merge(t *testing.T) {
	const levels = "random normal easy random"
	first, rest := newLevelArena(t, levels, 8), newLevelArena(t, levels, 12)
	rest.First = 8
	listed := slices.Clone(first.Seats)
	merged, err := arena.Merge(run(t, first), run(t, rest))
	require.NoError(t, err)
	require.Equal(t, run(t, newLevelArena(t, levels, 20)), merged)
	require.Equal(t, 20*4, merged.Matches)
	for seat, e := range listed {
		require.Equal(t, e.Name, first.Seats[seat].Name, "Run must not reorder Seats")
	}

	rest.ShuffleSeats = false
	_, err = arena.Merge(run(t, first), run(t, rest))
	require.ErrorIs(t, err, arena.ErrMerge)
}

// Copies of one bot have an equal share as their true mean, and no true difference.
func TestIntervals_Cover95Percent(t *testing.T) {
	const runs = 500
	for _, deals := range []int{3, 6} {
		t.Run(fmt.Sprint(deals, " deals"), func(t *testing.T) {
			a := newLevelArena(t, "random random' random''", deals)
			means, differences := 0.0, 0.0
			for i := range runs {
				a.First = i * deals
				r := run(t, a)
				if mean, width := r.Mean(0); math.Abs(mean-2) <= width {
					means++
				}
				if mean, width := r.Difference(1, 2); math.Abs(mean) <= width {
					differences++
				}
			}
			require.InDelta(t, 0.95, means/runs, 0.025, "Mean")
			require.InDelta(t, 0.95, differences/runs, 0.025, "Difference")
		})
	}
}
