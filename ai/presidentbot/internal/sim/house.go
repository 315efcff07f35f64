package sim

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// House contains the house rules that affect play (H1 to H5). The zero House means the official rules.
type House struct {
	Enders  cards.Ranks     // in normal order
	Equal   president.Equal // what a set of equal rank does
	Reenter bool            // a pass holds until the next set only
	Penalty bool            // the highest as the last cards takes the worst place
	Opens   bool            // the first set of the match is to be played, with the 3 of clubs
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

// houseOf returns those of any round; opens says that it is the first one and nothing has been played.
func houseOf(rules president.Rules, opens bool) House {
	h := HouseOf(rules)
	h.Opens = opens && rules.Opener == president.OpenerThree
	return h
}

// Sheet reports whether there are none.
func (h *House) Sheet() bool { return *h == House{} }

// answers keeps the ranks that answer the set on the table.
func (r *Round) answers(hand Counts) Counts {
	if r.House.Equal != president.EqualNever { // H3
		return hand.above(r.Top.Rank - 1)
	}
	return hand.above(r.Top.Rank)
}

// ends reports whether a set of a rank ends the trick.
func (r *Round) ends(rank uint8) bool { return r.House.Enders.Has(r.named(rank)) } // H4

// skips reports whether the set on the table, which may equal the one before, skips a seat.
func (r *Round) skips(equal bool) bool { // H3
	return equal && r.House.Equal == president.EqualSkips
}

// named returns a rank in the order in force as the engine names it.
func (r *Round) named(rank uint8) cards.Rank {
	if r.Reversed {
		rank = 14 - rank
	}
	return cards.Rank(rank)
}

// out returns the points of a seat that goes out with a rank, in the order in which it was played; 0 for the seat that is
// left: for the best place still free, or for the worst.
func (r *Round) out(rank uint8) uint8 { // H5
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

// settle does what house rules say after a set is played, which may equal the one before or end the trick, and returns
// whether it does end it.
func (r *Round) settle(equal, ends bool) bool {
	r.House.Opens, r.Skipped = false, 0
	if r.House.Reenter { // H2
		r.Passed = 0
	}
	left := r.Active &^ r.Passed &^ (1 << r.Owner)
	if left != 0 && !ends && r.skips(equal) {
		r.Skipped = 1 << next(left, r.Owner)
	}
	return ends
}
