package sim

import "math/bits"

// Solver solves two-player endgames, which have perfect information. Its transposition table serves all moves of a
// decision. It is not safe for concurrent use.
type Solver struct {
	nodes    int          // the remaining node budget
	canceled func() error // polled periodically; a non-nil error stops the search
	cache    map[position]bool
}

// NewSolver returns a solver that stops after visiting the given number of nodes, or when canceled returns an error.
func NewSolver(nodes int, canceled func() error) *Solver {
	return &Solver{nodes, canceled, map[position]bool{}}
}

// Duel reports whether the round is a two-player endgame: exactly two seats still hold cards.
func (r *Round) Duel() bool { return bits.OnesCount8(r.Active) == 2 }

// WithOpponentHand returns a copy of a duel with the opponent's hand filled in. That hand consists of all unplayed
// cards that the acting seat lacks.
func (r *Round) WithOpponentHand() Round {
	duel := *r
	duel.Hand[next(r.Active, r.Turn)] = r.Left - r.Hand[r.Turn]
	return duel
}

// Stakes returns the points of the best and the worst place still free. A penalty (H5) fills places from the end.
func (r *Round) Stakes() (best, worst uint8) { return r.pointsForOut(0), r.pointsForOut(13) }

func (s *Solver) remember(p position, wins bool) {
	if s.cache != nil {
		s.cache[p] = wins
	}
}

// Wins reports whether the acting seat takes the better remaining place under perfect play. The round must be a duel
// with both hands known. solved is false if the solver stopped before finding the answer.
func (s *Solver) Wins(r *Round) (wins, solved bool) {
	hand := r.Hand[r.Turn]
	official := r.House.Official()
	if official && r.goesOut() {
		return true, true
	}
	key := r.position()
	if wins, solved = s.cache[key]; solved {
		return wins, true
	}
	if s.nodes <= 0 {
		return false, false
	}
	if s.nodes--; s.nodes&255 == 0 && s.canceled != nil && s.canceled() != nil {
		s.nodes = 0
		return false, false
	}
	if official && r.Top.N == 0 && r.unstoppable(hand) {
		s.remember(key, true)
		return true, true
	}
	var list Moves
	n, solved := r.List(&list), true
	for i := range n {
		wins, known := s.After(r, list[i])
		if known && wins {
			s.remember(key, true)
			return true, true
		}
		solved = solved && known
	}
	if solved {
		s.remember(key, false)
	}
	return false, solved
}

// After is like Wins, with the first move given.
func (s *Solver) After(r *Round, m Move) (wins, solved bool) {
	me, next := r.Turn, *r
	if next.Do(m); next.Over() {
		return next.Points[me] > next.Points[bits.TrailingZeros8(next.Active)], true // H5
	}
	wins, solved = s.Wins(&next)
	return wins == (next.Turn == me), solved
}

// goesOut reports whether the acting seat can play all its cards at once.
func (r *Round) goesOut() bool {
	hand := r.Hand[r.Turn]
	rank, n := hand.lowest(), r.Size[r.Turn]
	return hand.Of(rank) == n && (r.Top.N == 0 || r.Top.N == n && rank > r.Top.Rank)
}

// unstoppable reports whether a leader is certain to go out: at most one of its ranks can be beaten, and it plays that
// one last.
func (r *Round) unstoppable(hand Counts) bool {
	if r.Revolution && hand.atLeast(4) != 0 {
		return false // its own four would reverse the order
	}
	other, beatable := r.Left-hand, 0
	for left := hand; left != 0; {
		rank := left.lowest()
		k := left.Of(rank)
		left = left.above(rank)
		if other.atLeast(k).above(rank) != 0 {
			beatable++
		}
	}
	return beatable <= 1
}

// position is a duel's key in the transposition table. It is relative to the acting seat and, under the official rules,
// to the current rank order.
type position struct{ mine, other uint64 }

// position returns the key of a duel. It stores the flags and the set to beat in the bits that Counts leaves unused: 0
// to 3 and 56 to 63.
func (r *Round) position() position {
	me := r.Turn
	opponent := uint8(bits.TrailingZeros8(r.Active &^ (1 << me)))
	p := position{uint64(r.Hand[me]), uint64(r.Hand[opponent])}
	if r.Reversed && !r.House.Official() {
		p.other |= 1 << 57
	}
	if r.Top.N == 0 {
		return p
	}
	p.mine |= uint64(r.Top.Rank) | uint64(r.Top.N)<<56
	p.other |= uint64(r.Passed >> opponent & 1) // the set's owner may be out
	return p
}
