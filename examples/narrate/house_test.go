package narrate_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// houseRules returns the house rules in force.
func houseRules(l narrate.Language, r president.Rules) (list []string) {
	for c := range president.Clause(255) {
		if text := l.HouseRule(r, c); text != "" {
			list = append(list, text)
		}
	}
	return list
}

// Every house rule has a distinct sentence, and the official rules have none.
func TestEveryHouseRuleHasText(t *testing.T) {
	official := []string{"Players", "Rounds", "Revolution", "Leader"}
	for _, l := range narrate.Languages() {
		require.Empty(t, houseRules(l, president.Default(4)))
		seen := map[string]bool{}
		for name, r := range gametest.Options(president.Default(4)) {
			list := houseRules(l, r)
			if slices.Contains(official, name) {
				require.Empty(t, list, name)
				continue
			}
			require.Len(t, list, 1, name)
			require.False(t, seen[list[0]], list[0])
			seen[list[0]] = true
		}
	}
	r, err := president.ParseRules("4x1+last,opener=3c,reenter,equal=skips,enders=82,penalty,exchange=none")
	require.NoError(t, err)
	require.Len(t, houseRules(narrate.Thai, r), 6)
	require.Equal(t, "Playing any 8 or 2 ends the trick at once, and you win it.", narrate.English.HouseRule(r, president.H4))
}
