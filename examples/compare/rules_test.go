package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// An engine that names an option is tested with each of its values, even though the kit does not generate them.
func TestLaterOptions(t *testing.T) {
	requireLaterOptions(t, core7.Default(), core7LaterOptions())
	requireLaterOptions(t, president.Default(4), presidentLaterOptions())
}

func requireLaterOptions[R optiontest.Rules](t *testing.T, defaults R, later []laterOption) {
	want, declared := optiontest.Combinations(defaults), map[string]string{}
	for _, rules := range want {
		for name := range optionsOf(rules) {
			declared[name] = "any"
		}
	}
	supported, err := parseSupport(must(json.Marshal(declared)), defaults, later)
	require.NoError(t, err)
	var tested []R
	for _, part := range supported.split() {
		tested = append(tested, part.restrict(defaults))
	}
	require.ElementsMatch(t, want, tested, "the game's list of laterOptions is incomplete")
}

// An engine with a fixed tiebreak differs exactly if it declares the other one.
func TestCompare_FewerGrays(t *testing.T) {
	fulltest.Only(t)
	t.Parallel()
	for _, c := range []struct {
		bug, rules string
		status     int
	}{
		{"never fewer grays", `"any"`, 0},
		{"never fewer grays", `{"cycle":"any"}`, 0},
		{"never fewer grays", `{"fewergrays":[false]}`, 0},
		{"never fewer grays", `{"fewergrays":[false,true]}`, 1},
		{"never fewer grays", `{"fewergrays":"any"}`, 1},
		{"always fewer grays", `{"fewergrays":[true]}`, 0},
		{"always fewer grays", `{"fewergrays":"any"}`, 1},
	} {
		about := `{"reports":["winner"],"rules":` + c.rules + `}`
		status, report := compare(t, []string{"-game", "core7", "-n", "30"}, "core7", c.bug, about)
		require.Equal(t, c.status, status, "%v: %s", c, report)
		if status == 1 {
			saved := filepath.Join(t.TempDir(), "report.txt")
			require.NoError(t, os.WriteFile(saved, []byte(report), 0o600))
			status, report = compare(t, []string{"-check", saved}, "core7", c.bug, about)
			require.Equal(t, 1, status, report)
			if c.bug == "never fewer grays" {
				status, report = compare(t, []string{"-check", saved}, "core7", "", `{"rules":"any"}`)
				require.Equal(t, 2, status, report)
				require.Contains(t, report, "name the option")
			}
		}
	}
}
