package sim

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// House contains the house rules that affect play (H1 to H5). The zero House means the official rules.
type House struct {
	Enders  cards.Ranks     // in normal order
	Equal   president.Equal // the effect of a set of equal rank
	Reenter bool            // a pass lasts only until the next set
	Penalty bool            // going out on the highest or a trick-ending rank takes the worst free place
	Opens   bool            // the next set opens the match and must contain the 3 of clubs
}

// HouseOf returns the house rules of a later round.
func HouseOf(rules president.Rules) House {
	return House{
		Enders:  rules.Enders,
		Equal:   rules.Equal,
		Reenter: rules.Reenter,
		Penalty: rules.Penalty,
	}
}

// houseOf returns the house rules of any round. opens is true before the first play of the match.
func houseOf(rules president.Rules, opens bool) House {
	h := HouseOf(rules)
	h.Opens = opens && rules.Opener == president.OpenerThree
	return h
}

// Official reports whether the official rules apply unchanged.
func (h *House) Official() bool { return *h == House{} }

// playable returns the ranks of hand that are high enough to follow the set to beat.
func (r *Round) playable(hand Counts) Counts {
	if r.House.Equal != president.EqualNever { // H3
		return hand.above(r.Top.Rank - 1)
	}
	return hand.above(r.Top.Rank)
}

// ends reports whether a set of a rank ends the trick.
func (r *Round) ends(rank uint8) bool { return r.House.Enders.Has(r.engineRank(rank)) } // H4

// skips reports whether the set just played skips a seat. equal is true if it has the rank of the previous set.
func (r *Round) skips(equal bool) bool { // H3
	return equal && r.House.Equal == president.EqualSkips
}

// engineRank converts a rank in the current order to the engine's rank.
func (r *Round) engineRank(rank uint8) cards.Rank {
	if r.Reversed {
		rank = 14 - rank
	}
	return cards.Rank(rank)
}

// pointsForOut returns the points for going out on rank: those of the best free place, or of the worst if the rank is
// penalized. The rank is numbered in the rank order before the play, and is 0 for the last remaining seat.
func (r *Round) pointsForOut(rank uint8) uint8 { // H5
	free := uint8(1)<<r.Players - 1
	for _, points := range r.Points[:r.Players] {
		if points != 0 {
			free &^= 1 << (points - 1)
		}
	}
	if rank == 13 || r.ends(rank) {
		return 1 + uint8(bits.TrailingZeros8(free))
	}
	return uint8(bits.Len8(free))
}

// afterPlay applies the house rules after a play, and reports whether the trick ends. equal is true if the set has the
// rank of the previous one, and ends if its rank ends the trick.
func (r *Round) afterPlay(equal, ends bool) bool {
	r.House.Opens, r.Skipped = false, 0
	if r.House.Reenter { // H2
		r.Passed = 0
	}
	eligible := r.Active &^ r.Passed &^ (1 << r.Owner)
	if eligible != 0 && !ends && r.skips(equal) {
		r.Skipped = 1 << next(eligible, r.Owner)
	}
	return ends
}
