package sim

// The rules in this file override the network, because they know the outcome of a move.

// Certain is the score of going out. It exceeds all scores of a network.
const Certain = 1_000_000

// The scores of the moves that lead to a penalty (H5). Going out with one is the worse, because until then another seat
// can still take the last place with a penalty of its own.
const (
	onlyPenaltyCardsScore = -Certain / 4
	penaltyScore          = -Certain / 2
)

// goingOutScore returns the score of the move that plays the whole hand.
func (enc *Encoder) goingOutScore() int {
	if enc.house.Penalty && enc.safeCards(enc.hand) == 0 { // H5
		return penaltyScore
	}
	return Certain
}

// isSureToGoOut reports whether a seat that has won the trick goes out without losing the lead. That is so if all its
// ranks but one are unbeatable, because it plays that one last.
func (enc *Encoder) isSureToGoOut(after outlook) bool {
	if after.groups.beatable > 1 || enc.canReverse(after.hand) { // a revolution would change what is unbeatable
		return false
	}
	return !enc.house.Penalty || enc.canEndSafely(after.hand)
}

// sureWinScore returns the score of a move after which the seat is sure to go out. It prefers the faster win.
func sureWinScore(rest Counts) int { return Certain - rest.Len() }

// canEndSafely reports whether a hand with at most one beatable rank can end on a rank without a penalty (H5).
func (enc *Encoder) canEndSafely(hand Counts) bool {
	// An equal set can follow even the top rank (H3), which would then have to be last. The Baseline does not know that.
	if n := hand.Of(topRank); enc.full && n > 0 && enc.groupBeaters(topRank, n) > 0 {
		return false
	}
	return enc.safeCards(hand) != 0
}

// leavesOnlyPenaltyCards reports whether a move plays the last safe cards of the hand. rest is the hand after the move.
func (enc *Encoder) leavesOnlyPenaltyCards(rest Counts) bool { // H5
	return enc.safeCards(rest) == 0 && enc.safeCards(enc.hand) != 0
}

// safeCards returns the cards of a hand that are not penalized as a last play.
func (enc *Encoder) safeCards(hand Counts) Counts { return hand &^ (enc.enders | allOf(topRank)) } // H5
