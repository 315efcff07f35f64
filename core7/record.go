package core7

import (
	"errors"
	"iter"
	"slices"

	"github.com/cardverse/rules/cards"
)

// Tags is a record's metadata, such as player names and the date. Tags are never redacted, so do not store secrets in
// them.
type Tags = cards.Tags

// Record contains the rules and actions needed to replay a match deterministically. Its text and JSON forms include
// every hidden card, so keep it in trusted code and send players [Record.For]. Packages fmt and log/slog print only
// public information.
type Record struct {
	Tags    Tags
	Rules   Rules
	Actions []Action
}

var (
	errGoesOn = errors.New("core7: the record is tagged finished, but the match is not over")
	errEnded  = errors.New("core7: the match is over, but the record is not tagged finished")
)

// Step is one replayed action and its outcome. It contains hidden cards but prints only public information.
type Step struct {
	Index  int     // which action of the record, from 0
	State  State   // the state after the action; if it is illegal, the state before it
	Action Action  // the action
	Events []Event // what happened, see [State.Apply]; none if it was refused
}

// Replay yields a step for each action, in order. If an action is not legal, the last step has its index and the state
// before it, and the error is a *[ReplayError]. For invalid rules there is one step, with index -1. A record that stops
// early is not an error here: [Record.Validate] checks that it is complete.
func (r Record) Replay() iter.Seq2[Step, error] {
	return func(yield func(Step, error) bool) {
		state, err := New(r.Rules)
		if err != nil {
			yield(Step{Index: -1}, &ReplayError{-1, err})
			return
		}
		for i, a := range r.Actions {
			next, events, err := state.Apply(a)
			if err != nil {
				yield(Step{i, state, a, nil}, &ReplayError{i, err})
				return
			}
			if state = next; !yield(Step{i, state, a, events}, nil) {
				return
			}
		}
	}
}

// State returns the state after all actions. If an action is not legal, it returns the state before it and a
// *[ReplayError].
func (r Record) State() (State, error) {
	state, _ := New(r.Rules) // if there is an error, Replay has it
	for step, err := range r.Replay() {
		if state = step.State; err != nil {
			return state, err
		}
	}
	return state, nil
}

// Validate checks that every action is legal, that Tags.Finished is set exactly when the match is over, and that the
// tags can be encoded. It replays the whole match.
//
// Invalid tags produce a *[ParseError]. Other failures, including a wrong Finished tag, produce a *[ReplayError].
func (r Record) Validate() error {
	state, err := r.State()
	if err != nil {
		return err
	}
	switch _, over := state.Result(); {
	case r.Tags.Finished && !over:
		return &ReplayError{len(r.Actions), errGoesOn}
	case over && !r.Tags.Finished:
		return &ReplayError{len(r.Actions), errEnded}
	}
	return r.Tags.Validate(NumSeats)
}

// Transcript is a match as one seat saw it. It holds nothing that the seat may not know.
type Transcript struct {
	Tags         Tags
	Rules        Rules
	Observations []Observation // everything that happened, in order
	View         View          // the resulting position
}

// For returns the record redacted for a seat. An unknown seat is treated as a spectator. Tags are not redacted. If an
// action is illegal, the transcript ends before it and the error is a *[ReplayError]. Only the acting seat gets the
// actual reason; other seats get [ErrNotYours].
//
// This is the only place where records are redacted: any field that it does not copy stays hidden.
func (r Record) For(seat cards.Seat) (Transcript, error) {
	state, err := New(r.Rules)
	if err != nil {
		return Transcript{}, &ReplayError{-1, err}
	}
	t := Transcript{Tags: r.Tags.Clone(), Rules: r.Rules, View: state.View(seat)}
	for i, a := range r.Actions {
		next, events, err := state.Apply(a)
		if err != nil {
			return t, &ReplayError{i, t.View.Check(a)} // as the seat may know it
		}
		for _, e := range events {
			t.Observations = append(t.Observations, e.For(seat))
		}
		state, t.View = next, next.View(seat)
	}
	return t, nil
}

// Clone returns a copy that shares no memory with the record.
func (r Record) Clone() Record {
	r.Tags, r.Actions = r.Tags.Clone(), slices.Clone(r.Actions)
	return r
}
