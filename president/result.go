package president

import "github.com/cardverse/rules/cards"

// Result is the outcome of a match: the places in the last round and the cumulative points (P21). By is 0 if the match
// is not over. Package examples/narrate describes a Result in words.
type Result struct {
	By      Clause // the clause that ended it: P21; 0 while nothing is decided
	Players int
	Places  Places          // the places of the last round
	Points  [MaxPlayers]int // by seat, over all rounds
}

// Role returns the role of a seat by its place in the last round (P19).
func (r Result) Role(seat cards.Seat) Role { return RoleOf(r.Places.Of(seat), r.Players) }

// Standing returns the place of a seat by points, 1 for the most. Seats with equal points share a standing, and the
// next one is skipped, as in 1, 2, 2, 4. Nothing breaks a tie. A seat that did not play has standing 0.
func (r Result) Standing(seat cards.Seat) int { // P21
	if seat < 0 || int(seat) >= min(r.Players, MaxPlayers) {
		return 0
	}
	standing := 1
	for other := range min(r.Players, MaxPlayers) {
		if r.Points[other] > r.Points[seat] {
			standing++
		}
	}
	return standing
}

// Result returns how the match ended, or false if it has not.
func (s State) Result() (Result, bool) { return s.result(s.phase) }

// Result returns how the match ended, or false if it has not.
func (v View) Result() (Result, bool) { return v.result(v.phase) }

func (b *board) result(phase Phase) (Result, bool) {
	if phase != Over {
		return Result{}, false
	}
	return resultOf(int(b.players), b.places, b.points), true
}

func resultOf(players int, places Places, points [MaxPlayers]uint16) Result {
	r := Result{By: P21, Players: players, Places: places}
	for seat, n := range points {
		r.Points[seat] = int(n)
	}
	return r
}

// reachable reports whether the places are complete and some number of rounds can produce the points.
func (r Result) reachable() bool {
	if r.Players < MinPlayers || !r.Places.isPermutation(r.Players) {
		return false
	}
	s, sum := State{board: board{players: uint8(r.Players), places: r.Places}}, 0
	s.phase = Over
	for seat, n := range r.Points {
		s.points[seat] = uint16(n)
		sum += n
	}
	s.round = uint16(sum / (r.Players * (r.Players + 1) / 2)) // P20: every round awards the same total
	clause, _ := checkPoints(&s)
	return clause == 0 && s.round > 0 && s.round <= MaxRounds
}
