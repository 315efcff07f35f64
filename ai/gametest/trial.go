package gametest

// This file plays one match on an engine under test, for a Differential.

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"
)

// check identifies a call that a match could be played without: a probe, or a reading of the outputs.
type check struct {
	step  int // the number of actions before it
	probe int // an index into Probes, or one of the constants
}

const (
	outputsFirst = -1 // the reading before the probes of a position
	outputsAgain = -2 // the reading after them, with Thorough
)

func (c check) isReading() bool { return c.probe < 0 }

func allChecks(check) bool { return true }
func noChecks(check) bool  { return false }

// differenceKind distinguishes differences, so that minimizing does not drift to another bug.
type differenceKind struct {
	field    string // as in Difference
	legality legalityFault
}

// legalityFault is the way in which an engine is wrong about the legal actions.
type legalityFault int

const (
	notLegality legalityFault = iota
	acceptsIllegal
	rejectsLegal
	listsExtra
	omitsLegal
	listsTwice
)

var (
	timedOut = differenceKind{field: "timeout"}
	panicked = differenceKind{field: "panic"}
)

// trial is one match on the other engine, up to the first difference.
type trial[S interface{ Next(A) (S, error) }, A comparable] struct {
	Differential[S, A]
	only    func(check) bool // selects the checks to run
	apply   func(A) bool
	outputs func(S, A, S) []Output

	applied     int // the number of legal actions, including one that failed
	comparisons int
	checks      []check // those that have run
	probed      []A     // the action of each check, kept because Probes may give another list after the next Start
	inCheck     bool    // the last of checks failed, rather than a legal action

	diff         *Difference
	kind         differenceKind
	aboutActions bool // the difference is in applying or listing actions, rather than in the position
}

// failsLike reports whether two trials found the same kind of difference after the same number of actions.
func (t *trial[S, A]) failsLike(other *trial[S, A]) bool {
	return t.kind == other.kind && t.applied == other.applied
}

// play plays a match with the selected checks.
func (d Differential[S, A]) play(m Match[S, A], only func(check) bool) *trial[S, A] {
	t := &trial[S, A]{Differential: d, only: only}
	if p := protect(func() { t.run(m) }); p != nil { // in a function of the caller, such as Probes
		t.failPanic(p)
	}
	return t
}

// run starts the engine, and then checks each position and applies each action until one fails.
func (t *trial[S, A]) run(m Match[S, A]) {
	var apply func(A) bool
	var outputs func(S, A, S) []Output
	if !t.call("Start", func() { apply, outputs = t.Start(m.Start) }) || apply == nil {
		return
	}
	t.apply, t.outputs = apply, outputs
	var last A
	before, s := m.Start, m.Start
	for t.checkPosition(before, last, s) && t.applied < len(m.Actions) {
		before, last = s, m.Actions[t.applied]
		s, _ = s.Next(last)
		t.applied++
		if !t.try(before, last, true) {
			return
		}
	}
}

// checkPosition compares the outputs and tries the probes in the position s. It reports whether the engine passes.
func (t *trial[S, A]) checkPosition(before S, last A, s S) bool {
	var none A
	if t.failsCheck(outputsFirst, none, func() bool { return t.compare(before, last, s) }) {
		return false
	}
	probes := slices.DeleteFunc(slices.Clone(t.Probes(s)), func(a A) bool { return isLegal(s, a) || t.Ignore(s, a) })
	for i, a := range probes {
		if t.failsCheck(i, a, func() bool { return t.try(s, a, false) }) {
			return false
		}
	}
	if t.Thorough && len(probes) > 0 && t.failsCheck(outputsAgain, none, func() bool { return t.compare(s, none, s) }) {
		t.aboutActions = true
		return false
	}
	return true
}

// failsCheck runs and records a check if it is selected, and reports whether it fails.
func (t *trial[S, A]) failsCheck(probe int, a A, passes func() bool) bool {
	if c := (check{t.applied, probe}); t.only(c) {
		t.checks, t.probed = append(t.checks, c), append(t.probed, a)
		t.inCheck = !passes()
	}
	return t.inCheck
}

func isLegal[S interface{ Next(A) (S, error) }, A any](s S, a A) bool {
	_, err := s.Next(a)
	return err == nil
}

// fail records the trial's difference.
func (t *trial[S, A]) fail(kind differenceKind, message, clause string) {
	t.diff, t.kind = &Difference{Field: kind.field, Message: message, Clause: clause}, kind
}

// call calls the other engine, and reports whether it returned. After a timeout f may still run, so it must write only to
// variables that are not used again.
func (t *trial[S, A]) call(name string, f func()) bool {
	var p *recovered
	if t.Timeout <= 0 {
		p = protect(f)
	} else {
		timer := time.NewTimer(t.Timeout)
		defer timer.Stop()
		select {
		case p = <-protectInBackground(f):
		case <-timer.C:
			t.fail(timedOut, fmt.Sprintf("%s did not return within %v", name, t.Timeout), "")
			return false
		}
	}
	if p != nil {
		t.failPanic(p)
	}
	return p == nil
}

