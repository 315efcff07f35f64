package president

// The notation*.go files implement the text formats. This one contains the shared helpers and the small values, such as
// actions and observations.

import (
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// notationVersion identifies the text formats of this package. Each value has one canonical text, but parsers accept
// any unambiguous spelling; see package cards/notation.
const notationVersion = "president/1"

// appendSet appends the cards of a set without separators.
func appendSet(dst []byte, set cards.Set) []byte { return set.Append(dst, "") }

// parseSet reads cards in any order.
func parseSet(text string) (cards.Set, error) {
	if text == "" {
		return 0, parseError(0, cards.CodeEnd, "expected cards, or - for none")
	}
	return cards.ParseSet(text, "")
}

// String returns the action in notation, as in 2:deal=3c9h, 2:play=5c5d, 1:pass or 0:return=3c4d. Missing parts are
// written as ?.
func (a Action) String() string { return string(a.Append(nil)) }

// Append appends the action in notation to dst.
func (a Action) Append(dst []byte) []byte {
	dst = append(dst, a.seat.String()...)
	dst = append(dst, ':')
	dst = append(dst, a.kind.String()...)
	switch {
	case a.kind == KindPass || a.kind-1 >= KindReturn: // a pass and an invalid kind have no cards
		return dst
	case !a.cards.Valid():
		return append(dst, "=?"...)
	}
	return appendSet(append(dst, '='), a.cards)
}

// AppendText is like Append but returns an error if the result could not be parsed back.
func (a Action) AppendText(dst []byte) ([]byte, error) {
	return notation.AppendText(dst, a.String(), ParseAction)
}

// MarshalText returns the action in notation, for flags, XML, YAML and map keys (but not in encoding/json/v2).
func (a Action) MarshalText() ([]byte, error) { return a.AppendText(nil) }

// UnmarshalText is [ParseAction].
func (a *Action) UnmarshalText(text []byte) error {
	return notation.UnmarshalText(a, text, ParseAction)
}

// ParseAction reads an action in notation. It does not check whether the action is legal. The error is a *[ParseError].
func ParseAction(text string) (Action, error) {
	return notation.Read(text, notation.Action, parseAction)
}

func parseAction(text string) (Action, error) {
	seat, kind, arg, err := notation.ReadAction(text, KindDeal, KindReturn)
	at := len(text) - len(arg)
	switch {
	case err != nil:
		return Action{}, err
	case kind == KindPass && arg == "":
		return Pass(seat), nil
	case kind == KindPass:
		return Action{}, parseError(at, cards.CodeTrailing, "a pass has no cards")
	}
	set, err := parseSet(arg)
	if err != nil {
		return Action{}, notation.ShiftOffset(err, at)
	}
	return Action{kind, seat, set}, nil
}

// appendNumber appends n in decimal. Most numbers in a position have one digit, which needs no division or copy.
func appendNumber(dst []byte, n int) []byte {
	if uint(n) < 10 {
		return append(dst, '0'+byte(n))
	}
	return strconv.AppendInt(dst, int64(n), 10)
}

func boolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// String returns the seats in the order of their places, as in 203, and - for none. With Rules.Penalty a place can be free
// while a worse one is taken: it is a dot, as in 2..0.
func (p Places) String() string { return string(p.append(nil)) }

// MarshalText returns the text of String.
func (p Places) MarshalText() ([]byte, error) { return p.append(nil), nil }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Places) UnmarshalText(text []byte) error {
	fullTable := State{board: board{players: MaxPlayers}}
	return notation.UnmarshalText(p, text, fullTable.parsePlaces)
}

func (p Places) append(dst []byte) []byte {
	if p.n == 0 {
		return append(dst, '-')
	}
	for place, last := 1, p.worst(); place <= last; place++ {
		if seat := p.At(place); seat != cards.Nobody {
			dst = append(dst, '0'+byte(seat))
		} else {
			dst = append(dst, '.')
		}
	}
	return dst
}

// cut is strings.Cut for a one-byte separator. It is faster on the short fields of a position.
func cut(text string, sep byte) (before, after string, found bool) {
	for i := range len(text) {
		if text[i] == sep {
			return text[:i], text[i+1:], true
		}
	}
	return text, "", false
}

// indexEither returns the offset of the first a or b in text, or -1.
func indexEither(text string, a, b byte) int {
	for i := range len(text) {
		if text[i] == a || text[i] == b {
			return i
		}
	}
	return -1
}

// String returns the observation in a short text for logs, as in 1:played=5c5d, 2:dealt(13), round_ended=2013.
func (o Observation) String() string {
	dst := []byte{}
	if o.Seat != cards.Nobody {
		dst = append(append(dst, o.Seat.String()...), ':')
	}
	dst = append(dst, o.Kind.String()...)
	switch {
	case o.Cards != 0:
		dst = appendSet(append(dst, '='), o.Cards)
	case o.Count != 0:
		dst = append(appendNumber(append(dst, '('), o.Count), ')')
	case o.Places != Places{}:
		dst = o.Places.append(append(dst, '='))
	case o.Number != 0:
		dst = appendNumber(append(dst, '='), o.Number)
	}
	if o.To != cards.Nobody {
		dst = append(append(dst, '>'), o.To.String()...)
	}
	return string(dst)
}
