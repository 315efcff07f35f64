package sqljson_test

import (
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/sqljson"
)

// Package database/sql makes these calls in Exec and Scan. See examples/storage for a real database.
func ExampleColumn() {
	stored, err := sqljson.Column[cards.Set]{V: cards.Deck.OfRank(cards.Ace)}.Value()
	fmt.Println(stored, err)

	var hand sqljson.Column[cards.Set]
	fmt.Println(hand.Scan(stored))
	fmt.Println(hand.Scan(nil))
	fmt.Println(hand.V)
	// Output:
	// ["Ac","Ad","Ah","As"] <nil>
	// <nil>
	// sqljson: cannot scan <nil> into cards.Set: expected JSON text
	// Ac Ad Ah As
}
