package presidenttest_test

import (
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// clubRules are the only rules that the application plays.
var clubRules = president.Rules{Players: 3, Rounds: 2, Revolution: false, Penalty: true}

// club is the application under test. It runs a match, and builds a scoreboard from the events.
type club struct {
	state     president.State
	cardsLeft [president.MaxPlayers]int // the scoreboard
	buggy     bool                      // plants a bug: every play counts as one card
}

func (c *club) apply(action president.Action) error {
	next, events, err := c.state.Apply(action)
	c.state = next
	for _, event := range events {
		c.project(event.For(cards.Spectator))
	}
	return err
}

func (c *club) project(o president.Observation) {
	switch o.Kind {
	case president.Dealt:
		c.cardsLeft[o.Seat] = o.Count
	case president.Gave, president.Returned:
		c.cardsLeft[o.Seat] -= o.Count
		c.cardsLeft[o.To] += o.Count
	case president.Played:
		if c.buggy {
			o.Count = 1
		}
		c.cardsLeft[o.Seat] -= o.Count
	}
}

// checkClub plays a record on a copy of the application, and returns its first difference from the engine.
func checkClub(c club, record president.Record) error {
	for step, err := range record.Replay() {
		if err != nil {
			return err
		}
		if err := c.apply(step.Action); err != nil {
			return err
		}
		// A State prints only what a spectator sees, so a failed comparison of two States could show the same text
		// twice. Notation includes the hidden cards.
		if got, want := c.state.Notation(), step.State.Notation(); got != want {
			return fmt.Errorf("the position is %s, want %s", got, want)
		}
		if step.State.Phase() != president.Playing {
			continue // the scoreboard is shown only during play
		}
		for seat := range cards.Seat(clubRules.Players) {
			if got, want := c.cardsLeft[seat], step.State.Hand(seat).Len(); got != want {
				return fmt.Errorf("seat %v has %d cards on the scoreboard, want %d", seat, got, want)
			}
		}
	}
	return nil
}

// This example tests a projection, which is data that an application builds from events, under the application's own rules.
func ExampleMinimize_projection() {
	start, err := president.New(clubRules)
	if err != nil {
		log.Fatal(err)
	}
	buggy, fixed := club{state: start, buggy: true}, club{state: start}

	// Minimize also tries simpler rules, which this application does not play.
	fails := func(r president.Record) bool { return r.Rules == clubRules && checkClub(buggy, r) != nil }

	for seed := range uint64(100) {
		match := presidenttest.Match(clubRules, rand.New(rand.NewPCG(seed, 0)).IntN)
		if !fails(match) {
			continue
		}
		// Without FromBeginning, a start position would replace the deal, and the fixed application would fail too.
		small := presidenttest.Minimize(match, fails, presidenttest.FromBeginning)
		fmt.Println(checkClub(buggy, small))
		fmt.Println("after the deal:", small.Actions[clubRules.Players:])
		fmt.Println("with the fix:", checkClub(fixed, small), checkClub(fixed, match))
		return
	}
	fmt.Println("no match fails")
	// Output:
	// seat 1 has 14 cards on the scoreboard, want 11
	// after the deal: [0:play=4h 1:play=9h 2:play=Dd 0:pass 1:play=2c 2:pass 1:play=8c8d8h8s]
	// with the fix: <nil> <nil>
}
