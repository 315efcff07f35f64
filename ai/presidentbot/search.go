package presidentbot

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// search holds the state of one Expert decision.
type search struct {
	view       president.View
	round      sim.Round   // as the viewer sees it; unused in the exchange
	candidates []candidate // sorted by Hard's score, best first
	race       *ai.Race    // compares the candidates; nil until the rollouts start
	random     *rand.Rand
}

// candidate is an action under consideration, with its rollout statistics.
type candidate struct {
	action president.Action
	move   sim.Move // the same action; unused in the exchange
	score  int      // Hard's score
	prior  int      // added to the utility of each rollout
	points tally
}

// newSearch returns a search among the legal actions. It takes two numbers from pick, as the seed of all its samples.
func newSearch(view president.View, legal []president.Action, pick func(n int) int) *search {
	const seeds = 1 << 30
	s := &search{view: view, candidates: make([]candidate, 0, len(legal))}
	s.random = rand.New(rand.NewPCG(uint64(cards.Pick(pick, seeds)), uint64(cards.Pick(pick, seeds))))
	if view.Phase() == president.Returning {
		s.addReturns(legal)
	} else {
		s.addMoves()
	}
	slices.SortStableFunc(s.candidates, func(a, b candidate) int { return b.score - a.score })
	return s
}

func (s *search) addReturns(legal []president.Action) {
	var exchange sim.Exchange
	exchange.Init(s.view)
	for _, a := range legal {
		s.candidates = append(s.candidates, candidate{action: a, score: exchange.Score(a.Cards())})
	}
}

func (s *search) addMoves() {
	s.round = sim.FromView(s.view)
	var list sim.Moves
	var scores sim.Scores
	moves := list[:s.round.List(&list)]
	sim.Strong.Score(&s.round, moves, &scores)
	// Hard's own move must come first, even if its endgame solver has overridden the network.
	scores[slices.Index(moves, s.round.Hard())] = slices.Max(scores[:len(moves)]) + 1
	for i, m := range moves {
		action := s.round.Action(m, s.view.Seat(), s.view.Hand())
		s.candidates = append(s.candidates, candidate{action: action, move: m, score: scores[i]})
	}
}

// solve solves a two-player endgame. It breaks ties by Hard's preference,
// because an opponent's mistake can still save a lost position. It reports false
// if the endgame needs more nodes or time.
func (s *search) solve(ctx context.Context, nodes int) ([]Assessment, bool) {
	r := s.round.WithOpponentHand()
	won, lost := r.Stakes()
	solver := sim.NewSolver(nodes, ctx.Err)
	var winning, losing []Assessment
	for _, c := range s.candidates {
		switch wins, solved := solver.After(&r, c.move); {
		case !solved:
			return nil, false
		case wins:
			winning = append(winning, exactAssessment(c.action, float64(won)))
		default:
			losing = append(losing, exactAssessment(c.action, float64(lost)))
		}
	}
	return append(winning, losing...), true
}

func exactAssessment(a president.Action, points float64) Assessment {
	return Assessment{Action: a, Points: points, Low: points, High: points, Worlds: 1, Exact: true}
}

// assessments returns the best candidate first, then the others by number of rollouts and by points.
func (s *search) assessments() []Assessment {
	best := s.race.Best()
	others := slices.Delete(slices.Clone(s.candidates), best, best+1)
	slices.SortStableFunc(others, func(a, b candidate) int {
		return cmp.Or(b.points.worlds-a.points.worlds, b.points.sum-a.points.sum)
	})
	list := append(make([]Assessment, 0, len(s.candidates)), s.assessment(&s.candidates[best]))
	for i := range others {
		list = append(list, s.assessment(&others[i]))
	}
	return list
}

func (s *search) assessment(c *candidate) Assessment {
	a := Assessment{Action: c.action, Low: 1, High: float64(s.view.Rules().Players), Worlds: c.points.worlds}
	if a.Worlds == 0 {
		return a
	}
	margin := c.points.margin()
	if s.goesOut(c.action) { // P20: its points are known at once
		margin = 0
	}
	a.Points = c.points.mean()
	a.Low, a.High = max(a.Low, a.Points-margin), min(a.High, a.Points+margin)
	return a
}

// goesOut reports whether an action plays the viewer's last cards.
func (s *search) goesOut(a president.Action) bool {
	return a.Kind() == president.KindPlay && a.Cards() == s.view.Hand()
}
