package sim

import "math"

// endgameCards is the most cards, in both hands together, for which Hard solves a duel.
const endgameCards = 12

// Hard returns the move that Strong rates highest (P31). In a small duel that can be won, it is the best winning move.
// The other two rules that override the network are in certain.go.
func (r *Round) Hard() Move {
	var list Moves
	moves := list[:r.List(&list)]
	if len(moves) == 1 {
		return moves[0]
	}
	var scores Scores
	Strong.Score(r, moves, &scores)
	favorite := moves[best(scores[:len(moves)])]
	if r.Duel() && r.Left.Len() <= endgameCards {
		if winning, ok := r.bestWinningMove(moves, scores[:len(moves)]); ok {
			return winning
		}
	}
	return favorite
}

// bestWinningMove returns the move with the highest score that forces a win in a duel. It overwrites scores.
func (r *Round) bestWinningMove(moves []Move, scores []int) (m Move, ok bool) {
	duel, solver := r.WithOpponentHand(), Solver{nodes: math.MaxInt} // without a table, it does not allocate
	for range moves {
		i := best(scores)
		if wins, _ := solver.After(&duel, moves[i]); wins {
			return moves[i], true
		}
		scores[i] = math.MinInt
	}
	return Move{}, false
}
