package president

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// Places records which place each seat took in a round, 1 for the first (P17, P18). It is comparable; the zero Places
// are those of a round in which nobody has gone out. With Rules.Penalty a place can be free while a worse one is taken.
type Places struct {
	n uint32 // 4 bits for each seat, seat 0 lowest; 0 while the seat is in the round
}

// Of returns the place of a seat, 0 if it has none yet.
func (p Places) Of(seat cards.Seat) int {
	if seat < 0 || seat >= MaxPlayers {
		return 0
	}
	return int((p.n >> (4 * seat)) & 15)
}

// At returns the seat that took a place, or cards.Nobody if none has yet.
func (p Places) At(place int) cards.Seat {
	// The product repeats place for every seat, so the XOR is zero only at a seat with that place.
	equal := onePerSeat &^ nonzeroSeats(p.n^(uint32(place)*onePerSeat))
	if uint(place-1) >= 15 || equal == 0 {
		return cards.Nobody
	}
	return cards.Seat(bits.TrailingZeros32(equal) >> 2)
}

// Len counts the places taken.
func (p Places) Len() int { return bits.OnesCount32(nonzeroSeats(p.n)) }

// onePerSeat contains the lowest of each seat's four bits.
const onePerSeat = 0x111111

// nonzeroSeats returns the lowest bit of each seat whose four bits in n are not all zero.
func nonzeroSeats(n uint32) uint32 {
	n |= n >> 1
	return (n | n>>2) & onePerSeat
}

// prefixLen returns the number of consecutive places taken, starting with the first. It excludes the worst places,
// taken by penalty (H5).
func (p Places) prefixLen() int {
	n := p.Len()
	if p.worst() == n { // no gaps
		return n
	}
	for n = 0; p.At(n+1) != cards.Nobody; n++ {
	}
	return n
}

// worst returns the worst place taken, or 0 if there is none.
func (p Places) worst() int {
	last := 0
	for rest := p.n & ((1 << (4 * MaxPlayers)) - 1); rest != 0; rest >>= 4 {
		last = max(last, int(rest&15))
	}
	return last
}

// with returns p with a place assigned to a seat that has none yet.
func (p Places) with(seat cards.Seat, place int) Places { return Places{p.n | uint32(place)<<(4*seat)} }

// without returns p without the place of a seat.
func (p Places) without(seat cards.Seat) Places { return Places{p.n &^ (15 << (4 * seat))} }

// Role is the title that a seat earns by its place and keeps until the next round ends (P19). The zero Role means none.
type Role uint8

const (
	President     Role = 1 + iota // first
	VicePresident                 // second
	Neutral                       // any other
	ViceAss                       // second to last
	Ass                           // last
)

var roleName = [...]string{"none", "president", "vice-president", "neutral", "vice-ass", "ass"}

// String returns the name of the role, as in vice-president.
func (r Role) String() string {
	if int(r) >= len(roleName) {
		return roleName[0]
	}
	return roleName[r]
}

// RoleOf returns the role of a place among a number of players, none for a place that does not exist. With three
// players, second place is Vice-President.
func RoleOf(place, players int) Role { // P19
	switch {
	case place < 1 || place > players:
		return 0
	case place == 1:
		return President
	case place == 2:
		return VicePresident
	case place == players-1:
		return ViceAss
	case place == players:
		return Ass
	}
	return Neutral
}

// PointsOf returns the points of a place among a number of players: players for the first, 1 for the last, 0 for a
// place that does not exist.
func PointsOf(place, players int) int { // P20
	if place < 1 || place > players {
		return 0
	}
	return players - place + 1
}
