package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/president"
)

func TestCompleteRecords(t *testing.T) {
	whole, err := match.President().New(3, []byte(`{"rounds":2,"penalty":true,"enders":["8","9","A"]}`))
	require.NoError(t, err)
	bots := match.Bots{Levels: slices.Repeat([]ai.Level{ai.Easy}, 3), Pick: func(cards.Seat) func(int) int {
		return func(n int) int { return n / 3 }
	}}
	for len(whole.Actions()) == 0 || !whole.Pending().Has(cards.Chance) {
		_, err := whole.Step(t.Context(), bots)
		require.NoError(t, err)
	}
	// Start from the position after six actions, with an arbitrary observation count and sequence numbers.
	m, err := match.President().Restore(whole.At(6).Position(), 40, 1, 1, 1)
	require.NoError(t, err)
	require.NoError(t, m.Apply(whole.Actions()[6:]...))
	require.NoError(t, m.SetComment(1, "a\x1b\nsecret"))
	m.SetTags(cards.Tags{Players: []string{"Ann", "Ben", "Cid"}, Extra: []cards.Tag{{Name: kindsTag, Value: "person easy easy"}}})

	dir := t.TempDir()
	path := filepath.Join(dir, "m.bin")
	run := func(m match.Match, input string, args ...string) string {
		data, err := m.Record().(president.Record).MarshalBinary()
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(path, data, 0o600))
		out, errs, code := pipe(t, dir, input, append(args, path)...)
		require.Zero(t, code, errs)
		return out + errs
	}

	require.NotContains(t, run(m, "y\n1\nq\n", "play", "-game", "president", "-save"), "secret")
	saved, err := records.Load(path, match.President())
	require.NoError(t, err)
	require.Greater(t, len(saved.Actions()), len(m.Actions()))
	require.Equal(t, m.Record().Notation(), saved.At(len(m.Actions())).Record().Notation())

	for sentence, end := range map[string]cards.Termination{
		"Ben resigns.": {Cause: cards.Resigned, Seat: 1}, "The match ends early.": {Cause: cards.EndedEarly},
	} {
		m := m.At(len(m.Actions()))
		require.NoError(t, m.Terminate(end))
		for _, args := range [][]string{{"replay"}, {"analyse", "-worlds", "1"}} {
			require.Regexp(t, "(?s)saved position.*Comment on #2: a secret\n.*"+sentence, run(m, "", args...))
		}
		analysis := run(m, "", "analyse", "-worlds", "1", "-json")
		require.Contains(t, analysis, `"termination": "`+end.String())
		require.Contains(t, analysis, `"a\u001b\nsecret"`)
		for _, seat := range []cards.Seat{0, cards.Spectator} {
			out := run(m, "", "replay", "-seat", seat.String())
			require.NotContains(t, out, "secret")
			for _, want := range append(m.Look(seat).Sentences(0, narrate.English, m.Tags().Players...), sentence) {
				require.Contains(t, out, want)
			}
		}
		require.Contains(t, run(m, "q\n", "play", "-game", "president", "-save"), sentence)
	}
}
