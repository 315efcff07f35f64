package sim

// Duel reports whether the round is a two-player endgame: exactly two seats still hold cards.
func (r *Round) Duel() bool { return r.Active.Len() == 2 }

// WithOpponentHand returns a copy of a duel with the opponent's hand filled in. That hand consists of all unplayed
// cards that the acting seat lacks.
func (r *Round) WithOpponentHand() Round {
	duel := *r
	duel.Hand[r.Opponents().first()] = r.Left - r.Hand[r.Turn]
	return duel
}

// Solver solves two-player endgames, which have perfect information. Its transposition table serves all moves of a
// decision. It is not safe for concurrent use.
type Solver struct {
	nodes    int               // the remaining node budget
	canceled func() error      // if set, polled periodically; a non-nil error stops the search
	cache    map[position]bool // whether the acting seat wins; nil for a solver without a table
}

// pollInterval is the number of nodes between two calls of Solver.canceled.
const pollInterval = 256

// NewSolver returns a solver that stops after visiting the given number of nodes, or when canceled returns an error.
func NewSolver(nodes int, canceled func() error) *Solver {
	return &Solver{nodes, canceled, map[position]bool{}}
}

// Wins reports whether the acting seat takes the better remaining place under perfect play. The round must be a duel
// with both hands known. solved is false if the solver stopped before finding the answer.
func (s *Solver) Wins(r *Round) (wins, solved bool) {
	useShortcuts := r.House.Official()
	if useShortcuts && r.goesOut() {
		return true, true
	}
	key := r.position()
	if wins, ok := s.cache[key]; ok {
		return wins, true
	}
	if !s.spendNode() {
		return false, false
	}
	if useShortcuts && r.IsLead() && r.unstoppable() {
		wins, solved = true, true
	} else {
		wins, solved = s.anyMoveWins(r)
	}
	if solved && s.cache != nil {
		s.cache[key] = wins
	}
	return wins, solved
}

// spendNode takes a node from the budget. It reports false if the search must stop.
func (s *Solver) spendNode() bool {
	if s.nodes <= 0 {
		return false
	}
	s.nodes--
	if s.nodes%pollInterval == 0 && s.canceled != nil && s.canceled() != nil {
		s.nodes = 0
		return false
	}
	return true
}

// anyMoveWins is like Wins, without the table and the shortcuts for this position.
func (s *Solver) anyMoveWins(r *Round) (wins, solved bool) {
	var list Moves
	allSolved := true
	for _, m := range list[:r.List(&list)] {
		wins, solved := s.After(r, m)
		if wins && solved {
			return true, true
		}
		allSolved = allSolved && solved
	}
	return false, allSolved
}

// After is like Wins, with the first move given.
func (s *Solver) After(r *Round, m Move) (wins, solved bool) {
	me, next := r.Turn, *r
	next.Do(m)
	if next.Over() { // going out first can lose under H5
		return next.Points[me] > next.Points[next.Active.first()], true
	}
	nextSeatWins, solved := s.Wins(&next)
	return nextSeatWins == (next.Turn == me), solved
}

// goesOut reports whether the acting seat can play all its cards at once, under the official rules.
func (r *Round) goesOut() bool {
	hand := r.Hand[r.Turn]
	set := wholeGroup(hand, hand.lowest())
	return set.N == r.Size[r.Turn] && (r.IsLead() || set.N == r.Top.N && set.Rank > r.Top.Rank)
}

// unstoppable reports whether a leader is certain to go out, under the official rules: at most one of its ranks can be
// beaten, and it plays that one last.
func (r *Round) unstoppable() bool {
	hand := r.Hand[r.Turn]
	if r.Revolution && hand.atLeast(maxSet) != 0 {
		return false // its own four would reverse the order
	}
	opponent, beatable := r.Left-hand, 0
	for rank, n := range hand.Groups() {
		if opponent.atLeast(n).above(rank) != 0 {
			beatable++
		}
	}
	return beatable <= 1
}

// position is a duel's key in the transposition table. It is relative to the acting seat and, under the official rules,
// to the current rank order.
type position struct{ mine, opponent Counts }

// The lanes below and above the ranks, in which a position stores the rest of a duel to keep the table small.
const (
	lowLane  = bottomRank - 1
	highLane = topRank + 1
)

// position returns the key of a duel: the hands, the set to beat, whether the opponent has passed and, under house
// rules, the rank order.
func (r *Round) position() position {
	opponent := r.Opponents().first()
	p := position{r.Hand[r.Turn], r.Hand[opponent]}
	if r.Reversed && !r.House.Official() {
		p.opponent += cardsOf(highLane, 1)
	}
	if r.IsLead() {
		return p
	}
	p.mine += cardsOf(lowLane, r.Top.Rank) + cardsOf(highLane, r.Top.N)
	if r.Passed.Has(opponent) { // the set's owner may be out
		p.opponent += cardsOf(lowLane, 1)
	}
	return p
}
