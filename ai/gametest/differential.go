package gametest

import (
	"errors"
	"fmt"
	"strings"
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
	// Thorough compares the outputs again after the probes of each position, and abandons a replay of Passed before
	// some matches. It also minimizes with fewer calls, to a record that may differ.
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
	// A finished match and an unfinished one leave different state behind, so each precedes half of the matches.
	if prior := d.Passed; d.Thorough && len(prior.Actions) > 0 && len(m.Actions)%2 == 0 {
		const prime = 7919 // spreads the cuts over the match
		prior.Actions = prior.Actions[:len(m.Actions)*prime%len(prior.Actions)]
		if t := d.play(prior, noChecks); t.diff != nil {
			return d.report(prior, t, nil, true)
		}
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
	if d.Found != nil {
		if diff := d.report(m, first, nil, false); !d.Found(diff) {
			return diff
		}
	}
	small, last, expired := d.shrink(m, first)
	if last.kind != first.kind {
		return d.report(m, first, nil, true)
	}
	last, needed := d.attribute(small, last)
	small.Actions = small.Actions[:last.applied]
	same := func(a, b *trial[S, A]) bool { return a.kind == b.kind && a.applied == b.applied }
	// What one match leaves behind shows when the next one differs, so the failure is repeated after several.
	reliable := first.kind == timedOut || same(d.play(m, allChecks), first) && same(d.play(small, last.only), last) &&
		(len(d.Passed.Actions) == 0 || d.play(d.Passed, allChecks).diff == nil)
	for i := 0; i < 5 && reliable && first.kind != timedOut && (i == 0 || len(small.Actions) < longMatch); i++ {
		reliable = same(d.play(small, last.only), last)
	}
	diff := d.report(small, last, needed, !reliable)
	if expired {
		diff.explanation += "Minimizing reached its time limit; checking this record again may shorten it.\n"
	}
	return diff
}

// report completes the difference of a trial. Needed is nil if the cause is unknown.
func (d Differential[S, A]) report(m Match[S, A], p *trial[S, A], needed map[check]bool, unreliable bool) *Difference {
	diff, position, s := new(*p.diff), m.Start, m.Start
	m.Actions = m.Actions[:p.applied]
	diff.Record, diff.Unreliable = d.Record(m), unreliable
	var calls, causes []string
	blame := func(a A) {
		if calls = append(calls, d.Name(a)); len(causes) == 0 {
			diff.Cause, position = d.Name(a), s
		}
	}
	checks := p.checks
	for step := 0; ; step++ {
		for ; len(checks) > 0 && checks[0].step == step; checks = checks[1:] {
			c, failed := checks[0], p.inCheck && len(checks) == 1
			if !needed[c] && !failed {
				continue
			}
			when := "at the end of the record"
			if step < len(m.Actions) {
				when = fmt.Sprintf("after %d of the record's %d actions", step, len(m.Actions))
			}
			if !c.isReading() {
				blame(p.probed[len(p.checks)-len(checks)])
			}
			if !c.isReading() && !failed {
				causes = append(causes, "rejecting "+calls[len(calls)-1]+" "+when)
			} else if !failed {
				causes = append(causes, "reporting its state "+when)
			}
		}
		if step == len(m.Actions) {
			break
		}
		blame(m.Actions[step])
		s, _ = s.Next(m.Actions[step])
	}
	if diff.Calls = strings.Join(calls, "\n"); len(causes) > 0 && !unreliable {
		diff.explanation += "The engine was changed by " + strings.Join(causes[:min(len(causes), 3)], ", and by ") + ".\n"
	}
	if d.Describe != nil {
		diff.Position = d.Describe(position)
	}
	if d.Layout != nil {
		diff.layout = d.Layout(m)
	}
	return diff
}
