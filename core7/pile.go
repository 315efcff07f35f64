package core7

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// Round is one revealed round, as recorded in the face-up pile (C6).
type Round struct {
	Played    [NumSeats]Color // the color that each seat played
	Winner    cards.Seat      // the seat whose color won, or cards.Nobody for a tie
	Discarded Color           // the color that the loser discarded, or 0 if there has been no discard
}

// pile packs the face-up pile in 9 bits per round, with the oldest in the lowest bits. A round consists of three 3-bit
// colors: seat 0's card, seat 1's card and the discard. The winner is derived from the colors.
type pile uint64

const (
	colorBits = 3
	colorMask = (1 << colorBits) - 1
	roundBits = 3 * colorBits
)

// roundShift returns the offset of round i, from 0. The mask spares a check for an oversized shift.
func roundShift(i int) int { return (i * roundBits) & 63 }

// count returns the number of rounds. A round has colors, so its bits are never all zero.
func (p pile) count() int { return (bits.Len64(uint64(p)) + roundBits - 1) / roundBits }

// round returns the colors of round i, from 0.
func (p pile) round(i int) (played [NumSeats]Color, discarded Color) {
	first, second, discarded := p.colors(i)
	return [NumSeats]Color{first, second}, discarded
}

// colors is like round, but its results stay in registers, which an array does not.
func (p pile) colors(i int) (first, second, discarded Color) {
	p >>= roundShift(i)
	return Color(p & colorMask), Color((p >> colorBits) & colorMask), Color((p >> (2 * colorBits)) & colorMask)
}

// before returns the rounds before round i.
func (p pile) before(i int) pile { return p & ((1 << roundShift(i)) - 1) }

// graysPlayed returns the number of rounds in which a player played gray.
func (p pile) graysPlayed(seat cards.Seat) (n int) {
	for i := range p.count() {
		if played, _ := p.round(i); played[seat] == Gray {
			n++
		}
	}
	return n
}

// roundOf returns a pile of one round.
func roundOf(first, second, discarded Color) pile {
	return pile(first) | (pile(second) << colorBits) | (pile(discarded) << (2 * colorBits))
}

// with returns the pile with one more round, in which nothing is discarded yet.
func (p pile) with(first, second Color) pile {
	return p | (roundOf(first, second, 0) << roundShift(p.count()))
}

// withDiscard returns the pile with the discard of the last round.
func (p pile) withDiscard(c Color) pile {
	return p | (roundOf(0, 0, c) << roundShift(p.count()-1))
}
