package presidenttest_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/vectortest"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// TestModel_Vectors runs the model against the stored conformance vectors, as a port would.
func TestModel_Vectors(t *testing.T) {
	for _, c := range vectortest.Read[president.Action](t, "") {
		if c.Before == nil || c.Unreadable != nil || c.Asked != nil {
			continue
		}
		var rules president.Rules
		var a president.Action
		require.NoError(t, json.Unmarshal(c.Rules, &rules))
		require.NoError(t, json.Unmarshal(c.Action, &a))
		m, err := presidenttest.NewModel(rules)
		require.NoError(t, err)
		for _, a := range c.Setup {
			require.True(t, m.Apply(a), c.Name)
		}
		check := func(want *vectortest.Position[president.Action]) {
			require.Equal(t, want.Notation, m.Notation(), c.Name)
			require.Equal(t, want.Result != nil, m.Over(), c.Name)
			for seat, legal := range want.Legal {
				require.Equal(t, legal, m.Legal(seat), c.Name)
			}
			for seat, view := range want.Views {
				require.Equal(t, view.Legal, append([]president.Action{}, m.Plays(seat)...), c.Name)
			}
		}
		check(c.Before)
		m = m.Clone()
		require.Equal(t, c.Refused == nil, m.Apply(a), c.Name)
		if c.After != nil {
			check(c.After)
		}
	}
}
