package main

// This file searches for a difference. Each step runs a Comparison on a fresh process:
//
//  1. find plays the generated cases quickly, up to a match that differs.
//  2. explain replays that match one request at a time, and minimizes it.
//  3. confirm checks the minimized record.
//  4. If the process crashed, locateCrash finds the request that caused it.

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"

	"github.com/cardverse/rules/ai/gametest"
)

// suite is a game's Comparison, connected to an engine.
type suite struct {
	run   func(cases int, pick func(n int) int, found foundFunc) error
	check func(record string, found foundFunc) error
}

// comparison is the Comparison of a game whose records have the type R.
type comparison[R any] interface {
	Run(cases int, pick func(n int) int) error
	Check(R) error
}

// newSuite returns the suite of a game. Configure returns its Comparison for the engine's current mode, with the given
// Rules and Found.
func newSuite[Rules interface{ Validate() error }, R any](
	supported support[Rules], configure func(func(Rules) Rules, foundFunc) comparison[R],
	parseRecord func(string) (R, error), recordRules func(R) Rules,
) suite {
	return suite{
		run: func(cases int, pick func(int) int, found foundFunc) error {
			for _, part := range supported.split() {
				if err := configure(part.restrict, found).Run(cases, pick); err != nil {
					return err
				}
			}
			return nil
		},
		check: func(text string, found foundFunc) error {
			r, err := parseRecord(text)
			if err != nil {
				return fmt.Errorf("read the record, which must end the report: %w", err)
			}
			if err := supported.check(recordRules(r)); err != nil {
				return err
			}
			return configure(supported.restrict, found).Check(r)
		},
	}
}

// foundFunc is the Found function of a Comparison.
type foundFunc = func(*gametest.Difference) bool

func skipMinimizing(*gametest.Difference) bool { return false }

// outcome is the result of a comparison. If it has neither a difference nor an error, the engines agree.
type outcome struct {
	diff    *gametest.Difference
	err     error // a mistake in the setup, or an interruption
	exitErr error // the engines agree, but the process did not end normally
	processSummary
}

func (o outcome) agrees() bool   { return o.diff == nil && o.err == nil }
func (o outcome) timedOut() bool { return o.diff != nil && o.diff.Field == "timeout" }

// failure returns the failure that caused the difference, or nil.
func (o outcome) failure() *failure {
	if o.diff == nil {
		return nil
	}
	f, _ := o.diff.Panic.(*failure)
	return f
}

// search looks for a difference between an engine and this module's.
type search struct {
	*engine
	suite
	progress io.Writer
}

// find checks the saved report or the generated cases.
func (s search) find() outcome {
	if s.checkFile != "" {
		return s.checkSaved()
	}
	first := s.attempt(s.generated(s.cases), mode{pipelined: true})
	if first.diff == nil {
		return first
	}
	if explained := s.explain(first.diff.Record); !explained.agrees() {
		return explained
	}
	return s.explainAcrossMatches(first)
}

// checkSaved checks the record of a saved report.
func (s search) checkSaved() outcome {
	o := s.explain(s.saved.record)
	if f, _ := errors.AsType[*failure](o.err); !f.is(incompleteAdapter) {
		return o
	}
	// The engine may fail only on this record. A generated case lets it show that it implements the request.
	s.attempt(s.generated(1), mode{pipelined: true})
	return s.explain(s.saved.record)
}

// explainAcrossMatches explains a difference of the pipelined run whose match passes on a fresh process.
func (s search) explainAcrossMatches(first outcome) outcome {
	if first.failure() != nil { // a pipelined run notices failures late, so it is repeated to find the action
		if exact := s.attemptExactly(s.generated(s.cases)); exact.diff != nil {
			first = exact
		}
	}
	if first.failure().is(endedAfterResponse) { // that response may belong to the previous match
		if explained := s.explain(first.diff.Record); !explained.agrees() {
			return explained
		}
	}
	first.diff.Unreliable = true
	return first
}

