package ai_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// In any position, a search returns a legal action. For President, the test also checks that it is deterministic.
func TestSearch_LegalEverywhere(t *testing.T) {
	random := rand.New(rand.NewPCG(4, 4))
	decisions := 0
	for range 12 {
		rules := president.Rules{Players: 3 + random.IntN(4), Rounds: 1 + random.IntN(2), Revolution: random.IntN(2) > 0}
		for step, err := range presidenttest.Match(rules, random.IntN).Replay() {
			require.NoError(t, err)
			for seat := range step.State.Pending().All() {
				if seat < 0 || random.IntN(3) > 0 {
					continue
				}
				v := step.State.View(seat)
				a, err := newPresidentSearch(9, 3).Choose(t.Context(), v, nil)
				require.NoError(t, err)
				require.NoError(t, step.State.Check(a), "%s", step.State.Notation())
				again, err := newPresidentSearch(9, 3).Choose(t.Context(), v, nil)
				require.NoError(t, err)
				require.Equal(t, a, again)
				decisions++
			}
		}
		for step, err := range core7test.Match(core7.Default(), random.IntN).Replay() {
			require.NoError(t, err)
			for seat := range step.State.Pending().All() {
				v := step.State.View(seat)
				a, err := newCore7Search(9, 3).Choose(t.Context(), v, nil)
				require.NoError(t, err)
				require.NoError(t, step.State.Check(a), "%s", step.State.Notation())
				decisions++
			}
		}
	}
	require.Greater(t, decisions, 300)
}

// A search is stronger than its rollout policy, which averages 2.5 points (of 1 to 4) against itself.
func TestSearch_BeatsRolloutPolicy(t *testing.T) {
	const deals = 12
	points := 0
	for deal := range uint64(deals) {
		for seat := range 4 {
			table, _ := newPresidentTable(t, deal)
			start, err := president.New(president.Default(4))
			require.NoError(t, err)
			for i := range table.Bots {
				table.Bots[i] = presidentFunc(func(_ context.Context, v president.View, _ []president.Observation) (president.Action, error) {
					return firstDistinct(v), nil
				})
			}
			table.Bots[seat] = newPresidentSearch(deal, 40)
			end, _, err := playFrom(t.Context(), &table, start)
			require.NoError(t, err)
			points += end.Points(cards.Seat(seat))
		}
	}
	require.Greater(t, float64(points)/(4*deals), 3.0)
}

// In a game that deals every round, a search with Deal clearly beats random play. Without it, or if Deal returns
// nothing or an illegal action, rollouts stop at the next deal and the advantage disappears.
func TestSearch_Deals(t *testing.T) {
	mean := func(bot func(pick func(int) int) ai.Bot[offer, move, move]) float64 {
		matches := arena.Arena[offer, offer, move, move, move]{
			Deal: offer.turn, Deals: 1000, Seed: 5,
			Score: func(s offer) []arena.Score { return []arena.Score{{Points: s.points}} },
			Seats: []arena.Entrant[offer, move, move]{{Name: "one", New: bot}},
		}
		report, err := matches.Run(t.Context())
		require.NoError(t, err)
		points, _ := report.Mean(0)
		return points
	}
	with := func(deal func(offer, func(int) int) []move) float64 {
		return mean(func(pick func(int) int) ai.Bot[offer, move, move] {
			search := newLookaheadSearch(pick).(ai.Search[offer, offer, move, move, move])
			search.Deal = deal
			return search
		})
	}
	random := mean(func(pick func(int) int) ai.Bot[offer, move, move] {
		return ai.Func[offer, move, move](func(context.Context, offer, []move) (move, error) { return move{0, pick(2)}, nil })
	})
	require.Greater(t, with(offer.turn), random+3)
	require.Less(t, with(nil), random+1)
	require.Less(t, with(func(offer, func(int) int) []move { return nil }), random+1)
	require.Less(t, with(func(offer, func(int) int) []move { return []move{{cards.Chance, -1}} }), random+1)
}

