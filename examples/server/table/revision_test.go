package table

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/match"
)

// requireRevisions checks the revision that a start entry gets, and the others with which it is accepted or refused.
func requireRevisions(t *testing.T, o Options, logs string, accepts, refuses []string) {
	t.Helper()
	log, _ := botMatchLog(t, o)
	require.Equal(t, logs, log[1].Revision, "%s", o.Rules)
	for _, revision := range append(accepts, logs) {
		log[1].Revision = revision
		replayed, _ := replayLog(t, log, nil)
		require.NoError(t, replayed.Frozen, "%s under %q", o.Rules, revision)
	}
	for _, revision := range refuses {
		log[1].Revision = revision
		replayed, _ := replayLog(t, log, nil)
		require.ErrorIs(t, replayed.Frozen, ErrRules, "%s under %q", o.Rules, revision)
		require.Nil(t, replayed.Match)
	}
}

// A log names the oldest revision that can express its rules. A later one would freeze the table on older servers.
func TestRevision_Oldest(t *testing.T) {
	core7 := func(rules string) Options { return Options{Game: "core7", Rules: json.RawMessage(rules)} }
	for _, rules := range []string{``, `{"cycle":"red-blue-green"}`, `{"fewergrays":false}`} {
		requireRevisions(t, core7(rules), "1.0.0", []string{""}, []string{"1.1.0"})
	}
	requireRevisions(t, core7(`{"fewergrays":true}`), "1.1.0", nil, []string{"", "1.0.0"})
	requireRevisions(t, Options{Game: "president"}, "1.1.0", []string{""}, []string{"9.0.0"})
}

// A game with revisions of its own logs the last one and accepts all, whatever its records name.
func TestRevision_CustomGame(t *testing.T) {
	variant := match.PresidentDefinition()
	variant.Revisions = func() []string { return []string{"1.1.0", "2.0.0", "3.0.0"} }
	standard := Games
	defer func() { Games = standard }()
	Games = []match.Game{match.Define(variant)}
	requireRevisions(t, Options{Game: "president"}, "3.0.0", []string{"", "1.1.0", "2.0.0"}, []string{"9.0.0"})
}
