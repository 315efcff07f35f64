package sim

// Normal plays like [Round.Saver] (P30), until its hand has winners and only one other rank. It then plays the winners
// first, which keeps the lead for that rank.
func (r *Round) Normal() Move {
	hand := r.Hand[r.Turn]
	winners := r.winners(hand)
	others := hand - winners
	if winners == 0 || others.ranks().numRanks() != 1 {
		return r.Saver()
	}
	if m, ok := r.playWinner(winners); ok {
		return m
	}
	m := r.Saver()
	if r.followsWithLastSafeCards(m, others) {
		return passMove()
	}
	return m
}

// winners returns the cards of a hand whose rank ends the trick (H4) or is the highest. If an equal rank may follow
// (H3), the highest is not sure to win, and counts only where it must not be played last (H5).
func (r *Round) winners(hand Counts) Counts {
	mask := r.enders()
	if !r.House.equalFollows() || r.House.Penalty {
		mask |= allOf(topRank)
	}
	return hand & mask
}

// playWinner returns a play of the lowest winners that are legal. It reports false if there is none.
func (r *Round) playWinner(winners Counts) (Move, bool) {
	if r.IsLead() {
		return r.leadWinner(winners)
	}
	playable := r.playable(winners.atLeast(r.Top.N))
	if playable == 0 {
		return Move{}, false
	}
	return Move{playable.lowest(), r.Top.N}, true
}

// leadWinner is playWinner for a lead. It avoids a revolution, which would change the highest rank.
func (r *Round) leadWinner(winners Counts) (Move, bool) {
	m := wholeGroup(winners, winners.lowest())
	if r.House.Opens && m.Rank != bottomRank { // H1
		return Move{}, false
	}
	if r.reverses(m) {
		m.N--
	}
	return m, true
}

// followsWithLastSafeCards reports whether m follows with all cards that could go out without a penalty.
func (r *Round) followsWithLastSafeCards(m Move, safe Counts) bool { // H5
	return r.House.Penalty && !r.IsLead() && m.cards() == safe
}
