package president

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// seatBits is a set of players, with one bit per seat.
type seatBits uint8

// bit returns the set of one seat.
func bit(seat cards.Seat) seatBits { return 1 << (uint8(seat) & 7) }

// allSeats returns the seats of a match with the given number of players.
func allSeats(players uint8) seatBits { return (1 << players) - 1 }

func (b seatBits) has(seat cards.Seat) bool         { return b&bit(seat) != 0 }
func (b seatBits) with(seat cards.Seat) seatBits    { return b | bit(seat) }
func (b seatBits) without(seat cards.Seat) seatBits { return b &^ bit(seat) }
func (b seatBits) except(others seatBits) seatBits  { return b &^ others }

// atMostOne reports whether b contains one seat or none.
func (b seatBits) atMostOne() bool { return b&(b-1) == 0 }

// count returns the number of seats in b.
func (b seatBits) count() uint8 { return uint8(bits.OnesCount8(uint8(b))) }

// lowest returns the lowest seat in b, which must not be empty.
func (b seatBits) lowest() cards.Seat { return cards.Seat(bits.TrailingZeros8(uint8(b))) }

// only returns the seat in b, which must contain exactly one.
func (b seatBits) only() cards.Seat { return b.lowest() }

// next returns the first seat in b after seat, wrapping around; b must not be empty. Duplicating the bits turns the
// wraparound into a plain shift.
func (b seatBits) next(seat cards.Seat) cards.Seat {
	after := (uint8(seat) & 7) + 1
	twice := uint16(b)<<8 | uint16(b)
	return cards.Seat((after + uint8(bits.TrailingZeros16(twice>>after))) & 7)
}
