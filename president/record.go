package president

import (
	"cmp"
	"errors"
	"iter"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Tags is a record's metadata, such as player names and the date. Tags are never redacted, so do not store secrets in
// them.
type Tags = cards.Tags

// Record contains the rules and actions needed to replay a match deterministically. Its text and JSON forms include
// every hidden card, so keep it in trusted code and send players [Record.For].
//
// Packages fmt and log/slog print only public information for a Record that is passed to them directly. But slog's JSON
// handler writes every hand of a Record inside a struct, slice or map, and fmt and slog's text handler do so for one in an
// unexported field. On WebAssembly, slog writes them even for a Record alone. In those cases, log fmt.Sprint(r) or the
// Transcript from r.For(cards.Spectator) instead.
type Record struct {
	Tags    Tags
	Rules   Rules
	Actions []Action

	// Start is the position before the first action, like the FEN tag of a chess game. It must have the same Rules.
	// The zero State stands for a new match.
	Start State
	// Comments annotates the actions by index. When truncating Actions, also remove the later comments.
	Comments cards.Comments
}

var (
	errNotOver           = errors.New("president: the record is tagged finished, but the match is not over")
	errNotTaggedFinished = errors.New("president: the match is over, but the record is not tagged finished")
)

// start returns the position before the first action.
func (r Record) start() (State, error) {
	switch {
	case r.Start == State{}:
		return New(r.Rules)
	case r.Start.Rules() != r.Rules:
		return State{}, parseError(0, cards.CodeState, "the record's Rules must equal those of its start position, "+r.Start.Rules().String())
	}
	return r.Start, nil
}

// finished reports whether the match, whose last state is given, was played to its end.
func (r Record) finished(last State) bool {
	return last.phase == Over && r.Tags.Termination.Cause == ""
}

// Step is one replayed action and its outcome. It contains hidden cards but prints only public information. As with
// [State], fmt and slog's text handler bypass this protection in an unexported struct field.
type Step struct {
	Index  int     // the action's index in the record
	State  State   // the state after the action; if it is illegal, the state before it
	Action Action  // the action
	Events []Event // as from [State.Apply]; none if the action is illegal
}

// Replay yields a step for each action, in order. If an action is not legal, the last step has its index and the state
// before it, and the error is a *[ReplayError]. For invalid rules there is one step, with index -1. A record that stops
// early is not an error here: [Record.Validate] rejects it if it is tagged finished.
// A termination is not an action and has no step.
func (r Record) Replay() iter.Seq2[Step, error] {
	return func(yield func(Step, error) bool) {
		state, err := r.start()
		if err != nil {
			yield(Step{Index: -1}, &ReplayError{-1, err})
			return
		}
		var free []Event // the caller may keep a step's events, so they are cut from blocks that are never reused
		for i, a := range r.Actions {
			if cap(free) < maxEvents {
				free = make([]Event, 0, 32)
			}
			next, events, err := state.AppendApply(free, a)
			events, free = slices.Clip(events), events[len(events):]
			if err != nil {
				yield(Step{i, state, a, nil}, &ReplayError{i, err})
				return
			}
			state = next
			if !yield(Step{i, state, a, events}, nil) {
				return
			}
		}
	}
}

// State returns the state after all actions and any termination. If an action is illegal or the termination is
// impossible, it returns the state before it and a *[ReplayError].
func (r Record) State() (State, error) {
	start, err := r.start()
	if err != nil {
		return State{}, &ReplayError{-1, err}
	}
	state, applied, err := game.Replay(start, r.Actions, r.Tags.Termination, nil)
	if err != nil {
		return state, &ReplayError{applied, err}
	}
	return state, nil
}

// Validate checks that every action is legal, that Tags.Finished is set exactly when the match was played to its end,
// and that the tags and comments can be encoded. It replays the whole match.
//
// Invalid tags or comments produce a *[ParseError]. Other failures, including a wrong Finished tag, produce a *[ReplayError].
func (r Record) Validate() error {
	state, err := r.State()
	if err != nil {
		return err
	}
	switch over := r.finished(state); {
	case r.Tags.Finished && !over:
		return &ReplayError{len(r.Actions), errNotOver}
	case over && !r.Tags.Finished:
		return &ReplayError{len(r.Actions), errNotTaggedFinished}
	}
	return cmp.Or(r.Tags.Validate(r.Rules.Players), r.Comments.Validate(len(r.Actions)))
}

// Clone returns a copy that shares no memory with the record.
func (r Record) Clone() Record {
	r.Tags = r.Tags.Clone()
	r.Actions = slices.Clone(r.Actions)
	r.Comments = slices.Clone(r.Comments)
	return r
}

// Transcript is a match as one seat saw it. It contains nothing that the seat may not know.
type Transcript struct {
	Tags         Tags
	Rules        Rules
	Observations []Observation // everything that happened, in order
	View         View          // the resulting position
	Start        View          // the seat's view of Record.Start; the zero View for a new match
}

// For returns the record redacted for a seat. An unknown seat is treated as a spectator. Tags are copied and comments
// are omitted. If an action is illegal, the transcript ends before it, without Tags.Finished or Tags.Termination, and the
// error is a *[ReplayError]. Only the acting seat gets the actual reason; other seats get [ErrNotYours].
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
	t.View = state.View(seat)
	if applied < len(r.Actions) {
		err = t.View.Check(r.Actions[applied])
	}
	if err != nil {
		t.Tags.Finished, t.Tags.Termination = false, cards.Termination{} // the record's end was not reached
		return t, &ReplayError{applied, err}
	}
	return t, nil
}

// Replay yields the seat's view after each action, as [View.Advance] computes it, and one more view after an early end
// (cards.EndedEarly). If an observation cannot follow, or the observations do not lead to t.View, it ends with
// the last valid view and [game.ErrObservation].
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
