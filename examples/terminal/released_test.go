package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestReleased checks that records written by released versions can be replayed, and those saved by play resumed.
func TestReleased(t *testing.T) {
	files, err := filepath.Glob("testdata/released/*/[^.]*-*.*")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		out, errs, code := pipe(t, t.TempDir(), "", "replay", file)
		require.Zero(t, code, errs)
		require.Contains(t, out, "Ann")
		game, command, _ := strings.Cut(filepath.Base(file), "-")
		if !strings.HasPrefix(command, "play.") {
			continue
		}
		released, err := os.ReadFile(file)
		require.NoError(t, err)
		save := filepath.Join(t.TempDir(), command)
		require.NoError(t, os.WriteFile(save, released, 0o600))
		out, errs, code = pipe(t, t.TempDir(), "y\n1\nq\n", "play", "-game", game, "-save", save)
		require.Zero(t, code, errs)
		require.Contains(t, out, "Your turn")
		current, err := os.ReadFile(save)
		require.NoError(t, err)
		before := strings.TrimSuffix(string(released), "]}\n") // the end of a list of actions in JSON
		require.True(t, strings.HasPrefix(string(current), before), "%s", current)
		require.Greater(t, len(current), len(released))
	}
}

// TestReleased_Reports checks that the JSON reports keep every field that released versions printed.
func TestReleased_Reports(t *testing.T) {
	field := regexp.MustCompile(`"\w+": `)
	for name, args := range map[string][]string{
		"league.json": {"league", "-bots", "easy,easy,hard", "-deals", "2", "-json"}, "analyse.json": {"analyse", core7Record, "-json"},
	} {
		files, err := filepath.Glob("testdata/released/*/" + name)
		require.NoError(t, err)
		require.NotEmpty(t, files)
		current, errs, code := pipe(t, t.TempDir(), "", args...)
		require.Zero(t, code, errs)
		for _, file := range files {
			released, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Subset(t, field.FindAllString(current, -1), field.FindAllString(string(released), -1), file)
		}
	}
}
