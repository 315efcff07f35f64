package sim

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Round is a position within a round. Ranks are numbered in the current rank order, so rank 13 is always the highest: a
// revolution flips all counts, and other code can ignore the order. Rounds are comparable.
//
// A Round made from a View contains only the viewer's hand. Other hands are known by their sizes (Size) and their union
// (Left), which is all that the players of this package use.
type Round struct {
	Hand       [president.MaxPlayers]Counts
	Left       Counts // all cards that have not been played
	Size       [president.MaxPlayers]uint8
	Points     [president.MaxPlayers]uint8          // the points of each seat that has a place (P20); 0 for the others
	Roles      [president.MaxPlayers]president.Role // zero in a round without an exchange
	Players    uint8
	Active     uint8 // the seats that hold cards, one bit each
	Passed     uint8 // the seats that have passed in this trick (with House.Reenter, since the last set), one bit each
	Skipped    uint8 // the bit of the seat that may not follow Top (H3), or 0
	Turn       uint8 // the seat to act
	Owner      uint8 // the seat that played Top, if any
	Top        Move  // the set to beat, zero when a trick is to be led
	Revolution bool  // sets of four reverse the order
	Reversed   bool  // the order is reversed: rank 1 is the 2 and rank 13 is the 3
	House      House // deviations from the official rules
}

// Move is a play of N cards of a rank. The zero Move is a pass.
type Move struct{ Rank, N uint8 }

// FromState returns the Round of a state in the playing phase.
func FromState(s president.State) Round {
	rules := s.Rules()
	r := publicRound(rules, s.Reversed(), s.Turn(), s.Passed(), s.Skipped(), s.Places())
	top, owner := s.Top()
	for seat := range r.Players {
		hand := s.Hand(cards.Seat(seat))
		r.setHand(seat, CountsOf(hand), hand.Len())
		r.Left += r.Hand[seat]
		if hasExchange(rules, s.Round()) {
			r.Roles[seat] = s.Role(cards.Seat(seat))
		}
	}
	r.House = houseOf(rules, s.Round() == 1 && r.Left == fullDeck)
	r.setTop(top, owner)
	return r
}

// FromView returns the Round of a seat's view in the playing phase.
func FromView(v president.View) Round {
	rules := v.Rules()
	r := publicRound(rules, v.Reversed(), v.Turn(), v.Passed(), v.Skipped(), v.Places())
	top, owner := v.Top()
	r.Left = fullDeck
	for seat := range r.Players {
		var hand cards.Set
		if cards.Seat(seat) == v.Seat() {
			hand = v.Hand()
		}
		r.setHand(seat, CountsOf(hand), v.Count(cards.Seat(seat)))
		r.Left -= CountsOf(v.Shown(cards.Seat(seat)))
		if hasExchange(rules, v.Round()) {
			r.Roles[seat] = v.Role(cards.Seat(seat))
		}
	}
	r.House = houseOf(rules, v.Round() == 1 && r.Left == fullDeck)
	if r.Reversed {
		r.Left = r.Left.Flip()
	}
	r.setTop(top, owner)
	return r
}

func hasExchange(rules president.Rules, round int) bool {
	return round > 1 && rules.Exchange != president.ExchangeNone
}

// fullDeck is the Counts of the whole deck: four cards of each rank.
const fullDeck = 4 * lanes

func publicRound(
	rules president.Rules, reversed bool, turn cards.Seat, passed cards.Seats, skipped cards.Seat, places president.Places,
) Round {
	r := Round{
		Players: uint8(rules.Players), Passed: uint8(passed), Turn: uint8(turn), Revolution: rules.Revolution,
		Reversed: reversed,
	}
	if skipped != cards.Nobody {
		r.Skipped = 1 << skipped
	}
	for seat := range r.Players {
		if place := places.Of(cards.Seat(seat)); place > 0 {
			r.Points[seat] = r.Players - uint8(place) + 1
		}
	}
	return r
}

// setHand sets a seat's hand, given in normal order.
func (r *Round) setHand(seat uint8, hand Counts, size int) {
	if r.Reversed {
		hand = hand.Flip()
	}
	r.Hand[seat], r.Size[seat] = hand, uint8(size)
	if size > 0 {
		r.Active |= 1 << seat
	}
}

// setTop records the set to beat.
func (r *Round) setTop(top cards.Set, owner cards.Seat) {
	if top == 0 {
		return
	}
	r.Top, r.Owner = Move{uint8(top.Lowest().Rank()), uint8(top.Len())}, uint8(owner)
	if r.Reversed {
		r.Top.Rank = 14 - r.Top.Rank
	}
}

