package president_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// game adapts this package to the shared test suite in gametest.
var game = gametest.Game[president.State, president.View, president.Action, president.Event, president.Observation]{
	Notation: president.State.Notation, Parse: president.ParseState,
	Model: func(start president.State) gametest.Model[president.Action] {
		model, _ := presidenttest.NewModel(start.Rules())
		return model
	},
	Tries: func(president.State) []president.Action { return suiteActions },
	Told: func(m gametest.Match[president.State, president.Action], seat cards.Seat) any {
		transcript, err := president.Record{Rules: m.Start.Rules(), Actions: m.Actions}.For(seat)
		return []any{transcript, err}
	},
}

// suiteActions contains plays, returns, passes and an invalid kind for each seat, with valid and invalid cards.
var suiteActions = func() (list []president.Action) {
	for seat := cards.Spectator; seat <= president.MaxPlayers; seat++ {
		for _, set := range []cards.Set{0, 1, 2, 3, 1 << 20, 3 << 20, 7 << 20, 15 << 20, 1 << 51, 3 << 50, 1<<51 | 1, 1 << 52} {
			list = append(list, president.Play(seat, set), president.Return(seat, set))
		}
		list = append(list, president.Pass(seat), withKind(0, president.Pass(seat)))
	}
	return list
}()

func TestSuite(t *testing.T) { rapid.Check(rapidtest.Checks(t, 10), suite) }
func FuzzSuite(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(suite)) }

// suite checks the invariants that all games share, and that a view lists the same distinct actions as the state.
func suite(t *rapid.T) {
	record := drawMatch(t)
	w := historyOf(t, record)
	game.Play(t, w.match())
	requireModelResults(t, record)
	for _, s := range w.states {
		require.NoError(t, s.Validate(), s.Notation())
		for _, seat := range append(viewersOf(record.Rules), nonPlayerSeats...) {
			want, got := s.AppendDistinct(nil, seat), s.View(seat).AppendDistinct(nil)
			require.True(t, slices.Equal(want, got) && (len(got) == 0 || s.Pending().Has(seat)), "seat %v at %v", seat, s.Notation())
		}
	}
}

// requireModelResults checks that the engine has a result exactly when the model's match is over, with the model's places
// and points. Play compares their notation, which does not go through Result.
func requireModelResults(t require.TestingT, record president.Record) {
	model, err := presidenttest.NewModel(record.Rules)
	require.NoError(t, err)
	for step, err := range record.Replay() {
		require.NoError(t, err)
		require.True(t, model.Apply(step.Action))
		var want president.Result
		if model.Over() {
			end, err := president.ParseState(model.Notation())
			require.NoError(t, err)
			want = president.Result{By: president.P21, Players: record.Rules.Players, Places: end.Places()}
			copy(want.Points[:], bySeat(want.Players, end.Points))
		}
		got, over := step.State.Result()
		require.Equal(t, want, got, "after %v", step.Action)
		require.Equal(t, model.Over(), over)
	}
}

func TestRecords(t *testing.T) {
	record := completeRecord(t)
	record.Tags = sampleTags
	gametest.Records(t, record, president.Pass(9), president.Rules{Players: 9}, president.RecordOf)
}
