package core7_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Stored matches and older nodes depend on the default rules and their revision, so neither ever changes.
func TestRevision_DefaultIsFrozen(t *testing.T) {
	require.Equal(t, "RGB", core7.Default().String())
	require.Equal(t, "1.0.0", core7.Revision)
	require.Equal(t, core7.Revision, core7.Default().Revision())
	require.Equal(t, core7.Revision, core7.Revisions()[0])
}

// A record or transcript names the oldest revision that can express its rules, and is not read under any other.
func TestRevision_FollowsTheRules(t *testing.T) {
	introducedBy := map[string]string{"FewerGrays": "1.1.0"} // the options of later revisions
	require.ElementsMatch(t, core7.Revisions()[1:], slices.Compact(slices.Sorted(maps.Values(introducedBy))),
		"each later revision needs an option in introducedBy")
	for name, rules := range gametest.Options(core7.Default()) {
		t.Run(name, func(t *testing.T) {
			want, ok := introducedBy[name]
			if !ok {
				want = core7.Revision
			}
			require.Equal(t, want, rules.Revision())
			record := core7test.Random(rules, nil)
			transcript, err := record.For(0)
			require.NoError(t, err)
			optiontest.CheckRevision(t, record, want, core7.Revisions())
			optiontest.CheckRevision(t, transcript, want, core7.Revisions())
		})
	}
}
