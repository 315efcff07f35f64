package main

// This file turns the calls of a Comparison into requests, and decodes the responses.

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
)

// match is one match on the engine. Its functions panic with a *failure if the engine fails.
type match struct {
	*engine
	running *process
	report  response // nil until it is needed
}

// must returns the result of a call that cannot fail.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// start starts a match under some rules, in a position unless that is empty.
func (e *engine) start(rules json.Marshaler, position string) *match {
	fields := fmt.Sprintf(`,"game":%q,"rules":%s`, e.game, must(rules.MarshalJSON()))
	if position != "" {
		fields += fmt.Sprintf(`,"position":%q`, position)
	}
	p, f := e.sendStart(fields)
	if f.is(ended) && e.currentMode().minimizing {
		p, f = e.sendStart(fields)
	}
	if f != nil {
		panic(f)
	}
	return &match{engine: e, running: p}
}

// state is a game's State.
type state[S, A, E any] interface {
	Next(A) (S, error)
	Apply(A) (S, []E, error)
	Pending() cards.Seats
}

// reference is a match on this module's engine, which follows the match under test.
type reference[S, E any] struct {
	state  S
	events []E // of the last legal action
}

// applier returns the Apply function of a match, which also advances ref. Encode returns an action's JSON, and code the
// error code of an illegal one.
func applier[S state[S, A, E], A, E any](m *match, ref *reference[S, E], encode func(A) string, code func(S, A) string) func(A) bool {
	return func(a A) bool {
		m.report = nil
		_, err := ref.state.Next(a)
		legal := err == nil
		if legal {
			ref.state, ref.events, _ = ref.state.Apply(a)
		}
		if ref.state.Pending() != 0 && m.running.canAssume() { // at the end of a match, all responses must be read
			m.running.assume(encode(a), legal)
			return legal
		}
		accepted, f := m.apply(encode(a))
		if f != nil {
			f.inApply = true
			panic(f)
		}
		if accepted && !legal {
			m.running.accepted.Store(new(code(ref.state, a)))
		}
		return accepted
	}
}

// apply sends an action, and reports whether the engine accepts it.
func (m *match) apply(action string) (bool, *failure) {
	r, f := m.running.ask("apply", `,"action":`+action, "legal")
	if f != nil {
		return false, f
	}
	return parseField[bool]("legal", r["legal"])
}

// field returns a field of the engine's report on the current position.
func (m *match) field(name string) json.RawMessage {
	if m.report == nil {
		report, f := m.running.ask("report", "", m.about.Reports...)
		if f != nil {
			panic(f)
		}
		m.report = report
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

// parseField parses the named field of a response.
func parseField[T any](name string, text json.RawMessage) (value T, f *failure) {
	err := json.Unmarshal(canonicalCards(text), &value)
	if err == nil {
		return value, nil
	}
	if typeErr, ok := errors.AsType[*json.UnmarshalTypeError](err); ok { // its message names Go types
		err = errors.New("unexpected " + typeErr.Value)
	}
	return value, failf(badResponse, "the engine's %s is %.80q: %v", name, text, err)
}

// decode is like parseField, but panics with the failure.
func decode[T any](name string, text json.RawMessage) T {
	value, f := parseField[T](name, text)
	if f != nil {
		panic(f)
	}
	return value
}

// reported returns the function that reads a field of the report, or nil if the engine does not report it.
func reported[T any](m *match, name string) func() T {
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

// perSeat is like reported for a field that is a list by seat.
func perSeat[T any](m *match, name string) func(cards.Seat) T {
	list, readers := reported[[]json.RawMessage](m, name), map[cards.Seat]func(json.RawMessage) T{}
	if list == nil {
		return nil
	}
	return func(seat cards.Seat) T {
		if readers[seat] == nil {
			readers[seat] = decoder[T](name)
		}
		if int(seat) >= len(list()) {
			panic(failf(badResponse, "the engine's %s has no entry for seat %v", name, seat))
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
