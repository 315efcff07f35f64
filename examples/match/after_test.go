package match_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// After returns the position that Apply would produce, and leaves the match unchanged.
func TestAfter(t *testing.T) {
	m, err := match.NewPresident(president.Default(3))
	require.NoError(t, err)
	random := rand.New(rand.NewPCG(1, 2))
	for m.Pending() != 0 {
		actions := m.Deal(random.IntN)
		if actions == nil {
			choices := m.Look(m.Pending().First()).Choices()
			actions = choices[random.IntN(len(choices)):][:1]
		}
		before, n := m.Position(), len(m.Actions())
		after, err := m.After(actions...)
		require.NoError(t, err)
		_, err = m.After(append(actions, actions...)...)
		require.ErrorAs(t, err, new(president.Reason))
		require.NotErrorAs(t, err, new(*president.IllegalError), "an IllegalError would reveal the action")
		require.ErrorAs(t, m.Apply(append(actions, actions...)...), new(*president.IllegalError))
		require.Equal(t, before, m.Position())
		require.Len(t, m.Actions(), n)
		require.NoError(t, m.Apply(actions...))
		require.Equal(t, after, m.Position())
	}
	_, err = m.After(core7.Lock(0, core7.Red))
	require.ErrorIs(t, err, match.ErrGame)
}

// A Fault has a byte offset, for callers that embed the record in a larger document.
func TestFaultOffset(t *testing.T) {
	record := "[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n[Seat0 \"Zoë\"]\n[Seat1 \"Ben\"]\n\n0:choose=GGGBBBX\n0:lock=B\n"
	_, err := match.Read([]byte(record), match.Core7())
	var fault *match.Fault
	require.ErrorAs(t, err, &fault)
	require.Equal(t, strings.Index(record, "0:lock"), fault.Offset)
	require.Equal(t, fault.Line, cards.ParseError{Offset: fault.Offset}.In(record).Line)
}

// A parse error gives its line and column, in both notation and JSON.
func TestReadErrorPosition(t *testing.T) {
	for _, record := range []string{"[Game \"core7/1\"]\n[Rules]\n", "{\"game\":\"core7\",\n\"v\":\"x\"}"} {
		_, err := match.Read([]byte(record), match.Core7())
		require.ErrorContains(t, err, "line 2, column ")
	}
}

func TestRevisions(t *testing.T) {
	require.Equal(t, core7.Revisions(), match.Core7().Revisions())
	require.Equal(t, core7.Default().Revision(), match.Core7().Revision())
	require.Equal(t, president.Revision, match.President().Revision())
	require.Empty(t, match.Define(match.Definition[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{}).Revision())

	variant := match.PresidentDefinition()
	variant.Revisions = func() []string { return []string{"1.0.0", "2.0.0"} }
	require.Equal(t, "2.0.0", match.Define(variant).Revision())

	duel := match.Definition[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{Name: "duel", Revisions: core7.Revisions}
	require.Equal(t, "1.0.0", match.Define(duel).Revision(), "as in v1.5")
}
