package sim

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// TestCounts compares the methods of Counts with those of cards.Set.
func TestCounts(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 20_000 {
		set := cards.Set(random.Uint64()&random.Uint64()) & cards.Deck
		c := CountsOf(set)
		require.Equal(t, set.Len(), c.Len())
		require.Equal(t, c, c.Flip().Flip())
		for rank := uint8(1); rank <= 13; rank++ {
			n := set.OfRank(cards.Rank(rank)).Len()
			if int(c.Of(rank)) != n || int(c.Flip().Of(14-rank)) != n {
				t.Fatalf("%v, rank %d: Of = %d, flipped %d, want %d", set, rank, c.Of(rank), c.Flip().Of(14-rank), n)
			}
			for k := uint8(1); k <= 4; k++ {
				atLeast, exactly := c.atLeast(k)&allOf(rank) != 0, c.exactly(k)&allOf(rank) != 0
				if atLeast != (n >= int(k)) || exactly != (n == int(k)) {
					t.Fatalf("%v has %d of rank %d: atLeast(%d) = %t, exactly(%[4]d) = %[6]t", set, n, rank, k, atLeast, exactly)
				}
			}
		}
		if set != 0 {
			require.EqualValues(t, set.Lowest().Rank(), c.lowest())
			require.EqualValues(t, set.Highest().Rank(), c.highest())
		}
	}
}

// TestRoundAgreesWithTheEngine replays matches that are biased toward rare situations. A Round must have the same legal
// moves and reach the same positions as the engine, and FromView must agree with FromState.
func TestRoundAgreesWithTheEngine(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	var matches []president.Rules
	for range 200 {
		rules := president.Default(3 + random.IntN(4))
		rules.Rounds, rules.Revolution = 1+random.IntN(2), random.IntN(4) > 0
		matches = append(matches, rules, optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN))
	}
	for _, rules := range gametest.Options(president.Default(4)) { // covers options added in the future
		matches = append(matches, slices.Repeat([]president.Rules{rules}, 5)...)
	}
	seen := 0
	for _, rules := range matches {
		var before president.State
		for step, err := range presidenttest.Match(rules, random.IntN).Replay() {
			require.NoError(t, err)
			s, a := step.State, step.Action
			if before.Phase() == president.Playing {
				r := FromState(before)
				compareMoves(t, before, &r)
				r.Do(r.MoveOf(a.Cards()))
				if s.Phase() == president.Playing {
					require.Equal(t, FromState(s), r, "%s", s.Notation())
					seen++
				} else {
					require.True(t, r.Over())
					for seat := range r.Players {
						require.Equal(t, president.PointsOf(s.Places().Of(cards.Seat(seat)), rules.Players), int(r.Points[seat]))
					}
				}
			}
			if s.Phase() == president.Playing {
				compareView(t, s)
			}
			before = s
		}
	}
	require.Greater(t, seen, 5_000)
}

// compareMoves compares the moves of r with the engine's distinct actions.
func compareMoves(t *testing.T, s president.State, r *Round) {
	var list Moves
	n, want := r.List(&list), s.AppendDistinct(nil, s.Turn())
	require.Len(t, want, n)
	got := map[president.Action]bool{}
	for _, m := range list[:n] {
		a := r.Action(m, s.Turn(), s.Hand(s.Turn()))
		got[a] = true
		require.Equal(t, m, r.MoveOf(a.Cards()))
	}
	for _, a := range want {
		require.True(t, got[a], "%v in %s", a, s.Notation())
	}
}

// compareView checks that each seat's FromView equals FromState without the other hands.
func compareView(t *testing.T, s president.State) {
	all := FromState(s)
	for seat := range all.Players {
		want := all
		for other := range want.Hand {
			if other != int(seat) {
				want.Hand[other] = 0
			}
		}
		if got := FromView(s.View(cards.Seat(seat))); got != want {
			require.Equal(t, want, got)
		}
	}
}

// Each player chooses the same move from a view as from the full state (P28).
func TestPlayersUseOnlyTheirOwnHand(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 2))
	for range 100 {
		rules := optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN)
		for step, err := range presidenttest.Match(rules, random.IntN).Replay() {
			require.NoError(t, err)
			if s := step.State; s.Phase() == president.Playing {
				all, own := FromState(s), FromView(s.View(s.Turn()))
				require.Equal(t, all.Easy(), own.Easy())
				require.Equal(t, all.Normal(), own.Normal())
				require.Equal(t, all.Hard(), own.Hard())
				require.Equal(t, Fast.Play(&all), Fast.Play(&own))
			}
		}
	}
}
