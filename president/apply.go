package president

import "github.com/cardverse/rules/cards"

// Apply applies an action and returns the new state and the resulting events, in order. If the action is illegal, it
// returns s unchanged, no events and an *[IllegalError]. It never panics.
//
// Apply allocates once, for the events. [State.AppendApply] reuses a slice, and [State.Next] omits them.
func (s State) Apply(a Action) (State, []Event, error) {
	next := s
	effects, reason := next.step(a)
	if reason != 0 {
		return s, nil, &IllegalError{a, reason, s.Pending()}
	}
	var buf [maxEvents]Event
	buffered := s.appendEvents(buf[:0], a, effects, &next)
	events := make([]Event, len(buffered)) // faster than slices.Clone, which goes through append
	copy(events, buffered)
	return next, events, nil
}

// AppendApply is Apply with the events appended to dst, which it returns unchanged on error. For a legal action it does
// not allocate if dst has enough capacity, so a loop can reuse one slice.
func (s State) AppendApply(dst []Event, a Action) (State, []Event, error) {
	next := s
	effects, reason := next.step(a)
	if reason != 0 {
		return s, dst, &IllegalError{a, reason, s.Pending()}
	}
	return next, s.appendEvents(dst, a, effects, &next), nil
}

// Next is Apply without events. The error is the bare [Reason]. It does not allocate.
func (s State) Next(a Action) (State, error) {
	_, reason := s.step(a)
	return s, reason.err()
}

// Finish ends the match between rounds, as if the round just played were the last, and returns the Ended event. At any
// other time it changes nothing. To record an early end, pass [cards.EndedEarly] to Host.Terminate, which calls Finish.
func (s State) Finish() (State, []Event) {
	if s.phase != Dealing || s.dealt != 0 || s.round == 0 {
		return s, nil
	}
	s.phase, s.rounds = Over, s.round // P21
	return s, []Event{s.endedEvent()}
}

// actionEffects records the effects of an action that the resulting state does not show. Events are built from it.
type actionEffects struct {
	revolution bool       // the order was reversed, even if the end of the round then reset it
	trickEnded bool       // a trick ended
	skipped    seatBits   // the skipped seat, even if the skip ended the trick
	winner     cards.Seat // the winner of that trick
}

// step applies a legal action in place. For an illegal one it returns the reason and leaves s unchanged.
func (s *State) step(a Action) (effects actionEffects, reason Reason) {
	// This branch is the only place that plays or passes. Any other play or pass is out of turn or in another phase, so
	// check rejects it.
	if s.phase == Playing && s.turn == a.seat {
		switch a.kind {
		case KindPlay:
			hand := s.locations.hand(a.seat)
			if reason := s.checkPlay(a.cards, hand); reason != 0 {
				return effects, reason
			}
			return s.play(a.seat, a.cards, a.cards == hand), 0
		case KindPass:
			if reason := s.checkPass(a.cards); reason != 0 {
				return effects, reason
			}
			return s.pass(a.seat), 0
		}
	}
	if reason := s.check(a); reason != 0 {
		return effects, reason
	}
	switch a.kind {
	case KindDeal:
		s.deal(a.seat, a.cards)
	case KindReturn:
		s.giveBack(a.seat, a.cards)
	}
	return effects, 0
}

// pass takes a seat out of the current trick.
func (s *State) pass(seat cards.Seat) (effects actionEffects) {
	s.passed = s.passed.with(seat) // P9
	effects.winner, effects.trickEnded = s.advanceTurn(seat)
	return effects
}

// play makes a set the one to beat (P7, P8). goesOut is set if the set empties the seat's hand.
func (s *State) play(seat cards.Seat, set cards.Set, goesOut bool) (effects actionEffects) {
	previousTop, wasReversed := s.top, s.reversed
	s.locations.played |= set
	s.top, s.owner = set, seat
	effects.revolution = s.reverses(set)
	if effects.revolution {
		s.reversed = !s.reversed
	}
	s.beats = s.higher()
	if goesOut { // P17
		s.places = s.places.with(seat, s.place(set, wasReversed))
		s.active = s.active.without(seat)
		if s.active.atMostOne() { // P18
			s.endRound()
			return effects
		}
	}
	if s.house != 0 {
		s.beats = s.playable(s.locations.played)
		s.clearSkipAndPasses()
		if s.endsTrick(set) {
			s.passed = s.active // nobody is eligible to follow
		}
		effects.skipped = s.applySkip(previousTop)
	}
	effects.winner, effects.trickEnded = s.advanceTurn(seat)
	return effects
}

// clearSkipAndPasses clears the skip (H3) and, with re-entry, all passes (H2). It runs whenever a set is played.
func (s *State) clearSkipAndPasses() { // H2, H3
	s.skipped = 0
	if s.house.has(houseReenter) {
		s.passed = 0
	}
}

