package main

// This file exchanges lines of JSON with one child process.

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/examples/narrate"
)

// process is a running engine.
type process struct {
	cmd    *exec.Cmd
	input  io.Closer // the pipe behind stdin
	stdin  *bufio.Writer
	stdout *bufio.Scanner
	stderr tail
	wait   func() error

	mode        mode
	timeout     time.Duration // for each ask, if positive
	queued      []assumption
	implemented *sync.Map // points to engine.implemented
	// Most responses equal the previous one of their kind, and need not be parsed again.
	previous map[string]parsedLine

	// These fields are read while a call that has timed out may still be running.
	busy      atomic.Bool // a request has had no valid response, so the process must not be reused
	killed    atomic.Bool
	responses atomic.Int64
	accepted  atomic.Pointer[string] // as in processSummary
}

// response contains the fields of an engine's response.
type response map[string]json.RawMessage

// isError reports whether the response has an error, other than the reason for rejecting an action.
func (r response) isError() bool {
	return r["error"] != nil && string(r["error"]) != "null" && string(r["legal"]) != "false"
}

// firstMissing returns the first of the named fields that the response lacks, or "".
func (r response) firstMissing(names []string) string {
	for _, name := range names {
		if r[name] == nil {
			return name
		}
	}
	return ""
}

type parsedLine struct {
	text   string
	fields response
}

// processSummary is the information about a stopped process that a report needs.
type processSummary struct {
	stderr    string // the last lines under a heading, if any
	responses int    // the number of responses
	accepted  string // the error code of an illegal action that it accepted, if any
}

func (p *process) summary() processSummary {
	summary := processSummary{stderr: p.stderr.String(), responses: int(p.responses.Load())}
	if code := p.accepted.Load(); code != nil {
		summary.accepted = *code
	}
	return summary
}

func startProcess(ctx context.Context, command []string) (*process, error) {
	p := &process{cmd: exec.CommandContext(ctx, command[0], command[1:]...), previous: map[string]parsedLine{}}
	isolate(p.cmd)
	p.cmd.Stderr = &p.stderr
	p.cmd.WaitDelay = time.Second
	p.wait = sync.OnceValue(p.cmd.Wait)
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	stdin, err := p.cmd.StdinPipe()
	if err == nil {
		err = p.cmd.Start()
	}
	p.input = stdin
	p.stdin = bufio.NewWriter(stdin)
	p.stdout = bufio.NewScanner(stdout)
	p.stdout.Buffer(nil, 16<<20)
	return p, err
}

// kill ends the process and those that it has started.
func (p *process) kill() {
	p.killed.Store(true)
	_ = p.cmd.Cancel() // it may have exited
	_ = p.wait()
}

// endsWithin reports whether the process ends within a time limit, and kills it otherwise.
func (p *process) endsWithin(limit time.Duration) bool {
	timer := time.AfterFunc(limit, p.kill)
	go func() {
		for p.stdout.Scan() { // a full pipe would block the process; wait closes it
		}
	}()
	_ = p.wait()
	return timer.Stop()
}

// closeInput closes standard input, and returns an error unless the process ends successfully within a time limit.
func (p *process) closeInput(limit time.Duration) error {
	_ = p.input.Close() // it may have exited
	if !p.endsWithin(limit) {
		return fmt.Errorf("the engine was killed, because it was still running %v after its input was closed", limit)
	}
	if !p.cmd.ProcessState.Success() {
		return fmt.Errorf("the engine ended (%v) after its input was closed", p.cmd.ProcessState)
	}
	return nil
}

// pause waits for the process to end after a response. It returns a failure either way, which stops the comparison.
func (p *process) pause(kind string) *failure {
	const timeToCrash = time.Second // to print a traceback and exit
	if p.endsWithin(timeToCrash) {
		return failf(endedAfterResponse, "the engine ended (%v) after responding to %s", p.cmd.ProcessState, kind)
	}
	return failf(killed, "the engine kept running after responding to %s", kind)
}

// assumption is an action that was sent without waiting for the response.
type assumption struct {
	action string
	legal  bool
}

func (p *process) send(kind, fields string) {
	_, _ = p.stdin.WriteString(`{"v":1,"type":"` + kind + `"` + fields + "}\n") // the next read reports a failure
}

// canAssume reports whether another action may be sent without waiting.
func (p *process) canAssume() bool {
	const maxQueued = 64 // so that neither pipe fills up
	return p.mode.pipelined && len(p.queued) < maxQueued
}

