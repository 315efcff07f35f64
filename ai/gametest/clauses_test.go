package gametest_test

import (
	"testing"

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
		t.Run(name, func(t *testing.T) {
			dir := fileTree{
				"g.go":      "// Package g is a game.\n//\n" + c.comment + "package g\n\n// bid implements G1.\nfunc bid() {}\n",
				"g_test.go": "package g\n\nfunc TestG1_Bid() {}\n",
				"README.md": c.readme,
			}.write(t)
			checkVerdict(t, c.failure, func(t gametest.T) { gametest.Clauses(t, dir, "G", 1) })
		})
	}
}
