package core7

// The notation*.go files implement the text formats. This one contains the shared helpers and the small values, such as
// actions and observations.

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// notationVersion identifies the text formats of this package. Each value has one canonical text, but parsers accept
// any unambiguous spelling; see package cards/notation.
const notationVersion = "core7/1"

// String returns the hand in notation: a letter for each card, red, green, blue and gray ones in this order, as in
// RRGBX, and - for an empty hand.
func (h Hand) String() string { return string(h.Append(nil)) }

// Append appends the hand in notation to dst.
func (h Hand) Append(dst []byte) []byte {
	if h == (Hand{}) {
		return append(dst, '-')
	}
	for c, counts := Red, h.n; counts != 0; c, counts = c+1, counts>>4 {
		for range counts & maxCount {
			dst = append(dst, colorLetter[c])
		}
	}
	return dst
}

// AppendText implements encoding.TextAppender. It never fails.
func (h Hand) AppendText(dst []byte) ([]byte, error) { return h.Append(dst), nil }

// MarshalText returns the hand in notation.
func (h Hand) MarshalText() ([]byte, error) { return h.AppendText(nil) }

// UnmarshalText is [ParseHand].
func (h *Hand) UnmarshalText(text []byte) error { return notation.UnmarshalText(h, text, ParseHand) }

// ParseHand reads a hand in notation: a letter for each card, in any order and letter case, or - for an empty hand. It
// accepts sizes other than seven, although they cannot be chosen. The error is a *[ParseError].
func ParseHand(text string) (Hand, error) { return notation.Read(text, "a hand", parseHand) }

func parseHand(text string) (Hand, error) {
	if text == "-" {
		return Hand{}, nil
	}
	if text == "" {
		return Hand{}, parseError(0, cards.CodeEnd, "expected a hand")
	}
	var h Hand
	for i := 0; i < len(text); {
		c, size := colorOf[text[i]], 1
		if c == 0 {
			if next := notation.Skip(text, i); i > 0 && next > i {
				i = next
				continue
			}
			c, size = cutColor(text[i:])
		}
		switch {
		case c == 0:
			return Hand{}, parseError(i, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
		case ^h.n&(maxCount*oneOf[c&7]) == 0: // the count is maxCount
			return Hand{}, parseError(i, cards.CodeRange, "too many cards of a color")
		}
		h.n += oneOf[c&7]
		i += size
	}
	return h, nil
}

// String returns the action in notation, as in 0:choose=RRRGGBX, 0:lock=R or 1:discard=X. Missing parts are written as
// ?.
func (a Action) String() string { return string(a.Append(nil)) }

// Append appends the action in notation to dst.
func (a Action) Append(dst []byte) []byte {
	dst = append(dst, a.seat.String()...)
	dst = append(dst, ':')
	dst = append(dst, a.kind.String()...)
	switch a.kind {
	case KindChoose:
		return a.hand.Append(append(dst, '='))
	case KindLock, KindDiscard:
		return append(dst, '=', a.color.Letter())
	}
	return dst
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
	seat, kind, arg, err := notation.ReadAction(text, KindChoose, KindDiscard)
	if err != nil {
		return Action{}, err
	}
	a := Action{kind: kind, seat: seat}
	if kind == KindChoose {
		a.hand, err = parseHand(arg)
	} else {
		a.color, err = parseLetter(arg)
	}
	if err != nil {
		return Action{}, notation.ShiftOffset(err, len(text)-len(arg))
	}
	return a, nil
}

// parseLetter reads a color from its letter.
func parseLetter(text string) (Color, error) {
	if text == "" {
		return 0, parseError(0, cards.CodeEnd, "expected a color letter")
	}
	c, size := cutColor(text)
	if c == 0 {
		return 0, parseError(0, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
	}
	if rest := notation.Skip(text, size); rest < len(text) {
		return 0, parseError(rest, cards.CodeTrailing, "expected a single color")
	}
	return c, nil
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

// String returns the observation in a short text for logs, as in 0:locked, 0:locked=R, revealed=RG, ended=C10.
func (o Observation) String() string {
	dst := []byte{}
	if o.Seat != cards.Nobody {
		dst = append(append(dst, o.Seat.String()...), ':')
	}
	dst = append(dst, o.Kind.String()...)
	switch {
	case o.Hand != Hand{}:
		dst = o.Hand.Append(append(dst, '='))
	case o.Color != 0:
		dst = append(dst, '=', o.Color.Letter())
	case o.Kind == Revealed:
		dst = append(dst, '=', o.Round.Played[0].Letter(), o.Round.Played[1].Letter())
	case o.Kind == Ended:
		dst = append(append(dst, '='), o.Result.By.String()...)
	}
	return string(dst)
}
