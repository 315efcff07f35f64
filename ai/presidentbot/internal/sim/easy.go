package sim

// Easy plays the lowest legal set, and all cards of the lowest rank to lead (P29).
func (r *Round) Easy() Move {
	hand := r.Hand[r.Turn]
	if r.IsLead() {
		return wholeGroup(hand, hand.lowest())
	}
	if ranks := r.playable(hand.atLeast(r.Top.N)); ranks != 0 {
		return Move{ranks.lowest(), r.Top.N}
	}
	return passMove()
}
