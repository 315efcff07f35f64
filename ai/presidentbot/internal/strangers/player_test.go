package strangers

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// In matches biased toward rare situations, each opponent's move is legal and does not depend on the other hands.
func TestPlay(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for i := range uint64(60) {
		rules := president.Default(3 + random.IntN(4))
		rules.Revolution = random.IntN(4) > 0
		for step, err := range presidenttest.Match(rules, random.IntN).Replay() {
			require.NoError(t, err)
			s := step.State
			if s.Phase() != president.Playing {
				continue
			}
			view := s.View(s.Turn())
			fromView, fromState := sim.FromView(view), sim.FromState(s)
			for _, p := range Population {
				m := p.Play(&fromView, rand.New(rand.NewPCG(2, i)).IntN)
				_, err := s.Next(fromView.Action(m, view.Seat(), view.Hand()))
				require.NoError(t, err, p.Name)
				require.Equal(t, m, p.Play(&fromState, rand.New(rand.NewPCG(2, i)).IntN), p.Name)
			}
		}
	}
}
