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
	texts, err := filepath.Glob("testdata/released/*/[^.]*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, texts)
	for _, text := range texts {
		asJSON := strings.TrimSuffix(text, "txt") + "json"
		for _, seat := range []string{"0", "1", "spectator"} {
			output := mustRun(t, "-replay", text, "-seat", seat)
			require.NotEmpty(t, narrationBody(t, output))
			require.Equal(t, strings.ReplaceAll(output, text, asJSON), mustRun(t, "-replay", asJSON, "-seat", seat))
		}
	}
}
