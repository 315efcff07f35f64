package goofspiel

// A State and an Event contain hidden bids. These methods keep them out of logs and responses; gametest's Discreet checks that.

import (
	"errors"
	"fmt"

	"github.com/cardverse/rules/cards"
)

var errSecret = errors.New("goofspiel: cannot marshal a State or an Event; use View or For")

// Format prints the spectator's view, for all verbs.
func (s State) Format(f fmt.State, _ rune) { fmt.Fprint(f, s.View(cards.Spectator)) }

// Format prints the spectator's observation, for all verbs.
func (e Event) Format(f fmt.State, _ rune) { fmt.Fprint(f, e.For(cards.Spectator)) }

// MarshalJSON returns an error.
func (State) MarshalJSON() ([]byte, error) { return nil, errSecret }

// MarshalJSON returns an error.
func (Event) MarshalJSON() ([]byte, error) { return nil, errSecret }
