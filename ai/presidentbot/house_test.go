package presidentbot_test

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// savedView returns the view on the given line of testdata/views.jsonl, counting from 1.
func savedView(t *testing.T, line int) (v president.View) {
	text, err := os.ReadFile("testdata/views.jsonl")
	require.NoError(t, err)
	require.NoError(t, v.UnmarshalJSON([]byte(strings.Split(string(text), "\n")[line-1])))
	return v
}

func chosenAction(t require.TestingT, level ai.Level, seed uint64, v president.View) president.Action {
	b, err := presidentbot.New(level, rand.New(rand.NewPCG(seed, 1)).IntN)
	require.NoError(t, err)
	a, err := b.Choose(background, v, nil)
	require.NoError(t, err)
	return a
}

// Hard never plays its last safe cards while it holds penalty cards, unless it must or a solved endgame says so.
func TestH5_KeepsASafeCard(t *testing.T) {
	require.Equal(t, "0:pass", chosenAction(t, ai.Hard, 1, savedView(t, 1)).String())
	tempted := 0
	withPenalty := func(_ int, pick func(int) int) president.Rules {
		r := optiontest.Draw(presidenttest.Rules(pick), pick)
		r.Penalty, r.Revolution = true, false
		return r
	}
	forEachView(t, 100, withPenalty, func(v president.View, _ []president.Observation) {
		safe := v.Hand() &^ v.Hand().OfRank(cards.Two)
		for rank := range v.Rules().Enders.All() {
			safe &^= safe.OfRank(rank)
		}
		trap := president.Play(v.Seat(), safe)
		if safe != v.Hand() && v.Check(trap) == nil && len(v.AppendDistinct(nil)) > 1 && v.Places().Len() < v.Rules().Players-2 {
			require.NotEqual(t, trap, chosenAction(t, ai.Hard, 1, v), "%v", v)
			tempted++
		}
	})
	require.Greater(t, tempted, 20)
}

func TestH5_ExactPoints(t *testing.T) {
	list, err := newBot(t, ai.Expert, 1).Assess(background, savedView(t, 2), nil)
	require.NoError(t, err)
	require.Equal(t, []any{true, 3.0, true, 2.0}, []any{list[0].Exact, list[0].Points, list[1].Exact, list[1].Points})
}

func TestH3_SkipsToWin(t *testing.T) {
	require.Equal(t, "3:play=3h", chosenAction(t, ai.Hard, 1, savedView(t, 3)).String())
}

// Both pairs take second place, but one of them more often leaves the leader in last place.
func TestP21_PlaysForTheMatch(t *testing.T) {
	v := savedView(t, 4)
	wins := func(a president.Action) (n int) {
		random := rand.New(rand.NewPCG(1, 1))
		for range 200 {
			s, _ := v.Sample(random.IntN).Next(a)
			for s.Phase() != president.Over {
				s, _ = s.Next(chosenAction(t, ai.Hard, 1, s.View(s.Turn())))
			}
			if result, _ := s.Result(); result.Standing(0) == 1 && result.Standing(1) > 1 {
				n++
			}
		}
		return n
	}
	byAction := map[president.Action]int{}
	for _, a := range v.AppendDistinct(nil) {
		byAction[a] = wins(a)
	}
	t.Log(byAction)
	for seed := range uint64(10) {
		chosen := chosenAction(t, ai.Expert, seed, v)
		for _, n := range byAction {
			require.GreaterOrEqual(t, byAction[chosen], n, "%v", chosen)
		}
	}
}

// minimax returns a seat's points in a one-round duel, by brute force on the engine.
func minimax(s president.State, seat cards.Seat, known map[president.State]int) int {
	if s.Phase() == president.Over {
		return s.Points(seat)
	}
	if known[s] == 0 {
		for _, a := range s.AppendDistinct(nil, s.Turn()) {
			next, _ := s.Next(a)
			if points := minimax(next, seat, known); known[s] == 0 || (points > known[s]) == (s.Turn() == seat) {
				known[s] = points
			}
		}
	}
	return known[s]
}

// Under any house rules, exact values equal brute force, and Hard plays perfectly with up to twelve cards left.
func TestEndgames(t *testing.T) {
	expert, err := presidentbot.New(ai.Expert, nil)
	require.NoError(t, err)
	rapid.Check(t, func(t *rapid.T) {
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		for checked := 0; checked < 10; {
			rules := optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN)
			rules.Rounds = 1
			s, _ := president.New(rules)
			for _, a := range s.Shuffled(random.IntN) {
				s, _ = s.Next(a)
			}
			for s.Phase() == president.Playing {
				v := s.View(s.Turn())
				if left := v.Hand().Len() + v.Unseen().Len(); v.Places().Len() == rules.Players-2 && left <= 12 {
					list, err := expert.Assess(background, v, nil)
					require.NoError(t, err)
					known, hard := map[president.State]int{}, chosenAction(t, ai.Hard, 1, v)
					for _, a := range list {
						next, _ := s.Next(a.Action)
						require.True(t, a.Exact)
						require.Equal(t, float64(minimax(next, v.Seat(), known)), a.Points, "%v in %s", a.Action, s.Notation())
						require.False(t, a.Action == hard && a.Points < list[0].Points, "%v in %s", hard, s.Notation())
					}
					checked++
				}
				legal := v.AppendDistinct(nil)
				s, _ = s.Next(legal[random.IntN(len(legal))])
			}
		}
	})
}
