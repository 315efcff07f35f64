package core7test_test

import (
	"encoding/json"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// TestModel_Vectors runs the model against the stored conformance vectors, as a port would.
func TestModel_Vectors(t *testing.T) {
	for _, c := range core7test.StoredCases(t, "") {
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
		check := func(want *core7test.StoredPosition) {
			require.Equal(t, want.Notation, m.Notation(), c.Name)
			result, over := m.Result()
			require.True(t, over == (want.Result != nil) && (!over || result == *want.Result), c.Name)
			for key, legal := range want.Legal {
				seat, _ := strconv.Atoi(key)
				require.Equal(t, legal, m.Legal(cards.Seat(seat)), c.Name)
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