// assume sends an action, and leaves it to the next ask to check the response.
func (p *process) assume(action string, legal bool) {
	p.send("apply", `,"action":`+action)
	p.queued = append(p.queued, assumption{action, legal})
}

// ask sends a request with the given fields, and returns the fields of the response, which must have the required ones.
func (p *process) ask(kind, fields string, required ...string) (response, *failure) {
	p.busy.Store(true)
	r, f := p.roundTrip(kind, fields, required)
	if f != nil {
		return nil, f
	}
	if int(p.responses.Load()) == p.mode.pauseAfter {
		return nil, p.pause(kind)
	}
	p.busy.Store(false)
	return r, nil
}

// roundTrip sends a request, and reads all outstanding responses within the time limit.
func (p *process) roundTrip(kind, fields string, required []string) (r response, f *failure) {
	if p.timeout > 0 {
		timer := time.AfterFunc(p.timeout, p.kill)
		defer func() {
			if !timer.Stop() {
				const advice = "flush standard output after each line, or raise -timeout if the engine is slow"
				f = failf(killed, "the engine did not respond to %s within %v; %s", kind, p.timeout, advice)
			}
		}()
	}
	p.send(kind, fields)
	_ = p.stdin.Flush()
	if f := p.checkAssumptions(); f != nil {
		return nil, f
	}
	return p.receive(kind, required...)
}

// checkAssumptions reads the responses to the actions that were sent without waiting.
func (p *process) checkAssumptions() *failure {
	for _, a := range p.queued {
		r, f := p.receive("apply", "legal")
		if f != nil {
			return f
		}
		if string(r["legal"]) != strconv.FormatBool(a.legal) {
			return failf(badResponse, "the engine responded to %s with legal: %.20s", a.action, r["legal"])
		}
	}
	p.queued = p.queued[:0]
	return nil
}

// receive reads a response, which must have the required fields.
func (p *process) receive(kind string, required ...string) (response, *failure) {
	if !p.stdout.Scan() {
		return nil, p.readFailure(kind)
	}
	p.responses.Add(1)
	line := p.stdout.Bytes()
	if last, ok := p.previous[kind]; ok && last.text == string(line) {
		return last.fields, nil
	}
	var r response
	if json.Unmarshal(bytes.TrimPrefix(line, []byte("\ufeff")), &r) != nil || r == nil {
		return nil, failf(badResponse, "the engine printed %.80q instead of a JSON object; log to standard error", line)
	}
	failKind, missing := badResponse, r.firstMissing(required)
	if _, implemented := p.implemented.Load(kind); missing != "" && !implemented {
		failKind = incompleteAdapter
	}
	switch {
	case r.isError():
		return nil, failf(failKind, "the engine responded to %s with the error %.200s", kind, narrate.Printable(string(r["error"])))
	case missing != "":
		return nil, failf(failKind, "the engine's response to %s lacks the field %s: %.80q", kind, missing, line)
	}
	p.implemented.LoadOrStore(kind, true)
	p.previous[kind] = parsedLine{string(line), r}
	return r, nil
}

// readFailure returns the reason why no response could be read.
func (p *process) readFailure(kind string) *failure {
	if p.stdout.Err() == bufio.ErrTooLong {
		return failf(badResponse, "the engine's response to %s exceeds 16 MiB", kind)
	}
	_ = p.wait()
	if p.killed.Load() {
		return failf(killed, "the engine was killed before it responded to %s", kind)
	}
	return failf(ended, "the engine ended (%v) instead of responding to %s", p.cmd.ProcessState, kind)
}

// tail keeps the end of what is written to it.
type tail struct {
	mutex sync.Mutex
	text  []byte
}

func (t *tail) Write(data []byte) (int, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.text = append(t.text[max(0, len(t.text)-4096):], data...)
	return len(data), nil
}

// String returns the last lines under a heading, or "" if there are none.
func (t *tail) String() (text string) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if len(bytes.TrimSpace(t.text)) == 0 {
		return ""
	}
	lines := strings.Split(strings.TrimSpace(string(t.text)), "\n")
	for _, line := range lines[max(0, len(lines)-15):] {
		text += fmt.Sprintf("  | %.200s\n", narrate.Printable(strings.TrimSuffix(line, "\r")))
	}
	return "The engine's last lines of standard error:\n" + text
}
