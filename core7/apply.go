package core7

import "github.com/cardverse/rules/cards"

// Apply applies an action and returns the new state and the resulting events, in order. If the action is illegal, it
// returns s unchanged, no events and an *[IllegalError]. It never panics.
//
// Apply allocates once, for the events. [State.AppendApply] reuses a slice, and [State.Next] omits them.
func (s State) Apply(a Action) (State, []Event, error) {
	next, reason := s.step(a)
	if reason != 0 {
		return s, nil, &IllegalError{a, reason, s.Pending()}
	}
	return next, s.appendEvents(make([]Event, 0, s.numEvents(next)), a, next), nil
}

// AppendApply is Apply with the events appended to dst, which it returns unchanged on error. For a legal action it does
// not allocate if dst has enough capacity, so a loop can reuse one slice.
func (s State) AppendApply(dst []Event, a Action) (State, []Event, error) {
	next, reason := s.step(a)
	if reason != 0 {
		return s, dst, &IllegalError{a, reason, s.Pending()}
	}
	return next, s.appendEvents(dst, a, next), nil
}

// Next is Apply without events. The error is the bare [Reason]. It does not allocate.
func (s State) Next(a Action) (State, error) {
	next, reason := s.step(a)
	return next, reason.err()
}

// step returns the state after a legal action. For an illegal one it returns s and the reason.
func (s State) step(a Action) (State, Reason) {
	if reason := s.check(a); reason != 0 {
		return s, reason
	}
	switch a.kind {
	case KindChoose: // C3
		s.holding = s.holding.withHand(a.seat, a.hand)
		if s.holding.hand(other(a.seat)) != (Hand{}) {
			s.phase = Locking
		}
		return s, 0
	case KindLock: // C4
		s.holding = s.holding.withLock(a.seat, a.color)
		if s.holding.lock(other(a.seat)) != 0 {
			return s.reveal(), 0
		}
		return s, 0
	}
	// C8
	s.holding = s.holding.without(a.seat, a.color)
	s.pile = s.pile.withDiscard(a.color)
	return s.endRound(), 0
}

// reveal turns both locked cards face up simultaneously (C4), moves them to the pile (C6) and scores the round. It then
// ends the match, ends the round or waits for the loser's discard.
func (s State) reveal() State {
	played := [NumSeats]Color{s.holding.lock(0), s.holding.lock(1)}
	s.holding = s.holding.unlocked().without(0, played[0]).without(1, played[1]) // C7, C8, C9
	s.pile = s.pile.with(played[0], played[1])

	winner := s.rules.winner(played)
	if winner == cards.Nobody { // C9: nobody discards
		return s.endRound()
	}
	s.wins = s.wins.plus(winner) // C7
	switch {
	case s.wins.of(winner) == winsNeeded: // C10: the match ends immediately, without a discard
		s.phase = Over
	case s.holding.hand(other(winner)) == (Hand{}): // C8: nothing to discard
		return s.endRound()
	default: // C8
		s.phase = Discarding
	}
	return s
}

// endRound completes a round. It ends the match if a hand is empty, and otherwise starts the next round.
func (s State) endRound() State {
	s.phase = Locking
	if s.holding.hand(0) == (Hand{}) || s.holding.hand(1) == (Hand{}) { // C11, C12
		s.phase = Over
	}
	return s
}
