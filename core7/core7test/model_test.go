package core7test_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// The zero Model is a match under the default rules. An illegal action changes nothing, and a clone shares no memory.
func TestModel(t *testing.T) {
	random := rand.New(rand.NewPCG(9, 9))
	for range 50 {
		m := &core7test.Model{}
		for _, a := range core7test.Match(core7.Default(), random.IntN).Actions {
			before, twin := m.Clone(), m.Clone()
			for _, bad := range []core7.Action{{}, core7.Lock(2, core7.Red), core7.Choose(a.Seat(), core7.HandOf(core7.Red))} {
				require.False(t, m.Apply(bad), bad)
				require.Equal(t, before, m, bad)
			}
			require.True(t, m.Apply(a), a)
			require.Equal(t, before, twin, "applying an action to the model changed its clone")
			require.True(t, twin.Apply(a))
			require.Equal(t, m, twin)
		}
		require.True(t, m.Over())
	}
}

func TestNewModel_InvalidRules(t *testing.T) {
	for n := range 256 {
		r := core7.Rules{Cycle: core7.Cycle(n)}
		m, err := core7test.NewModel(r)
		require.Equal(t, r.Validate(), err)
		require.Equal(t, err == nil, m != nil)
	}
}
