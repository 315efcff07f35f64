package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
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
	cmd     *exec.Cmd
	stdin   *bufio.Writer
	stdout  *bufio.Scanner
	stderr  tail
	wait    func() error
	busy    atomic.Bool           // a request has had no valid response
	mistake atomic.Pointer[error] // the first response of some kind lacked a field, so the adapter is incomplete
	queued  []assumption
	timeout time.Duration // for each ask, if positive

	// Most responses equal the previous one of their kind, and need not be parsed again.
	previous map[string]parsedLine
}

type parsedLine struct {
	text   string
	fields map[string]json.RawMessage
}

func startProcess(ctx context.Context, command []string) (*process, error) {
	p := &process{cmd: exec.CommandContext(ctx, command[0], command[1:]...), previous: map[string]parsedLine{}}
	isolate(p.cmd)
	p.cmd.Stderr, p.cmd.WaitDelay, p.wait = &p.stderr, time.Second, sync.OnceValue(p.cmd.Wait)
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	stdin, err := p.cmd.StdinPipe()
	if err == nil {
		err = p.cmd.Start()
	}
	p.stdin, p.stdout = bufio.NewWriter(stdin), bufio.NewScanner(stdout)
	p.stdout.Buffer(nil, 16<<20)
	return p, err
}

// kill ends the process and those that it has started.
func (p *process) kill() {
	_ = p.cmd.Cancel() // it may have exited
	_ = p.wait()
}

// assumption is an action that was sent without waiting for the response.
type assumption struct {
	action string
	legal  bool
}

func (p *process) send(kind, fields string) {
	_, _ = p.stdin.WriteString(`{"v":1,"type":"` + kind + `"` + fields + "}\n") // the next read reports a failure
}

// assume sends an action, and leaves it to the next ask to check the response.
func (p *process) assume(action string, legal bool) {
	p.send("apply", `,"action":`+action)
	p.queued = append(p.queued, assumption{action, legal})
}

// ask sends a request with the given fields, and returns the fields of the response, which must have the required ones.
func (p *process) ask(kind, fields string, required ...string) (response map[string]json.RawMessage, err error) {
	if p.timeout > 0 {
		timer := time.AfterFunc(p.timeout, p.kill)
		defer func() {
			if !timer.Stop() {
				err = fmt.Errorf("the engine did not respond to %s within %v; flush standard output after each line", kind, p.timeout)
			}
		}()
	}
	p.busy.Store(true)
	p.send(kind, fields)
	_ = p.stdin.Flush()
	for _, a := range p.queued {
		if response, err = p.receive("apply", "legal"); err != nil {
			return nil, err
		} else if string(response["legal"]) != strconv.FormatBool(a.legal) {
			return nil, fmt.Errorf("the engine responded to %s with legal: %.20s", a.action, response["legal"])
		}
	}
	p.queued = p.queued[:0]
	response, err = p.receive(kind, required...)
	p.busy.Store(err != nil)
	return response, err
}

func (p *process) receive(kind string, required ...string) (response map[string]json.RawMessage, err error) {
	if !p.stdout.Scan() && p.stdout.Err() == bufio.ErrTooLong {
		return nil, fmt.Errorf("the engine's response to %s exceeds 16 MiB", kind)
	}
	line := p.stdout.Bytes()
	if line == nil {
		_ = p.wait()
		return nil, fmt.Errorf("the engine ended (%v) instead of responding to %s", p.cmd.ProcessState, kind)
	}
	if last, ok := p.previous[kind]; ok && last.text == string(line) {
		return last.fields, nil
	}
	if json.Unmarshal(bytes.TrimPrefix(line, []byte("\ufeff")), &response) != nil || response == nil {
		return nil, fmt.Errorf("the engine printed %.80q instead of a JSON object; log to standard error", line)
	}
	if text, failed := response["error"]; failed && string(text) != "null" && string(response["legal"]) != "false" {
		return nil, fmt.Errorf("the engine responded to %s with the error %.200s", kind, narrate.Printable(string(text)))
	}
	for _, name := range required {
		if response[name] == nil {
			err := fmt.Errorf("the engine's response to %s lacks the field %s: %.80q", kind, name, line)
			if _, worked := p.previous[kind]; !worked {
				p.mistake.Store(&err)
			}
			return nil, err
		}
	}
	p.previous[kind] = parsedLine{string(line), response}
	return response, nil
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
