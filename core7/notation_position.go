package core7

import (
	"strconv"

	"github.com/cardverse/rules/cards"
)

// Notation returns the whole position in one line, like FEN for chess, with every hidden card. [ParseState] reads it
// back. For public information only, use [State.String].
//
//	core7/1 RGB RRGBX/GGBX R/- RG:B,XX
//
// It has five fields separated by spaces; everything else follows from them:
//
//	version   core7/1
//	cycle     RGB or RBG, each color beats the next
//	hands     of seat 0 and seat 1, locked cards included, as [Hand.String] writes them; - for an empty one
//	locks     the colors that seat 0 and seat 1 have locked, - for none
//	rounds    oldest first: what seat 0 and seat 1 played, after a colon what the loser discarded; - for no rounds
func (s State) Notation() string { return string(s.AppendNotation(nil)) }

// AppendNotation appends the notation of the state to dst. It does not allocate if dst has enough capacity: 64 bytes are
// always enough.
func (s State) AppendNotation(dst []byte) []byte {
	dst = s.appendHead(dst)
	dst = s.holding.hand(0).Append(dst)
	dst = s.holding.hand(1).Append(append(dst, '/'))
	dst = appendLock(append(dst, ' '), s.holding.lock(0))
	dst = appendLock(append(dst, '/'), s.holding.lock(1))
	return s.appendRounds(append(dst, ' '))
}

// String returns the view in position notation, with a hidden hand replaced by its size and a hidden lock by *.
func (v View) String() string {
	dst := v.appendHead(nil)
	for seat := range cards.Seat(NumSeats) {
		switch {
		case seat == v.seat:
			dst = v.hand.Append(dst)
		case v.sizes[seat] == 0:
			dst = append(dst, '-')
		default:
			dst = strconv.AppendUint(dst, uint64(v.sizes[seat]), 10)
		}
		dst = append(dst, "/ "[seat])
	}
	for seat := range cards.Seat(NumSeats) {
		switch {
		case seat == v.seat:
			dst = appendLock(dst, v.lock)
		case v.Locked(seat):
			dst = append(dst, '*')
		default:
			dst = append(dst, '-')
		}
		dst = append(dst, "/ "[seat])
	}
	return string(v.appendRounds(dst))
}

// MarshalText returns the text of String. Only the JSON of a view can be read back.
func (v View) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText returns an error: see [View.UnmarshalJSON].
func (v *View) UnmarshalText([]byte) error {
	return parseError(0, cards.CodeType, "a view can only be parsed from JSON")
}

func (b board) appendHead(dst []byte) []byte {
	dst = append(dst, notationVersion+" "...)
	if b.phase == 0 { // keep the zero State from parsing as the start of a match
		return append(dst, "? "...)
	}
	return append(append(dst, b.rules.String()...), ' ')
}

func appendLock(dst []byte, c Color) []byte {
	if c == 0 {
		return append(dst, '-')
	}
	return append(dst, c.Letter())
}

func (b board) appendRounds(dst []byte) []byte {
	if b.pile == 0 {
		return append(dst, '-')
	}
	for i := range b.pile.count() {
		if i > 0 {
			dst = append(dst, ',')
		}
		played, discarded := b.pile.round(i)
		dst = append(dst, played[0].Letter(), played[1].Letter())
		if discarded != 0 {
			dst = append(dst, ':', discarded.Letter())
		}
	}
	return dst
}
