package gametest

import (
	"errors"
	"fmt"
	"maps"
	"sort"
	"strings"
	"time"
)

// Output is a value that an engine under test reports, with the right one.
type Output struct {
	Field string
	Arg   any // the argument of that function, such as a seat, or nil
	// Got and Want are comparable values, or slices of legal actions.
	Got, Want any
	Clause    string
	// Slices may be in any order unless Ordered is set, and may repeat an action unless Ordered or Unique is.
	Ordered, Unique bool
}

// Differential compares another engine with a game's State. The test kits of both games build their comparisons on it.
// The first five fields are required.
type Differential[S interface{ Next(A) (S, error) }, A comparable] struct {
	// Start starts the other engine in a position. Its outputs function is called in that position and after each action,
	// with the state before the action, the action and the current state. Without a new action, both states are the same.
	Start func(start S) (apply func(A) bool, outputs func(before S, last A, s S) []Output)
	// Probes lists illegal actions to try in a position.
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
	// Recheck compares the outputs again after the probes of each position.
	Recheck bool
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
	first := d.play(m, nil)
	switch {
	case first.diff == nil && first.apply == nil:
		return errors.New("gametest: the engine under test has no Apply function")
	case first.diff == nil && first.comparisons == 0:
		return errors.New("gametest: nothing to compare, because the match has not begun")
	case first.diff == nil:
		return nil
	}
	m.Actions = m.Actions[:first.applied]
	small, last := d.shrink(m, first)
	if last.kind != first.kind {
		return d.report(m, first, nil, true)
	}
	last, needed := d.attribute(small, last)
	small.Actions = small.Actions[:last.applied]
	same := func(a, b *trial[S, A]) bool { return a.kind == b.kind && a.applied == b.applied }
	// What one match leaves behind shows when the next one differs, so the failure is repeated after several.
	reliable := first.kind == timedOut || same(d.play(m, nil), first) && same(d.play(small, needed), last) &&
		(len(d.Passed.Actions) == 0 || d.play(d.Passed, nil).diff == nil)
	for i := 0; i < 5 && reliable && first.kind != timedOut && (i == 0 || len(small.Actions) < longMatch); i++ {
		reliable = same(d.play(small, needed), last)
	}
	return d.report(small, last, needed, !reliable)
}

// shrink minimizes a failing match, and plays the result.
func (d Differential[S, A]) shrink(m Match[S, A], first *trial[S, A]) (Match[S, A], *trial[S, A]) {
	if first.kind == timedOut { // each attempt would wait, and leave a goroutine behind
		return m, first
	}
	const timeLimit = 20 * time.Second
	hangs, begin := 0, time.Now()
	small := d.Minimize(m, func(c Match[S, A]) bool {
		if hangs == 3 || d.Timeout > 0 && time.Since(begin) > timeLimit {
			return false
		}
		p := d.play(c, nil)
		if p.kind == timedOut {
			hangs++
		}
		// A position that is wrong before any action indicates a bug in the adapter, unless it is about legality.
		return p.kind == first.kind && (p.applied > 0 || p.legality)
	})
	return small, d.play(small, nil)
}

// attribute finds the checks without which a match would pass: the one that fails, and earlier ones that change the engine.
// It returns them with their trial.
func (d Differential[S, A]) attribute(m Match[S, A], p *trial[S, A]) (*trial[S, A], map[check]bool) {
	const maxCauses = 8
	needed, candidates := map[check]bool{}, p.checks
	if n := len(candidates); p.inCheck {
		needed[candidates[n-1]], candidates = true, candidates[:n-1]
	}
	with := func(more []check) map[check]bool {
		set := maps.Clone(needed)
		for _, c := range more {
			set[c] = true
		}
		return set
	}
	fails := func(n int) bool {
		next := d.play(m, with(candidates[:n]))
		if next.diff != nil {
			p = next
		}
		return next.diff != nil
	}
	for len(candidates) > 0 && !fails(0) {
		if len(needed) > maxCauses {
			return p, with(candidates)
		}
		n := sort.Search(len(candidates)-1, func(i int) bool { return fails(i + 1) })
		needed[candidates[n]], candidates = true, candidates[:n]
	}
	return p, needed
}

// report completes the difference of a trial. Needed is nil if the cause is unknown.
func (d Differential[S, A]) report(m Match[S, A], p *trial[S, A], needed map[check]bool, unreliable bool) *Difference {
	diff, position, s := p.diff, m.Start, m.Start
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
			when := fmt.Sprintf("after %d of the record's %d actions", step, len(m.Actions))
			if !needed[c] && !failed {
				continue
			}
			if c.probe >= 0 {
				blame(p.probed[len(p.checks)-len(checks)])
			}
			if c.probe >= 0 && !failed {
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
		diff.explanation = "The engine was changed by " + strings.Join(causes[:min(len(causes), 3)], ", and by ") + ".\n"
	}
	if d.Describe != nil {
		diff.Position = d.Describe(position)
	}
	if d.Layout != nil {
		diff.layout = d.Layout(m)
	}
	return diff
}
