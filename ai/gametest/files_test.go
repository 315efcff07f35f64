package gametest_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
)

// filepath.Glob returns a pattern without wildcards as it is, but cleans other results. On Windows that changes every
// slash; a doubled slash has the same effect on any system.
func TestReleased_UncleanPath(t *testing.T) {
	gametest.Released(t, "../../core7/testdata/released//v1/draw.told", core7.ParseState, core7.ParseRecord)
}

// File managers and editors leave dot files in any directory.
func TestDotFilesAreIgnored(t *testing.T) {
	dir := t.TempDir()
	write := func(name string, data []byte) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), data, 0o600))
	}
	for _, name := range []string{"draw.told", "draw.txt"} {
		data, err := os.ReadFile("../../core7/testdata/released/v1/" + name)
		require.NoError(t, err)
		write(name, data)
	}
	write("README.md", []byte("`README.md`, `draw.told`, `draw.txt`"))
	for _, name := range []string{".DS_Store", "._draw.told", "._draw.txt", "._rules.go"} {
		write(name, []byte("\x00\x05"))
	}
	var c gametest.Conformance[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]
	t.Run("Readme", func(t *testing.T) { c.Readme(t, dir+"/", nil) })
	t.Run("Released", func(t *testing.T) {
		gametest.Released(t, filepath.Join(dir, "*.told"), core7.ParseState, core7.ParseRecord)
	})
	t.Run("sources", func(t *testing.T) { require.Empty(t, gametest.Uncalled(t, dir)) })
}
