package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// engine is the engine under test. It starts a new process whenever the previous one has failed.
type engine struct {
	ctx context.Context
	options
	about struct {
		V                 int
		Rules             json.RawMessage
		Reports           []string
		Positions, Strict bool
	}

	probes      probeTable   // of President
	sees        seesCoverage // of President
	implemented sync.Map     // the types of request that have had a complete response, from any process

	mutex   sync.Mutex // guards the fields below, because a call that has timed out may still be running
	process *process
	mode    mode
}

// mode is a way to drive the engine. In the zero mode, each request waits for its response.
type mode struct {
	// pipelined sends actions without waiting, because a round trip takes longer than most requests. This finds the match
	// with a difference, but not the action.
	pipelined bool
	// minimizing replaces a process that turns out to have ended when a match starts, since the previous match crashed it.
	minimizing bool
	// pauseAfter, if positive, stops after that many responses, to see whether the process ends without another request.
	pauseAfter int
}

// timesRequests reports whether the time limit applies to requests rather than to the calls of the Comparison. That saves
// a goroutine for each call and excludes a pause, but only the Comparison can name the call that hangs.
func (m mode) timesRequests() bool { return m.pipelined || m.pauseAfter > 0 }

// setMode selects the mode of the matches that start from now on.
func (e *engine) setMode(m mode) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	e.mode = m
}

func (e *engine) currentMode() mode {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	return e.mode
}

func (e *engine) currentProcess() *process {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	return e.process
}

// callTimeout returns the Timeout for a Comparison.
func (e *engine) callTimeout() time.Duration {
	if e.currentMode().timesRequests() {
		return 0
	}
	return e.timeout
}

// closeInput lets the current process end normally, so that tools such as coverage can write their results.
func (e *engine) closeInput() error { return e.currentProcess().closeInput(e.timeout) }

// stop kills the current process, if any, and returns its summary.
func (e *engine) stop() processSummary {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	p := e.process
	if p == nil {
		return processSummary{}
	}
	e.process = nil
	p.kill()
	return p.summary()
}

// restart replaces the current process, and returns the new one with its response to about.
func (e *engine) restart() (*process, response, *failure) {
	e.stop()
	p, err := startProcess(e.ctx, e.command)
	if err != nil {
		return nil, nil, failf(notStarted, "%v", err)
	}
	e.mutex.Lock()
	e.process = p
	p.mode = e.mode
	p.timeout = e.timeout
	p.implemented = &e.implemented
	e.mutex.Unlock()
	about, f := p.ask("about", `,"game":"`+e.game+`"`)
	return p, about, f
}

// sendStart sends a start request to the current process or, if that has failed, to a new one.
func (e *engine) sendStart(fields string) (p *process, f *failure) {
	p = e.currentProcess()
	if p == nil || p.busy.Load() {
		p, _, f = e.restart()
		if f != nil {
			return nil, f
		}
	}
	p.mode, p.timeout = e.currentMode(), 0
	if p.mode.timesRequests() {
		p.timeout = e.timeout
	}
	_, f = p.ask("start", fields)
	return p, f
}

// greet starts the engine and reads what it supports.
func (e *engine) greet() error {
	_, about, f := e.restart()
	if f != nil {
		return f
	}
	text, _ := json.Marshal(about)
	strict := json.NewDecoder(bytes.NewReader(text))
	strict.DisallowUnknownFields()
	if err := strict.Decode(&e.about); err != nil {
		return fmt.Errorf("the engine's response to about: %w", err)
	}
	if e.about.V > 1 {
		return fmt.Errorf("the engine speaks version %d of the protocol, and this command version 1", e.about.V)
	}
	return nil
}

// checkReports returns an error unless the game knows everything that the engine reports.
func (e *engine) checkReports(known ...string) error {
	for _, name := range e.about.Reports {
		if !slices.Contains(known, name) {
			return fmt.Errorf("the engine reports %q, but %s has only %s", name, e.game, strings.Join(known, ", "))
		}
	}
	return nil
}
