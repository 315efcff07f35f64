package core7

import "github.com/cardverse/rules/cards"

// Result is the outcome of a match. If By is 0, the match is not over and Winner is meaningless. Package
// examples/narrate describes a Result in words.
//
// A win by Rules.FewerGrays is reported as C15 with no Round Wins, which is impossible otherwise.
type Result struct {
	Winner cards.Seat // the winner of the match, or cards.Nobody for a draw (C16)
	By     Clause     // the clause that decided: C10, C11, C13, C14, C15 or C16; 0 while nothing is decided
	Wins   [NumSeats]int
}

// Draw reports whether nobody won (C16).
func (r Result) Draw() bool { return r.Winner == cards.Nobody }

// Standing returns the place of a seat, 1 or 2. In a draw both are first. It returns 0 for an unknown seat, and while
// nothing is decided, as in the zero Result of an unfinished or resigned match.
func (r Result) Standing(seat cards.Seat) int {
	switch {
	case !isPlayer(seat) || r.By == 0:
		return 0
	case r.Draw() || r.Winner == seat:
		return 1
	}
	return 2
}

// result returns how a match that is over was decided, given which hands are empty. The clauses apply in the order of
// the official rules.
func (b board) result(empty0, empty1 bool) (Result, bool) {
	if b.phase != Over {
		return Result{}, false
	}
	r := Result{Wins: [NumSeats]int{b.wins.of(0), b.wins.of(1)}}
	switch {
	case r.Wins[0] == winsNeeded:
		r.Winner, r.By = 0, C10
	case r.Wins[1] == winsNeeded:
		r.Winner, r.By = 1, C10
	case empty0 && empty1: // C12
		r.Winner, r.By = b.tiebreak()
	case empty0:
		r.Winner, r.By = 1, C11
	default:
		r.Winner, r.By = 0, C11
	}
	return r, true
}

// tiebreak decides a match in which both hands are empty (C12).
func (b board) tiebreak() (winner cards.Seat, by Clause) {
	last := b.round(b.pile.count() - 1)
	switch {
	case last.Winner != cards.Nobody: // C13
		return last.Winner, C13
	case last.Played[0] != Gray && last.Played[1] == Gray: // C14
		return 0, C14
	case last.Played[1] != Gray && last.Played[0] == Gray: // C14
		return 1, C14
	}
	for i := b.pile.count() - 1; i >= 0; i-- { // C15
		if w := b.round(i).Winner; w != cards.Nobody {
			return w, C15
		}
	}
	if w := b.winnerByFewerGrays(); w != cards.Nobody {
		return w, C15
	}
	return cards.Nobody, C16
}

// winnerByFewerGrays returns the seat that chose fewer grays, or Nobody if the numbers are equal or the option is off.
// Every round must have been a tie, so that each seat has played all the cards that it chose.
func (b board) winnerByFewerGrays() cards.Seat { // C15
	if !b.Rules().FewerGrays {
		return cards.Nobody
	}
	switch grays0, grays1 := b.pile.graysPlayed(0), b.pile.graysPlayed(1); {
	case grays0 < grays1:
		return 0
	case grays1 < grays0:
		return 1
	}
	return cards.Nobody
}

// reachable reports whether a match can end with this result under some rules. The loser of each round discards, so the
// seat with more wins has more cards left.
func (r Result) reachable() bool {
	if r.Draw() {
		return r == Result{cards.Nobody, C16, [NumSeats]int{}}
	}
	won, lost := r.Wins[r.Winner], r.Wins[other(r.Winner)]
	switch r.By {
	case C10:
		return won == winsNeeded && lost < winsNeeded
	case C11:
		return won < winsNeeded && won > lost
	case C13: // the loser of the final round may have had nothing to discard
		return won < winsNeeded && won > 0 && (won == lost || won == lost+1)
	case C14, C15:
		return won < winsNeeded && won == lost
	}
	return false
}
