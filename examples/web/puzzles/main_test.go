package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAppendPuzzles_MissingFinalNewline(t *testing.T) {
	const puzzle = "8TV/7TR T.R.-.7.V.-.8 8.T.V.R.-.7 V.R.-.7.-.T"
	path := filepath.Join(t.TempDir(), "puzzles.txt")
	require.NoError(t, os.WriteFile(path, []byte(puzzle), 0o644))
	for _, wantLines := range []int{8, 15} {
		require.NoError(t, appendPuzzles(path, 1))
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		first, _, _ := strings.Cut(string(text), "\n")
		require.Equal(t, puzzle, first)
		require.Equal(t, wantLines, strings.Count(string(text), "\n"))
	}
}

func TestAppendPuzzles_NegativeWeeks(t *testing.T) {
	path := filepath.Join(t.TempDir(), "puzzles.txt")
	require.ErrorContains(t, appendPuzzles(path, -1), "-weeks -1")
	require.NoFileExists(t, path)
}
