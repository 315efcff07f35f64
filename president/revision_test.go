package president_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Stored matches and older nodes depend on the default rules and their revision, so neither ever changes.
func TestRevision_DefaultIsFrozen(t *testing.T) {
	require.Equal(t, "4x1+last", president.Default(4).String())
	require.Equal(t, "1.1.0", president.Revision)
	require.Equal(t, president.Revision, president.Default(4).Revision())
	require.Equal(t, president.Revision, president.Revisions()[0])
}

// A record or transcript names the oldest revision that can express its rules, and is not read under any other.
func TestRevision_FollowsTheRules(t *testing.T) {
	introducedBy := map[string]string{} // the options of later revisions
	require.ElementsMatch(t, president.Revisions()[1:], slices.Compact(slices.Sorted(maps.Values(introducedBy))),
		"each later revision needs an option in introducedBy")
	for name, rules := range gametest.Options(president.Default(4)) {
		t.Run(name, func(t *testing.T) {
			want, ok := introducedBy[name]
			if !ok {
				want = president.Revision
			}
			require.Equal(t, want, rules.Revision())
			record := presidenttest.Random(rules, nil)
			transcript, err := record.For(0)
			require.NoError(t, err)
			optiontest.CheckRevision(t, record, want, president.Revisions())
			optiontest.CheckRevision(t, transcript, want, president.Revisions())
		})
	}
}
