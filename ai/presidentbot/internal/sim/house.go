package sim

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// House contains the house rules that affect play (H1 to H5). The zero House means the official rules.
type House struct {
	Enders  cards.Ranks     // the ranks that end the trick, in normal order
	Equal   president.Equal // the effect of a set of equal rank
	Reenter bool            // a pass lasts only until the next set
	Penalty bool            // going out on the highest or a trick-ending rank takes the worst free place
	Opens   bool            // the next set opens the match and must contain the 3 of clubs
}

// houseOf returns the house rules of a position. opens is true before the first play of the match.
func houseOf(rules president.Rules, opens bool) House {
	return House{
		Enders:  rules.Enders,
		Equal:   rules.Equal,
		Reenter: rules.Reenter,
		Penalty: rules.Penalty,
		Opens:   opens && rules.Opener == president.OpenerThree,
	}
}

// Official reports whether the official rules apply unchanged.
func (h *House) Official() bool { return *h == House{} }

// equalFollows reports whether a set may follow one of the same rank.
func (h *House) equalFollows() bool { return h.Equal != president.EqualNever } // H3

// following keeps the ranks that are high enough to follow a set of the given rank.
func (h *House) following(c Counts, rank uint8) Counts { // P8, H3
	if h.equalFollows() {
		rank--
	}
	return c.above(rank)
}

// clearSkipAndPasses clears the skip (H3) and, with re-entry, all passes (H2). It runs whenever a set is played.
func (r *Round) clearSkipAndPasses() { // H2, H3
	r.Skipped = 0
	if r.House.Reenter {
		r.Passed = 0
	}
}

// enders returns the mask of the ranks that end the trick.
func (r *Round) enders() (mask Counts) { // H4
	if r.House.Enders == 0 { // the common case, on the path of Expert's rollouts
		return 0
	}
	for rank := range r.House.Enders.All() {
		mask |= allOf(uint8(rank))
	}
	return r.inCurrentOrder(mask)
}

// endsTrick reports whether a set ends the trick at once.
func (r *Round) endsTrick(set Move) bool { return r.House.Enders.Has(r.engineRank(set.Rank)) } // H4

// causesSkip reports whether the last set skips a seat. previousTop is the set before it.
func (r *Round) causesSkip(previousTop Move) bool { // H3
	return r.House.Equal == president.EqualSkips && r.Top == previousTop
}

// applySkip marks the next eligible seat if the last set skips it.
func (r *Round) applySkip(previousTop Move) { // H3
	eligible := r.eligible()
	if eligible != 0 && r.causesSkip(previousTop) {
		r.Skipped = only(eligible.next(r.Owner))
	}
}

// pointsWithPenalty returns the points of the worst free place if a set has the highest rank or a rank that ends
// tricks. Otherwise it returns those of the best free place.
func (r *Round) pointsWithPenalty(set Move) uint8 { // H5
	best, worst := r.Stakes()
	if set.Rank == topRank || r.endsTrick(set) {
		return worst
	}
	return best
}

// Stakes returns the points of the best and the worst place still free. A penalty (H5) fills places from the end.
func (r *Round) Stakes() (best, worst uint8) {
	best, worst = r.Players, 1
	for slices.Contains(r.Points[:], best) {
		best--
	}
	for slices.Contains(r.Points[:], worst) {
		worst++
	}
	return best, worst
}
