package core7

import "github.com/cardverse/rules/cards"

// Validate returns nil exactly when the state is reachable. It returns [ErrInvalid] for the zero State, a [Reason] for
// invalid rules, or an *[InvalidError] for the first violated invariant:
//
//   - C3: each seat's held, played and discarded cards total seven, unless it has yet to choose
//   - C4: a lock exists only in the Locking phase, for at most one seat, which holds that card
//   - C6: the pile lists exactly the revealed rounds
//   - C7: Round Wins are the rounds won
//   - C8, C9: losers with cards discarded one card that they held, before the next round; nobody else did
//   - C10 to C16: the match is over exactly when one of these clauses applies, and nothing was played after that
//   - the phase matches the position (reported as C3, C4, C8 or the deciding clause)
func (s State) Validate() error {
	if s == (State{}) {
		return ErrInvalid
	}
	if err := s.Rules().Validate(); err != nil {
		return err
	}
	for seat := range cards.Seat(NumSeats) {
		hand, lock := s.holding.hand(seat), s.holding.lock(seat)
		switch {
		case hand.Len() > HandSize:
			return &InvalidError{C3, "a hand has more than seven cards"}
		case lock != 0 && (s.phase != Locking || !hand.Has(lock) || s.holding.lock(other(seat)) != 0):
			return &InvalidError{C4, "a locked card is impossible in this position"}
		}
	}
	for i := range min(s.pile.count(), HandSize) {
		switch played, discarded := s.pile.round(i); {
		case !played[0].Valid() || !played[1].Valid():
			return &InvalidError{C6, "a round does not have two valid colors"}
		case discarded > Gray:
			return &InvalidError{C8, "a discard has an unknown color"}
		}
	}
	rebuilt, _, reason := rebuild(s.rules, s.holding, s.pile)
	switch {
	case reason != 0:
		return &InvalidError{reason.Clause(), reason.message()}
	case rebuilt.pile != s.pile:
		return &InvalidError{C6, "the pile does not match the rounds played"}
	case rebuilt.holding != s.holding:
		return &InvalidError{C4, "the hands and locks do not match the rounds played"}
	case rebuilt.wins != s.wins:
		return &InvalidError{C7, "Round Wins do not match the rounds played"}
	case rebuilt.phase != s.phase:
		return &InvalidError{rebuilt.phaseClause(), "the phase does not match the position"}
	}
	return nil
}

// phaseClause returns the clause that governs the current phase or, if the match is over, the one that decided it.
func (s State) phaseClause() Clause {
	switch s.phase {
	case Choosing:
		return C3
	case Locking:
		return C4
	case Discarding:
		return C8
	}
	result, _ := s.Result()
	return result.By
}

// rebuild replays the match that led to these hands, locks and rounds. If there is none, it returns the reason and the
// index of the offending round: -1 for the hands, or the number of rounds for the locks. The colors played must be
// valid.
func rebuild(r packedRules, h holding, p pile) (s State, at int, reason Reason) {
	s = State{board: board{rules: r, phase: Choosing}}
	rounds := min(p.count(), HandSize)
	var spent [NumSeats]Hand // at most two cards per round, so no count overflows
	for i := range rounds {
		played, discarded := p.round(i)
		spent[0].n += oneOf[played[0]&7]
		spent[1].n += oneOf[played[1]&7]
		if loser := r.loser(played); loser != cards.Nobody {
			spent[loser&1].n += oneOf[discarded&7]
		}
	}
	for seat := range cards.Seat(NumSeats) {
		if h.hand(seat).Len()+spent[seat].Len() > HandSize {
			return s, -1, ErrHandSize
		}
		chosen := Hand{h.hand(seat).n + spent[seat].n}
		if chosen != (Hand{}) {
			s, reason = s.step(Choose(seat, chosen))
			if reason != 0 {
				return s, -1, reason
			}
		}
	}
	for i := range rounds {
		played, discarded := p.round(i)
		if s.phase != Locking { // only the phase can be wrong: the chosen hands include every card played
			return s, i, s.check(Lock(0, played[0]))
		}
		s.holding = s.holding.withLock(0, played[0]).withLock(1, played[1])
		s = s.reveal()
		if discarded != 0 {
			seat := r.loser(played)
			if seat == cards.Nobody {
				seat = 0 // any player, so that step rejects the discard after a tie, and not the seat
			}
			s, reason = s.step(Discard(seat, discarded))
			if reason != 0 {
				return s, i, reason
			}
		}
	}
	for seat := range cards.Seat(NumSeats) {
		if lock := h.lock(seat); lock != 0 {
			s, reason = s.step(Lock(seat, lock))
			if reason != 0 {
				return s, rounds, reason
			}
		}
	}
	return s, 0, 0
}
