package president

import "github.com/cardverse/rules/cards"

// table records the location of each of the 52 cards, which is unique by construction (P2). For each card, the three bit
// planes encode the seat that holds or has played it, plus 1, or 0 if it is not dealt; played contains the face-up cards.
// So all hands and plays fit in four machine words, a play changes one word, and a hand is computed without a loop.
type table struct {
	planes [3]cards.Set
	played cards.Set
}

// dealtTo returns the cards that a player holds or has played.
func (t *table) dealtTo(seat cards.Seat) cards.Set {
	// Negating a bit of n copies it to every card, so differs contains the cards whose three-bit code is not n.
	n := uint64(seat + 1)
	differs := t.planes[0] ^ cards.Set(-(n & 1))
	differs |= t.planes[1] ^ cards.Set(-((n >> 1) & 1))
	differs |= t.planes[2] ^ cards.Set(-((n >> 2) & 1))
	return cards.Deck &^ differs
}

// undealt returns the cards that are not dealt.
func (t *table) undealt() cards.Set { return cards.Deck &^ (t.planes[0] | t.planes[1] | t.planes[2]) }

// hand returns the cards that a player holds.
func (t *table) hand(seat cards.Seat) cards.Set { return t.dealtTo(seat) &^ t.played }

// shown returns the cards that a player has played.
func (t *table) shown(seat cards.Seat) cards.Set { return t.dealtTo(seat) & t.played }

// move assigns cards to a seat, whichever seat had them before. Seat -1 makes them undealt.
func (t *table) move(set cards.Set, to cards.Seat) {
	for i := range t.planes {
		t.planes[i] &^= set
		if ((to+1)>>i)&1 != 0 {
			t.planes[i] |= set
		}
	}
}

// open returns a table that contains only the face-up cards.
func (t *table) open() table {
	open := table{played: t.played}
	for i := range t.planes {
		open.planes[i] = t.planes[i] & t.played
	}
	return open
}
