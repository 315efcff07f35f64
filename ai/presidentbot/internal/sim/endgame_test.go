package sim

import (
	"errors"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// randomDuel returns a two-player endgame reached by random play.
func randomDuel(t testing.TB, random *rand.Rand, players int) president.State {
	return randomDuelWith(t, random, president.Rules{Players: players, Rounds: 1, Revolution: random.IntN(4) > 0})
}

func randomDuelWith(t testing.TB, random *rand.Rand, r president.Rules) president.State {
	s, err := president.New(r)
	require.NoError(t, err)
	for _, a := range s.Shuffled(random.IntN) {
		s, _ = s.Next(a)
	}
	for s.Places().Len() < r.Players-2 {
		list := s.AppendDistinct(nil, s.Turn())
		s, _ = s.Next(list[random.IntN(len(list))])
	}
	return s
}

func neverCanceled() error { return nil }

// placedBetter reports whether seat, whose last play ended the round, placed above the seat that still holds cards.
func placedBetter(s president.State, seat cards.Seat) bool {
	for other := range cards.Seat(s.Rules().Players) {
		if s.Hand(other) != 0 {
			return s.Places().Of(seat) < s.Places().Of(other)
		}
	}
	return false
}

// bruteForceWins reports whether the acting seat wins a duel, using only the engine.
func bruteForceWins(s president.State, known map[president.State]bool) bool {
	if wins, ok := known[s]; ok {
		return wins
	}
	me, wins := s.Turn(), false
	for _, a := range s.AppendDistinct(nil, me) {
		next, _ := s.Next(a)
		switch {
		case next.Phase() == president.Over:
			wins = placedBetter(next, me)
		case bruteForceWins(next, known) == (next.Turn() == me):
			wins = true
		}
		if wins {
			break
		}
	}
	known[s] = wins
	return wins
}

// TestSolverAgreesWithBruteForce compares the solver with an exhaustive search on the engine, for each position and for
// each of its moves.
func TestSolverAgreesWithBruteForce(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 3))
	won, tried := 0, 0
	for i := range 6000 {
		s := randomDuel(t, random, 3+random.IntN(4))
		if i%2 == 1 {
			rules := optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN)
			rules.Rounds = 1
			s = randomDuelWith(t, random, rules)
		}
		if s.Hand(s.Turn()).Len() > 7 || s.Phase() != president.Playing || FromState(s).Left.Len() > 13 {
			continue
		}
		tried++
		r, known := FromState(s), map[president.State]bool{}
		solver := NewSolver(1_000_000, neverCanceled)
		wins, solved := solver.Wins(&r)
		require.True(t, solved)
		require.Equal(t, bruteForceWins(s, known), wins, "%v", s.Notation())
		if wins {
			won++
		}
		me := s.Turn()
		for _, a := range s.AppendDistinct(nil, me) {
			next, _ := s.Next(a)
			want := placedBetter(next, me)
			if next.Phase() == president.Playing {
				want = bruteForceWins(next, known) == (next.Turn() == me)
			}
			got, solved := solver.After(&r, r.MoveOf(a.Cards()))
			require.True(t, solved)
			require.Equal(t, want, got, "%v after %v", a, s.Notation())
		}
	}
	require.Greater(t, won, 100)
	require.Greater(t, tried-won, 100)
}

// A solver that is stopped early reports either the right answer or none. With Expert's default budget it solves every
// endgame of random play. The node count is pinned to check that the shortcuts and the transposition table take effect.
func TestSolverLimits(t *testing.T) {
	random := rand.New(rand.NewPCG(4, 3))
	canceled := func() error { return errors.New("ended") }
	unsolved, nodes, maxCached := 0, 0, 0
	for range 1000 {
		r := FromState(randomDuel(t, random, 3+random.IntN(4)))
		solver := NewSolver(200_000, neverCanceled)
		want, solved := solver.Wins(&r)
		require.True(t, solved)
		nodes += 200_000 - solver.nodes
		for _, solver := range []*Solver{
			NewSolver(0, neverCanceled), NewSolver(3, neverCanceled), NewSolver(20, neverCanceled), NewSolver(1<<20, canceled),
		} {
			got, solved := solver.Wins(&r)
			require.GreaterOrEqual(t, solver.nodes, 0)
			maxCached = max(maxCached, len(solver.cache))
			if !solved {
				unsolved++
			} else {
				require.Equal(t, want, got)
			}
		}
	}
	require.Greater(t, unsolved, 300)
	require.Equal(t, 120_165, nodes)
	require.Equal(t, 251, maxCached, "the solver polls for cancellation every 256 nodes")
}

// Two seats hold equal hands and neither can beat the set on the table. The result depends on whose turn it is, so the
// two positions must not share a key.
func TestSolverDistinguishesEqualHands(t *testing.T) {
	hand := cardsOf(5, 1) + cardsOf(9, 1)
	r := Round{
		Players: 3, Active: 0b011, Owner: 2, Top: Move{12, 1}, Hand: [president.MaxPlayers]Counts{hand, hand},
		Size: [president.MaxPlayers]uint8{2, 2}, Left: 2 * hand,
	}
	solver := NewSolver(100, neverCanceled)
	wins, solved := solver.Wins(&r)
	require.True(t, wins && solved, "the first seat leads after both pass")
	wins, solved = solver.After(&r, Move{})
	require.True(t, wins && solved)
}
