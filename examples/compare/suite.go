package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"

	"github.com/cardverse/rules/ai/gametest"
)

// suite is a game's Comparison, connected to an engine.
type suite struct {
	run   func(cases int, pick func(n int) int) error
	check func(record string) error
	code  func(*gametest.Difference) string // the error code of the illegal action that the engine accepted, or ""
}

// newSuite returns the suite of a game with the given Comparison methods and parsers.
func newSuite[R interface{ State() (S, error) }, S, A any](
	run func(int, func(int) int) error, check func(R) error,
	parseRecord func(string) (R, error), parseAction func(string) (A, error), code func(S, A) string,
) suite {
	return suite{
		run: run,
		check: func(text string) error {
			r, err := parseRecord(text)
			if err != nil {
				return err
			}
			return check(r)
		},
		code: func(diff *gametest.Difference) string {
			r, _ := parseRecord(diff.Record)
			s, _ := r.State()
			a, err := parseAction(diff.Cause)
			if err != nil || diff.Unreliable || diff.Message != "Apply("+diff.Cause+") = true, want false" {
				return ""
			}
			return code(s, a)
		},
	}
}

// find returns nil, a *gametest.Difference, or another error. It leaves the matching standard error in e.lastLines.
func (s suite) find(e *engine, progress io.Writer) error {
	if e.report != "" {
		return s.explain(e, e.record, progress)
	}
	run := func() error { return s.run(e.cases, rand.New(rand.NewPCG(e.seed, 0)).IntN) }
	e.stop()
	e.pipelined = true
	diff, err := e.attempt(run)
	if e.pipelined = false; diff == nil || e.mistake != nil {
		return cmp.Or(err, e.mistake)
	}
	lines := e.lastLines
	if err := s.explain(e, diff.Record, progress); e.ctx.Err() != nil || errors.As(err, new(*gametest.Difference)) {
		return err
	}
	// The match passes on a fresh process. A pipelined run notices some failures late, so it is repeated to find the action.
	if e.stop(); diff.Field == "panic" || diff.Field == "timeout" {
		if exact, _ := e.attempt(run); exact != nil {
			diff, lines = exact, e.lastLines
		}
	}
	diff.Unreliable, e.lastLines = true, lines
	return diff
}

// explain checks a record on a fresh process, and minimizes a difference.
func (s suite) explain(e *engine, record string, progress io.Writer) error {
	var whole *gametest.Difference
	var wholeLines string
	e.found = func(diff *gametest.Difference) bool {
		if e.stop(); e.ctx.Err() == nil {
			whole, wholeLines = diff, e.lastLines
			fmt.Fprintln(progress, "compare: found a difference; minimizing it")
		}
		return whole != nil
	}
	err := s.check(record)
	small, _ := errors.AsType[*gametest.Difference](err)
	if e.stop(); small != nil && small.Field != "timeout" { // as the user will check it, with nothing left from other matches
		if again, _ := e.attempt(func() error { return s.check(small.Record) }); again == nil && whole != nil {
			small, e.lastLines, whole.Unreliable = whole, wholeLines, e.ctx.Err() == nil
		}
	}
	switch {
	case e.ctx.Err() != nil && whole != nil:
		fmt.Fprintln(progress, "compare: interrupted; use -check to minimize this report and to search for its cause")
		e.lastLines = wholeLines
		return whole
	case small == nil || e.ctx.Err() != nil:
		return cmp.Or(e.ctx.Err(), err)
	}
	return small
}

// attempt runs a comparison without minimizing, and then stops the process. It returns a difference or another error.
func (e *engine) attempt(compare func() error) (*gametest.Difference, error) {
	e.found = func(*gametest.Difference) bool { return false }
	err := compare()
	if e.stop(); e.ctx.Err() != nil {
		return nil, e.ctx.Err()
	}
	if diff, ok := errors.AsType[*gametest.Difference](err); ok {
		return diff, nil
	}
	return nil, err
}
