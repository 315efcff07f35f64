package wire_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

// Fields are written in call order.
func ExampleMarshal() {
	players := []string{"Ann", "Bo & Cy"}
	top, err := cards.CardOf(cards.Ten, cards.Hearts).MarshalJSON()
	if err != nil {
		log.Fatal(err)
	}
	document := wire.Marshal(players, func(players []string, w *wire.Writer) {
		w.Open()
		w.Name("players").List(len(players), func(i int) { w.String(players[i]) })
		w.Name("top").Raw(top)
		w.Close()
	})
	fmt.Println(string(document))
	// Output:
	// {"players":["Ann","Bo \u0026 Cy"],"top":"10h"}
}

// Read fields by name in any order; Close returns the first error.
func ExampleDocument() {
	for _, text := range []string{
		`{"seat":2,"cards":["5d","5c"]}`,
		`{"seat":9,"cards":["5d","5c"]}`,
		`{"seat":2,"cards":["5d","5d"]}`,
		`{"seat":2,"cards":[],"seat":3}`,
		`{"seat":2,"cards":[],"more":1}`,
	} {
		o := wire.Document([]byte(text))
		seat, set := o.Int("seat", 0, 5), o.Cards("cards")
		if err := o.Close(); err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Println("seat", seat, "has", set)
	}
	// Output:
	// seat 2 has 5c 5d
	// offset 8: a whole number from 0 to 5 is expected (out_of_range)
	// offset 24: duplicate card (card_twice)
	// offset 21: duplicate field (repeated_member)
	// offset 21: unexpected field (unknown_member)
}
