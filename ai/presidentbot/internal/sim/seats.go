package sim

import "math/bits"

// Seats is a set of seats, with one bit for each.
type Seats uint8

// only returns the set of one seat.
func only(seat uint8) Seats { return 1 << (seat & 7) }

// allSeats returns the seats of a round with the given number of players.
func allSeats(players uint8) Seats { return (1 << players) - 1 }

// Has reports whether s contains a seat.
func (s Seats) Has(seat uint8) bool { return s&only(seat) != 0 }

// Len returns the number of seats in s.
func (s Seats) Len() int { return bits.OnesCount8(uint8(s)) }

// Without returns s without a seat.
func (s Seats) Without(seat uint8) Seats { return s &^ only(seat) }

// Except returns s without the seats of others.
func (s Seats) Except(others Seats) Seats { return s &^ others }

func (s Seats) with(seat uint8) Seats { return s | only(seat) }

// atMostOne reports whether s contains one seat or none.
func (s Seats) atMostOne() bool { return s.withoutFirst() == 0 }

// first returns the lowest seat in s, which must not be empty.
func (s Seats) first() uint8 { return uint8(bits.TrailingZeros8(uint8(s))) }

func (s Seats) withoutFirst() Seats { return s & (s - 1) }

// next returns the first seat of s in turn order after seat, wrapping around; s must not be empty. Duplicating the bits
// turns the wraparound into a plain shift.
func (s Seats) next(seat uint8) uint8 {
	after := (seat & 7) + 1
	twice := uint16(s)<<8 | uint16(s)
	return (after + uint8(bits.TrailingZeros16(twice>>after))) & 7
}
