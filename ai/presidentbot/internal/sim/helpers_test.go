package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// observedState is a state with one seat's observations.
type observedState struct {
	state president.State
	seat  cards.Seat
	past  []president.Observation
}

// forEachTurn calls do for each state of a record in the playing phase, with the acting seat's observations.
func forEachTurn(t testing.TB, r president.Record, do func(w observedState)) {
	past := make([][]president.Observation, r.Rules.Players)
	for step, err := range r.Replay() {
		require.NoError(t, err)
		for seat := range past {
			for _, e := range step.Events {
				past[seat] = append(past[seat], e.For(cards.Seat(seat)))
			}
		}
		if s := step.State; s.Phase() == president.Playing {
			do(observedState{s, s.Turn(), past[s.Turn()]})
		}
	}
}
