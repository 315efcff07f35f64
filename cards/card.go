package cards

import "github.com/cardverse/rules/cards/internal/plain"

// Card is a playing card. Its value is 4*rank + suit, so cards compare by rank and then by suit, and the cards of one
// rank are four adjacent bits of a [Set]. Values outside 4 to 55, such as the zero Card, are not cards.
type Card uint8

const (
	firstCard = Card(Three) << 2
	lastCard  = Card(Two)<<2 | Card(Spades)
)

// CardOf returns the card of a rank and a suit, or 0 if either is not valid.
func CardOf(r Rank, s Suit) Card {
	if !r.Valid() || !s.Valid() {
		return 0
	}
	return Card(r)<<2 | Card(s)
}

// Valid reports whether c is one of the 52 cards.
func (c Card) Valid() bool { return c >= firstCard && c <= lastCard }

// Rank returns the rank of the card, 0 if c is not a card.
func (c Card) Rank() Rank {
	if !c.Valid() {
		return 0
	}
	return Rank(c >> 2)
}

// Suit returns the suit of the card. The result is unspecified if c is invalid.
func (c Card) Suit() Suit { return Suit(c & 3) }

// String returns the card's notation, such as 3c or 10h, or "?" if c is
// invalid.
func (c Card) String() string { return string(c.Append(nil)) }

// Append appends the text of the card to dst.
func (c Card) Append(dst []byte) []byte {
	if !c.Valid() {
		return append(dst, '?')
	}
	dst = append(dst, c.Rank().String()...)
	return append(dst, suitText[c&3])
}

// AppendText is like [Card.Append] but returns an error if c is invalid.
func (c Card) AppendText(dst []byte) ([]byte, error) {
	if !c.Valid() {
		return dst, &ParseError{Code: CodeUnknown, Msg: "not a card"}
	}
	return c.Append(dst), nil
}

// MarshalText returns the card's notation, or an error if c is invalid.
func (c Card) MarshalText() ([]byte, error) { return c.AppendText(nil) }

// UnmarshalText is [ParseCard]. On an error, c is unchanged.
func (c *Card) UnmarshalText(text []byte) error {
	parsed, err := ParseCard(string(text))
	if err == nil {
		*c = parsed
	}
	return err
}

// ParseCard parses exactly one card, ignoring case. It accepts J, Q, K and T
// for V, D, R and 10, the symbols ♣♦♥♠ and ♧♢♡♤ for suits, emoji suits and
// digits, and full-width characters. The error is a *[ParseError].
func ParseCard(text string) (Card, error) {
	at := plain.Skip(text, 0)
	c, end, p := cutCard(text, at)
	if p == nil && plain.Skip(text, end) < len(text) {
		p = &ParseError{Offset: plain.Skip(text, end), Code: CodeTrailing, Msg: "text after the card"}
	}
	if p != nil {
		return 0, p.diagnose(text)
	}
	return c, nil
}

// cutCard parses the card at an offset in text and returns the offset after it.
func cutCard(text string, at int) (c Card, end int, p *ParseError) {
	if at == len(text) {
		return 0, 0, &ParseError{Offset: at, Code: CodeEnd, Msg: "a card is expected"}
	}
	r, size := cutRank(text[at:])
	if size == 0 {
		return 0, 0, &ParseError{Offset: at, Code: CodeUnknown, Msg: "not a rank: 3 to 10, J, Q, K, A or 2 is expected"}
	}
	at += size
	if at == len(text) {
		return 0, 0, &ParseError{Offset: at, Code: CodeEnd, Msg: "the suit of a card is expected"}
	}
	s, size := cutSuit(text[at:])
	if size == 0 {
		return 0, 0, &ParseError{Offset: at, Code: CodeUnknown, Msg: "not a suit: c, d, h or s is expected"}
	}
	return CardOf(r, s), at + size, nil
}
