package core7test_test

import (
	"fmt"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// port stands for your engine. It has a deliberate bug: it lacks Final Gray, and calls such a match a draw.
type port struct{ state core7.State }

func (p *port) apply(a core7.Action) bool {
	next, err := p.state.Next(a)
	p.state = next
	return err == nil
}

func (p *port) winner() cards.Seat {
	if result, _ := p.state.Result(); result.By != core7.C14 {
		return result.Winner
	}
	return cards.Nobody
}

// An adapter converts positions and actions, and sets the functions for whatever its engine can report.
func ExampleComparison() {
	// If your engine cannot load a position, set FromBeginning and read only start.Rules().
	comparison := core7test.Comparison{Thorough: true, Start: func(start core7.State) core7test.Engine {
		p := &port{start}
		return core7test.Engine{Apply: p.apply, Winner: p.winner}
	}}
	fmt.Println(comparison.Run(100, rand.New(rand.NewPCG(1, 2)).IntN))
	// Output:
	// Winner() = nobody, want 1 (C14)
	// Before 0:lock=X:
	//   locking; rounds revealed: 6
	//   seat 0: X, 0 Round Wins (to act)
	//   seat 1: R, 0 Round Wins (locked red)
	// The difference is at the end of this record:
	// [Game "core7/1"]
	// [Revision "1.0.0"]
	// [Rules "RGB"]
	// [Start-Position "core7/1 RGB X/R -/R GG,GG,RX,RX,XX,GG"]
	// [Status "finished"]
	//
	// 0:lock=X
}
