package presidenttest_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// An illegal action changes nothing, and a clone shares no memory with its model.
func TestModel(t *testing.T) {
	random := rand.New(rand.NewPCG(9, 9))
	leaders := map[president.Leader]bool{}
	for i := range 12 {
		record := presidenttest.Match(officialRules(7 * i)[i%4], random.IntN)
		if record.Rules.Rounds > 1 {
			leaders[record.Rules.Leader] = true
		}
		m, err := presidenttest.NewModel(record.Rules)
		require.NoError(t, err)
		for _, a := range record.Actions {
			before, twin := m.Clone(), m.Clone()
			for _, bad := range []president.Action{{}, president.Pass(7), president.Deal(a.Seat(), 1), president.Return(a.Seat(), 0)} {
				require.False(t, m.Apply(bad), bad)
				require.Equal(t, before, m, bad)
			}
			require.True(t, m.Apply(a))
			require.Equal(t, before, twin, "applying an action to the model changed its clone")
			require.True(t, twin.Apply(a))
			require.Equal(t, m, twin)
		}
		require.True(t, m.Over())
	}
	require.Len(t, leaders, 3)
	m, err := presidenttest.NewModel(invalidRules)
	require.ErrorIs(t, err, president.ErrPlayers)
	require.Nil(t, m)
}
