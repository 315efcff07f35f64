package cards

import "github.com/cardverse/rules/cards/internal/plain"

// Rank is a rank of a card in the normal order of President, from [Three] (lowest, 1) to [Two] (highest, 13).
// The zero Rank is no rank.
type Rank uint8

// The ranks, low to high (P2, P6). V, D and R are jack, queen and king.
const (
	Three Rank = 1 + iota
	Four
	Five
	Six
	Seven
	Eight
	Nine
	Ten
	Jack
	Queen
	King
	Ace
	Two
)

// NumRanks is the number of ranks. Ranks run from 1 to NumRanks.
const NumRanks = 13

var rankText = [...]string{"?", "3", "4", "5", "6", "7", "8", "9", "10", "V", "D", "R", "A", "2"}

// rankLastByte contains the last byte of each rank's text, padded so that any four bits are a valid index.
const rankLastByte = "?34567890VDRA2??"

// Valid reports whether r is one of the thirteen ranks.
func (r Rank) Valid() bool { return r-1 < NumRanks }

// String returns the text of the rank: 3 to 10, V, D, R, A or 2. An invalid rank is "?".
func (r Rank) String() string {
	if !r.Valid() {
		return rankText[0]
	}
	return rankText[r]
}

// rankOfLetter maps a digit or letter to a rank. D means queen in the rank
// position and diamonds in the suit position.
var rankOfLetter = [256]Rank{
	'3': Three, '4': Four, '5': Five, '6': Six, '7': Seven, '8': Eight, '9': Nine, 'T': Ten, 't': Ten,
	'V': Jack, 'v': Jack, 'J': Jack, 'j': Jack, 'D': Queen, 'd': Queen, 'Q': Queen, 'q': Queen,
	'R': King, 'r': King, 'K': King, 'k': King, 'A': Ace, 'a': Ace, '2': Two,
}

// cutRank parses the rank at the start of text, which must not be empty. size is its length, or 0 if there is none.
func cutRank(text string) (r Rank, size int) {
	switch c, size := plain.Char(text); {
	case c < 128 && rankOfLetter[c] != 0:
		return rankOfLetter[c], size
	case c == '🔟':
		return Ten, size
	case c == '1':
		if next, n := plain.Char(text[size:]); next == '0' {
			return Ten, size + n
		}
	}
	return 0, 0
}
