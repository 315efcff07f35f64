package president

import "github.com/cardverse/rules/cards"

// Shuffled returns the chance seat's [Deal] actions for the next round, to be applied in order (P3). If the round is
// partly dealt, it deals the remaining cards to the remaining seats. It returns no actions when no deal is due.
//
// The undealt cards are put in ascending order, shuffled by [cards.Shuffle] and cut into hands. pick(n) should return a
// uniform integer from 0 to n-1, as rand.IntN does.
//
// A nil pick deals the same nearly sorted hands every time, and a fixed seed repeats its deals, so deal to people from
// an unpredictable source.
func (s State) Shuffled(pick func(n int) int) []Action {
	if s.phase != Dealing {
		return nil
	}
	var buf [deckSize]cards.Card
	deck := buf[:0]
	rest := cards.Deck
	if s.dealt > 0 {
		rest = s.locations.undealt()
	}
	for ; rest != 0; rest &= rest - 1 {
		deck = append(deck, rest.Lowest())
	}
	cards.Shuffle(deck, pick)
	rules := s.Rules()
	list := make([]Action, 0, s.players-s.dealt)
	for seat := cards.Seat(s.dealt); s.isPlayer(seat); seat++ {
		size := rules.HandSize(seat)
		list = append(list, Deal(seat, cards.SetOf(deck[:size]...)))
		deck = deck[size:]
	}
	return list
}
