package sim

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// Counts holds the number of cards of each rank, in the four bits (the lane) that cards.Set uses for that rank. Ranks
// run from 1, the lowest, to 13. Counts can be added and subtracted with + and -.
type Counts uint64

// CountsOf counts the cards of a set, in normal order.
func CountsOf(set cards.Set) Counts {
	x := uint64(set & cards.Deck)
	x -= x >> 1 & 0x5555_5555_5555_5555
	return Counts(x&0x3333_3333_3333_3333 + x>>2&0x3333_3333_3333_3333)
}

// rankCounts returns the Counts of n cards of a rank.
func rankCounts(rank, n uint8) Counts { return Counts(n) << (4 * rank) }

// Of returns the number of cards of a rank.
func (c Counts) Of(rank uint8) uint8 { return uint8(c>>(4*rank)) & 15 }

// Flip reverses the rank order.
func (c Counts) Flip() Counts {
	x := bits.ReverseBytes64(uint64(c))
	return Counts((x&0x0f0f_0f0f_0f0f_0f0f<<4 | x>>4&0x0f0f_0f0f_0f0f_0f0f) >> 4)
}

// Len returns the total number of cards.
func (c Counts) Len() int {
	x := uint64(c)
	x = x&0x0f0f_0f0f_0f0f_0f0f + x>>4&0x0f0f_0f0f_0f0f_0f0f
	return int(x * 0x0101_0101_0101_0101 >> 56)
}

// lanes is a mask of the lowest bit of each rank's lane.
const lanes Counts = 0x0011_1111_1111_1110

// atLeast returns the ranks that have at least n cards, for n from 1 to 4. The result is a subset of lanes.
func (c Counts) atLeast(n uint8) Counts {
	switch n {
	case 1:
		return (c | c>>1 | c>>2) & lanes
	case 2:
		return (c>>1 | c>>2) & lanes
	case 3:
		return (c&(c>>1) | c>>2) & lanes
	}
	return c >> 2 & lanes
}

// above keeps only the ranks above rank.
func (c Counts) above(rank uint8) Counts { return c &^ (1<<(4*rank+4) - 1) }

// numRanks returns the number of ranks in a result of atLeast or moreThan.
func (c Counts) numRanks() int { return bits.OnesCount64(uint64(c)) }

// lowest returns the lowest rank that has cards; there must be one.
func (c Counts) lowest() uint8 { return uint8(bits.TrailingZeros64(uint64(c)) >> 2) }

// highest returns the highest rank that has cards; there must be one.
func (c Counts) highest() uint8 { return uint8((63 - bits.LeadingZeros64(uint64(c))) >> 2) }

// moreThan returns the ranks that have more than n cards, as a subset of lanes.
func (c Counts) moreThan(n uint8) Counts {
	if n >= 4 {
		return 0
	}
	return c.atLeast(n + 1)
}
