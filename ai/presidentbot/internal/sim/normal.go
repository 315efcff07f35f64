package sim

// Normal plays like [Round.Saver] (P30), until it is about to go out. It then plays its winners or its reserve first,
// which keeps the lead for its last cards.
func (r *Round) Normal() Move {
	hand := r.Hand[r.Turn]
	winners := r.winners(hand)
	if others := hand - winners; winners != 0 && others.ranks().numRanks() == 1 {
		return r.playWinnersFirst(winners, others)
	}
	if r.leadsReserveFirst(hand) {
		return wholeGroup(hand, reserve(hand).highest())
	}
	return r.Saver()
}

// playWinnersFirst returns the move for a hand of winners and one other rank.
func (r *Round) playWinnersFirst(winners, others Counts) Move {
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

// leadsReserveFirst reports whether the seat leads with a reserve and one other card, which it can save for last.
func (r *Round) leadsReserveFirst(hand Counts) bool {
	if !r.IsLead() || r.House.Opens { // H1
		return false
	}
	reserved := reserve(hand)
	unreserved := hand - reserved
	if reserved == 0 || unreserved.Len() != 1 {
		return false
	}
	// A revolution would make the lowest rank the highest, which must not be played last.
	return !r.House.Penalty || unreserved.lowest() != bottomRank // H5
}
