package gametest

import (
	"errors"
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
)

// Difference is the first point at which an engine under test disagrees with this module's.
type Difference struct {
	Field   string // the function of the engine under test, such as Turn or Apply, or "panic"
	Message string // the actual and expected results
	Clause  string // the rule that applies, such as P8, if there is one
	Record  string // the text of a legal record that ends at the difference
}

// Error returns the message, the clause and the record, on several lines.
func (d *Difference) Error() string {
	if d == nil {
		return "<nil>"
	}
	text := d.Message
	if d.Clause != "" {
		text += " (" + d.Clause + ")"
	}
	return text + ", at the end of this record:\n" + d.Record
}

// Output is a value that an engine under test reports, with the right one.
type Output struct {
	Field string
	Arg   any // the argument of that function, such as a seat, or nil
	// Got and Want are comparable values, or slices of legal actions in any order.
	Got, Want any
	Clause    string
}

// Differential compares another engine with a game's State. The test kits of both games build their comparisons on it.
// All fields are required.
type Differential[S interface{ Next(A) (S, error) }, A comparable] struct {
	// Start starts the other engine in a position. Its outputs function is called in that position and after each action,
	// with the state before the action, the action and the current state. At the start, both states are the same.
	Start func(start S) (apply func(A) bool, outputs func(before S, last A, s S) []Output)
	// Probes lists illegal actions to try in a position.
	Probes func(S) []A
	// Clause returns the rule that allows or forbids an action.
	Clause func(S, A) string
	// Minimize shrinks a failing match, usually with the function [Minimize].
	Minimize func(m Match[S, A], fails func(Match[S, A]) bool) Match[S, A]
	// Record writes a match as text.
	Record func(Match[S, A]) string
}

// Check plays a legal match on the other engine. In every position it compares the outputs and tries the probes. It
// returns nil, the first *[Difference] on a minimized match, or another error if there was nothing to compare.
func (d Differential[S, A]) Check(m Match[S, A]) error {
	if d.Start == nil || d.Probes == nil || d.Clause == nil || d.Minimize == nil || d.Record == nil {
		return errors.New("gametest: a Differential needs all its functions")
	}
	first := d.play(m)
	switch {
	case first.checks < 0:
		return errors.New("gametest: the engine under test has no Apply function")
	case first.checks == 0:
		return errors.New("gametest: nothing to compare, because the match has not begun")
	case first.diff == nil:
		return nil
	}
	m.Actions = m.Actions[:first.applied]
	small := d.Minimize(m, func(c Match[S, A]) bool {
		// A position that is wrong before any action indicates a bug in the adapter, unless it is about legality.
		r := d.play(c)
		return r.kind == first.kind && (r.applied > 0 || r.legality)
	})
	last := d.play(small)
	if last.diff == nil { // the other engine is not deterministic
		small, last = m, first
	}
	last.diff.Record = d.Record(small)
	return last.diff
}

// playResult is the result of playing a match on the other engine.
type playResult struct {
	checks, applied int
	diff            *Difference
	kind            string // distinguishes differences, so that minimizing does not drift to another bug
	legality        bool
}

func (d Differential[S, A]) play(m Match[S, A]) (v playResult) {
	var applying *A
	defer func() {
		if p := recover(); p != nil {
			v.checks++
			v.diff, v.kind = &Difference{Field: "panic", Message: fmt.Sprintf("panic at %s: %v", panicSite(), p)}, "panic"
			if v.legality = applying != nil; v.legality {
				v.diff.Message = fmt.Sprintf("Apply(%v): %s", *applying, v.diff.Message)
			}
		}
	}()
	apply, outputs := d.Start(m.Start)
	if apply == nil {
		return playResult{checks: -1}
	}
	try := func(s S, a A, legal bool) bool {
		v.checks, applying = v.checks+1, &a
		accepted := apply(a)
		if applying = nil; accepted != legal {
			v.diff = &Difference{Field: "Apply", Message: fmt.Sprintf("Apply(%v) = %v, want %v", a, !legal, legal), Clause: d.Clause(s, a)}
			v.kind, v.legality = fmt.Sprint("Apply ", legal), true
		}
		return v.diff == nil
	}
	var last A
	for before, s := m.Start, m.Start; ; {
		for _, o := range outputs(before, last, s) {
			if v.checks++; !d.agree(s, o, &v) {
				return v
			}
		}
		for _, a := range d.Probes(s) {
			if !try(s, a, false) {
				return v
			}
		}
		if v.applied == len(m.Actions) {
			return v
		}
		before, last = s, m.Actions[v.applied]
		s, _ = s.Next(last)
		if v.applied++; !try(before, last, true) {
			return v
		}
	}
}

// panicSite returns the file and line of a panic. It must be called by the deferred function.
func panicSite() string {
	for skip := 2; ; skip++ {
		pc, file, line, ok := runtime.Caller(skip)
		if f := runtime.FuncForPC(pc); !ok || f == nil || !strings.HasPrefix(f.Name(), "runtime.") {
			return fmt.Sprintf("%s:%d", path.Base(file), line)
		}
	}
}

// agree reports whether an output is right, and otherwise describes it in v.
func (d Differential[S, A]) agree(s S, o Output, v *playResult) bool {
	problem, clause := "", o.Clause
	if want, actions := o.Want.([]A); !actions {
		if o.Got == o.Want {
			return true
		}
		problem, v.kind = fmt.Sprintf("= %v, want %v", o.Got, o.Want), o.Field
	} else {
		got, _ := o.Got.([]A)
		if slices.Equal(got, want) {
			return true
		}
		if i := slices.IndexFunc(got, func(a A) bool { return !slices.Contains(want, a) }); i >= 0 {
			problem, clause, v.kind = fmt.Sprintf("has %v, which is illegal", got[i]), d.Clause(s, got[i]), o.Field+" has"
		} else if i := slices.IndexFunc(want, func(a A) bool { return !slices.Contains(got, a) }); i >= 0 {
			problem, clause, v.kind = fmt.Sprintf("lacks %v", want[i]), d.Clause(s, want[i]), o.Field+" lacks"
		} else {
			return true
		}
		v.legality = true
	}
	arg := ""
	if o.Arg != nil {
		arg = fmt.Sprint(o.Arg)
	}
	v.diff = &Difference{Field: o.Field, Message: fmt.Sprintf("%s(%s) %s", o.Field, arg, problem), Clause: clause}
	return false
}
