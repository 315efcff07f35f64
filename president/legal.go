package president

import (
	"iter"
	"math/bits"
	"slices"

	"github.com/cardverse/rules/cards"
)

// Check returns nil exactly when Apply would accept the action, else the bare [Reason]. If several reasons apply, it is
// the one declared first. It does not allocate.
func (s State) Check(a Action) error { return s.check(a).err() }

// check returns the reason that an action is illegal, or 0 if it is legal. The check methods below use the same
// convention. For a player's action, check reads no other player's hand.
func (s *State) check(a Action) Reason {
	switch {
	case s.phase-1 >= Over: // zero (which wraps around) or greater than Over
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
		return s.checkPlay(a.cards, s.table.hand(a.seat))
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
	case s.dealt > 0 && hand&^s.table.undealt() != 0:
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
	case s.owes&bit(seat) == 0:
		if p, ok := s.pairOf(seat); ok && p.taker == seat {
			return ErrReturned
		}
		return ErrNotReturner
	case !set.Valid():
		return ErrNotCards
	case set.Len() != s.returnSize(seat) && !s.house.has(houseExchangeOne):
		return ErrReturnSize
	case set&^s.table.hand(seat) != 0:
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
	case s.active&bit(seat) == 0: // P17
		return ErrOut
	case s.passed&bit(seat) != 0 && !s.house.has(houseReenter): // P9, H2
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
	lane := laneOf(set)
	switch {
	case !set.Valid():
		return ErrNotCards
	case set == 0: // P7
		return ErrNoCards
	case set&^lane != 0: // P7, P8, P16
		return ErrMixed
	case p.top != 0 && set.Len() != p.top.Len(): // P8
		return ErrCount
	case set&^hand != 0:
		return ErrNotHeld
	case set&p.beats != 0: // P6, P7, P8, P13, H1, H3
		return 0
	case p.top == 0: // H1
		return ErrOpening
	case lane&p.top != 0: // P8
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
	hand := s.table.hand(seat)
	if s.top == 0 { // P7
		first := len(dst)
		for k := range 4 {
			dst = appendSets(dst, seat, hand, k+1)
		}
		if s.beats == threeOfClubs { // H1
			other := func(a Action) bool { return a.cards&threeOfClubs == 0 }
			dst = dst[:first+len(slices.DeleteFunc(dst[first:], other))]
		}
		return dst
	}
	return append(appendSets(dst, seat, hand&s.beats, s.top.Len()), Action{KindPass, seat, 0}) // P8
}

// AppendDistinct is like AppendLegal, but among actions that differ only in suits (P2) it keeps the one with the lowest
// suits. This leaves one play per rank and size, one return per choice of ranks, and the pass. It does not allocate if
// dst has capacity.
func (s State) AppendDistinct(dst []Action, seat cards.Seat) []Action {
	if s.phase != Playing || s.turn != seat {
		return s.appendReturns(dst, seat, true)
	}
	hand := s.table.hand(seat)
	if s.top == 0 { // P7
		if s.beats == threeOfClubs { // H1
			hand &= laneOf(threeOfClubs)
		}
		return appendLeads(dst, seat, hand)
	}
	return appendFollows(dst, seat, hand&s.beats, bits.OnesCount64(uint64(s.top))) // P8
}

// maxLegal is an upper bound on the number of legal actions. The maximum is 190: returning two of 20 cards.
const maxLegal = 200

// A lane is the four bits of one rank in a Set, one per suit.
const (
	laneOnes cards.Set = 0x0011_1111_1111_1110 // the lowest bit of each lane
	laneTops cards.Set = laneOnes << 3         // the highest bit of each lane
)

// laneOf returns the lane of the rank of the lowest card of a set.
func laneOf(set cards.Set) cards.Set { return 0xf << (bits.TrailingZeros64(uint64(set)) &^ 3) }

// lowestOfEach returns the lowest card of each rank of a set, by computing x & -x in all lanes at once.
// The negation is ^x + 1, with the top bit of each lane added separately so that no carry crosses into the next lane.
func lowestOfEach(set cards.Set) cards.Set {
	negated := (^set&^laneTops + laneOnes) ^ ^set&laneTops
	return set & negated
}

// appendLeads appends one set per rank and size, so it appends as many sets as the hand has cards. It splits the hand
// into layers: the lowest card of each rank, then the second lowest, and so on. Each card of layer k completes a set of
// size k.
func appendLeads(dst []Action, seat cards.Seat, hand cards.Set) []Action {
	n := len(dst)
	dst = slices.Grow(dst, hand.Len())[:n+hand.Len()]
	for rest, low := hand, cards.Set(0); rest != 0; {
		layer := lowestOfEach(rest)
		rest &^= layer
		low |= layer
		for ; layer != 0; layer &= layer - 1 {
			dst[n] = Action{KindPlay, seat, low & laneOf(layer)}
			n++
		}
	}
	return dst
}

// appendFollows appends one set of size k for each rank with at least k cards in hand, and a pass.
func appendFollows(dst []Action, seat cards.Seat, hand cards.Set, k int) []Action {
	layer := lowestOfEach(hand)
	low := layer
	for range k - 1 {
		hand &^= layer
		layer = lowestOfEach(hand)
		low |= layer
	}
	n, more := len(dst), layer.Len()+1
	dst = slices.Grow(dst, more)[:n+more]
	for ; layer != 0; layer &= layer - 1 {
		dst[n] = Action{KindPlay, seat, low & laneOf(layer)}
		n++
	}
	dst[n] = Action{KindPass, seat, 0}
	return dst
}

// appendReturns appends a seat's legal returns of one or two cards. If distinct is set, it keeps only those with the
// lowest suits.
func (s State) appendReturns(dst []Action, seat cards.Seat, distinct bool) []Action { // P24
	if !s.isPlayer(seat) || s.owes&bit(seat) == 0 {
		return dst
	}
	hand := s.table.hand(seat)
	for set := range combinations(hand, s.returnSize(seat)) {
		if !distinct || usesLowestSuits(hand, set) {
			dst = append(dst, Action{KindReturn, seat, set})
		}
	}
	return dst
}

// usesLowestSuits reports whether a set uses the lowest suits in hand for each of its ranks.
func usesLowestSuits(hand, set cards.Set) bool {
	for unused := hand &^ set; set != 0; set &= set - 1 {
		if lane := laneOf(set); unused&lane&(set&-set-1) != 0 {
			return false
		}
	}
	return true
}

// subsets lists the nonempty sets of suits as four-bit masks, ordered by size and then by value. Those of size k are
// subsets[sizeEnd[k-1]:sizeEnd[k]].
var (
	subsets = [15]cards.Set{1, 2, 4, 8, 3, 5, 6, 9, 10, 12, 7, 11, 13, 14, 15}
	sizeEnd = [5]int{0, 4, 10, 14, 15}
)

// appendSets appends every set of k cards of one rank.
func appendSets(dst []Action, seat cards.Seat, hand cards.Set, k int) []Action {
	for r := cards.Three; r <= cards.Two; r++ {
		have := hand >> (4 * r) & 0xf
		if bits.OnesCount64(uint64(have)) < k {
			continue
		}
		for _, suits := range subsets[sizeEnd[k-1]:sizeEnd[k]] {
			if suits&^have == 0 {
				dst = append(dst, Action{KindPlay, seat, suits << (4 * r)})
			}
		}
	}
	return dst
}
