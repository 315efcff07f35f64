package presidentbot

import (
	"context"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The utility of a rollout. Its sum over MaxWorlds rollouts fits in 32 bits.
const (
	perPoint = 120
	perMatch = 4 * perPoint // for winning the match, shared in a tie
	perLogit = 1            // per logit by which Hard prefers a move
)

// maxReturns is the maximum number of returns that are tried in the exchange.
const maxReturns = 8

// roundPoints contains each seat's points for a round (P20).
type roundPoints = [president.MaxPlayers]uint8

// rollOut rolls out all candidates in the same determinizations until one is clearly best or the budget is spent.
func (s *search) rollOut(ctx context.Context, past []president.Observation, worlds int) {
	s.race = ai.NewRace(len(s.candidates))
	if s.view.Phase() == president.Returning {
		s.rollOutReturns(ctx, worlds)
	} else {
		s.rollOutMoves(ctx, past, worlds)
	}
}

func (s *search) rollOutMoves(ctx context.Context, past []president.Observation, worlds int) {
	sampler, needsAllPlaces := newSampler(s.view, past, s.random), s.isFinalRound()
	s.race.Run(ctx, worlds, func() func(int) int {
		world, models := sampler.next()
		return func(i int) int {
			end := world
			end.Do(s.candidates[i].move)
			models.Rollout(&end, world.Turn)
			if needsAllPlaces {
				models.Finish(&end)
			}
			return s.record(i, end.Points)
		}
	})
}

func (s *search) rollOutReturns(ctx context.Context, worlds int) {
	for i := maxReturns; i < len(s.candidates); i++ {
		s.race.GiveUp(i)
	}
	s.race.Run(ctx, worlds, func() func(int) int {
		world := s.view.Sample(s.random.IntN)
		return func(i int) int { return s.record(i, tryReturn(world, s.candidates[i].action)) }
	})
}

// tryReturn rolls out a return in one determinization, with the Hard model in every seat.
func tryReturn(world president.State, a president.Action) roundPoints {
	state, err := world.Next(a)
	for err == nil && state.Phase() == president.Returning {
		view := state.View(state.Pending().First())
		state, err = state.Next(president.Return(view.Seat(), hardReturn(view)))
	}
	if err != nil { // cannot happen: every return above is legal
		return roundPoints{}
	}
	end := sim.FromState(state)
	sim.AllHard.Finish(&end)
	return end.Points
}

// record adds a rollout to a candidate's statistics and returns its utility.
func (s *search) record(i int, points roundPoints) int {
	c, own := &s.candidates[i], int(points[s.view.Seat()])
	c.points.add(own)
	utility := own*perPoint + c.prior
	if s.isFinalRound() {
		utility += s.matchUtility(points)
	}
	return utility
}

// isFinalRound reports whether this is the last of several rounds, in which the places of the others matter too (P21).
func (s *search) isFinalRound() bool {
	return s.view.Round() > 1 && s.view.Round() == s.view.Rules().Rounds
}

// matchUtility returns the viewer's share of perMatch if the final round ends with these points.
func (s *search) matchUtility(points roundPoints) int {
	result := president.Result{Players: s.view.Rules().Players}
	for seat := range cards.Seat(result.Players) {
		result.Points[seat] = s.view.Points(seat) + int(points[seat])
	}
	if result.Standing(s.view.Seat()) != 1 {
		return 0
	}
	winners := 0
	for seat := range cards.Seat(result.Players) {
		if result.Standing(seat) == 1 {
			winners++
		}
	}
	return perMatch / winners
}
