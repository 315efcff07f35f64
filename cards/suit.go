package cards

import "github.com/cardverse/rules/cards/internal/plain"

// Suit is a suit of a card. Suits never matter to play (P2); their order, clubs lowest, only makes choices
// between equal ranks deterministic (P23).
type Suit uint8

// The suits, low to high.
const (
	Clubs Suit = iota
	Diamonds
	Hearts
	Spades
)

// NumSuits is the number of suits. Suits run from 0 to NumSuits-1.
const NumSuits = 4

const suitText = "cdhs"

// suitBit maps the letter of a suit s to 1<<s, and other bytes to 0.
var suitBit = [256]uint8{'c': 1 << Clubs, 'd': 1 << Diamonds, 'h': 1 << Hearts, 's': 1 << Spades}

// Valid reports whether s is one of the four suits.
func (s Suit) Valid() bool { return s < NumSuits }

// String returns the letter of the suit: c, d, h or s. An invalid suit is "?".
func (s Suit) String() string {
	if !s.Valid() {
		return "?"
	}
	return suitText[s : s+1]
}

// cutSuit parses the suit at the start of text, which must not be empty: a letter in either case, or a suit symbol.
// size is its length, or 0 if there is none.
func cutSuit(text string) (s Suit, size int) {
	switch c, size := plain.Char(text); c {
	case 'c', 'C', '♣', '♧':
		return Clubs, size
	case 'd', 'D', '♦', '♢':
		return Diamonds, size
	case 'h', 'H', '♥', '♡', '❤':
		return Hearts, size
	case 's', 'S', '♠', '♤':
		return Spades, size
	}
	return 0, 0
}
