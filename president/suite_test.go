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
	for _, s := range w.states {
		require.NoError(t, s.Validate(), s.Notation())
		for _, seat := range append(viewersOf(record.Rules), nonPlayerSeats...) {
			want, got := s.AppendDistinct(nil, seat), s.View(seat).AppendDistinct(nil)
			require.True(t, slices.Equal(want, got) && (len(got) == 0 || s.Pending().Has(seat)), "seat %v at %v", seat, s.Notation())
		}
	}
}

func TestRecords(t *testing.T) {
	record := completeRecord(t)
	record.Tags = sampleTags
	gametest.Records(t, record, president.Pass(9), president.Rules{Players: 9}, president.RecordOf)
}
