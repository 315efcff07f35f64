package ai_test

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// The generic types, instantiated for both games.
type (
	core7Table     = ai.Table[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]
	presidentTable = ai.Table[president.State, president.View, president.Action, president.Event, president.Observation]
	core7Bot       = ai.Bot[core7.View, core7.Observation, core7.Action]
	presidentBot   = ai.Bot[president.View, president.Observation, president.Action]
	presidentFunc  = ai.Func[president.View, president.Observation, president.Action]
)

// randomBot returns a bot that chooses a random legal action.
func randomBot[V game.View[A], O, A any](pick func(n int) int) ai.Bot[V, O, A] {
	return ai.Func[V, O, A](func(_ context.Context, view V, _ []O) (A, error) {
		choices := view.AppendLegal(nil)
		return choices[pick(len(choices))], nil
	})
}

// playFrom plays a match from start, and returns the last state and all actions.
func playFrom[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any](
	ctx context.Context, table *ai.Table[S, V, A, E, O], start S,
) (S, []A, error) {
	match := game.NewHost(start, len(table.Bots))
	err := table.Play(ctx, match)
	return match.State(), match.Actions(), err
}

// seededPick returns a reproducible pick function.
func seededPick(seed uint64) func(n int) int { return rand.New(rand.NewPCG(seed, 0)).IntN }

// newPresidentTable returns a table of four random bots, and the initial state of a three-round match.
func newPresidentTable(t *testing.T, seed uint64) (presidentTable, president.State) {
	rules := president.Default(4)
	rules.Rounds = 3
	start, err := president.New(rules)
	require.NoError(t, err)
	deal := seededPick(seed)
	table := presidentTable{Deal: func(s president.State) []president.Action { return s.Shuffled(deal) }}
	for seat := range uint64(4) {
		table.Bots = append(table.Bots,
			randomBot[president.View, president.Observation, president.Action](seededPick(seed*10+seat)))
	}
	return table, start
}

type (
	core7Search     = ai.Search[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]
	presidentSearch = ai.Search[president.State, president.View, president.Action, president.Event, president.Observation]
)

// firstDistinct returns the first distinct action: the lowest legal set, if there is one.
func firstDistinct(v president.View) president.Action { return v.AppendDistinct(nil)[0] }

func newPresidentSearch(seed uint64, worlds int) presidentSearch {
	return presidentSearch{
		Pick: seededPick(seed), Worlds: worlds, Play: firstDistinct,
		Choices: func(v president.View) []president.Action { return v.AppendDistinct(nil) },
		Value:   func(s president.State, seat cards.Seat) int { return s.Points(seat) },
	}
}

func newCore7Search(seed uint64, worlds int) core7Search {
	pick := seededPick(seed)
	return core7Search{
		Pick: pick, Worlds: worlds,
		Play: func(v core7.View) core7.Action {
			choices := v.AppendLegal(nil)
			return choices[pick(len(choices))]
		},
		Value: func(s core7.State, seat cards.Seat) int {
			switch result, _ := s.Result(); result.Winner {
			case seat:
				return 1
			case cards.Nobody:
				return 0
			}
			return -1
		},
	}
}
