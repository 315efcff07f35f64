package cards

import (
	"iter"
	"math/bits"
	"strings"

	"github.com/cardverse/rules/cards/internal/plain"
)

// Set is a set of cards, bit c for [Card] c. Union, intersection and difference are the operators |, & and &^. Any bit
// pattern is safe. [Set.Valid] and [Set.GoString] report bits that represent no card, [Set.MarshalText] and
// [Set.AppendText] return an error for them, and the other methods, including [Set.MarshalJSON], ignore them.
type Set uint64

// Deck is the set of all 52 cards (P2).
const Deck Set = (1 << (lastCard + 1)) - (1 << firstCard)

// SetOf returns the set of the given cards. It ignores values that are not cards.
func SetOf(list ...Card) Set {
	var s Set
	for _, c := range list {
		s = s.With(c)
	}
	return s
}

// Valid reports whether every bit of the set represents a card.
func (s Set) Valid() bool { return s&^Deck == 0 }

// Has reports whether the set contains the card.
func (s Set) Has(c Card) bool { return ((s&Deck)>>c)&1 != 0 }

// Len counts the cards of the set.
func (s Set) Len() int { return bits.OnesCount64(uint64(s & Deck)) }

// With returns the set with the card added. It ignores values that are not cards.
func (s Set) With(c Card) Set { return s | ((1 << c) & Deck) }

// Without returns the set without the card.
func (s Set) Without(c Card) Set { return s &^ ((1 << c) & Deck) }

// Lowest returns the lowest card of the set, 0 if the set is empty.
func (s Set) Lowest() Card {
	s &= Deck
	if s == 0 {
		return 0
	}
	return Card(bits.TrailingZeros64(uint64(s)))
}

// Highest returns the highest card of the set, with ties broken by suit (P23), or 0 if the set is empty.
func (s Set) Highest() Card {
	s &= Deck
	if s == 0 {
		return 0
	}
	return Card(63 - bits.LeadingZeros64(uint64(s)))
}

// OfRank returns the cards of the set that have the rank.
func (s Set) OfRank(r Rank) Set {
	if !r.Valid() {
		return 0
	}
	return s & (0xf << (4 * r))
}

// All yields the cards of the set from the lowest to the highest.
func (s Set) All() iter.Seq[Card] {
	return func(yield func(Card) bool) {
		for s := s & Deck; s != 0; s &= s - 1 {
			if !yield(s.Lowest()) {
				return
			}
		}
	}
}

// String returns the texts of the cards in ascending order with a space between them, as in "3c 10h 2s". The empty set
// is "-".
func (s Set) String() string {
	return string(s.Append(nil, " "))
}

// Append appends the cards to dst in ascending order, separated by sep, or "-" for the empty set.
func (s Set) Append(dst []byte, sep string) []byte {
	s &= Deck
	if s == 0 {
		return append(dst, '-')
	}
	// The loop appends single bytes: in WebAssembly, a call or a string copy costs more than writing a card.
	for {
		c := bits.TrailingZeros64(uint64(s))
		if Rank(c>>2) == Ten {
			dst = append(dst, '1')
		}
		dst = append(dst, rankLastByte[(c>>2)&15], suitText[c&3])
		s &= s - 1
		if s == 0 {
			return dst
		}
		for i := range len(sep) {
			dst = append(dst, sep[i])
		}
	}
}

// AppendText appends the text of String to dst. A set with bits that are not cards is an error.
func (s Set) AppendText(dst []byte) ([]byte, error) {
	if !s.Valid() {
		return dst, &ParseError{Code: CodeUnknown, Msg: "not a set of cards"}
	}
	return s.Append(dst, " "), nil
}

// MarshalText returns the text of String. A set with bits that are not cards is an error.
func (s Set) MarshalText() ([]byte, error) { return s.AppendText(nil) }

// UnmarshalText reads cards as [ParseSet] does. On an error, s is unchanged.
func (s *Set) UnmarshalText(text []byte) error {
	parsed, err := ParseSet(string(text), " ")
	if err == nil {
		*s = parsed
	}
	return err
}

// ParseSet parses cards in any order, spelled as for [ParseCard] and optionally
// separated by sep or whitespace; "-" is the empty set. The error is a
// *[ParseError], with [CodeTwice] for a duplicate card.
func ParseSet(text, sep string) (Set, error) {
	set, p := parseSet(text, sep, false)
	if p != nil {
		return 0, p.diagnose(text)
	}
	return set, nil
}

// ParseSorted is like [ParseSet] but accepts only the canonical form that
// [Set.Append] writes. Other spellings fail with [CodeOrder] at the first card
// out of order or the first byte that differs.
func ParseSorted(text, sep string) (Set, error) {
	set, p := parseSet(text, sep, true)
	if p == nil {
		written := string(set.Append(nil, sep))
		if written == text {
			return set, nil
		}
		at := 0
		for at < min(len(written), len(text)) && written[at] == text[at] {
			at++
		}
		p = &ParseError{Offset: at, Code: CodeOrder, Msg: "not in canonical form"}
	}
	return 0, p.diagnose(text)
}

func parseSet(text, sep string, sorted bool) (Set, *ParseError) {
	if sep != "" {
		sep, _ = plain.Trim(sep[plain.Modifiers(sep):]) // the preceding card consumes the modifiers
	}
	at := plain.Skip(text, 0)
	if strings.HasPrefix(text[at:], "-") && plain.Skip(text, at+1) == len(text) {
		return 0, nil
	}
	var set Set
	for {
		if sep == "" && !sorted {
			set, at = addAdjacent(set, text, at)
			if at == len(text) && set != 0 {
				return set, nil
			}
		}
		c, end, p := cutCard(text, at)
		switch {
		case p != nil:
			return 0, p
		case set.Has(c):
			return 0, &ParseError{Offset: at, Code: CodeTwice, Msg: "duplicate card"}
		case sorted && c < set.Highest():
			return 0, &ParseError{Offset: at, Code: CodeOrder, Msg: "cards must be in ascending order"}
		}
		set = set.With(c)
		at = plain.Skip(text, end)
		if at == len(text) {
			return set, nil
		}
		if strings.HasPrefix(text[at:], sep) {
			at = plain.Skip(text, at+len(sep))
		}
	}
}

// addAdjacent adds the run of unseparated ASCII cards at text[at:] to set, and returns the offset of the first card
// that it leaves to cutCard: a duplicate, or one that is followed by whitespace or a modifier. Positions consist mostly
// of such runs, so the loop makes no calls.
func addAdjacent(set Set, text string, at int) (Set, int) {
	for at+1 < len(text) {
		r, suit := rankOfLetter[text[at]], at+1
		if text[at] == '1' && text[suit] == '0' && suit+1 < len(text) {
			r, suit = Ten, suit+1
		}
		// card is empty for an unknown suit, which has no bit, and for an unknown rank, whose bits lie below Deck.
		// The mask 63 spares the check for an oversized shift.
		card := (Set(suitBit[text[suit]]) << ((4 * r) & 63)) & Deck
		isNewCard := card&^set != 0
		if !isNewCard || suit+1 < len(text) && plain.MayBeSpace(text[suit+1]) {
			break
		}
		set, at = set|card, suit+1
	}
	return set, at
}
