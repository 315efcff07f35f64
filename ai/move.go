package ai

import (
	"fmt"

	"github.com/cardverse/rules/cards"
)

// Move describes an action applied by a [Table]. It contains hidden cards, so
// only trusted code should see it. Printing it shows only public information.
type Move[S, A, E any] struct {
	Before S          // the state before it
	By     cards.Seat // the acting seat, or cards.Chance for a deal
	Action A
	Events []E // the resulting events; may be retained
	State  S   // the state after it
}

// Format prints the move without its Action, for all verbs and flags, so that no log shows hidden cards.
func (m Move[S, A, E]) Format(f fmt.State, _ rune) { fmt.Fprintf(f, "%v then %v", m.Events, m.State) }
