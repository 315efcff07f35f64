package presidentbot

import (
	"slices"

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

// A guided search tries at most maxMoves moves, all within maxGap of Hard's best score.
const (
	maxMoves = 6
	maxGap   = 12 * sim.Logit
)

// guide drops the candidates that Hard rules out, and turns its scores into priors.
func (s *search) guide() {
	s.candidates = s.candidates[:min(len(s.candidates), maxMoves)]
	best := s.candidates[0].score
	s.candidates = slices.DeleteFunc(s.candidates, func(c candidate) bool { return best-c.score > maxGap })
	for i, c := range s.candidates {
		s.candidates[i].prior = (c.score - best) * perLogit / sim.Logit
	}
}

// isFinalRound reports whether this is the last of several rounds, in which the places of the others matter too (P21).
func (s *search) isFinalRound() bool {
	return s.view.Round() > 1 && s.view.Round() == s.view.Rules().Rounds
}

// record adds a rollout to a candidate's statistics and returns its utility.
func (s *search) record(i int, points [president.MaxPlayers]uint8) int {
	c, own := &s.candidates[i], int(points[s.view.Seat()])
	c.points.add(own)
	utility := own*perPoint + c.prior
	if !s.isFinalRound() {
		return utility
	}
	result, winners := president.Result{Players: s.view.Rules().Players}, 0
	for seat := range cards.Seat(result.Players) {
		result.Points[seat] = s.view.Points(seat) + int(points[seat])
	}
	for seat := range cards.Seat(result.Players) {
		if result.Standing(seat) == 1 {
			winners++
		}
	}
	if result.Standing(s.view.Seat()) == 1 {
		utility += perMatch / winners
	}
	return utility
}
