package presidentbot

import (
	"slices"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
)

// A guided search tries at most maxMoves moves, all within maxGap of Hard's best score.
const (
	maxMoves = 6
	maxGap   = 12 * sim.Logit
)

// guide drops the candidates that Hard rules out, and turns its scores into a small bonus for the moves that it prefers.
func (s *search) guide() {
	s.candidates = s.candidates[:min(len(s.candidates), maxMoves)]
	best := s.candidates[0].score
	s.candidates = slices.DeleteFunc(s.candidates, func(c candidate) bool { return best-c.score > maxGap })
	for i, c := range s.candidates {
		s.candidates[i].prior = (c.score - best) * perLogit / sim.Logit
	}
}
