package core7_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	cardgame "github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Folding a seat's observations gives State.View after every action. Truncated or repeated observations are rejected.
func TestAdvance(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		record := drawMatch(t)
		for seat := cards.Spectator; int(seat) < core7.NumSeats; seat++ {
			view := initialState(t, record.Rules).View(seat)
			for step, err := range record.Replay() {
				require.NoError(t, err)
				observations := observationsFor(step.Events, seat)
				for n := 1; n < len(observations); n++ {
					if same, err := view.Advance(observations[:n]...); err != cardgame.ErrObservation || same != view {
						t.Fatalf("%v accepts the first %d of %v", view, n, observations)
					}
				}
				if view, err = view.Advance(observations...); err != nil || view != step.State.View(seat) {
					t.Fatalf("seat %v, %v: got %v, %v; want the view of %s", seat, observations, view, err, step.State.Notation())
				}
				if _, err := view.Advance(observations...); err == nil {
					t.Fatalf("%v accepts %v twice", view, observations)
				}
			}
		}
	})
}

// Given corrupted observations, Advance either fails or returns the view of a valid state.
func TestAdvance_Corrupted(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		record, pick := drawMatch(t), rapidPick(t)
		seat := cards.Seat(pick(core7.NumSeats+1) - 1)
		view := initialState(t, record.Rules).View(seat)
		for step := range record.Replay() {
			observations := observationsFor(step.Events, seat)
			switch o := &observations[pick(len(observations))]; pick(3) {
			case 0:
				o.Seat = cards.Seat(pick(12) - 3)
			case 1:
				o.Kind = core7.EventKind(pick(14))
			default:
				o.Color, o.Round.Played[pick(2)] = core7.Color(pick(7)), core7.Color(pick(7))
			}
			next, err := view.Advance(observations...)
			if sample := next.Sample(nil); sample.Validate() != nil || sample.View(seat) != next || (err != nil) != (next == view) {
				t.Fatalf("%v and %v lead to %v, %v", view, observations, next, err)
			}
			view = step.State.View(seat)
		}
	})
}

func TestTranscript_ReplayDetectsGaps(t *testing.T) {
	transcript, err := core7test.Random(core7.Default(), nil).For(1)
	require.NoError(t, err)
	all := transcript.Observations
	for i := range all {
		for _, transcript.Observations = range [][]core7.Observation{all[:i], slices.Delete(slices.Clone(all), i, i+1)} {
			for _, err = range transcript.Replay() {
			}
			require.Equal(t, cardgame.ErrObservation, err, "without observation %d", i)
			err = nil
		}
	}
}

func TestAppendApply(t *testing.T) {
	record := core7test.Random(core7.Default(), nil)
	state, list := initialState(t, record.Rules), make([]core7.Event, 1, 8)
	for _, a := range record.Actions {
		want, events, err := state.Apply(a)
		require.NoError(t, err)
		var next core7.State
		require.Zero(t, testing.AllocsPerRun(1, func() { next, list, err = state.AppendApply(list[:1], a) }))
		require.NoError(t, err)
		require.True(t, next == want && list[0] == core7.Event{} && slices.Equal(list[1:], events))
		state = next
	}
	next, same, err := state.AppendApply(list, record.Actions[0])
	require.ErrorAs(t, err, new(*core7.IllegalError))
	require.True(t, next == state && slices.Equal(list, same))
}