// Action converts a move to an engine action, using the lowest suits in hand.
func (r *Round) Action(m Move, seat cards.Seat, hand cards.Set) president.Action {
	if m.N == 0 {
		return president.Pass(seat)
	}
	var set cards.Set
	for own := hand.OfRank(r.engineRank(m.Rank)); set.Len() < int(m.N) && own != 0; own &= own - 1 {
		set |= own & -own
	}
	return president.Play(seat, set)
}

// MoveOf returns the move that plays set, or a pass if set is empty.
func (r *Round) MoveOf(set cards.Set) Move {
	if set == 0 {
		return Move{}
	}
	m := Move{uint8(set.Lowest().Rank()), uint8(set.Len())}
	if r.Reversed {
		m.Rank = 14 - m.Rank
	}
	return m
}

// Moves is a buffer for the moves of one decision.
type Moves [53]Move

// List stores the acting seat's moves in list and returns their number. Sets are in ascending order of rank, then size,
// and a pass is last.
func (r *Round) List(list *Moves) int {
	hand, n := r.Hand[r.Turn], 0
	if r.Top.N == 0 {
		if r.House.Opens { // H1
			hand &= rankCounts(1, 15)
		}
		for left := hand.atLeast(1); left != 0; left &= left - 1 {
			rank := left.lowest()
			for k := uint8(1); k <= hand.Of(rank); k++ {
				list[n] = Move{rank, k}
				n++
			}
		}
		return n
	}
	for left := r.playable(hand.atLeast(r.Top.N)); left != 0; left &= left - 1 {
		list[n] = Move{left.lowest(), r.Top.N}
		n++
	}
	list[n] = Move{}
	return n + 1
}

// Over reports whether the round has ended.
func (r *Round) Over() bool { return r.Active&(r.Active-1) == 0 }

// Do applies a move of the acting seat. The move must be legal.
func (r *Round) Do(m Move) {
	seat := r.Turn
	if m.N == 0 {
		r.Passed |= 1 << seat // P9
	} else {
		set := rankCounts(m.Rank, m.N)
		r.Hand[seat] -= set
		r.Left -= set
		r.Size[seat] -= m.N
		equal, official := r.Top == m, r.House.Official()
		ends, points := false, uint8(0)
		if !official {
			ends, points = r.ends(m.Rank), r.pointsForOut(m.Rank)
		}
		r.Top, r.Owner = m, seat
		if m.N == 4 && r.Revolution { // P13
			r.flip()
		}
		if r.Size[seat] == 0 { // P17
			r.Points[seat] = uint8(bits.OnesCount8(r.Active))
			if r.House.Penalty { // H5
				r.Points[seat] = points
			}
			r.Active &^= 1 << seat
			if r.Over() { // P18
				lastSeat := bits.TrailingZeros8(r.Active)
				if r.Points[lastSeat] = 1; r.House.Penalty {
					r.Points[lastSeat] = 0 // free the last place, so that pointsForOut sees only the places taken
					r.Points[lastSeat] = r.pointsForOut(0)
				}
				return
			}
		}
		if !official && r.afterPlay(equal, ends) {
			r.endTrick()
			return
		}
	}
	if eligible := r.Active &^ r.Passed &^ r.Skipped &^ (1 << r.Owner); eligible != 0 { // P8
		r.Turn = next(eligible, seat)
		return
	}
	r.endTrick()
}

// endTrick clears the trick and gives the lead to its winner or, if the winner is out, to the next seat with cards.
func (r *Round) endTrick() {
	r.Turn = r.Owner // P10
	if r.Active>>r.Owner&1 == 0 {
		r.Turn = next(r.Active, r.Owner) // P11
	}
	r.Top, r.Owner, r.Passed, r.Skipped = Move{}, 0, 0, 0
}

func (r *Round) flip() {
	for seat := range r.Players {
		r.Hand[seat] = r.Hand[seat].Flip()
	}
	r.Left = r.Left.Flip()
	r.Top.Rank = 14 - r.Top.Rank
	r.Reversed = !r.Reversed
}

// next returns the first seat of set in turn order after seat. The set must not be empty.
func next(set, seat uint8) uint8 {
	if later := set >> seat >> 1; later != 0 {
		return seat + 1 + uint8(bits.TrailingZeros8(later))
	}
	return uint8(bits.TrailingZeros8(set))
}
