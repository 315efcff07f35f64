package presidenttest_test

import (
	"fmt"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// port stands for your engine. It has a deliberate bug: it ignores a play of the same rank instead of rejecting it.
type port struct{ state president.State }

func (p *port) apply(a president.Action) bool {
	next, err := p.state.Next(a)
	p.state = next
	return err == nil || err == president.ErrEqual
}

// An adapter converts positions and actions, and sets the functions for whatever its engine can report.
func ExampleComparison() {
	comparison := presidenttest.Comparison{
		Thorough: true,
		// The port has no house rules. Without this function, it would be tested under all of them.
		Rules: func(r president.Rules) president.Rules {
			return president.Rules{Players: r.Players, Rounds: r.Rounds, Revolution: r.Revolution, Leader: r.Leader}
		},
		// If your engine cannot load a position, set FromBeginning and read only start.Rules().
		Start: func(start president.State) presidenttest.Engine {
			p := &port{start}
			return presidenttest.Engine{
				Apply: p.apply,
				Turn:  func() cards.Seat { return p.state.Turn() },
				Hand:  func(seat cards.Seat) cards.Set { return p.state.Hand(seat) },
			}
		},
	}
	fmt.Println(comparison.Run(100, rand.New(rand.NewPCG(1, 2)).IntN))
	// Output:
	// Apply(1:play=8c) = true, want false (P8)
	// Before 1:play=8c:
	//   round 1, normal order (2 is high), seat 1 must beat 8s of seat 0
	//   seat 0: 4h
	//   seat 1: 8c
	//   seat 2: 5d
	// The difference is at the end of this record:
	// [Game "president/1"]
	// [Revision "1.1.0"]
	// [Rules "3x1+last"]
	// [Start-Position "president/1 3x1+last 1:playing 4h/8c/5d 3c3d3h3s4c4d4s5c5h5s6c6d6h6s7c7d8s/7h7s8d8h9c9d9h9s10c10d10h10sVcVdVhVs/DcDdDhDsRcRdRhRsAcAdAhAs2c2d2h2s 0=8s 1 - n - - 0/0/0 -"]
}