// playable returns the cards of all playable ranks, given the cards played in this round: the higher ranks, plus the equal
// one under H3. When the 3 of clubs must open the match, it returns only that card.
func (s *State) playable(played cards.Set) cards.Set { // H1, H3
	switch {
	case s.mustOpenWithThree(s.phase, played):
		return threeOfClubs
	case s.top != 0 && s.house.has(houseEqual):
		return s.higher() | laneOf(s.top)
	}
	return s.higher()
}

// higher returns the cards of all ranks that beat the last set in the current order. On a lead that is the deck.
func (p *progress) higher() cards.Set { // P6, P7, P8, P13
	switch {
	case p.top == 0:
		return cards.Deck
	case p.reversed:
		return ranksBelow(p.top)
	}
	return ranksAbove(p.top)
}

// reverses reports whether a set reverses the order, which it does immediately, whether it leads or follows.
func (b *board) reverses(set cards.Set) bool { // P13, P14, P16
	return sizeOf(set) == 4 && b.revolution
}

// eligible returns the seats that may still follow the last set: those that hold cards, did not play that set, and have
// neither passed nor been skipped.
func (t *trickSeats) eligible() seatBits { // P8, P9, H3
	return t.active.except(t.passed).except(t.skipped).without(t.owner)
}

// advanceTurn advances the turn after a seat has played or passed. If no seat is eligible to follow the last set, it ends the
// trick, starts the next one and returns the winner.
func (s *State) advanceTurn(seat cards.Seat) (winner cards.Seat, won bool) {
	if eligible := s.eligible(); eligible != 0 { // P8, P9, P12
		s.turn = eligible.next(seat)
		return 0, false
	}
	winner = s.owner // P10
	leader := winner
	if !s.active.has(winner) {
		leader = s.active.next(winner) // P11
	}
	s.beginTrick(leader)
	return winner, true
}

// beginTrick starts a trick, in which the leader may play any set.
func (p *progress) beginTrick(leader cards.Seat) { // P7, P9, P10
	p.trick = trick{beats: cards.Deck}
	p.trickSeats = trickSeats{active: p.active}
	p.turn = leader
}

// endRound gives the seat that still holds cards the only free place (last, unless a seat was penalized under H5) and
// adds the round's points (P18, P20). Then the next deal is due, or the match is over (P21).
func (s *State) endRound() {
	n := int(s.players)
	s.places = s.places.with(s.active.only(), s.place(0, false)) // no set, so no penalty
	for seat := range cards.Seat(n) {
		s.points[seat] += uint16(PointsOf(s.places.Of(seat), n)) // P20
	}
	s.trick, s.trickSeats = trick{}, trickSeats{}
	s.turnState = turnState{phase: Dealing} // P15: the order is normal again
	if s.round == s.rounds {
		s.phase = Over // P21
	}
}

// deal gives a seat its hand (P3). The first hand of a round clears the previous round; the last one starts the exchange
// or the first trick.
func (s *State) deal(to cards.Seat, hand cards.Set) {
	if s.dealt == 0 {
		s.round++
		s.locations, s.exchange = locations{}, exchange{}
		s.previous, s.places = s.places, Places{}
	}
	s.locations.move(hand, to)
	s.dealt++
	if s.dealt < s.players {
		return
	}
	s.dealt = 0
	if s.round == 1 {
		s.beginRound(s.opener())
		return
	}
	if s.house.has(houseExchangeNone) { // H6
		s.beginRound(s.firstLeader())
		return
	}
	s.phase = Returning
	for _, p := range s.pairs() { // P22
		if p.giver != cards.Nobody {
			set := best(s.locations.hand(p.giver), p.size)
			storeCards(&s.exchange.gifts, p, set)
			s.locations.move(set, p.taker)
			s.owes = s.owes.with(p.taker)
		}
	}
}

// giveBack returns cards to the seat that gave its best ones (P24), as many as it gave (P25). The last return starts
// the first trick.
func (s *State) giveBack(seat cards.Seat, set cards.Set) {
	for _, p := range s.pairs() {
		if p.taker == seat {
			storeCards(&s.exchange.returns, p, set)
			s.locations.move(set, p.giver)
		}
	}
	s.owes = s.owes.without(seat)
	if s.owes == 0 {
		s.beginRound(s.firstLeader())
	}
}

// opener returns the seat that leads the first trick of the match.
func (s *State) opener() cards.Seat { // P4, H1
	for seat := range cards.Seat(s.players) {
		if s.house.has(houseOpener) && contains(s.locations.hand(seat), threeOfClubs) {
			return seat
		}
	}
	return 0
}

// firstLeader returns the seat that leads the first trick of a later round.
func (b *board) firstLeader() cards.Seat { // P5
	switch b.leader {
	case LeaderPresident:
		return b.previous.At(1)
	case LeaderSeat0:
		return 0
	}
	return b.previous.At(int(b.players))
}

// beginRound starts the first trick of a round. The order is normal (P6), because endRound resets it.
func (s *State) beginRound(leader cards.Seat) {
	s.phase, s.active = Playing, allSeats(s.players)
	s.beginTrick(leader)
	s.beats = s.playable(0)
}
