package house_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// noLastTwo is a custom rule: a player may not go out with a 2, and the match ends when a player reaches ten points.
type noLastTwo struct{ house.Sheet }

// Forbid rejects a play of 2s that would empty the hand.
func (noLastTwo) Forbid(v president.View, a president.Action) *house.Reason {
	if a.Kind() == president.KindPlay && a.Cards() == v.Hand() && a.Cards().OfRank(cards.Two) != 0 {
		return &house.Reason{Code: "last_two", Clause: "T1", Sentence: "Nobody goes out with a 2."}
	}
	return nil
}

// Ends ends the match at ten points.
func (noLastTwo) Ends(v president.View) bool {
	for seat := range cards.Seat(v.Rules().Players) {
		if v.Points(seat) >= 10 {
			return true
		}
	}
	return false
}

// A forbidden action is omitted from the choices, and is rejected with the rule's own reason, as text and as JSON.
func ExampleGame() {
	hands := []cards.Set{cards.SetOf(four, jack), cards.SetOf(two), cards.SetOf(six, ace)}
	late, err := presidenttest.Late(president.Default(len(hands)), hands, 0)
	if err != nil {
		log.Fatal(err)
	}
	game := house.Game[noLastTwo]()
	m, err := game.Restore(late.Notation(), 0)
	if err != nil {
		log.Fatal(err)
	}
	for _, a := range []match.Action{president.Play(0, cards.SetOf(four)), president.Play(1, cards.SetOf(two))} {
		me := m.Look(a.By())
		fmt.Println("may:", me.Choices())
		if _, err := m.Submit(a.By(), me.Made(), a); err != nil {
			why, ok := game.Explain(err, narrate.English)
			if !ok {
				log.Fatal(err)
			}
			document, err := why.Document.MarshalJSON()
			if err != nil {
				log.Fatal(err)
			}
			fmt.Printf("%s (%s)\n%s\n", why.Sentence, why.Clause, document)
		}
	}
	// Output:
	// may: [0:play=4c 0:play=Vc]
	// may: [1:pass]
	// Nobody goes out with a 2. (T1)
	// {"v":1,"type":"refused","action":{"type":"play","seat":1,"cards":["2c"]},"reason":"last_two","clause":"T1","message":"Nobody goes out with a 2.","pending":[1]}
}

var (
	four = cards.CardOf(cards.Four, cards.Clubs)
	six  = cards.CardOf(cards.Six, cards.Clubs)
	jack = cards.CardOf(cards.Jack, cards.Clubs)
	ace  = cards.CardOf(cards.Ace, cards.Clubs)
	two  = cards.CardOf(cards.Two, cards.Clubs)
)
