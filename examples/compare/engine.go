package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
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

	// A round trip takes longer than most requests. So a first run sends actions without waiting, and only finds a match
	// with a difference. It times round trips instead of calls, which saves a goroutine for each.
	pipelined bool
	found     func(*gametest.Difference) bool // as in a Comparison

	mutex     sync.Mutex // a call that has timed out may still be running
	process   *process
	lastLines string // of the process that was stopped last
	mistake   error  // likewise
}

// stop kills the current process, if any.
func (e *engine) stop() {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	if e.process != nil {
		e.process.kill()
		e.lastLines, e.mistake = e.process.stderr.String(), nil
		if mistake := e.process.mistake.Load(); mistake != nil {
			e.mistake = *mistake
		}
		e.process = nil
	}
}

// connect returns a process that is ready for a request and, if that is new, its response to about.
func (e *engine) connect() (p *process, about map[string]json.RawMessage, err error) {
	e.mutex.Lock()
	p = e.process
	e.mutex.Unlock()
	if p != nil && !p.busy.Load() {
		return p, nil, nil
	}
	e.stop()
	if p, err = startProcess(e.ctx, e.command); err != nil {
		return nil, nil, err
	}
	e.mutex.Lock()
	e.process = p
	e.mutex.Unlock()
	p.timeout = e.timeout
	if about, err = p.ask("about", `,"game":"`+e.game+`"`); !e.pipelined {
		p.timeout = 0 // the Comparison has the timer, and names the call
	}
	return p, about, err
}

// callTimeout returns the Timeout for a Comparison.
func (e *engine) callTimeout() time.Duration {
	if e.pipelined {
		return 0
	}
	return e.timeout
}

// greet starts the engine and reads what it supports.
func (e *engine) greet() error {
	_, about, err := e.connect()
	if err != nil {
		e.stop()
		return err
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

// match is one match on the engine. Its functions panic if the engine fails, which a Comparison reports as a difference.
type match struct {
	*engine
	running *process
	report  map[string]json.RawMessage // nil until it is needed
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// start starts a match under some rules, in a position unless that is empty.
func (e *engine) start(rules json.Marshaler, position string) *match {
	p, _, err := e.connect()
	fields := fmt.Sprintf(`,"game":%q,"rules":%s`, e.game, must(rules.MarshalJSON()))
	if position != "" {
		fields += fmt.Sprintf(`,"position":%q`, position)
	}
	must(must(p, err).ask("start", fields))
	return &match{engine: e, running: p}
}

// applier returns the Apply function of a match that starts at s. Write returns an action's JSON. The function keeps the
// events of the last legal action in last.
func applier[S interface {
	Next(A) (S, error)
	Apply(A) (S, []E, error)
	Pending() cards.Seats
}, A, E any](m *match, s S, write func(A) string, last *[]E) func(A) bool {
	const maxQueued = 64 // so that neither pipe fills up
	pipelined := m.pipelined
	return func(a A) bool {
		next, err := s.Next(a)
		if err == nil {
			_, *last, _ = s.Apply(a)
		}
		if s, m.report = next, nil; pipelined && s.Pending() != 0 && len(m.running.queued) < maxQueued {
			m.running.assume(write(a), err == nil)
			return err == nil
		}
		return decode[bool]("legal", must(m.running.ask("apply", `,"action":`+write(a), "legal"))["legal"])
	}
}

func (m *match) field(name string) json.RawMessage {
	if m.report == nil {
		m.report = must(m.running.ask("report", "", m.about.Reports...))
	}
	return m.report[name]
}

// englishCard matches a string that is a jack, queen or king. The JSON documents accept only V, D and R.
var englishCard = regexp.MustCompile(`"[JQK][cdhs]"`)

// canonicalCards returns JSON text with its cards spelled as in the documents.
func canonicalCards(text []byte) []byte {
	if !bytes.ContainsAny(text, "JQK") {
		return text
	}
	return englishCard.ReplaceAllFunc(text, func(card []byte) []byte {
		return []byte{'"', "VDR"[strings.IndexByte("JQK", card[1])], card[2], '"'}
	})
}

func decode[T any](name string, text json.RawMessage) (value T) {
	if err := json.Unmarshal(canonicalCards(text), &value); err != nil {
		if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok { // its message names Go types
			err = errors.New("unexpected " + wrong.Value)
		}
		panic(fmt.Sprintf("the engine's %s is %.80q: %v", name, text, err))
	}
	return value
}

// whole returns the function that reads a field of the report, or nil if the engine does not report it.
func whole[T any](m *match, name string) func() T {
	if !slices.Contains(m.about.Reports, name) {
		return nil
	}
	read := decoder[T](name)
	return func() T { return read(m.field(name)) }
}

// decoder returns a function like decode that remembers its last result, because an action changes little.
func decoder[T any](name string) func(json.RawMessage) T {
	var last json.RawMessage
	var value T
	return func(text json.RawMessage) T {
		if !bytes.Equal(text, last) {
			value, last = decode[T](name, text), text
		}
		return value
	}
}

// perSeat is like whole for a field that is a list by seat.
func perSeat[T any](m *match, name string) func(cards.Seat) T {
	list, readers := whole[[]json.RawMessage](m, name), map[cards.Seat]func(json.RawMessage) T{}
	if list == nil {
		return nil
	}
	return func(seat cards.Seat) T {
		if readers[seat] == nil {
			readers[seat] = decoder[T](name)
		}
		if int(seat) >= len(list()) {
			panic(fmt.Sprintf("the engine's %s has no entry for seat %v", name, seat))
		}
		return readers[seat](list()[seat])
	}
}

// converted returns f with its result converted, or nil if f is nil.
func converted[T, U any](f func() T, convert func(T) U) func() U {
	if f == nil {
		return nil
	}
	return func() U { return convert(f()) }
}
