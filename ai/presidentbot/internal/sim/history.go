package sim

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// History contains the opponents' moves in the current round, from which Expert infers their hands. The zero History
// has no moves.
type History struct {
	moves    [president.MaxPlayers][]observedMove // by seat, the latest first
	reversed bool                                 // the rank order is now reversed
	cache    []partialLikelihood                  // see lookup
}

// observedMove is a move and the position in which it was made.
type observedMove struct {
	round Round  // the public state before the move, without hands
	later Counts // the cards that the seat has played from this move on, in the rank order of round
	move  Move
}

// NewHistory builds the history of a view's round. It reports false if past is incomplete or contradicts the view.
func NewHistory(v president.View, past []president.Observation) (h History, ok bool) {
	now := FromView(v)
	all, ok := replay(v, now, currentRound(past))
	if !ok {
		return History{}, false
	}
	h.reversed = now.Reversed
	opponents := now.Active.Without(uint8(v.Seat()))
	var played [president.MaxPlayers]Counts // since the move in question, in normal order
	for _, observed := range slices.Backward(all) {
		r := &observed.round
		played[r.Turn] += cardsOf(uint8(r.engineRank(observed.move.Rank)), observed.move.N)
		observed.later = r.inCurrentOrder(played[r.Turn])
		if opponents.Has(r.Turn) {
			h.moves[r.Turn] = append(h.moves[r.Turn], observed)
		}
	}
	return h, true
}

// currentRound returns the observations from the last beginning of a round on, or nil if there is none.
func currentRound(past []president.Observation) []president.Observation {
	for i := len(past) - 1; i >= 0; i-- {
		if past[i].Kind == president.Began {
			return past[i:]
		}
	}
	return nil
}

// replay returns the moves among the observations of a round. It reports false unless they lead to the view's position,
// which is now.
func replay(v president.View, now Round, observations []president.Observation) (all []observedMove, ok bool) {
	if len(observations) == 0 {
		return nil, false
	}
	began, r := observations[0], beforeFirstPlay(v.Rules(), v.Round())
	r.Turn, r.Roles = uint8(began.Seat), now.Roles
	if began.Number != v.Round() || r.Turn >= r.Players {
		return nil, false
	}
	for _, o := range observations {
		if o.Kind != president.Played && o.Kind != president.Passed {
			continue
		}
		m := r.MoveOf(o.Cards)
		if !r.isPlausible(o.Seat, m) {
			return nil, false
		}
		all = append(all, observedMove{round: r, move: m})
		r.Do(m)
		clear(r.Hand[:]) // Do has subtracted the set from a hand that is unknown
	}
	clear(now.Hand[:])
	return all, r == now
}

// isPlausible reports whether a seat can make a move, judging only by the turn and the size of its hand.
func (r *Round) isPlausible(seat cards.Seat, m Move) bool {
	if r.Over() || seat != cards.Seat(r.Turn) {
		return false
	}
	if m.IsPass() {
		return !r.IsLead()
	}
	return m.N <= r.Size[r.Turn]
}
