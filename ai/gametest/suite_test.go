package gametest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
)

// The suite detects planted bugs with the expected message, and passes correct code.
func TestSuiteDetectsBugs(t *testing.T) {
	t.Run("Play", testPlayBugs)
	t.Run("Deck", testDeckBugs)
	t.Run("Alike", testAlikeBugs)
	t.Run("Discreet", testDiscreetBugs)
	t.Run("Records", testRecordBugs)
	t.Run("Matches", testMatchVectorBugs)
	t.Run("Encoding", testEncodingBugs)
	t.Run("Formats", testFormatBugs)
	t.Run("Source", testSourceBugs)
}

// verdictCase is a call of the suite and its expected verdict.
type verdictCase struct {
	name    string
	failure string // part of the first failure's message; empty if the check must pass
	check   func(gametest.T)
}

// checkVerdicts runs each case as a subtest.
func checkVerdicts(t *testing.T, cases []verdictCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) { checkVerdict(t, c.failure, c.check) })
	}
}

// checkVerdict asserts that the first failure of check contains the given text, or that check passes if the text is empty.
func checkVerdict(t *testing.T, failure string, check func(gametest.T)) {
	t.Helper()
	var v recordingT
	require.NotPanics(t, func() { check(&v) })
	if failure == "" {
		require.Empty(t, v.failure)
	} else {
		require.Contains(t, v.failure, failure)
	}
}
