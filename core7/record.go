package core7

import (
	"errors"
	"iter"
	"slices"

	"github.com/cardverse/rules/cards"
)

// Tags says whose match a record holds. Every seat gets them as they are, so put no secrets in them.
type Tags = cards.Tags

// Record is a match from its start: the same rules and actions always lead to the same States. It holds every hidden
// card, also in its text and its JSON, so it is for the authority only. [Record.For] returns what a seat may know of
// it. Printed with package fmt or log/slog, it shows what a spectator may know.
type Record struct {
	Tags    Tags
	Rules   Rules
	Actions []Action
}

var (
	errGoesOn = errors.New("core7: the record is tagged finished, but the match is not over")
	errEnded  = errors.New("core7: the match is over, but the record is not tagged finished")
)

// Step is one action of a record, carried out. It holds hidden cards, as the record does, but prints only what a
// spectator may know.
type Step struct {
	Index  int     // which action of the record, from 0
	State  State   // the state after the action; if it was refused, the last good one
	Action Action  // the action
	Events []Event // what happened, see [State.Apply]; none if it was refused
}

// Replay yields a step for each action, in order. If an action is not legal, the last step has its index and the state
// before it, and the error is a *[ReplayError]. For invalid rules there is one step, with index -1. A record that stops
// early is no error here: [Record.Validate] says whether it is whole.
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

// Validate reports whether the record is whole and right: every action is legal, the match is over exactly if the tags
// say Finished, and the tags can be written. It costs as much as playing the match.
//
// The error is a *[ReplayError] with the index of the action that is not legal, -1 for invalid rules, or the number of
// actions for an end that does not fit the tags. For other tags it is a *[ParseError].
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
	View         View          // how it stands after that
}

// For returns what a seat may know of the record. An unknown seat is a spectator. The tags go to every seat as they
// are, so put nothing in them that a player must not know. If an action is not legal, the transcript ends before it,
// and the error is a *[ReplayError]. It gives the reason only to the seat that acted; the others get [ErrNotYours].
//
// This is the only place where records are redacted: a field that is not named here stays hidden.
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
