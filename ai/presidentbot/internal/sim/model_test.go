package sim

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// playRound plays a four-player round with the given models, and calls do before each move.
func playRound(t testing.TB, all Models, random *rand.Rand, do func(w observedState)) {
	s, err := president.New(president.Default(4))
	require.NoError(t, err)
	past := make([][]president.Observation, 4)
	apply := func(a president.Action) {
		next, events, err := s.Apply(a)
		require.NoError(t, err)
		for seat := range past {
			for _, e := range events {
				past[seat] = append(past[seat], e.For(cards.Seat(seat)))
			}
		}
		s = next
	}
	for _, a := range s.Shuffled(random.IntN) {
		apply(a)
	}
	for s.Phase() == president.Playing {
		turn := s.Turn()
		do(observedState{s, turn, past[turn]})
		v := s.View(turn)
		r := FromView(v)
		apply(r.Action(all[turn].Play(&r), turn, v.Hand()))
	}
}

// After four moves, a seat's true model is sampled more often than its prior probability. Normal is the hardest to
// recognize.
func TestModelsAreRecognized(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 9))
	for model, atLeast := range map[Model]float64{EasyModel: 0.75, NormalModel: 0.4, HardModel: 0.85} {
		right, all := 0, 0
		for range 8 {
			playRound(t, Models{model, model, model, model}, random, func(w observedState) {
				v := w.state.View(w.seat)
				h, ok := NewHistory(v, w.past)
				require.True(t, ok)
				x := NewChain(v, v.Sample(random.IntN), &h, random)
				for range 60 {
					x.Step()
				}
				models := x.Models()
				require.Equal(t, HardModel, models[w.seat], "the viewer's own model is Hard")
				for seat := range uint8(4) {
					if cards.Seat(seat) == w.seat || len(h.moves[seat]) < 4 {
						continue
					}
					all++
					if models[seat] == model {
						right++
					}
				}
			})
		}
		require.Greater(t, all, 200)
		require.Greater(t, float64(right)/float64(all), atLeast, "model %d", model)
	}
}

// A cached likelihood, partial or complete, gives the same result as a fresh computation.
func TestLikelihoodCache(t *testing.T) {
	random := rand.New(rand.NewPCG(8, 9))
	compared := 0
	for range 6 {
		rules := president.Rules{Players: 3 + random.IntN(4), Rounds: 1, Revolution: true}
		forEachTurn(t, presidenttest.Match(rules, random.IntN), func(w observedState) {
			v := w.state.View(w.seat)
			h, ok := NewHistory(v, w.past)
			require.True(t, ok)
			for range 3 {
				world := FromState(v.Sample(random.IntN))
				for seat := range world.Players {
					hand := world.Hand[seat]
					if cards.Seat(seat) == w.seat || hand == 0 {
						continue
					}
					fresh := History{moves: h.moves, reversed: h.reversed}
					want := fresh.Likelihood(seat, hand)
					part := h.lookup(seat, hand)
					h.advance(&part)
					h.store(part)
					for range 2 {
						require.Equal(t, want, h.Likelihood(seat, hand))
						compared++
					}
				}
			}
		})
	}
	require.Greater(t, compared, 1000)
}

// Finish plays each seat with its own model, so a Hard seat outscores three Easy ones.
func TestFinishUsesEachSeatsModel(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 9))
	points := map[Model]int{}
	for deal := range 400 {
		s, err := president.New(president.Default(4))
		require.NoError(t, err)
		for _, a := range s.Shuffled(random.IntN) {
			s, err = s.Next(a)
			require.NoError(t, err)
		}
		all := Models{EasyModel, EasyModel, EasyModel, EasyModel}
		all[deal%4] = HardModel
		end := FromState(s)
		all.Finish(&end)
		require.True(t, end.Over())
		for seat, n := range end.Points[:4] {
			points[all[seat]] += int(n)
		}
	}
	require.Equal(t, 400*10, points[EasyModel]+points[HardModel])
	require.Greater(t, points[HardModel], 1160)
}
