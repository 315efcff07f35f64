package sim

import (
	"iter"
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// Ranks are numbered in the current rank order, from the weakest to the strongest.
const (
	bottomRank = 1              // the 3, or the 2 while the order is reversed
	topRank    = cards.NumRanks // the 2, or the 3 while the order is reversed
)

// maxSet is the size of the largest set: all four cards of a rank.
const maxSet = 4

// flipped returns the number that a rank has in the opposite order.
func flipped(rank uint8) uint8 { return bottomRank + topRank - rank }

// Counts holds the number of cards of each rank, in the four bits (the lane) that cards.Set uses for that rank. Counts
// can be added and subtracted with + and -. The cards of one rank in a hand are a group.
type Counts uint64

const (
	// oneOfEach has one card of each rank: the lowest bit of each lane.
	oneOfEach Counts = 0x0011_1111_1111_1110
	// fullDeck has four cards of each rank.
	fullDeck = maxSet * oneOfEach
	// laneMask has all bits of the lane at position 0.
	laneMask = 15
)

// CountsOf counts the cards of a set, in normal order.
func CountsOf(set cards.Set) Counts {
	x := uint64(set & cards.Deck)
	x -= (x >> 1) & 0x5555_5555_5555_5555
	return Counts((x & 0x3333_3333_3333_3333) + ((x >> 2) & 0x3333_3333_3333_3333))
}

// laneOf returns the position of a rank's lane. The mask spares a check for an oversized shift.
func laneOf(rank uint8) uint8 { return (4 * rank) & 63 }

// cardsOf returns n cards of a rank.
func cardsOf(rank, n uint8) Counts { return Counts(n) << laneOf(rank) }

// allOf returns the mask that selects the cards of a rank, with & and &^.
func allOf(rank uint8) Counts { return laneMask << laneOf(rank) }

// Of returns the number of cards of a rank.
func (c Counts) Of(rank uint8) uint8 { return uint8(c>>laneOf(rank)) & laneMask }

// Flip reverses the rank order.
func (c Counts) Flip() Counts {
	// Reversing the bytes and swapping the halves of each moves lane r to lane 15-r. The last shift moves it to 14-r,
	// the flipped rank.
	x := bits.ReverseBytes64(uint64(c))
	return Counts(((x&0x0f0f_0f0f_0f0f_0f0f)<<4 | (x>>4)&0x0f0f_0f0f_0f0f_0f0f) >> 4)
}

// Len returns the total number of cards.
func (c Counts) Len() int {
	x := uint64(c)
	x = (x & 0x0f0f_0f0f_0f0f_0f0f) + ((x >> 4) & 0x0f0f_0f0f_0f0f_0f0f)
	return int((x * 0x0101_0101_0101_0101) >> 56)
}

// Groups yields each rank that has cards and their number, from the lowest rank to the highest.
func (c Counts) Groups() iter.Seq2[uint8, uint8] {
	return func(yield func(rank, n uint8) bool) {
		for left := c; left != 0; {
			rank := left.lowest()
			if !yield(rank, left.Of(rank)) {
				return
			}
			left &^= allOf(rank)
		}
	}
}

// above keeps only the ranks above rank.
func (c Counts) above(rank uint8) Counts { return c & (^Counts(laneMask) << laneOf(rank)) }

// lowest returns the lowest rank that has cards; there must be one.
func (c Counts) lowest() uint8 { return uint8(bits.TrailingZeros64(uint64(c)) >> 2) }

// highest returns the highest rank that has cards; there must be one.
func (c Counts) highest() uint8 { return uint8((63 - bits.LeadingZeros64(uint64(c))) >> 2) }

// The following methods return a set of ranks, as Counts with one card of each.

// ranks returns the ranks that have cards.
func (c Counts) ranks() Counts { return c.atLeast(1) }

// atLeast returns the ranks that have at least n cards, for n from 1 to 4.
func (c Counts) atLeast(n uint8) Counts {
	switch n {
	case 1:
		return (c | c>>1 | c>>2) & oneOfEach
	case 2:
		return (c>>1 | c>>2) & oneOfEach
	case 3:
		return (c&(c>>1) | c>>2) & oneOfEach
	}
	return (c >> 2) & oneOfEach
}

// exactly returns the ranks that have n cards, for n from 1 to 4.
func (c Counts) exactly(n uint8) Counts {
	differences := c ^ (Counts(n) * oneOfEach) // a lane is zero exactly if its rank has n cards
	return oneOfEach &^ differences.ranks()
}

// numRanks returns the number of ranks in a set of ranks.
func (c Counts) numRanks() int { return bits.OnesCount64(uint64(c)) }

// mask returns the mask that selects the cards of a set of ranks, like allOf.
func (c Counts) mask() Counts { return c * laneMask }
