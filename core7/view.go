package core7

import (
	"iter"

	"github.com/cardverse/rules/cards"
)

// View is what one seat may know of a match (C18): the rules, the face-up pile, hand sizes, Round Wins, who has chosen
// and locked, the result, and the seat's own hand and lock. It holds nothing else, so clients and bots can have it. It
// is a comparable value. [State.View] makes one, and a client reads the same one from JSON; the zero View belongs to no
// match.
//
// Do not embed it in a struct that is marshaled as JSON: the other fields would be dropped. See [View.MarshalJSON].
type View struct {
	board
	seat  cards.Seat
	hand  Hand
	lock  Color
	sizes [NumSeats]uint8
	done  cards.Seats
}

// View returns what a seat may know. An unknown seat is a spectator. It does not allocate.
//
// This is the only place where states are redacted: any field that it does not copy stays hidden.
func (s State) View(seat cards.Seat) View { // C18
	v := View{
		board: board{pile: s.pile, rules: s.rules, phase: s.phase, wins: s.wins},
		seat:  cards.Spectator,
		sizes: [NumSeats]uint8{uint8(s.holding.hand(0).Len()), uint8(s.holding.hand(1).Len())},
		done:  s.done(),
	}
	if isPlayer(seat) {
		v.seat = seat
		v.hand = s.holding.hand(seat)
		v.lock = s.holding.lock(seat)
	}
	return v
}

// Seat returns the seat whose view it is, or cards.Spectator.
func (v View) Seat() cards.Seat { return v.seat }

// Hand returns the viewer's own cards, a locked one included. It is empty for a spectator.
func (v View) Hand() Hand { return v.hand }

// Lock returns the card that the viewer has locked, or 0.
func (v View) Lock() Color { return v.lock }

// Count returns the number of cards in a seat's hand, a locked one included. It is 0 for an unknown seat.
func (v View) Count(seat cards.Seat) int {
	if !isPlayer(seat) {
		return 0
	}
	return int(v.sizes[seat])
}

// Chosen reports whether a seat has chosen its hand.
func (v View) Chosen(seat cards.Seat) bool {
	return isPlayer(seat) && (v.phase > Choosing || v.phase == Choosing && v.done.Has(seat))
}

// Locked reports whether a seat has locked a card. Only the seat itself knows which.
func (v View) Locked(seat cards.Seat) bool { return v.phase == Locking && v.done.Has(seat) }

// Pending returns the seats that may act now, like [State.Pending].
func (v View) Pending() cards.Seats { return v.pending(v.done) }

// Result returns how the match ended, or false if it has not.
func (v View) Result() (Result, bool) { return v.board.result(v.sizes[0] == 0, v.sizes[1] == 0) }

// Check returns nil if the viewer may take the action, else the [Reason], like [State.Check]. Any action of another
// seat is refused with [ErrNotYours].
func (v View) Check(a Action) error {
	if a.seat != v.seat || v.seat < 0 {
		return ErrNotYours
	}
	return v.ownState().Check(a)
}

// Legal yields the legal actions of the viewer, in the order of [State.AppendLegal].
func (v View) Legal() iter.Seq[Action] { return v.ownState().Legal(v.seat) }

// AppendLegal appends the legal actions of the viewer to dst, like [State.AppendLegal].
func (v View) AppendLegal(dst []Action) []Action { return v.ownState().AppendLegal(dst, v.seat) }

// ownState returns a State in which only the viewer holds cards. The viewer has the same legal actions there as in the
// real state, and no result can depend on the other hand.
func (v View) ownState() State {
	return State{board: v.board, holding: holding(0).withHand(v.seat, v.hand).withLock(v.seat, v.lock)}
}
