package core7

// This file contains the methods that keep hidden cards out of the output of fmt, encoding/json and encoding/xml,
// and the complete form of an Observation, in which tests look for such cards.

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

// GoString returns the text that %#v prints, which omits zero fields other than the kind and seats:
//
//	core7.Observation{Kind:locked, Seat:1, Color:red}
//
// Unlike with String, unequal observations always print differently, even invalid ones.
func (o Observation) GoString() string {
	text := fmt.Sprintf("core7.Observation{Kind:%s, Seat:%v", nameOrNumber(o.Kind), o.Seat)
	if o.Hand != (Hand{}) {
		text += fmt.Sprintf(", Hand:%v", o.Hand)
	}
	if o.Color != 0 {
		text += ", Color:" + nameOrNumber(o.Color)
	}
	if o.Number != 0 {
		text += fmt.Sprintf(", Number:%d", o.Number)
	}
	if r := o.Round; r != (Round{}) {
		text += fmt.Sprintf(", Round:{Played:[%s %s], Winner:%v, Discarded:%s}",
			nameOrNumber(r.Played[0]), nameOrNumber(r.Played[1]), r.Winner, nameOrNumber(r.Discarded))
	}
	if r := o.Result; r != (Result{}) {
		text += fmt.Sprintf(", Result:{Winner:%v, By:%s, Wins:%v}", r.Winner, nameOrNumber(r.By), r.Wins)
	}
	return text + "}"
}

// enum is an enumeration whose MarshalText fails for a value without a name.
type enum interface {
	~uint8
	MarshalText() ([]byte, error)
}

// nameOrNumber returns the name of v, or its number if it has none. String would give all such values the same name.
func nameOrNumber[T enum](v T) string {
	name, err := v.MarshalText()
	if err != nil {
		return fmt.Sprint(uint8(v))
	}
	return string(name)
}
