package core7test_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

func TestLate(t *testing.T) {
	const tie = cards.Nobody
	for _, c := range []struct {
		name          string
		rules         core7.Rules
		first, second string
		winners       []cards.Seat
		want          string // the notation
		phase         core7.Phase
		result        core7.Result
	}{
		{"nothing played", cycles[0], "RRGGBBX", "XXXXXXX", nil, "core7/1 RGB RRGGBBX/XXXXXXX -/- -", core7.Locking, core7.Result{}},
		{"ties first", cycles[0], "RGB", "RG", []cards.Seat{0},
			"core7/1 RGB RGB/RG -/- XX,XX,XX,RG:X", core7.Locking, core7.Result{}},
		{"two rounds won and lost", cycles[0], "RRG", "GGB", []cards.Seat{0, 1},
			"core7/1 RGB RRG/GGB -/- XX,RG:X,GR:X", core7.Locking, core7.Result{}},
		{"the other cycle", cycles[1], "RRG", "GGB", []cards.Seat{0, 1},
			"core7/1 RBG RRG/GGB -/- XX,RB:X,BR:X", core7.Locking, core7.Result{}},
		{"after 2-1: not over", cycles[0], "RRR", "GG", []cards.Seat{0, 1, 0},
			"core7/1 RGB RRR/GG -/- RG:X,GR:X,RG:X", core7.Locking, core7.Result{}},
		{"after 2-2: not over", cycles[0], "R", "G", []cards.Seat{0, 1, 0, 1},
			"core7/1 RGB R/G -/- RG:X,GR:X,RG:X,GR:X", core7.Locking, core7.Result{}},
		{"explicit ties", cycles[0], "R", "G", []cards.Seat{0, tie, 1, tie},
			"core7/1 RGB R/G -/- XX,RG:X,XX,GR:X,XX", core7.Locking, core7.Result{}},
		{"the discard of seat 1 is due", cycles[0], "RRR", "GGG", []cards.Seat{0, 1, 0},
			"core7/1 RGB RRR/GGG -/- RG:X,GR:X,RG", core7.Discarding, core7.Result{}},
		{"the discard of seat 0 is due", cycles[0], "RRRRRR", "GGGGGG", []cards.Seat{1},
			"core7/1 RGB RRRRRR/GGGGGG -/- GR", core7.Discarding, core7.Result{}},
		{"C10", cycles[0], "RRRR", "GG", []cards.Seat{0, 0, 0},
			"core7/1 RGB RRRR/GG -/- RG:X,RG:X,RG", core7.Over, core7.Result{Winner: 0, By: core7.C10, Wins: [2]int{3, 0}}},
		{"C10 with the last cards", cycles[0], "-", "-", []cards.Seat{0, 1, 0, 1, 0},
			"core7/1 RGB -/- -/- RG:X,GR:X,RG:X,GR:X,RG", core7.Over, core7.Result{Winner: 0, By: core7.C10, Wins: [2]int{3, 2}}},
		{"C11, cards against none", cycles[0], "-", "RG", []cards.Seat{1, 1},
			"core7/1 RGB -/RG -/- XX,XX,XX,GR:X,GR:X", core7.Over, core7.Result{Winner: 1, By: core7.C11, Wins: [2]int{0, 2}}},
		{"C11, the winner of the last round has none", cycles[0], "B", "-", []cards.Seat{0, 0, 1},
			"core7/1 RGB B/- -/- XX,XX,RG:X,RG:X,GR:X", core7.Over, core7.Result{Winner: 0, By: core7.C11, Wins: [2]int{2, 1}}},
		{"C13 with a discard", cycles[0], "-", "-", []cards.Seat{0, 1},
			"core7/1 RGB -/- -/- XX,XX,XX,XX,RG:X,GR:X", core7.Over, core7.Result{Winner: 1, By: core7.C13, Wins: [2]int{1, 1}}},
		{"C13 without a discard", cycles[0], "-", "-", []cards.Seat{0, 1, tie, tie, tie, 0},
			"core7/1 RGB -/- -/- RG:X,GR:X,XX,XX,XX,RG", core7.Over, core7.Result{Winner: 0, By: core7.C13, Wins: [2]int{2, 1}}},
		{"C15", cycles[0], "-", "-", []cards.Seat{0, 1, tie},
			"core7/1 RGB -/- -/- XX,XX,XX,RG:X,GR:X,XX", core7.Over, core7.Result{Winner: 1, By: core7.C15, Wins: [2]int{1, 1}}},
		{"C16", cycles[0], "-", "-", nil,
			"core7/1 RGB -/- -/- XX,XX,XX,XX,XX,XX,XX", core7.Over, core7.Result{Winner: cards.Nobody, By: core7.C16}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := core7test.Late(c.rules, parseHands(t, c.first, c.second), c.winners...)
			require.NoError(t, err)
			require.Equal(t, c.want, s.Notation())
			require.Equal(t, c.phase, s.Phase())
			result, _ := s.Result()
			require.Equal(t, c.result, result)
		})
	}
}

