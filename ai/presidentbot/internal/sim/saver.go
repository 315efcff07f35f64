package sim

// Saver saves its strongest cards to regain the lead, and avoids breaking sets (P30). Each case is a row of Normal's
// table in ai/README.md; the row for the exchange is normalReturn in package presidentbot.
//
// The networks were trained against it, so a change here needs new weights, and one in [Round.Normal] does not.
func (r *Round) Saver() Move {
	hand := r.Hand[r.Turn]
	switch {
	case r.House.Opens: // H1
		return r.Easy()
	case !r.IsLead():
		return r.follow(hand)
	case r.shortestOpponent() == 1:
		return leadAgainstLastCard(hand)
	}
	return lead(hand)
}

// reserve returns the cards that Saver keeps: those of the highest rank in the current order, and fours of a kind.
func reserve(hand Counts) Counts { return hand & (allOf(topRank) | hand.atLeast(maxSet).mask()) }

// lead plays all cards of the lowest unreserved rank. With only one such rank, it first leads the reserve, highest
// first; with none, lowest first.
func lead(hand Counts) Move {
	reserved := reserve(hand)
	unreserved := hand - reserved
	switch {
	case unreserved == 0:
		return wholeGroup(hand, reserved.lowest())
	case reserved != 0 && unreserved.ranks().numRanks() == 1:
		return wholeGroup(hand, reserved.highest())
	}
	return wholeGroup(hand, unreserved.lowest())
}

// leadAgainstLastCard plays the lowest rank with several cards, which a single card cannot follow, or else the highest
// rank. It uses the reserve only if it has nothing else.
func leadAgainstLastCard(hand Counts) Move {
	usable := hand - reserve(hand)
	if usable == 0 {
		usable = hand
	}
	if several := usable.atLeast(2); several != 0 {
		return wholeGroup(hand, several.lowest())
	}
	return wholeGroup(hand, usable.highest())
}

// follow plays the lowest unreserved set that does not break a larger one. Near the end of the round, it breaks the
// lowest set that can follow, and failing that plays the highest reserved one.
func (r *Round) follow(hand Counts) Move {
	size, unreserved := r.Top.N, hand-reserve(hand)
	if whole := r.playable(unreserved.exactly(size)); whole != 0 {
		return Move{whole.lowest(), size}
	}
	playable := r.playable(hand.atLeast(size))
	if playable == 0 || !r.isNearEnd(hand) {
		return passMove()
	}
	if broken := playable & unreserved.ranks(); broken != 0 {
		return Move{broken.lowest(), size}
	}
	return Move{playable.highest(), size} // only the reserve is playable
}

// isNearEnd reports whether Saver stops saving cards, because an opponent or its own seat is about to go out.
func (r *Round) isNearEnd(hand Counts) bool { return r.opponentHasFewCards() || hasFewRanks(hand) }

const (
	fewCards = 4
	fewRanks = 2
)

// opponentHasFewCards reports whether an opponent has at most fewCards cards.
func (r *Round) opponentHasFewCards() bool { return r.shortestOpponent() <= fewCards }

// hasFewRanks reports whether a hand has at most fewRanks ranks.
func hasFewRanks(hand Counts) bool { return hand.ranks().numRanks() <= fewRanks }
