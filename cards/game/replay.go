package game

import (
	"errors"
	"iter"
	"slices"

	"github.com/cardverse/rules/cards"
)

// appendApply applies an action to *s in place and appends its events to dst. On error it changes neither.
func appendApply[S State[S, V, A, E], V, A, E any](s *S, dst []E, a A) ([]E, error) {
	if fast, ok := any(s).(Appender[S, A, E]); ok {
		next, events, err := fast.AppendApply(dst, a)
		if err != nil {
			return dst, err
		}
		*s = next
		return events, nil
	}
	next, events, err := (*s).Apply(a)
	if err != nil {
		return dst, err
	}
	*s = next
	return append(dst, events...), nil
}

var (
	errEarly    = errors.New("game: the match cannot end early in this position")
	errNoFinish = errors.New("game: a match of this game cannot end early, because it does not supply State.Finish")
)

// terminate returns the state after a termination, and its events. Only an early end changes the state.
func terminate[S State[S, V, A, E], V, A, E any](s S, cause cards.Cause) (S, []E, error) {
	switch {
	case cause == "":
		return s, nil, nil
	case s.Pending() == 0:
		return s, nil, ErrEnded
	case cause != cards.EndedEarly:
		return s, nil, nil
	}
	finisher, ok := any(s).(Finisher[S, E])
	if !ok {
		return s, nil, errNoFinish
	}
	if next, events := finisher.Finish(); next.Pending() == 0 {
		return next, events, nil
	}
	return s, nil, errEarly
}

// Replay applies actions to start, followed by the termination if it is not zero, and passes each event to observe,
// which may be nil. It stops at the first error, and returns the state reached and the number of actions applied.
// Games implement their records with it.
func Replay[S State[S, V, A, E], V, A, E any](start S, actions []A, end cards.Termination, observe func(E)) (S, int, error) {
	emit := func(events []E) {
		for i := 0; observe != nil && i < len(events); i++ {
			observe(events[i])
		}
	}
	var events []E
	var err error
	for i, a := range actions {
		if events, err = appendApply(&start, events[:0], a); err != nil {
			return start, i, err
		}
		emit(events)
	}
	start, events, err = terminate(start, end.Cause)
	emit(events)
	return start, len(actions), err
}

// ErrObservation reports observations that cannot follow a view: some are missing, repeated or meant for another seat.
// A client recovers by requesting a new view.
var ErrObservation = errors.New("game: the observations cannot follow this view")

// Views yields the view after each action that a seat's observations describe. If the rest cannot follow, it yields
// the last view again with [ErrObservation] and stops. Games implement View.Advance with it.
//
// simulate takes a view and the remaining observations, of which there is at least one. It applies the first observed
// action to any state consistent with both, and returns the next view and the events, or no events if there is no such
// state. Views checks the events against the observations.
func Views[V interface{ Seat() cards.Seat }, E Event[O], O comparable](
	start V, observations []O, simulate func(V, []O) (V, []E),
) iter.Seq2[V, error] {
	return func(yield func(V, error) bool) {
		observed := func(e E, o O) bool { return e.For(start.Seat()) == o }
		for view, rest := start, observations; len(rest) > 0; {
			next, events := view, []E(nil)
			if simulate != nil {
				next, events = simulate(view, rest)
			}
			if n := len(events); n == 0 || n > len(rest) || !slices.EqualFunc(events, rest[:n], observed) {
				yield(view, ErrObservation)
				return
			}
			view, rest = next, rest[len(events):]
			if !yield(view, nil) {
				return
			}
		}
	}
}
