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

// TestReleased reads the reports that released versions wrote. Each must give the same figures as before, and must
// merge with a new run if the bot revision is unchanged.
func TestReleased(t *testing.T) {
	reports, err := filepath.Glob("testdata/released/*/[^.]*.json")
	require.NoError(t, err)
	require.NotEmpty(t, reports)
	for _, report := range reports {
		released, err := os.ReadFile(strings.TrimSuffix(report, "json") + "csv")
		require.NoError(t, err)
		code, current, stderr := runLeague(t, "-merge", "-csv", report)
		require.Zero(t, code, stderr)
		now := csvColumns(t, current)
		for name, column := range csvColumns(t, string(released)) {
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
		code, _, stderr = runLeague(t, args...)
		require.Zero(t, code, stderr)
		code, _, stderr = runLeague(t, "-merge", report, more)
		if now, err := read(more); err == nil && now.BotRevision == old.BotRevision {
			require.Zero(t, code, stderr)
		} else {
			require.Equal(t, 1, code, "reports of different bot revisions must not merge")
			require.Contains(t, stderr, "the earlier files have revision 0")
		}
	}
}

// csvColumns returns the columns of a CSV text, keyed by their headings.
func csvColumns(t *testing.T, text string) map[string][]string {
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
