package main

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestReleased reads the reports that released versions wrote. Each must give the same figures as before, except that
// releases up to v1.7 took 1.96 standard errors for an interval. It must merge with a new run if the bot revision is
// unchanged and its seats were shuffled or have only one order.
func TestReleased(t *testing.T) {
	hasOtherSeatings := map[string]bool{"v1/president.json": true, "v1.7/president.json": true, "v1.7/continued.json": true}
	studentT := map[int]float64{4: 3.1824, 10: 2.2622, 30: 2.0452} // by the number of deals
	reports, err := filepath.Glob("testdata/released/*/[^.]*.json")
	require.NoError(t, err)
	require.NotEmpty(t, reports)
	for _, report := range reports {
		name := strings.TrimPrefix(filepath.ToSlash(report), "testdata/released/")
		t.Run(name, func(t *testing.T) {
			old, err := read(report)
			require.NoError(t, err)
			released, err := os.ReadFile(strings.TrimSuffix(report, "json") + "csv")
			require.NoError(t, err)
			code, current, stderr := runLeague(t, "-merge", "-csv", report)
			require.Zero(t, code, stderr)
			require.Equal(t, hasOtherSeatings[name], strings.Contains(stderr, "holds only for the listed order"), stderr)
			was, now := csvColumns(t, string(released)), csvColumns(t, current)
			if release, _, _ := strings.Cut(name, "/"); release == "v1" || release == "v1.7" {
				for i, width := range was["interval"] {
					require.InDelta(t, parseFloat(t, width)/1.96*studentT[old.Deals], parseFloat(t, now["interval"][i]), 0.0002)
				}
				delete(was, "interval")
			}
			for heading, column := range was {
				require.Equal(t, column, now[heading], heading)
			}

			more := continueRun(t, old)
			if readReport(t, more).BotRevision != old.BotRevision {
				code, _, stderr = runLeague(t, "-merge", report, more)
				require.Equal(t, 1, code)
				require.Contains(t, stderr, fmt.Sprint("the earlier files have revision ", old.BotRevision))
				setBotRevision(t, more, old.BotRevision)
			}
			code, _, stderr = runLeague(t, "-merge", report, more)
			if hasOtherSeatings[name] {
				require.Equal(t, 1, code)
				require.Contains(t, stderr, "cannot merge shuffled seats with the fixed order of v1.7")
			} else {
				require.Zero(t, code, stderr)
				require.Empty(t, stderr)
			}
		})
	}
}

// Released reports still merge with those of their own kind: a fixed order (v1.7) or shuffled seats (v1.8).
func TestReleased_Merge(t *testing.T) {
	const fixed, shuffled = "testdata/released/v1.7/", "testdata/released/v1.8/"
	for _, dir := range []string{fixed, shuffled} {
		code, out, stderr := runLeague(t, "-merge", dir+"president.json", dir+"continued.json")
		require.Zero(t, code, stderr)
		require.True(t, strings.HasPrefix(out, "40 deals, 120 matches of "), out)
		require.Equal(t, dir == fixed, strings.Contains(stderr, "holds only for the listed order"), stderr)
	}
	code, _, stderr := runLeague(t, "-merge", fixed+"president.json", shuffled+"continued.json")
	require.Equal(t, 1, code)
	require.Contains(t, stderr, "cannot merge shuffled seats with the fixed order of v1.7")
}

// Levels with only one seating play the same matches as in v1.7.
func TestReleased_OneSeating(t *testing.T) {
	path := filepath.Join(t.TempDir(), "r.json")
	code, _, stderr := runLeague(t, "-deals", "30", "-levels", "easy,random,random,random", "-seed", "3", "-json", path)
	require.Zero(t, code, stderr)
	was, now := readReport(t, "testdata/released/v1.7/one-seating.json"), readReport(t, path)
	now.BotRevision = was.BotRevision // no revision has changed Easy or Random
	for i := range now.Lines {
		now.Lines[i].Took = was.Lines[i].Took
	}
	require.Equal(t, was, now)
}

// continueRun plays another deal with the settings of a report, and returns the name of the new report's file.
func continueRun(t *testing.T, old record) string {
	t.Helper()
	var levels []string
	for _, level := range old.Levels {
		levels = append(levels, level.String())
	}
	path := filepath.Join(t.TempDir(), "more.json")
	args := []string{"-game", old.Game, "-levels", strings.Join(levels, ","), "-from", "100", "-deals", "1", "-json", path}
	if old.Game == "president" {
		args = append(args, "-rounds", strconv.Itoa(old.Rules.Rounds))
	}
	code, _, stderr := runLeague(t, args...)
	require.Zero(t, code, stderr)
	return path
}

// setBotRevision rewrites a report as if other bots had played it.
func setBotRevision(t *testing.T, path string, revision int) {
	t.Helper()
	r, err := read(path)
	require.NoError(t, err)
	r.BotRevision = revision
	data, err := json.Marshal(r)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, data, 0o644))
}

func parseFloat(t *testing.T, text string) float64 {
	t.Helper()
	x, err := strconv.ParseFloat(text, 64)
	require.NoError(t, err)
	return x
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