// failPanic ends the trial with a panic as its difference.
func (t *trial[S, A]) failPanic(p *recovered) {
	t.fail(panicked, p.message, "")
	t.diff.Panic = p.value
}

// recovered is a panic of the other engine.
type recovered struct {
	value   any
	message string
}

// protect calls f, and returns its panic or nil.
func protect(f func()) (p *recovered) {
	defer func() {
		if value := recover(); value != nil {
			p = &recovered{value, fmt.Sprintf("panic at %s: %v", panicSite(), value)}
		}
	}()
	f()
	return nil
}

// protectInBackground is like protect, on another goroutine.
func protectInBackground(f func()) <-chan *recovered {
	done := make(chan *recovered, 1)
	go func() {
		p := &recovered{message: "the engine called runtime.Goexit"} // unless protect returns
		defer func() { done <- p }()
		p = protect(f)
	}()
	return done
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

// try applies an action, and reports whether the engine agrees about its legality.
func (t *trial[S, A]) try(s S, a A, legal bool) bool {
	var accepted bool
	t.comparisons++
	switch {
	case !t.call("it", func() { accepted = t.apply(a) }): // as in "Apply(0:pass): it did not return within 1s"
		t.diff.Message = fmt.Sprintf("Apply(%s): %s", t.Name(a), t.diff.Message)
	case accepted && !legal:
		t.fail(differenceKind{"Apply", acceptsIllegal}, fmt.Sprintf("Apply(%s) = true, want false", t.Name(a)), t.Clause(s, a))
	case !accepted && legal:
		t.fail(differenceKind{"Apply", rejectsLegal}, fmt.Sprintf("Apply(%s) = false, want true", t.Name(a)), t.Clause(s, a))
	default:
		return true
	}
	t.aboutActions = true
	return false
}

// compare reports whether all outputs are right.
func (t *trial[S, A]) compare(before S, last A, s S) bool {
	var outputs []Output
	if !t.call("a function other than Apply", func() { outputs = t.outputs(before, last, s) }) {
		return false
	}
	for _, o := range outputs {
		t.comparisons++
		if fault, problem, clause := t.differ(s, o); problem != "" {
			arg := ""
			if o.Arg != nil {
				arg = fmt.Sprint(o.Arg)
			}
			t.aboutActions = fault != notLegality
			t.fail(differenceKind{o.Field, fault}, fmt.Sprintf("%s(%s) %s", o.Field, arg, problem), clause)
			t.diff.explanation = o.differingPart()
			return false
		}
	}
	return true
}

// differ describes what is wrong with an output, if anything.
func (t *trial[S, A]) differ(s S, o Output) (fault legalityFault, problem, clause string) {
	want, isList := o.Want.([]A)
	got, _ := o.Got.([]A)
	switch {
	case !isList && o.Got != o.Want:
		return notLegality, fmt.Sprintf("= %v, want %v", o.Got, o.Want), o.Clause
	case !isList || slices.Equal(got, want):
		return notLegality, "", ""
	}
	return t.differInActions(s, o, got, want)
}

// differInActions is like differ for an output that lists actions.
func (t *trial[S, A]) differInActions(s S, o Output, got, want []A) (fault legalityFault, problem, clause string) {
	got = slices.DeleteFunc(slices.Clone(got), func(a A) bool { return !isLegal(s, a) && t.Ignore(s, a) })
	if i := slices.IndexFunc(got, func(a A) bool { return !slices.Contains(want, a) }); i >= 0 {
		if isLegal(s, got[i]) {
			return listsExtra, fmt.Sprintf("has %s, which does not belong in this list", t.Name(got[i])), ""
		}
		return listsExtra, fmt.Sprintf("has %s, which is illegal", t.Name(got[i])), t.Clause(s, got[i])
	}
	if i := slices.IndexFunc(want, func(a A) bool { return !slices.Contains(got, a) }); i >= 0 {
		return omitsLegal, "lacks " + t.Name(want[i]), t.Clause(s, want[i])
	}
	if o.Unique { // otherwise a duplicate is minimized like a wrong order, which keeps the released records
		fault = listsTwice
	}
	for i, a := range got {
		if (o.Unique || o.Ordered) && slices.Index(got, a) < i {
			return fault, "has " + t.Name(a) + " twice", ""
		}
	}
	for i, a := range got {
		if o.Ordered && a != want[i] {
			return notLegality, fmt.Sprintf("is in the wrong order: index %d is %s, want %s", i, t.Name(a), t.Name(want[i])), ""
		}
	}
	return notLegality, "", ""
}
