package sim

import "math"

// endgameCards is the most cards, in both hands together, for which Hard solves a duel.
const endgameCards = 12

// Hard returns the move that Strong rates highest (P31). In a small duel that can be won, it is the best winning move.
func (r *Round) Hard() Move {
	var list Moves
	n := r.List(&list)
	if n == 1 {
		return list[0]
	}
	var scores Scores
	Strong.Score(r, list[:n], &scores)
	favorite := list[best(scores[:n])]
	if !r.Duel() || r.Left.Len() > endgameCards {
		return favorite
	}
	duel, solver := r.WithOpponentHand(), Solver{nodes: math.MaxInt} // without a table, it does not allocate
	for range n {
		i := best(scores[:n])
		if wins, _ := solver.After(&duel, list[i]); wins {
			return list[i]
		}
		scores[i] = math.MinInt
	}
	return favorite
}

// Baseline returns the move that the Baseline network rates highest.
func (r *Round) Baseline() Move {
	var list Moves
	n := r.List(&list)
	if n == 1 {
		return list[0]
	}
	var scores Scores
	s := r.Encoder()
	s.Scores(list[:n], &Baseline, &scores)
	return list[best(scores[:n])]
}
