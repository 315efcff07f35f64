package presidentbot

import (
	"cmp"
	"context"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The design experiments behind this search are listed in ai/README.md.

// search is one decision of Expert.
type search struct {
	view   president.View
	round  sim.Round   // as the viewer sees it; unused in the exchange
	tried  []candidate // the one that Hard would play first
	race   *ai.Race    // of these, if they are tried
	random *rand.Rand
}

// candidate is an action that is being tried.
type candidate struct {
	action president.Action
	move   sim.Move
	worth  int // Hard's score
	prior  int // added to the utility of each rollout

	worlds, sum, squares int // of the points in its rollouts
}

func (b Bot) newSearch(view president.View, legal []president.Action) *search {
	s := &search{view: view, tried: make([]candidate, 0, len(legal))}
	const half = 1 << 30
	s.random = rand.New(rand.NewPCG(uint64(cards.Pick(b.pick, half)), uint64(cards.Pick(b.pick, half))))
	if view.Phase() == president.Returning {
		start := startOfPlay(view)
		sight := start.Sight()
		for _, a := range legal {
			s.tried = append(s.tried, candidate{action: a, worth: keeps(&sight, view.Hand(), a)})
		}
	} else {
		s.round = sim.See(view)
		var list sim.Moves
		var scores sim.Scores
		moves, favorite := list[:s.round.List(&list)], s.round.Hard()
		sim.Strong.Score(&s.round, moves, &scores)
		scores[slices.Index(moves, favorite)] = slices.Max(scores[:len(moves)]) + 1 // it may come from Hard's solver
		for i, m := range moves {
			s.tried = append(s.tried, candidate{action: s.round.Action(m, view.Seat(), view.Hand()), move: m, worth: scores[i]})
		}
	}
	slices.SortStableFunc(s.tried, func(a, b candidate) int { return b.worth - a.worth })
	return s
}

// solve solves a two-player endgame. It breaks ties by Hard's preference,
// because an opponent's mistake can still save a lost position.
func (s *search) solve(ctx context.Context, nodes int) ([]Assessment, bool) {
	r := s.round.Deduced()
	won, lost := r.Stakes()
	solver := sim.NewSolver(nodes, ctx.Err)
	list := make([]Assessment, len(s.tried))
	for i, c := range s.tried {
		wins, sure := solver.After(&r, c.move)
		if !sure {
			return nil, false
		}
		points := float64(lost)
		if wins {
			points = float64(won)
		}
		list[i] = Assessment{c.action, points, points, points, 1, true}
	}
	slices.SortStableFunc(list, func(a, b Assessment) int { return cmp.Compare(b.Points, a.Points) })
	return list, true
}

// maxReturns is how many returns are tried in the exchange.
const maxReturns = 8

// try rolls out all candidates in the same determinizations until one is
// clearly best or the budget is spent.
func (s *search) try(ctx context.Context, past []president.Observation, worlds int) {
	s.race = ai.NewRace(len(s.tried))
	if s.view.Phase() == president.Returning {
		for i := maxReturns; i < len(s.tried); i++ {
			s.race.GiveUp(i)
		}
		s.race.Run(ctx, worlds, func() func(int) int {
			world := s.view.Sample(s.random.IntN)
			return func(i int) int { return s.record(i, s.tryReturn(world, s.tried[i].action)) }
		})
		return
	}
	source, complete := s.newSource(past), s.decisive()
	s.race.Run(ctx, worlds, func() func(int) int {
		world, ways := source.next()
		return func(i int) int {
			end := world
			end.Do(s.tried[i].move)
			ways.Rollout(&end, world.Turn)
			if complete {
				ways.Finish(&end)
			}
			return s.record(i, end.Points)
		}
	})
}

// tryReturn rolls out a return in one determinization, with all seats playing
// as Hard.
func (s *search) tryReturn(world president.State, a president.Action) (points [president.MaxPlayers]uint8) {
	state, err := world.Next(a)
	for err == nil && state.Phase() == president.Returning {
		view := state.View(state.Pending().First())
		state, err = state.Next(president.Return(view.Seat(), giveBack(ai.Hard, view)))
	}
	if err != nil { // impossible, as all of it is legal
		return points
	}
	end := sim.Of(state)
	sim.AllHard.Finish(&end)
	return end.Points
}

// list returns the assessments: the best one first, then those that were tried longest, then by points.
func (s *search) list() []Assessment {
	best := s.race.Best()
	list := make([]Assessment, 0, len(s.tried))
	list = append(list, s.assessment(best))
	for i := range s.tried {
		if i != best {
			list = append(list, s.assessment(i))
		}
	}
	slices.SortStableFunc(list[1:], func(a, b Assessment) int {
		if a.Worlds != b.Worlds {
			return b.Worlds - a.Worlds
		}
		return cmp.Compare(b.Points, a.Points)
	})
	return list
}

func (s *search) assessment(i int) Assessment {
	a := Assessment{Action: s.tried[i].action, Low: 1, High: float64(s.view.Rules().Players)}
	if c := s.tried[i]; c.worlds > 0 {
		n := float64(c.worlds)
		a.Points, a.Worlds = float64(c.sum)/n, c.worlds
		// The conversions prevent fused operations, which round differently on some machines.
		half := float64(1.96 * math.Sqrt(max(float64(c.squares)/n-float64(a.Points*a.Points), 0)/n))
		a.Low, a.High = max(a.Low, a.Points-half), min(a.High, a.Points+half)
	}
	return a
}