func TestLate_Errors(t *testing.T) {
	for _, c := range []struct {
		name          string
		rules         core7.Rules
		first, second string
		winners       []cards.Seat
		want          error
	}{
		{"invalid rules", invalidRules, "R", "R", nil, core7.ErrCycle},
		{"a nonexistent seat", cycles[0], "RRRRR", "GGGGG", []cards.Seat{2}, core7test.ErrSeats},
		{"a spectator", cycles[0], "RRRRR", "GGGGG", []cards.Seat{cards.Spectator}, core7test.ErrSeats},
		{"hands that differ without a decisive round", cycles[0], "RR", "R", nil, core7test.ErrSizes},
		{"a discard due after a tie", cycles[0], "RRRRRR", "GGGGGG", []cards.Seat{0, cards.Nobody}, core7test.ErrSizes},
		{"a discard due from the winner", cycles[0], "RRRRR", "GGGGGGG", []cards.Seat{1}, core7test.ErrSizes},
		{"unreachable hand sizes", cycles[0], "RRRR", "GGGGG", []cards.Seat{0, 1, 0}, core7test.ErrSizes},
		{"two discards missing", cycles[0], "RRRR", "GGGG", []cards.Seat{0, 0}, core7test.ErrSizes},
		{"too many cards", cycles[0], "RRRRRRRR", "GGGGGGGG", nil, core7test.ErrRounds},
		{"too many cards for two rounds", cycles[0], "RRRRRR", "RRRRRR", []cards.Seat{cards.Nobody, cards.Nobody}, core7test.ErrRounds},
		{"a hundred rounds", cycles[0], "-", "-", slices.Repeat([]cards.Seat{0, 1}, 50), core7test.ErrRounds},
		{"a discard after the third win", cycles[0], "RRRR", "G", []cards.Seat{0, 0, 0}, core7test.ErrEarly},
		{"a round after the third win", cycles[0], "RR", "-", []cards.Seat{0, 0, 0, 1}, core7test.ErrEarly},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := core7test.Late(c.rules, parseHands(t, c.first, c.second), c.winners...)
			require.ErrorIs(t, err, c.want)
			require.Equal(t, core7.State{}, s)
		})
	}
}

// Late can build every position of a match in which hands are chosen and no card is locked, apart from the colors played.
func TestLate_BuildsEveryPosition(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 3))
	winnersOf := func(s core7.State) (list []cards.Seat) {
		for round := range s.Rounds() {
			list = append(list, round.Winner)
		}
		return list
	}
	for i := range 500 {
		for step, err := range core7test.Match(cycles[i%2], random.IntN).Replay() {
			require.NoError(t, err)
			s := step.State
			if s.Phase() == core7.Choosing || s.Lock(0)+s.Lock(1) != 0 {
				continue
			}
			late, err := core7test.Late(s.Rules(), [2]core7.Hand{s.Hand(0), s.Hand(1)}, winnersOf(s)...)
			require.NoError(t, err, s.Notation())
			require.Equal(t, []core7.Hand{s.Hand(0), s.Hand(1)}, []core7.Hand{late.Hand(0), late.Hand(1)})
			require.Equal(t, s.Phase(), late.Phase(), s.Notation())
			require.Equal(t, winnersOf(s), winnersOf(late))
		}
	}
}
