package sim

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

// A plan starts from what Hard would play, and looks at no hand but its own.
func TestPlan_Fair(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 21))
	for range 40 {
		roundOf(t, AllHard, random, func(w watched) {
			all, seen := Of(w.state), See(w.state.View(w.seat))
			choice, less := all.choice()
			require.Equal(t, Fast.Play(&all), choice.first)
			blind, same := seen.choice()
			require.Equal(t, choice, blind)
			require.Equal(t, less, same)
			require.GreaterOrEqual(t, less, 0)
		})
	}
}

// In the same worlds a plan gets more than Hard does, though what it learned from a world counts in later ones only.
func TestPlan_Learns(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 22))
	planned, usual := 0, 0
	for range 5 {
		roundOf(t, AllHard, random, func(w watched) {
			v := w.state.View(w.seat)
			if len(v.AppendDistinct(nil)) < 3 {
				return
			}
			plan, seat := NewPlan(random), uint8(w.seat)
			for range 200 {
				r := Of(v.Sample(random.IntN))
				planned += int(plan.Points(&r, seat, &AllHard)[seat])
				AllHard.Finish(&r)
				usual += int(r.Points[seat])
			}
		})
	}
	require.Greater(t, planned, usual+200) // of tens of thousands of rounds: more than luck
}
