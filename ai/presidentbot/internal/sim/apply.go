package sim

// Do applies a move of the acting seat. The move must be legal.
func (r *Round) Do(m Move) {
	if m.IsPass() {
		r.pass(r.Turn)
	} else {
		r.play(r.Turn, m)
	}
}

// pass takes a seat out of the current trick.
func (r *Round) pass(seat uint8) {
	r.Passed = r.Passed.with(seat) // P9
	r.advanceTurn(seat)
}

// play makes a set the one to beat (P7, P8). A revolution comes last, because the house rules judge a set by the order
// in which it was played.
func (r *Round) play(seat uint8, set Move) {
	previousTop := r.Top
	r.Hand[seat] -= set.cards()
	r.Left -= set.cards()
	r.Size[seat] -= set.N
	r.Top, r.Owner = set, seat
	if r.Size[seat] == 0 { // P17
		r.Points[seat] = r.pointsForPlace(set)
		r.Active = r.Active.Without(seat)
		if r.Over() {
			r.endRound()
			return
		}
	}
	if !r.House.Official() {
		r.House.Opens = false // H1
		r.clearSkipAndPasses()
		if r.endsTrick(set) {
			r.Passed = r.Active // nobody is eligible to follow
		}
		r.applySkip(previousTop)
	}
	if r.reverses(set) {
		r.flip()
	}
	r.advanceTurn(seat)
}

// reverses reports whether a set reverses the order.
func (r *Round) reverses(set Move) bool { return set.N == maxSet && r.Revolution } // P13

// flip reverses the order.
func (r *Round) flip() {
	for seat := range r.Players {
		r.Hand[seat] = r.Hand[seat].Flip()
	}
	r.Left, r.Top = r.Left.Flip(), r.Top.Flip()
	r.Reversed = !r.Reversed
}

// eligible returns the seats that may still follow the last set: those that hold cards, did not play that set, and have
// neither passed nor been skipped.
func (r *Round) eligible() Seats { // P8, P9, H3
	return r.Active.Except(r.Passed).Except(r.Skipped).Without(r.Owner)
}

// advanceTurn advances the turn after a seat has played or passed. If no seat is eligible to follow the last set, it ends
// the trick and starts the next one.
func (r *Round) advanceTurn(seat uint8) {
	switch eligible := r.eligible(); {
	case eligible != 0: // P8, P9, P12
		r.Turn = eligible.next(seat)
	case r.Active.Has(r.Owner): // P10
		r.beginTrick(r.Owner)
	default: // P11
		r.beginTrick(r.Active.next(r.Owner))
	}
}

// beginTrick starts a trick, in which the leader may play any set.
func (r *Round) beginTrick(leader uint8) { // P7, P9, P10
	r.Top, r.Owner = Move{}, 0
	r.Passed, r.Skipped = 0, 0
	r.Turn = leader
}

// pointsForPlace returns the points of an active seat that goes out with a set: those of the best free place, unless a
// penalty applies.
func (r *Round) pointsForPlace(set Move) uint8 { // P17, P20
	if r.House.Penalty {
		return r.pointsWithPenalty(set)
	}
	return uint8(r.Active.Len())
}

// endRound gives the seat that still holds cards the only free place: the last, unless a seat was penalized under H5.
func (r *Round) endRound() { // P18
	r.Points[r.Active.first()] = r.pointsForPlace(Move{}) // no set, so no penalty
}
