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
	move   sim.Move
	score  int // Hard's score
	prior  int // added to the utility of each rollout
	points tally
}

func (b Bot) newSearch(view president.View, legal []president.Action) *search {
	s := &search{view: view, candidates: make([]candidate, 0, len(legal))}
	const half = 1 << 30
	s.random = rand.New(rand.NewPCG(uint64(cards.Pick(b.pick, half)), uint64(cards.Pick(b.pick, half))))
	if view.Phase() == president.Returning {
		start := startOfPlay(view)
		encoder := start.Encoder()
		for _, a := range legal {
			s.candidates = append(s.candidates, candidate{action: a, score: valueAfterReturn(&encoder, view.Hand(), a)})
		}
	} else {
		s.round = sim.FromView(view)
		var list sim.Moves
		var scores sim.Scores
		moves, favorite := list[:s.round.List(&list)], s.round.Hard()
		sim.Strong.Score(&s.round, moves, &scores)
		scores[slices.Index(moves, favorite)] = slices.Max(scores[:len(moves)]) + 1 // Hard's endgame solver can override its network
		for i, m := range moves {
			s.candidates = append(s.candidates, candidate{action: s.round.Action(m, view.Seat(), view.Hand()), move: m, score: scores[i]})
		}
	}
	slices.SortStableFunc(s.candidates, func(a, b candidate) int { return b.score - a.score })
	return s
}

// solve solves a two-player endgame. It breaks ties by Hard's preference,
// because an opponent's mistake can still save a lost position.
func (s *search) solve(ctx context.Context, nodes int) ([]Assessment, bool) {
	r := s.round.WithOpponentHand()
	won, lost := r.Stakes()
	solver := sim.NewSolver(nodes, ctx.Err)
	list := make([]Assessment, len(s.candidates))
	for i, c := range s.candidates {
		wins, solved := solver.After(&r, c.move)
		if !solved {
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

// maxReturns is the maximum number of returns that are tried in the exchange.
const maxReturns = 8

// rollOut rolls out all candidates in the same determinizations until one is
// clearly best or the budget is spent.
func (s *search) rollOut(ctx context.Context, past []president.Observation, worlds int) {
	s.race = ai.NewRace(len(s.candidates))
	if s.view.Phase() == president.Returning {
		for i := maxReturns; i < len(s.candidates); i++ {
			s.race.GiveUp(i)
		}
		s.race.Run(ctx, worlds, func() func(int) int {
			world := s.view.Sample(s.random.IntN)
			return func(i int) int { return s.record(i, s.tryReturn(world, s.candidates[i].action)) }
		})
		return
	}
	sampler, complete := s.newSampler(past), s.isFinalRound()
	s.race.Run(ctx, worlds, func() func(int) int {
		world, models := sampler.next()
		return func(i int) int {
			end := world
			end.Do(s.candidates[i].move)
			models.Rollout(&end, world.Turn)
			if complete {
				models.Finish(&end)
			}
			return s.record(i, end.Points)
		}
	})
}

// tryReturn rolls out a return in one determinization, with the Hard model in every seat.
func (s *search) tryReturn(world president.State, a president.Action) (points [president.MaxPlayers]uint8) {
	state, err := world.Next(a)
	for err == nil && state.Phase() == president.Returning {
		view := state.View(state.Pending().First())
		state, err = state.Next(president.Return(view.Seat(), chooseReturn(ai.Hard, view)))
	}
	if err != nil { // cannot happen: every return above is legal
		return points
	}
	end := sim.FromState(state)
	sim.AllHard.Finish(&end)
	return end.Points
}

// assessments returns the best candidate first, then the others by number of rollouts and by points.
func (s *search) assessments() []Assessment {
	best := s.race.Best()
	list := make([]Assessment, 0, len(s.candidates))
	list = append(list, s.assessment(best))
	for i := range s.candidates {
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
	c := &s.candidates[i]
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
