package core7

import (
	"iter"

	"github.com/cardverse/rules/cards"
)

// State is a position in a match of CORE7. It contains all hidden cards, so keep it in trusted code and send players a
// [View]. [New] returns the initial state and [State.Apply] its successors. A State is a value: it can be copied, used
// as a map key and shared between goroutines. The zero State rejects every action.
//
// Two states are == if they have the same rules, hands, locks and face-up pile. The order in which the players chose or
// locked does not matter.
//
// A State prints only public information and cannot be marshaled as JSON or XML; use [State.Notation] to save it.
// Package fmt and slog's text handler bypass this protection for a State in an unexported struct field, so use an exported
// field or a pointer, or give the struct a String method. Diffs from testify and go-cmp always show hidden cards.
type State struct {
	board
	holding holding
}

// board is the public part of a match (C18), shared by State and View. The fields phase and wins are derived from the
// state, and stored to keep queries fast.
type board struct {
	pile  pile
	rules packedRules
	phase Phase
	wins  wins
}

// wins counts the Round Wins of both seats: 4 bits each.
type wins uint8

// winsShift returns the offset of a player's count.
func winsShift(seat cards.Seat) uint { return (uint(seat) & 1) * 4 }

func (w wins) of(seat cards.Seat) int { return int((w >> winsShift(seat)) & 15) }

// plus returns the counts with one more win for a seat.
func (w wins) plus(seat cards.Seat) wins { return w + (1 << winsShift(seat)) }

// Phase identifies the kind of action that a match is waiting for. Only the zero State has the zero Phase.
type Phase uint8

const (
	Choosing   Phase = 1 + iota // players choose their hands (C3)
	Locking                     // players lock a card (C4)
	Discarding                  // the loser of the round discards (C8)
	Over                        // the match has ended
)

// valid reports whether p is one of the phases above, as in every State but the zero one.
func (p Phase) valid() bool { return Choosing <= p && p <= Over }

var phaseName = [...]string{"invalid", "choosing", "locking", "discarding", "over"}

// String returns the name of the phase: choosing, locking, discarding or over.
func (p Phase) String() string {
	if int(p) >= len(phaseName) {
		return phaseName[0]
	}
	return phaseName[p]
}

// New returns the initial state of a match, in which both players must choose a hand. For invalid rules it returns the
// [Reason] from [Rules.Validate].
func New(r Rules) (State, error) {
	if err := r.Validate(); err != nil {
		return State{}, err
	}
	return State{board: board{rules: r.pack(), phase: Choosing}}, nil
}

// isPlayer reports whether a seat is one of the two players.
func isPlayer(seat cards.Seat) bool { return uint8(seat) < NumSeats }

// Rules returns the rules of the match.
func (b board) Rules() Rules { return b.rules.unpack() }

// Phase returns the current phase.
func (b board) Phase() Phase { return b.phase }

// Wins returns the number of Round Wins of a seat, 0 to 3 (C7); an unknown seat has none.
func (b board) Wins(seat cards.Seat) int {
	if !isPlayer(seat) {
		return 0
	}
	return b.wins.of(seat)
}

// NumRounds returns the number of rounds revealed so far, 0 to 7.
func (b board) NumRounds() int { return b.pile.count() }

// Rounds yields the rounds revealed so far, oldest first: the face-up pile (C6).
func (b board) Rounds() iter.Seq[Round] {
	return func(yield func(Round) bool) {
		for i := range b.pile.count() {
			if !yield(b.round(i)) {
				return
			}
		}
	}
}

// round returns the round with index i, including its winner.
func (b board) round(i int) Round {
	first, second, discarded := b.pile.colors(i)
	return Round{[NumSeats]Color{first, second}, b.rules.winnerOf(first, second), discarded}
}

// loser returns the seat that lost the last round, or Nobody for a tie. At least one round must have been played.
func (b board) loser() cards.Seat {
	first, second, _ := b.pile.colors(b.pile.count() - 1) // pile.round would exceed the inlining budget
	return b.rules.loser([NumSeats]Color{first, second})
}

// pending returns the seats that may act, given the seats that have already chosen or locked.
func (b board) pending(done cards.Seats) cards.Seats {
	switch b.phase {
	case Choosing, Locking: // C3, C4: in either order
		return 0b11 &^ done
	case Discarding: // C8
		return cards.Seats(0).With(b.loser())
	}
	return 0
}

// done returns the seats that have already acted in the Choosing or Locking phase.
func (s State) done() cards.Seats {
	var done cards.Seats
	for seat := range cards.Seat(NumSeats) {
		if s.phase == Choosing && s.holding.hand(seat) != (Hand{}) || s.holding.lock(seat) != 0 {
			done = done.With(seat)
		}
	}
	return done
}

// Pending returns the seats that may act now; both may while hands are chosen or cards locked. It is empty when
// the match is over.
func (s State) Pending() cards.Seats { return s.pending(s.done()) }

// Hand returns the cards of a seat, a locked one included (C4). It is empty for an unknown seat and before the
// seat has chosen.
func (s State) Hand(seat cards.Seat) Hand {
	if !isPlayer(seat) {
		return Hand{}
	}
	return s.holding.hand(seat)
}

// Lock returns the card that a seat has locked, 0 if none.
func (s State) Lock(seat cards.Seat) Color {
	if !isPlayer(seat) {
		return 0
	}
	return s.holding.lock(seat)
}

// Result returns how the match ended, or false if it has not.
func (s State) Result() (Result, bool) {
	return s.board.result(s.holding.hand(0) == (Hand{}), s.holding.hand(1) == (Hand{}))
}
