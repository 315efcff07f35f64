package presidentbot_test

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

var background = context.Background()

// newBot returns a bot with a small search budget, to keep the tests fast.
func newBot(t testing.TB, level ai.Level, seed uint64) presidentbot.Bot {
	b, err := presidentbot.NewWith(level, rand.New(rand.NewPCG(seed, 1)).IntN, presidentbot.Budget{Worlds: 3, Nodes: 2000})
	require.NoError(t, err)
	return b
}

// position is a state in which seat must act, with that seat's observations.
type position struct {
	state president.State
	seat  cards.Seat
	past  []president.Observation

	actions []president.Action // all actions that led to state
}

// forEachPosition calls do for each decision in random matches of three to six players without house rules. The matches
// are biased toward rare situations.
func forEachPosition(t testing.TB, seed uint64, matches int, do func(m position)) {
	forEachPositionWith(t, seed, matches, func(pick func(n int) int) president.Rules {
		return president.Rules{
			Players: 3 + pick(4), Rounds: 1 + pick(3), Revolution: pick(4) > 0, Leader: president.Leader(pick(3)),
		}
	}, do)
}

// forEachPositionWith is like forEachPosition, with the rules of each match chosen by rulesOf.
func forEachPositionWith(t testing.TB, seed uint64, matches int, rulesOf func(pick func(n int) int) president.Rules, do func(m position)) {
	random := rand.New(rand.NewPCG(seed, 2))
	for range matches {
		rules := rulesOf(random.IntN)
		past := make([][]president.Observation, rules.Players)
		record := presidenttest.Match(rules, random.IntN)
		for step, err := range record.Replay() {
			require.NoError(t, err)
			for seat := range past {
				for _, e := range step.Events {
					past[seat] = append(past[seat], e.For(cards.Seat(seat)))
				}
			}
			for seat := range step.State.Pending().All() {
				if seat != cards.Chance {
					do(position{step.State, seat, past[seat], record.Actions[:step.Index+1]})
				}
			}
		}
	}
}

// forEachView calls ask for each decision in random matches. The matches do not depend on what the bots decide.
// The checksums of TestDecisions depend on them, so it uses no generator of package presidenttest.
func forEachView(t *testing.T, matches int, rules func(n int, pick func(int) int) president.Rules, ask func(president.View, []president.Observation)) {
	random := rand.New(rand.NewPCG(5, 5))
	for n := range matches {
		match, err := president.NewHost(rules(n, random.IntN))
		require.NoError(t, err)
		for match.Pending() != 0 {
			actions := match.State().Shuffled(random.IntN)
			if seat := match.Pending().First(); seat != cards.Chance {
				view := match.View(seat)
				ask(view, match.Observations(seat, 0))
				actions = view.AppendDistinct(nil)
				actions = actions[random.IntN(len(actions)):][:1]
			}
			_, err = match.Apply(actions...)
			require.NoError(t, err)
		}
	}
}
