package core7

import (
	"iter"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Transcript is a match as one seat saw it. It contains nothing that the seat may not know.
type Transcript struct {
	Tags         Tags
	Rules        Rules
	Observations []Observation // everything that happened, in order
	View         View          // the resulting position
	Start        View          // the seat's view of Record.Start; the zero View for a new match
}

// For returns the record redacted for a seat. An unknown seat is treated as a spectator. Tags are copied and comments
// are omitted. If an action is illegal, the transcript ends before it and the error is a *[ReplayError]. Only the acting
// seat gets the actual reason; other seats get [ErrNotYours].
func (r Record) For(seat cards.Seat) (Transcript, error) {
	start, err := r.start()
	if err != nil {
		return Transcript{}, &ReplayError{-1, err}
	}
	// This is the only place where records are redacted: any field that it does not copy stays hidden.
	t := Transcript{Tags: r.Tags.Clone(), Rules: r.Rules}
	if r.Start != (State{}) {
		t.Start = start.View(seat)
	}
	state, applied, err := game.Replay(start, r.Actions, r.Tags.Termination, func(e Event) {
		t.Observations = append(t.Observations, e.For(seat))
	})
	if t.View = state.View(seat); applied < len(r.Actions) {
		err = t.View.Check(r.Actions[applied])
	}
	if err != nil {
		t.Tags.Termination = cards.Termination{} // it was not reached
		return t, &ReplayError{applied, err}
	}
	return t, nil
}

// Replay yields the seat's view after each action, as [View.Advance] computes it. If an observation cannot follow, or
// the observations do not lead to t.View, it ends with the last valid view and [game.ErrObservation].
func (t Transcript) Replay() iter.Seq2[View, error] {
	return func(yield func(View, error) bool) {
		view, err := t.Start, error(nil)
		if view == (View{}) {
			start, _ := New(t.Rules) // nothing can follow invalid rules
			view = start.View(t.View.seat)
		}
		for view, err = range game.Views(view, t.Observations, View.simulate) {
			if !yield(view, err) || err != nil {
				return
			}
		}
		if view != t.View {
			yield(view, game.ErrObservation)
		}
	}
}
