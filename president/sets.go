package president

import (
	"math/bits"
	"slices"

	"github.com/cardverse/rules/cards"
)

// This file contains the bit operations on sets of cards that the rules are built from.

// contains reports whether every card of part is in whole.
func contains(whole, part cards.Set) bool { return part&^whole == 0 }

// overlaps reports whether two sets have a card in common.
func overlaps(a, b cards.Set) bool { return a&b != 0 }

// sizeOf is Set.Len for a set that is known to be valid, which saves masking it.
func sizeOf(set cards.Set) int { return bits.OnesCount64(uint64(set)) }

// A lane is the four bits of one rank in a Set, one per suit.
const (
	laneOnes cards.Set = 0x0011_1111_1111_1110 // the lowest bit of each lane
	laneTops cards.Set = laneOnes << 3         // the highest bit of each lane
)

// laneStart returns the index of the first bit of laneOf(set).
func laneStart(set cards.Set) int { return bits.TrailingZeros64(uint64(set)) &^ 3 }

// laneOf returns the lane of the rank of the lowest card of a set.
func laneOf(set cards.Set) cards.Set { return 0xf << laneStart(set) }

// bitsBelow returns all bits of a Set below an index, which can be a card.
func bitsBelow(index int) cards.Set { return (1 << index) - 1 }

// ranksAbove returns all cards that rank higher, in the normal order, than a set of one rank.
func ranksAbove(set cards.Set) cards.Set { return cards.Deck &^ bitsBelow(laneStart(set)+4) }

// ranksBelow returns all cards that rank lower, in the normal order, than a set of one rank.
func ranksBelow(set cards.Set) cards.Set { return cards.Deck & bitsBelow(laneStart(set)) }

// lowestOfEach returns the lowest card of each rank of a set, by computing x & -x in all lanes at once.
// The negation is ^x + 1, with the top bit of each lane added separately so that no carry crosses into the next lane.
func lowestOfEach(set cards.Set) cards.Set {
	negated := ((^set &^ laneTops) + laneOnes) ^ (^set & laneTops)
	return set & negated
}

// kthOfEach returns the kth lowest card of each rank of which a set has at least k cards.
func kthOfEach(set cards.Set, k int) cards.Set {
	for range k - 1 {
		set &^= lowestOfEach(set)
	}
	return lowestOfEach(set)
}

// appendLeads appends one set per rank and size, so it appends as many sets as the hand has cards. It splits the hand
// into layers: the lowest card of each rank, then the second lowest, and so on. Each card of layer k completes a set of
// size k.
func appendLeads(dst []Action, seat cards.Seat, hand cards.Set) []Action {
	n := len(dst)
	dst = slices.Grow(dst, hand.Len())[:n+hand.Len()]
	for rest, low := hand, cards.Set(0); rest != 0; {
		layer := lowestOfEach(rest)
		rest &^= layer
		low |= layer
		for ; layer != 0; layer &= layer - 1 {
			dst[n] = Action{KindPlay, seat, low & laneOf(layer)}
			n++
		}
	}
	return dst
}

// appendFollows appends one set of size k for each rank with at least k cards in hand, and a pass.
func appendFollows(dst []Action, seat cards.Seat, hand cards.Set, k int) []Action {
	layer := lowestOfEach(hand)
	low := layer
	for range k - 1 {
		hand &^= layer
		layer = lowestOfEach(hand)
		low |= layer
	}
	n, more := len(dst), layer.Len()+1
	dst = slices.Grow(dst, more)[:n+more]
	for ; layer != 0; layer &= layer - 1 {
		dst[n] = Action{KindPlay, seat, low & laneOf(layer)}
		n++
	}
	dst[n] = Action{KindPass, seat, 0}
	return dst
}

// usesLowestSuits reports whether a set uses the lowest suits in hand for each of its ranks.
func usesLowestSuits(hand, set cards.Set) bool {
	for unused := hand &^ set; set != 0; set &= set - 1 {
		lowestBit := set & -set // cheaper than a shift by set.Lowest()
		lowerSuits := laneOf(set) & (lowestBit - 1)
		if overlaps(unused, lowerSuits) {
			return false
		}
	}
	return true
}

// subsets lists the nonempty sets of suits as four-bit masks, ordered by size and then by value. Those of size k are
// subsets[sizeEnd[k-1]:sizeEnd[k]].
var (
	subsets = [15]cards.Set{1, 2, 4, 8, 3, 5, 6, 9, 10, 12, 7, 11, 13, 14, 15}
	sizeEnd = [5]int{0, 4, 10, 14, 15}
)

// appendSets appends every set of k cards of one rank.
func appendSets(dst []Action, seat cards.Seat, hand cards.Set, k int) []Action {
	if k == 1 {
		for ; hand != 0; hand &= hand - 1 {
			lowestCard := hand & -hand
			dst = append(dst, Action{KindPlay, seat, lowestCard})
		}
		return dst
	}
	for ranks := kthOfEach(hand, k); ranks != 0; ranks &= ranks - 1 {
		for _, suits := range subsets[sizeEnd[k-1]:sizeEnd[k]] {
			if set := suits << laneStart(ranks); contains(hand, set) {
				dst = append(dst, Action{KindPlay, seat, set})
			}
		}
	}
	return dst
}

// appendOpenings appends every set that contains the 3 of clubs.
func appendOpenings(dst []Action, seat cards.Seat, hand cards.Set) []Action { // H1
	for _, suits := range subsets {
		if set := suits << laneStart(threeOfClubs); contains(set, threeOfClubs) && contains(hand, set) {
			dst = append(dst, Action{KindPlay, seat, set})
		}
	}
	return dst
}
