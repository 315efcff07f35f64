package core7_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// game adapts this package to the shared test suite in gametest.
var game = gametest.Game[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
	Notation: core7.State.Notation, Parse: core7.ParseState,
	Model: func(start core7.State) gametest.Model[core7.Action] {
		model, _ := core7test.NewModel(start.Rules())
		return model
	},
	Tries: func(core7.State) []core7.Action { return suiteActions },
	Told: func(m gametest.Match[core7.State, core7.Action], seat cards.Seat) any {
		transcript, err := core7.Record{Rules: m.Start.Rules(), Actions: m.Actions}.For(seat)
		return []any{transcript, err}
	},
}

// suiteActions contains a few actions of each kind for each seat, with valid and invalid colors.
var suiteActions = func() (list []core7.Action) {
	for seat := cards.Spectator; seat <= core7.NumSeats; seat++ {
		for color := range core7.Gray + 2 {
			list = append(list, core7.Lock(seat, color), core7.Discard(seat, color), withKind(0, core7.Lock(seat, color)))
		}
		list = append(list, core7.Choose(seat, core7.HandOf(core7.Red)))
	}
	return list
}()

func TestSuite(t *testing.T) { rapid.Check(rapidtest.Checks(t, 20), suite) }
func FuzzSuite(f *testing.F) { rapidtest.Fuzz(f, rapid.MakeFuzz(suite)) }

// suite checks the invariants that all games share.
func suite(t *rapid.T) {
	w := historyOf(t, drawMatch(t))
	game.Play(t, w.match())
	requireModelResults(t, w.record)
	// Comparing results is cheap, so each check also covers every clause of the tiebreak.
	for clause := core7.C13; clause <= core7.C16; clause++ {
		record, err := core7test.Ending(w.record.Rules, clause, rapidPick(t))
		require.NoError(t, err)
		requireModelResults(t, record)
	}
	for _, s := range w.states {
		require.NoError(t, s.Validate(), s.Notation())
	}
}

// requireModelResults compares the engine's result with the model's after each action. Play compares their notation,
// which contains no result.
func requireModelResults(t require.TestingT, record core7.Record) {
	model, err := core7test.NewModel(record.Rules)
	require.NoError(t, err)
	for step, err := range record.Replay() {
		require.NoError(t, err)
		require.True(t, model.Apply(step.Action))
		want, wantOver := model.Result()
		got, over := step.State.Result()
		require.Equal(t, want, got, step.State.Notation())
		require.Equal(t, wantOver, over)
	}
}

func TestRecords(t *testing.T) {
	for _, m := range wholeMatches {
		record := m.record(t)
		record.Tags = sampleTags
		gametest.Records(t, record, core7.Lock(9, core7.Red), core7.Rules{Cycle: 9}, core7.RecordOf)
	}
}
