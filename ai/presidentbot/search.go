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
	worth  int // what Hard thinks of it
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
		sight := s.round.Sight()
		var moves sim.Moves
		for _, m := range moves[:s.round.List(&moves)] {
			a := s.round.Action(m, view.Seat(), view.Hand())
			s.tried = append(s.tried, candidate{action: a, move: m, worth: sight.Score(m, &sim.Learned)})
		}
	}
	slices.SortStableFunc(s.tried, func(a, b candidate) int { return b.worth - a.worth })
	return s
}

// solve solves a two-player endgame. It breaks ties by Hard's preference,
// because an opponent's mistake can still save a lost position.
func (s *search) solve(ctx context.Context, nodes int) ([]Assessment, bool) {
	r, me := s.round, uint8(s.view.Seat())
	for seat := range r.Players {
		if seat != me { // nobody looks at the hands of those who are out
			r.Hand[seat] = r.Left - r.Hand[me]
		}
	}
	solver := sim.NewSolver(nodes, ctx.Err)
	list := make([]Assessment, len(s.tried))
	for i, c := range s.tried {
		wins, sure := solver.After(&r, c.move)
		if !sure {
			return nil, false
		}
		points := 1.0
		if wins {
			points = 2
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
			return func(i int) int { return s.tryReturn(world, s.tried[i].action) }
		})
		return
	}
	source, plan := s.newSource(past), sim.NewPlan(s.random)
	s.race.Run(ctx, worlds, func() func(int) int {
		world, ways := source.next()
		return func(i int) int {
			end := world
			end.Do(s.tried[i].move)
			return plan.Points(&end, world.Turn, &ways)
		}
	})
}

// tryReturn rolls out a return in one determinization, with all seats playing
// as Hard.
func (s *search) tryReturn(world president.State, a president.Action) int {
	state, err := world.Next(a)
	for err == nil && state.Phase() == president.Returning {
		view := state.View(state.Pending().First())
		state, err = state.Next(president.Return(view.Seat(), giveBack(ai.Hard, view)))
	}
	if err != nil { // impossible, as all of it is legal
		return 0
	}
	end := sim.Of(state)
	sim.AllHard.Finish(&end)
	return int(end.Points[s.view.Seat()])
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
	if e := s.race.Estimate(i); e.Worlds > 0 {
		a.Points, a.Worlds = e.Mean, e.Worlds
		a.Low, a.High = max(a.Low, e.Mean-e.Half), min(a.High, e.Mean+e.Half)
	}
	return a
}
