package core7bot_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// In every position that any play can reach, Normal, Hard and Expert keep a win that they can force.
func TestKeepsASureWin(t *testing.T) {
	for _, rules := range allRules {
		for seat := range cards.Seat(core7.NumSeats) {
			start, err := core7.New(rules)
			require.NoError(t, err)
			s := winSearch{t: t, seat: seat, pick: rand.New(rand.NewPCG(1, 1)).IntN, solved: map[winKey]bool{}}
			require.False(t, s.isWon(s.after(start, start.AppendLegal(nil, 1-seat)[0])))
			require.Greater(t, s.losable, 20, "sure wins that a wrong action gives up")
		}
	}
}

// winSearch solves all positions of a seat against an opponent that may hold any color, and checks the bots in each.
type winSearch struct {
	t       *testing.T
	seat    cards.Seat
	pick    func(int) int
	solved  map[winKey]bool
	losable int
}

// winKey is the part of a view on which the result and the bots' decisions depend.
type winKey struct {
	hand        core7.Hand
	phase       core7.Phase
	rounds      int
	wins, grays [core7.NumSeats]int
	lastWinner  cards.Seat
}

func winKeyOf(v core7.View) winKey {
	key := winKey{hand: v.Hand(), phase: v.Phase(), rounds: v.NumRounds()}
	for round := range v.Rounds() {
		for seat, color := range round.Played {
			if color == core7.Gray {
				key.grays[seat]++
			}
		}
		if round.Winner != cards.Nobody {
			key.wins[round.Winner]++
			key.lastWinner = round.Winner
		}
	}
	if v.Wins(0)+v.Wins(1) > 0 { // C15: grays count only if all rounds tie
		clear(key.grays[:])
	}
	return key
}

// isWon reports whether the viewer can force a win.
func (s *winSearch) isWon(v core7.View) bool {
	if result, over := v.Result(); over {
		return result.Winner == s.seat
	}
	if !v.Pending().Has(s.seat) {
		return s.isWonAfterAnyColor(v)
	}
	key := winKeyOf(v)
	if won, ok := s.solved[key]; ok {
		return won
	}
	var winning []core7.Action
	legal := v.AppendLegal(nil)
	for _, a := range legal {
		if s.isWon(s.after(v.Sample(s.pick), a)) {
			winning = append(winning, a)
		}
	}
	if len(winning) > 0 && len(winning) < len(legal) {
		s.losable++
		s.checkBots(v, winning)
	}
	s.solved[key] = len(winning) > 0
	return s.solved[key]
}

// isWonAfterAnyColor is isWon for a view in which only the opponent acts.
func (s *winSearch) isWonAfterAnyColor(v core7.View) bool {
	won, tried := true, map[core7.Color]bool{}
	for len(tried) < 4 {
		world := v.Sample(s.pick)
		for a := range world.Legal(1 - s.seat) {
			if !tried[a.Color()] && !s.isWon(s.after(world, a)) {
				won = false // the search continues, to visit all positions
			}
			tried[a.Color()] = true
		}
	}
	return won
}

func (s *winSearch) after(world core7.State, a core7.Action) core7.View {
	next, err := world.Next(a)
	require.NoError(s.t, err)
	return next.View(s.seat)
}

func (s *winSearch) checkBots(v core7.View, winning []core7.Action) {
	for _, level := range []ai.Level{ai.Normal, ai.Hard, ai.Expert} {
		policy, err := core7bot.Policy(level)
		require.NoError(s.t, err)
		for _, share := range policy.Moves(v) {
			require.Contains(s.t, winning, share.Action, "%v in %s", level, v.Sample(nil).Notation())
		}
	}
}
