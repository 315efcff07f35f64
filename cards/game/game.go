package game

import "github.com/cardverse/rules/cards"

// State is a complete position, including hidden cards, so only trusted code
// should see it. It is immutable and therefore safe for concurrent use. Its
// methods must accept any argument without panicking.
type State[S, V, A, E any] interface {
	// Apply returns the state after an action and the events it caused. If the
	// action is illegal, it returns the unchanged state and an error.
	Apply(A) (S, []E, error)
	// Next is Apply without the events.
	Next(A) (S, error)
	// Pending returns the seats that may act now. A match is over when it is empty.
	Pending() cards.Seats
	// View returns the information visible to a seat. An unknown seat gets the
	// spectator's view.
	View(cards.Seat) V
}

// View is the part of a [State] that one seat can see. It is safe to give to
// that seat's bot or client.
type View[A any] interface {
	// Seat returns the seat that the view belongs to, or cards.Spectator.
	Seat() cards.Seat
	// Check returns nil if the action is legal for this seat, and the reason
	// otherwise. It rejects actions of other seats.
	Check(A) error
	// AppendLegal appends the legal actions of the seat to dst, in an order that never changes.
	AppendLegal(dst []A) []A
}

// Action is a move by a player or by the chance seat.
type Action interface {
	comparable
	// By returns the acting seat, which may be cards.Chance.
	By() cards.Seat
}

// Event is one consequence of an action. It may contain hidden cards, so only
// trusted code should see it.
type Event[O any] interface {
	// For returns a seat's observation of the event, with hidden information
	// removed. An unknown seat is treated as a spectator.
	For(cards.Seat) O
}
