package core7

// This file contains the methods that keep hidden cards out of the output of fmt, encoding/json and encoding/xml.

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"

	"github.com/cardverse/rules/cards"
)

var (
	errHiddenCards = errors.New("core7: cannot marshal hidden cards; marshal a View, an Observation or, in trusted code, a Record")
	errNoUnmarshal = errors.New("core7: cannot unmarshal a State or an Event; unmarshal a View or, in trusted code, a Record")
)

// Format prints the spectator's view, for all verbs and flags, to keep hidden cards out of logs. They can still leak
// through a State in an unexported field of another struct (see [State]); the verbs %p and %w, which go vet
// reports; and encoding/binary, which writes the bits of any value of fixed size.
func (s State) Format(f fmt.State, _ rune) { io.WriteString(f, s.String()) }

// MarshalJSON returns an error: write s.View(seat) or a [Record] instead.
func (s State) MarshalJSON() ([]byte, error) { return nil, errHiddenCards }

// MarshalXML returns an error, as MarshalJSON does.
func (s State) MarshalXML(*xml.Encoder, xml.StartElement) error { return errHiddenCards }

// UnmarshalJSON returns an error: read a [Record], or use [ParseState].
func (s *State) UnmarshalJSON([]byte) error { return errNoUnmarshal }

// Format prints what a spectator may see, for all verbs and flags.
func (e Event) Format(f fmt.State, _ rune) { io.WriteString(f, e.String()) }

// MarshalJSON returns an error: write e.For(seat) instead.
func (e Event) MarshalJSON() ([]byte, error) { return nil, errHiddenCards }

// MarshalXML returns an error, as MarshalJSON does.
func (e Event) MarshalXML(*xml.Encoder, xml.StartElement) error { return errHiddenCards }

// UnmarshalJSON returns an error: only the engine creates events.
func (e *Event) UnmarshalJSON([]byte) error { return errNoUnmarshal }

// Format prints the step's index, public events and spectator's view, for all verbs and flags. It omits the action.
func (s Step) Format(f fmt.State, _ rune) { fmt.Fprint(f, s.Index, s.Events, s.State) }

// Format prints the number of actions and the spectator's view after them, for all verbs and flags.
func (r Record) Format(f fmt.State, _ rune) {
	state, _ := r.State()
	fmt.Fprint(f, len(r.Actions), state)
}

// String returns what a spectator may see of the state: [View.String] of the spectator's view.
func (s State) String() string { return s.View(cards.Spectator).String() }

// GoString is String, so that %#v does not show what is hidden.
func (s State) GoString() string { return s.String() }

// String returns what a spectator may see of the event.
func (e Event) String() string { return e.For(cards.Spectator).String() }

// GoString is String, so that %#v does not show what is hidden.
func (e Event) GoString() string { return e.String() }
