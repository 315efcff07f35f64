package gametest_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
)

func TestClauses_Formats(t *testing.T) {
	for name, c := range map[string]struct{ comment, readme, failure string }{
		"package comment":  {"//\tG1  bids  bid  TestG1_Bid\n", "| G1 | some | other | table |\n", ""},
		"README":           {"", "| G1 | another table |\n\n| G1 | bids | `bid` | TestG1_Bid |\r\n", ""},
		"unknown function": {"", "| G1 | bids | pass | TestG1_Bid |\n", "function pass"},
		"unknown test":     {"", "| G1 | bids | bid | TestG1_Pass |\n", "test TestG1_Pass"},
		"no index":         {"", "", "ends before G1"},
	} {
		dir := t.TempDir()
		for file, text := range map[string]string{
			"g.go":      "// Package g is a game.\n//\n" + c.comment + "package g\n\n// bid implements G1.\nfunc bid() {}\n",
			"g_test.go": "package g\n\nfunc TestG1_Bid() {}\n",
			"README.md": c.readme,
		} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600))
		}
		var v recordingT
		gametest.Clauses(&v, dir, "G", 1)
		require.Equal(t, c.failure == "", v.failure == "", "%s: %s", name, v.failure)
		require.Contains(t, v.failure, c.failure, name)
	}
}
