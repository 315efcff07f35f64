// Package strangers provides benchmark opponents for the President bots. Their styles differ from those of the levels,
// and most are between Normal and Hard in strength. Expert's search does not model them.
package strangers

import "github.com/cardverse/rules/ai/presidentbot/internal/sim"

// Player is a benchmark opponent.
type Player struct {
	Name string
	// Play returns the acting seat's move, without reading other hands. Pick returns a random number from 0 to n-1.
	Play func(r *sim.Round, pick func(n int) int) sim.Move
}

// Population lists all opponents.
var Population = []Player{
	{"rank", best(0, learned(byRank, &rankWeights))},
	{"share", best(0, learned(byCards, &shareWeights))},
	{"chance", best(0, learned(byChance, &chanceWeights))},
	{"unsure", best(100, byBaseline)},
	{"cautious", best(0, byBaseline, cautious)},
	{"greedy", best(0, byBaseline, greedy)},
	{"keeper", best(0, learned(byChance, &chanceWeights), learned(byRank, &rankWeights), keeper)},
	{"burner", best(0, learned(byCards, &shareWeights), byBaseline, burner)},
	{"hoarder", best(0, learned(byChance, &chanceWeights), learned(byRank, &rankWeights), hoarder)},
	{"lapses5", lapses(5)},
	{"lapses15", lapses(15)},
	{"lapses30", lapses(30)},
	{"mixed", mixed},
}

// Peers lists the opponents closest to the baseline.
var Peers = Population[:10]

// HeldOut lists the peers that do not use the baseline network. Never train or tune against them.
var HeldOut = []Player{Population[0], Population[1], Population[2], Population[6], Population[8]}

// evaluator is an evaluation function: it scores a move in thousandths of a point.
type evaluator func(r *sim.Round, m sim.Move) int

// best returns a player that maximizes the sum of the evaluation functions, plus noise.
func best(noise int, evaluators ...evaluator) func(*sim.Round, func(int) int) sim.Move {
	return func(r *sim.Round, pick func(int) int) sim.Move {
		var list sim.Moves
		var move sim.Move
		bestScore := -sim.Certain
		for _, m := range list[:r.List(&list)] {
			score := pick(noise + 1)
			for _, t := range evaluators {
				score += t(r, m)
			}
			if score > bestScore {
				move, bestScore = m, score
			}
		}
		return move
	}
}

func byBaseline(r *sim.Round, m sim.Move) int {
	var scores sim.Scores
	sim.Baseline.Score(r, []sim.Move{m}, &scores)
	return scores[0]
}

// cautious prefers passing to playing a high card.
func cautious(r *sim.Round, m sim.Move) int {
	if m.IsPass() && r.Size[r.Turn] > 4 {
		return 50
	}
	return 0
}

// greedy sheds as many cards as it can.
func greedy(_ *sim.Round, m sim.Move) int { return 40 * int(m.N) }

// keeper keeps its high cards until the end is near.
func keeper(r *sim.Round, m sim.Move) int {
	if m.Rank >= 11 && r.Size[r.Turn] > 5 {
		return -50
	}
	return 0
}

// burner plays its high cards early.
func burner(r *sim.Round, m sim.Move) int {
	if m.Rank >= 11 && r.Size[r.Turn] > 5 {
		return 100
	}
	return 0
}

// hoarder neither plays nor breaks a four, or three of a kind, until the end is near.
func hoarder(r *sim.Round, m sim.Move) int {
	if !m.IsPass() && r.Hand[r.Turn].Of(m.Rank) >= 3 && r.Size[r.Turn] > 6 {
		return -120
	}
	return 0
}

// lapses plays like the baseline, except for the given percentage of random moves.
func lapses(percent int) func(*sim.Round, func(int) int) sim.Move {
	return func(r *sim.Round, pick func(int) int) sim.Move {
		if pick(100) < percent {
			var list sim.Moves
			moves := list[:r.List(&list)]
			return moves[pick(len(moves))]
		}
		return r.Baseline()
	}
}

// mixed leads like Easy and follows like Saver.
func mixed(r *sim.Round, _ func(int) int) sim.Move {
	if r.IsLead() {
		return r.Easy()
	}
	return r.Saver()
}
