package core7test_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/vectortest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// TestModel_Vectors runs the model against the stored conformance vectors, as a port would.
func TestModel_Vectors(t *testing.T) {
	for _, c := range vectortest.Read[core7.Action](t, "") {
		if c.Before == nil || c.Unreadable != nil || c.Asked != nil {
			continue
		}
		var rules core7.Rules
		var a core7.Action
		require.NoError(t, json.Unmarshal(c.Rules, &rules))
		require.NoError(t, json.Unmarshal(c.Action, &a))
		m, err := core7test.NewModel(rules)
		require.NoError(t, err)
		for _, a := range c.Setup {
			require.True(t, m.Apply(a), c.Name)
		}
		check := func(want *vectortest.Position[core7.Action]) {
			require.Equal(t, want.Notation, m.Notation(), c.Name)
			result, over := m.Result()
			require.Equal(t, want.Result != nil, over, c.Name)
			if over {
				var wantResult core7.Result
				require.NoError(t, json.Unmarshal(*want.Result, &wantResult))
				require.Equal(t, wantResult, result, c.Name)
			}
			for seat, legal := range want.Legal {
				require.Equal(t, legal, m.Legal(seat), c.Name)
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
