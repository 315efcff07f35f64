package cards

// This file contains the text for %#v, with which rapid and testify report values. It uses the notation, and unequal
// values always print differently. Pasted into a program, the text either means the same value or does not compile.

import (
	"strconv"
	"strings"
)

// GoString returns the text that %#v prints, as in cards.Card(10h).
func (c Card) GoString() string { return goString("Card", c.Valid(), c.String(), int(c)) }

// GoString returns the text that %#v prints, as in cards.Rank(A) or cards.Rank("8").
func (r Rank) GoString() string { return goString("Rank", r.Valid(), r.String(), int(r)) }

// GoString returns the text that %#v prints, as in cards.Suit(h).
func (s Suit) GoString() string { return goString("Suit", s.Valid(), s.String(), int(s)) }

// GoString returns the text that %#v prints, as in cards.Ranks("82").
func (s Ranks) GoString() string { return goString("Ranks", s.Valid(), s.String(), int(s)) }

// GoString returns the text that %#v prints, which is that of String.
func (s Seat) GoString() string { return s.String() }

// GoString returns the text that %#v prints, as in cards.Seats(0 2) or cards.Seats("1").
func (s Seats) GoString() string { return goString("Seats", true, s.String(), int(s)) }

// GoString returns the text that %#v prints, as in cards.Set(3c 10h). Bits that represent no card follow in hexadecimal,
// as in cards.Set(3c | 0x1), so unequal sets print differently.
func (s Set) GoString() string {
	text := s.String()
	if !s.Valid() {
		text += " | 0x" + strconv.FormatUint(uint64(s&^Deck), 16)
	}
	return "cards.Set(" + text + ")"
}

// goString returns a type's name with the text of a valid value, or with the number of an invalid one.
func goString(typeName string, valid bool, text string, number int) string {
	switch {
	case !valid:
		text = "invalid " + strconv.Itoa(number)
	case strings.Trim(text, "0123456789") == "": // cards.Rank(8) would compile, and be a ten
		text = `"` + text + `"`
	}
	return "cards." + typeName + "(" + text + ")"
}
