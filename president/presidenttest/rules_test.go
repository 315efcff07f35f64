package presidenttest_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Rules returns valid rules for any pick function, generates every option, and uses house rules about half of the time.
func TestRules(t *testing.T) {
	for _, picker := range pickers() {
		require.NoError(t, presidenttest.Rules(picker.pick).Validate(), picker.name)
	}
	require.Equal(t, president.Default(3), presidenttest.Rules(nil))
	random := rand.New(rand.NewPCG(4, 4))
	official, seen := 0, map[any]int{}
	for range 10_000 {
		r := presidenttest.Rules(random.IntN)
		require.NoError(t, r.Validate())
		if r == (president.Rules{Players: r.Players, Rounds: r.Rounds, Revolution: r.Revolution, Leader: r.Leader}) {
			official++
		}
		for _, option := range []any{r.Players, r.Leader, r.Opener, r.Equal, r.Enders, r.Exchange} {
			seen[option]++
		}
	}
	require.InDelta(t, 5000+2500/64, official, 200, "four standard deviations")
	require.Len(t, seen, 4+3+2+3+7+3)
}
