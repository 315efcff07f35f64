package main

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestReleased replays the records that released versions wrote. The text and JSON forms of a match must give the same
// output.
func TestReleased(t *testing.T) {
	textPaths, err := filepath.Glob("testdata/released/*/[^.]*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, textPaths)
	for _, textPath := range textPaths {
		jsonPath := strings.TrimSuffix(textPath, "txt") + "json"
		for _, seat := range []string{"0", "1", "spectator"} {
			output := mustRun(t, "-replay", textPath, "-seat", seat)
			require.NotEmpty(t, narrationBody(t, output))
			require.Equal(t, strings.ReplaceAll(output, textPath, jsonPath), mustRun(t, "-replay", jsonPath, "-seat", seat))
		}
	}
}
