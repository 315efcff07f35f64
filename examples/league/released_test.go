package main

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestReleased reads the reports that released versions have written: they say what they said, and the runs go on if the
// bots are still the same.
func TestReleased(t *testing.T) {
	reports, err := filepath.Glob("testdata/released/*/*.json")
	require.NoError(t, err)
	require.NotEmpty(t, reports)
	for _, report := range reports {
		said, err := os.ReadFile(strings.TrimSuffix(report, "json") + "csv")
		require.NoError(t, err)
		code, says, fault := league(t, "-merge", "-csv", report)
		require.Zero(t, code, fault)
		now := columns(t, says)
		for name, column := range columns(t, string(said)) {
			require.Equal(t, column, now[name], "%s: %s", report, name)
		}

		old, err := read(report)
		require.NoError(t, err)
		var levels []string
		for _, level := range old.Levels {
			levels = append(levels, level.String())
		}
		more := filepath.Join(t.TempDir(), "more.json")
		args := []string{"-game", old.Game, "-levels", strings.Join(levels, ","), "-from", "100", "-deals", "1", "-json", more}
		if old.Game == "president" {
			args = append(args, "-rounds", strconv.Itoa(old.Rules.Rounds))
		}
		code, _, fault = league(t, args...)
		require.Zero(t, code, fault)
		code, _, fault = league(t, "-merge", report, more)
		if now, err := read(more); err == nil && now.BotRevision == old.BotRevision {
			require.Zero(t, code, fault)
		} else {
			require.Equal(t, 1, code, "these bots decide otherwise")
			require.Contains(t, fault, "the earlier files have revision 0")
		}
	}
}

// columns reads comma-separated values by the names of their columns.
func columns(t *testing.T, text string) map[string][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	require.NoError(t, err)
	columns := map[string][]string{}
	for _, row := range rows[1:] {
		for i, name := range rows[0] {
			columns[name] = append(columns[name], row[i])
		}
	}
	return columns
}
