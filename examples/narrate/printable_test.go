package narrate_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

func TestPrintable(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "Ann": "Ann", "  Ann Lee ": "Ann Lee", "A\x1b[2J\x1b[HAnn": "A[2J[HAnn", "A\nB\tC\u2028D\u00a0E": "A B C D E",
		"\x00\x07\x7f\u0085\u009b": "", "\u202eEve\u2066\ufeff": "Eve", "\xff\x9b2J": "\ufffd\ufffd2J", "\u200d \u200c": "",
		// Legitimate text is kept: Thai marks, the joiners of Sinhala, Persian and emoji, and a combining accent.
		"น้ำผึ้ง": "น้ำผึ้ง", "ශ්\u200dරී": "ශ්\u200dරී", "نیک\u200cنام": "نیک\u200cنام", "👩\u200d🚀❤\ufe0f": "👩\u200d🚀❤\ufe0f", "Zoe\u0308": "Zoe\u0308",
	} {
		require.Equal(t, want, narrate.Printable(text), "%q", text)
	}
	shown := ""
	require.Zero(t, testing.AllocsPerRun(10, func() { shown = narrate.Printable("ก้อง Ann") }))
	require.Equal(t, "ก้อง Ann", shown)
}

// Player names are sanitized, so they cannot inject terminal control sequences into a sentence.
func TestNamesInSentences(t *testing.T) {
	names := []string{"\x1b[2JAnn\n", "\x1b\u202e", "", ""}
	for _, l := range narrate.Languages() {
		require.Equal(t, "[2JAnn", l.Player(0, names...))
		require.Equal(t, l.Player(1), l.Player(1, names...), "an invisible name falls back to the default")
		for _, sentence := range []string{
			l.Core7(core7.Observation{Kind: core7.Locked}, names...), l.Core7Result(core7.Result{Winner: 0, By: core7.C10}, names...),
			l.President(president.Observation{Kind: president.Passed}, names...),
		} {
			require.Contains(t, sentence, "[2JAnn")
			require.Equal(t, sentence, narrate.Printable(sentence))
		}
	}
}
