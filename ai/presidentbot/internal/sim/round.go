package sim

import "github.com/cardverse/rules/president"

// Round is a position within a round. Ranks are numbered in the current rank order, so topRank is always the highest: a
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
	Active     Seats // the seats that hold cards
	Passed     Seats // the seats that have passed in this trick (with House.Reenter, since the last set)
	Skipped    Seats // the seat that may not follow Top (H3), if any
	Turn       uint8 // the seat to act
	Owner      uint8 // the seat that played Top, if any
	Top        Move  // the set to beat, zero when a trick is to be led
	Revolution bool  // sets of four reverse the order
	Reversed   bool  // the order is reversed: bottomRank is the 2 and topRank is the 3
	House      House // deviations from the official rules
}

// Over reports whether the round has ended.
func (r *Round) Over() bool { return r.Active.atMostOne() } // P18

// IsLead reports whether the acting seat leads a trick.
func (r *Round) IsLead() bool { return r.Top.N == 0 }

// Opponents returns the seats that hold cards, except the acting seat.
func (r *Round) Opponents() Seats { return r.Active.Without(r.Turn) }

// shortestOpponent returns the number of cards in the smallest hand of an opponent.
func (r *Round) shortestOpponent() uint8 {
	shortest := uint8(noHand)
	for left := r.Opponents(); left != 0; left = left.withoutFirst() {
		shortest = min(shortest, r.Size[left.first()])
	}
	return shortest
}

// noHand is larger than any hand. It is the size of the smallest hand among no seats.
const noHand = 52

// Move is a play of N cards of a rank. The zero Move is a pass.
type Move struct{ Rank, N uint8 }

// passMove is the Move that passes.
func passMove() Move { return Move{} }

// wholeGroup returns the move that plays all cards of a rank in a hand.
func wholeGroup(hand Counts, rank uint8) Move { return Move{rank, hand.Of(rank)} }

// IsPass reports whether m is a pass.
func (m Move) IsPass() bool { return m.N == 0 }

// Flip returns the same move in the opposite rank order.
func (m Move) Flip() Move {
	if m.IsPass() {
		return m
	}
	return Move{flipped(m.Rank), m.N}
}

// cards returns the cards that m plays.
func (m Move) cards() Counts { return cardsOf(m.Rank, m.N) }

// Moves is a buffer for the moves of one decision. Its length is an upper bound: one move for each card of the deck, and
// a pass.
type Moves [53]Move

// List stores the acting seat's moves in list and returns their number. Sets are in ascending order of rank, then size,
// and a pass is last.
func (r *Round) List(list *Moves) (count int) {
	hand := r.Hand[r.Turn]
	if r.IsLead() { // P7
		if r.House.Opens { // H1
			hand &= allOf(bottomRank)
		}
		for rank, held := range hand.Groups() {
			for n := uint8(1); n <= held; n++ {
				list[count] = Move{rank, n}
				count++
			}
		}
		return count
	}
	for rank := range r.playable(hand.atLeast(r.Top.N)).Groups() { // P8
		list[count] = Move{rank, r.Top.N}
		count++
	}
	list[count] = passMove()
	return count + 1
}

// playable keeps the ranks that are high enough to follow the set to beat.
func (r *Round) playable(c Counts) Counts { return r.House.following(c, r.Top.Rank) }
