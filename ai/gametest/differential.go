package gametest

// A kit's Comparison.Run generates matches, and passes each to Differential.Check. A difference then takes these steps:
//
//  1. play (trial.go) finds it.
//  2. shrink (cause.go) minimizes the match.
//  3. attribute (cause.go) finds the checks (probes, and readings of the outputs) that cause it.
//  4. reproduces tests whether it recurs.
//  5. report (difference.go) completes the Difference, whose Error method writes the text.

import (
	"errors"
	"fmt"
	"time"
)

// Differential compares another engine with a game's State. The test kits of both games build their comparisons on it.
// The first five fields are required.
type Differential[S interface{ Next(A) (S, error) }, A comparable] struct {
	// Start starts the other engine in a position. Its outputs function is called in that position and after each action,
	// with the state before the action, the action and the current state. Without a new action, both states are the same.
	Start func(start S) (apply func(A) bool, outputs func(before S, last A, s S) []Output)
	// Probes lists illegal actions to try in a position. Legal ones are skipped.
	Probes func(S) []A
	// Clause returns the rule that allows or forbids an action.
	Clause func(S, A) string
	// Minimize shrinks a failing match, usually with the function [Minimize].
	Minimize func(m Match[S, A], fails func(Match[S, A]) bool) Match[S, A]
	// Record writes a match as text.
	Record func(Match[S, A]) string

	// Layout, Describe and Name write a match, a position and an action for people. By default a report shows the Record,
	// no position, and actions as fmt prints them.
	Layout   func(Match[S, A]) string
	Describe func(S) string
	Name     func(A) string
	// Ignore, if set, selects illegal actions that are not tried, and that the outputs may list as legal.
	Ignore func(S, A) bool
	// Found, if set, gets a difference before it is minimized and its cause is searched for, and reports whether to do so.
	Found func(*Difference) bool
	// Thorough compares the outputs again after the probes of each position. Before some matches it replays only a part
	// of Passed, to detect state that an unfinished match leaves behind. It also minimizes with fewer calls, to a record
	// that may differ.
	Thorough bool
	// Timeout, if positive, limits each call of the other engine, which then runs on another goroutine. Minimizing
	// then also stops after 20 seconds.
	Timeout time.Duration
	// Passed, if it has actions, is a match that the other engine has passed. If it fails later, the engine is unreliable.
	Passed Match[S, A]
}

// Check plays a legal match on the other engine. In every position it compares the outputs and tries the probes. It
// returns nil, the first *[Difference] on a minimized match, or another error if there was nothing to compare.
func (d Differential[S, A]) Check(m Match[S, A]) error {
	if d.Start == nil || d.Probes == nil || d.Clause == nil || d.Minimize == nil || d.Record == nil {
		return errors.New("gametest: a Differential needs all its functions")
	}
	if d.Name == nil {
		d.Name = func(a A) string { return fmt.Sprint(a) }
	}
	if d.Ignore == nil {
		d.Ignore = func(S, A) bool { return false }
	}
	if diff := d.abandonMatchBefore(m); diff != nil {
		return diff
	}
	first := d.play(m, allChecks)
	switch {
	case first.diff == nil && first.apply == nil:
		return errors.New("gametest: the engine under test has no Apply function")
	case first.diff == nil && first.comparisons == 0:
		return errors.New("gametest: nothing to compare, because the match has not begun")
	case first.diff == nil:
		return nil
	}
	m.Actions = m.Actions[:first.applied]
	return d.investigate(m, first)
}

// abandonMatchBefore replays a part of Passed before half of the matches, because a finished match and an unfinished one
// leave different state behind. It returns a difference if the engine now fails that part.
func (d Differential[S, A]) abandonMatchBefore(next Match[S, A]) *Difference {
	part := d.Passed
	if !d.Thorough || len(part.Actions) == 0 || len(next.Actions)%2 != 0 {
		return nil
	}
	const prime = 7919 // spreads the cuts over the match
	part.Actions = part.Actions[:len(next.Actions)*prime%len(part.Actions)]
	if t := d.play(part, noChecks); t.diff != nil {
		return d.report(part, t, diagnosis{unreliable: true})
	}
	return nil
}

// investigate minimizes and explains the difference that the first trial found at the end of a match.
func (d Differential[S, A]) investigate(m Match[S, A], first *trial[S, A]) *Difference {
	if d.Found != nil {
		if diff := d.report(m, first, diagnosis{}); !d.Found(diff) {
			return diff
		}
	}
	small, last, expired := d.shrink(m, first)
	if last.kind != first.kind {
		return d.report(m, first, diagnosis{unreliable: true})
	}
	last, needed := d.attribute(small, last)
	small.Actions = small.Actions[:last.applied]
	reliable := first.kind == timedOut || d.reproduces(m, first, small, last)
	return d.report(small, last, diagnosis{needed: needed, unreliable: !reliable, expired: expired})
}

// reproduces reports whether the whole match and the small one fail again as in their trials, and Passed still passes.
// State that one match leaves behind shows when the next one differs, so the small match follows each of the three.
func (d Differential[S, A]) reproduces(whole Match[S, A], first *trial[S, A], small Match[S, A], last *trial[S, A]) bool {
	if !d.play(whole, allChecks).failsLike(first) || !d.play(small, last.only).failsLike(last) {
		return false
	}
	if len(d.Passed.Actions) > 0 && d.play(d.Passed, allChecks).diff != nil {
		return false
	}
	repeats := 5
	if len(small.Actions) >= longMatch {
		repeats = 1
	}
	for range repeats {
		if !d.play(small, last.only).failsLike(last) {
			return false
		}
	}
	return true
}