// Within a determinization, all choices get the same deals in later rounds, so the deals add no noise to the
// comparison.
func TestSearch_ChoicesShareDeals(t *testing.T) {
	start, err := president.New(president.Rules{Players: 3, Rounds: 3})
	require.NoError(t, err)
	for _, a := range start.Shuffled(seededPick(1)) {
		start, err = start.Next(a)
		require.NoError(t, err)
	}
	var dealt [][]president.Action
	search := newPresidentSearch(1, 5)
	search.Choices = func(v president.View) []president.Action { return v.AppendDistinct(nil)[:2] }
	search.Deal = func(s president.State, pick func(int) int) []president.Action {
		dealt = append(dealt, s.Shuffled(pick))
		return dealt[len(dealt)-1]
	}
	a, err := search.Choose(t.Context(), start.View(start.Turn()), nil)
	require.NoError(t, err)
	require.NoError(t, start.Check(a))
	require.Len(t, dealt, 5*2*2, "two more rounds for each choice in each world")
	for world := range slices.Chunk(dealt, 4) {
		require.Equal(t, world[:2], world[2:])
	}
	require.NotEqual(t, dealt[0], dealt[1])
	require.NotEqual(t, dealt[0], dealt[4])
}

// A rollout replaces an illegal action from Play with the first legal one.
func TestSearch_IllegalPlay(t *testing.T) {
	for seed := range uint64(20) {
		start, err := president.New(president.Default(3))
		require.NoError(t, err)
		for _, a := range start.Shuffled(seededPick(seed)) {
			start, err = start.Next(a)
			require.NoError(t, err)
		}
		first, illegal := newPresidentSearch(seed, 10), newPresidentSearch(seed, 10)
		first.Play = func(v president.View) president.Action { return v.AppendLegal(nil)[0] }
		illegal.Play = func(president.View) president.Action { return president.Action{} }
		want, err := first.Choose(t.Context(), start.View(0), nil)
		require.NoError(t, err)
		got, err := illegal.Choose(t.Context(), start.View(0), nil)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
}

func TestSearch_EdgeCases(t *testing.T) {
	_, err := newPresidentSearch(1, 10).Choose(t.Context(), president.View{}, nil)
	require.ErrorIs(t, err, ai.ErrNothing)
	start, err := president.New(president.Default(4))
	require.NoError(t, err)
	for _, a := range start.Shuffled(seededPick(3)) {
		start, err = start.Next(a)
		require.NoError(t, err)
	}
	turn := start.Turn()
	_, err = newPresidentSearch(1, 10).Choose(t.Context(), start.View(turn+1), nil)
	require.ErrorIs(t, err, ai.ErrNothing)

	for name, unset := range map[string]func(*presidentSearch){
		"Worlds": func(b *presidentSearch) { b.Worlds = 0 },
		"Play":   func(b *presidentSearch) { b.Play = nil },
		"Value":  func(b *presidentSearch) { b.Value = nil },
	} {
		search := newPresidentSearch(1, 10)
		unset(&search)
		_, err := search.Choose(t.Context(), start.View(turn), nil)
		require.ErrorIs(t, err, ai.ErrSearch, name)
	}

	_, err = newPresidentSearch(1, 1).Choose(t.Context(), start.View(turn), nil)
	require.NoError(t, err, "one determinization is enough")

	// A canceled context, picks out of range and a nil Pick still yield a legal action.
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	first, err := newPresidentSearch(1, 50).Choose(canceled, start.View(turn), nil)
	require.NoError(t, err)
	require.Equal(t, start.AppendDistinct(nil, turn)[0], first)
	faulty := newPresidentSearch(1, 30)
	faulty.Pick = func(n int) int { return n + 5 }
	faulty.Play = func(president.View) president.Action { return president.Action{} }
	_, err = faulty.Choose(t.Context(), start.View(turn), nil)
	require.NoError(t, err)
	faulty.Pick = nil
	a, err := faulty.Choose(t.Context(), start.View(turn), nil)
	require.NoError(t, err)
	require.NoError(t, start.Check(a))
}