// generated returns a function that compares a number of generated cases, without minimizing.
func (s search) generated(cases int) func() error {
	return func() error { return s.run(cases, rand.New(rand.NewPCG(s.seed, 0)).IntN, skipMinimizing) }
}

// oneRecord returns a function that compares a record, without minimizing.
func (s search) oneRecord(record string) func() error {
	return func() error { return s.check(record, skipMinimizing) }
}

// explain checks a record, and minimizes a difference.
func (s search) explain(record string) outcome {
	var original outcome // the difference before it is minimized
	found := func(diff *gametest.Difference) bool {
		original = s.conclude(diff)
		if original.err != nil {
			return false
		}
		fmt.Fprintln(s.progress, "compare: found a difference; minimizing it")
		s.setMode(mode{minimizing: true})
		return true
	}
	minimized := s.attempt(func() error { return s.check(record, found) }, mode{})
	switch {
	case original.err != nil:
		return original
	case original.diff == nil: // the process may still have crashed after its last response
		return s.locateCrash(s.oneRecord(record), minimized)
	}
	result := s.confirm(minimized, original)
	if s.ctx.Err() != nil {
		fmt.Fprintln(s.progress, "compare: interrupted; use -check to minimize this report and to search for its cause")
		return original
	}
	return result
}

// confirm checks a minimized difference as the user will, with nothing left from other matches. If it does not recur,
// confirm returns the original one instead.
func (s search) confirm(minimized, original outcome) outcome {
	if minimized.diff == nil {
		return original
	}
	if minimized.timedOut() { // repeating it would mean waiting again
		minimized.processSummary = original.processSummary
		return minimized
	}
	again := s.attemptExactly(s.oneRecord(minimized.diff.Record))
	switch {
	case again.failure().is(endedAfterResponse):
		return again
	case again.diff == nil:
		original.diff.Unreliable = again.agrees()
		return s.locateCrash(s.oneRecord(original.diff.Record), original)
	}
	minimized.processSummary = again.processSummary
	if minimized.diff.Cause != again.diff.Cause { // an earlier action changed the engine, so -ignore would not help
		minimized.accepted = ""
	}
	return minimized
}

// attemptExactly runs a comparison so that a failure is attributed to the request that caused it.
func (s search) attemptExactly(compare func() error) outcome {
	return s.locateCrash(compare, s.attempt(compare, mode{}))
}

// locateCrash corrects the outcome of a comparison whose process crashed after a response, which looks like a crash on a
// later request. It repeats the comparison with pauses, to find the first response after which the process ends without
// another request. If there is none, it returns o.
func (s search) locateCrash(compare func() error, o outcome) outcome {
	if !o.failure().is(ended) && o.exitErr == nil {
		return o
	}
	// The process survives a pause after low responses, and ends after high. The last response is the likely one, so the
	// binary search begins with short steps back from there.
	low, high := 0, o.responses+1
	for step := 1; high-low > 1; step *= 2 {
		n := max(high-step, (low+high)/2)
		switch paused := s.attempt(compare, mode{pauseAfter: n}); {
		case paused.failure().is(endedAfterResponse):
			o, high = paused, n
		case paused.failure().is(ended): // before the pause
			high = n
		default:
			low = n
		}
	}
	return o
}

// attempt runs a comparison in a mode, and then stops the process.
func (s search) attempt(compare func() error, m mode) outcome {
	s.setMode(m)
	return s.conclude(compare())
}

// conclude stops the process, and returns the outcome of a comparison that returned err.
func (s search) conclude(err error) outcome {
	var o outcome
	if err == nil {
		o.exitErr = s.closeInput()
	}
	o.processSummary = s.stop()
	o.diff, _ = errors.AsType[*gametest.Difference](err)
	switch {
	case s.ctx.Err() != nil:
		return outcome{err: s.ctx.Err()}
	case o.failure().is(incompleteAdapter) && !s.currentMode().pipelined: // a pipelined run does not know the action
		return outcome{err: o.failureWithAction(), processSummary: o.processSummary}
	case o.diff == nil:
		o.err = err
	}
	return o
}
