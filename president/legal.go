package president

import (
	"iter"

	"github.com/cardverse/rules/cards"
)

// Check returns nil exactly when Apply would accept the action, else the bare [Reason]. If several reasons apply, it is
// the one declared first. It does not allocate.
func (s State) Check(a Action) error { return s.check(a).err() }

// check returns the reason that an action is illegal, or 0 if it is legal. The check methods below use the same
// convention. For a player's action, check reads no other player's hand.
func (s *State) check(a Action) Reason {
	switch {
	case !s.phase.valid():
		return ErrInvalid
	case s.phase == Over: // P21
		return ErrOver
	case !s.isPlayer(a.seat): // P1
		return ErrSeat
	}
	switch a.kind {
	case KindDeal:
		return s.checkDeal(a.seat, a.cards)
	case KindReturn:
		return s.checkReturn(a.seat, a.cards)
	case KindPlay, KindPass:
		if reason := s.checkTurn(a.seat); reason != 0 {
			return reason
		}
		if a.kind == KindPass {
			return s.checkPass(a.cards)
		}
		return s.checkPlay(a.cards, s.locations.hand(a.seat))
	}
	return ErrKind
}

// checkDeal checks the deal of one hand (P3).
func (s *State) checkDeal(to cards.Seat, hand cards.Set) Reason {
	switch {
	case s.phase != Dealing:
		return ErrNoDeal
	case to != cards.Seat(s.dealt):
		return ErrDealOrder
	case !hand.Valid(): // P2
		return ErrNotCards
	case hand.Len() != s.Rules().HandSize(to):
		return ErrDealSize
	case s.dealt > 0 && !contains(s.locations.undealt(), hand):
		return ErrDealt
	}
	return 0
}

// checkReturn checks a return of cards in the exchange.
func (s *State) checkReturn(seat cards.Seat, set cards.Set) Reason { // P24
	switch {
	case s.phase == Dealing:
		return ErrDealing
	case s.phase == Playing:
		return ErrNoReturn
	case !s.owes.has(seat):
		if p, ok := s.pairOf(seat); ok && p.taker == seat {
			return ErrReturned
		}
		return ErrNotReturner
	case !set.Valid():
		return ErrNotCards
	case set.Len() != s.returnSize(seat) && !s.house.has(houseExchangeOne):
		return ErrReturnSize
	case !contains(s.locations.hand(seat), set):
		return ErrNotHeld
	case set.Len() != s.returnSize(seat): // H6
		return ErrReturnOne
	}
	return 0
}

// checkTurn checks that a seat may play or pass now.
func (s *State) checkTurn(seat cards.Seat) Reason {
	switch {
	case s.phase == Playing && s.turn == seat:
		return 0
	case s.phase == Dealing: // P3
		return ErrDealing
	case s.phase == Returning: // P24
		return ErrReturning
	case !s.active.has(seat): // P17
		return ErrOut
	case s.passed.has(seat) && !s.house.has(houseReenter): // P9, H2
		return ErrPassed
	}
	return ErrTurn // P8
}

// checkPass checks a pass by the seat whose turn it is.
func (p *progress) checkPass(set cards.Set) Reason {
	switch {
	case set != 0:
		return ErrNotCards
	case p.top == 0: // P7
		return ErrLeadPass
	}
	return 0
}

// checkPlay checks a play from hand by the seat whose turn it is.
func (p *progress) checkPlay(set, hand cards.Set) Reason {
	rank := laneOf(set)
	switch {
	case !set.Valid():
		return ErrNotCards
	case set == 0: // P7
		return ErrNoCards
	case !contains(rank, set): // P7, P8, P16
		return ErrMixed
	case p.top != 0 && set.Len() != p.top.Len(): // P8
		return ErrCount
	case !contains(hand, set):
		return ErrNotHeld
	case overlaps(set, p.beats): // P6, P7, P8, P13, H1, H3
		return 0
	case p.top == 0: // H1
		return ErrOpening
	case overlaps(rank, p.top): // P8
		return ErrEqual
	}
	return ErrTooLow
}

// Legal yields every legal action of a seat, in the order of [State.AppendLegal].
func (s State) Legal(seat cards.Seat) iter.Seq[Action] {
	return func(yield func(Action) bool) {
		var buf [maxLegal]Action
		for _, a := range s.AppendLegal(buf[:0], seat) {
			if !yield(a) {
				return
			}
		}
	}
}

// AppendLegal appends a seat's legal actions to dst. Sets are ordered by size, then by rank from 3 to 2, then by suits
// (pairs cd ch dh cs ds hs, triples cdh cds chs dhs); a pass comes last. Returns are ordered lowest cards first. There
// are at most 200 actions. It does not allocate if dst has capacity.
//
// It appends nothing for a seat that may not act, or for the chance seat, which has too many possible deals to list.
// Use [State.Shuffled] to deal.
func (s State) AppendLegal(dst []Action, seat cards.Seat) []Action {
	if s.phase != Playing || s.turn != seat {
		return s.appendReturns(dst, seat, false)
	}
	hand := s.locations.hand(seat)
	if s.top == 0 { // P7
		if s.beats == threeOfClubs { // H1
			return appendOpenings(dst, seat, hand)
		}
		dst = allocateIfNoCapacity(dst, 2*sizeOf(hand))
		for k := range 4 {
			dst = appendSets(dst, seat, hand, k+1)
		}
		return dst
	}
	hand &= s.beats // P8
	dst = allocateIfNoCapacity(dst, sizeOf(hand)+1)
	return append(appendSets(dst, seat, hand, sizeOf(s.top)), Action{KindPass, seat, 0})
}

// allocateIfNoCapacity returns dst, or a new slice for an estimated number of actions if dst has no capacity. That saves
// growing a nil slice several times. Any other slice is kept, because the estimate may exceed the number of actions.
func allocateIfNoCapacity(dst []Action, estimate int) []Action {
	if cap(dst) == 0 {
		return make([]Action, 0, estimate)
	}
	return dst
}

// AppendDistinct is like AppendLegal, but among actions that differ only in suits (P2) it keeps the one with the lowest
// suits. This leaves one play per rank and size, one return per choice of ranks, and the pass. It does not allocate if
// dst has capacity.
func (s State) AppendDistinct(dst []Action, seat cards.Seat) []Action {
	if s.phase != Playing || s.turn != seat {
		return s.appendReturns(dst, seat, true)
	}
	hand := s.locations.hand(seat)
	if s.top == 0 { // P7
		if s.beats == threeOfClubs { // H1
			hand &= laneOf(threeOfClubs)
		}
		return appendLeads(dst, seat, hand)
	}
	return appendFollows(dst, seat, hand&s.beats, sizeOf(s.top)) // P8
}

// maxLegal is an upper bound on the number of legal actions. The maximum is 190: returning two of 20 cards.
const maxLegal = 200

// appendReturns appends a seat's legal returns of one or two cards. If distinct is set, it keeps only those with the
// lowest suits.
func (s State) appendReturns(dst []Action, seat cards.Seat, distinct bool) []Action { // P24
	if !s.isPlayer(seat) || !s.owes.has(seat) {
		return dst
	}
	hand := s.locations.hand(seat)
	for set := range combinations(hand, s.returnSize(seat)) {
		if !distinct || usesLowestSuits(hand, set) {
			dst = append(dst, Action{KindReturn, seat, set})
		}
	}
	return dst
}
