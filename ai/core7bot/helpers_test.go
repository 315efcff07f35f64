package core7bot_test

import (
	"context"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

var allRules = optiontest.Combinations(core7.Rules{Cycle: core7.RedGreenBlue}, core7.Rules{Cycle: core7.RedBlueGreen})

// chosenAction returns the action of a new bot of the given level.
func chosenAction(t require.TestingT, level ai.Level, view core7.View, pick func(int) int) core7.Action {
	bot, err := core7bot.New(level, pick)
	require.NoError(t, err)
	a, err := bot.Choose(context.Background(), view, nil)
	require.NoError(t, err)
	return a
}

// forEachState calls with for each state of random matches, including the final one, until it has replayed at least n
// actions.
func forEachState(n int, pick func(int) int, with func(core7.State)) {
	for done := 0; done < n; {
		record := core7test.Match(allRules[pick(len(allRules))], pick)
		start, _ := core7.New(record.Rules)
		with(start)
		for step := range record.Replay() {
			with(step.State)
			done++
		}
	}
}
