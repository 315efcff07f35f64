package presidenttest_test

import (
	"fmt"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// gift is the code under test: it returns the two cards that the last-placed seat must give. It has a deliberate bug:
// among equal ranks it takes the lowest suits instead of the highest (P23).
func gift(hand cards.Set) (given cards.Set) {
	for rank := cards.Two; rank >= cards.Three; rank-- {
		for card := range hand.OfRank(rank).All() {
			if given.Len() < 2 {
				given = given.With(card)
			}
		}
	}
	return given
}

// sameGift is the property that gift agrees with the engine.
func sameGift(t *rapid.T) {
	// The last trick of the first round, with a 3, a 4 and a 5: seats 0 and 1 go out, and seat 2 is last.
	rules := president.Default(3)
	rules.Rounds = 2
	var hands []cards.Set
	for rank := cards.Three; rank <= cards.Five; rank++ {
		hands = append(hands, cards.SetOf(cards.CardOf(rank, cards.Clubs)))
	}
	state, err := presidenttest.Late(rules, hands, 0)
	if err != nil {
		t.Fatal(err)
	}
	for state.Phase() == president.Playing {
		state, _ = state.Next(state.View(state.Turn()).AppendDistinct(nil)[0])
	}

	// Only the next deal is drawn. Seat 2 then gives its best cards.
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	var hand cards.Set
	for _, deal := range state.Shuffled(pick) {
		state, _ = state.Next(deal)
		hand = deal.Cards()
	}
	if given := state.View(2).Gave(); given != gift(hand) {
		t.Fatalf("of %v\ngift gives %v, the engine %v", hand, gift(hand), given)
	}
}

// The first exchange happens in round 2. Starting from a late position skips most of round 1, so failures shrink much
// faster.
func Example_exchange() {
	fmt.Println(rapidtest.Shrink(1, rapid.Check, sameGift)) // calls rapid.Check with this seed
	// Output:
	// of 3c Dc Dd Dh Ds Rc Rd Rh Rs Ac Ad Ah As 2c 2d 2h 2s
	// gift gives 2c 2d, the engine 2h 2s
}
