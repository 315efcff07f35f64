package president

import "github.com/cardverse/rules/cards"

// locations records where each of the 52 cards is, which is unique by construction (P2). For each card, the three bit
// planes encode the seat that holds or has played it, plus 1, or 0 if it is not dealt; played contains the face-up cards.
// So all hands and plays fit in four machine words, a play changes one word, and a hand is computed without a loop.
type locations struct {
	planes [3]cards.Set
	played cards.Set
}

// dealtTo returns the cards that a player holds or has played.
func (l *locations) dealtTo(seat cards.Seat) cards.Set {
	// Negating a bit of n copies it to every card, so differs contains the cards whose three-bit code is not n.
	n := uint64(seat + 1)
	differs := l.planes[0] ^ cards.Set(-(n & 1))
	differs |= l.planes[1] ^ cards.Set(-((n >> 1) & 1))
	differs |= l.planes[2] ^ cards.Set(-((n >> 2) & 1))
	return cards.Deck &^ differs
}

// undealt returns the cards that are not dealt.
func (l *locations) undealt() cards.Set {
	return cards.Deck &^ (l.planes[0] | l.planes[1] | l.planes[2])
}

// hand returns the cards that a player holds.
func (l *locations) hand(seat cards.Seat) cards.Set { return l.dealtTo(seat) &^ l.played }

// shown returns the cards that a player has played.
func (l *locations) shown(seat cards.Seat) cards.Set { return l.dealtTo(seat) & l.played }

// move assigns cards to a seat, whichever seat had them before. Seat -1 makes them undealt.
func (l *locations) move(set cards.Set, to cards.Seat) {
	for i := range l.planes {
		l.planes[i] &^= set
		if ((to+1)>>i)&1 != 0 {
			l.planes[i] |= set
		}
	}
}

// open returns the locations of only the face-up cards.
func (l *locations) open() locations {
	open := locations{played: l.played}
	for i := range l.planes {
		open.planes[i] = l.planes[i] & l.played
	}
	return open
}
