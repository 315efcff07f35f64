package president_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Data written by released versions stays readable and keeps its meaning.
func TestReleased(t *testing.T) {
	gametest.Released(t, "testdata/released/*/*.told", president.ParseState, president.ParseRecord)
	files, err := filepath.Glob("testdata/released/*/documents.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		readers.Stored(t, file)
	}
}

// TestReleasedAnnotations checks that all three forms of a released record keep its comments, termination and start
// position. The snapshots of TestReleased do not contain comments.
func TestReleasedAnnotations(t *testing.T) {
	comments := cards.Comments{{Action: 0, Text: "เปิดเกม 😀"}, {Action: 2, Text: "two\nlines, \"quotes\", {braces} and \\"}}
	for name, want := range map[string]struct {
		termination cards.Termination
		restored    bool
	}{
		"v1.2/finished":  {},
		"v1.2/restored":  {restored: true},
		"v1.2/resigned":  {termination: cards.Termination{Cause: cards.Resigned, Seat: 1}, restored: true},
		"v1.2/timeout":   {termination: cards.Termination{Cause: cards.TimedOut, Seat: 0}},
		"v1.2/abandoned": {termination: cards.Termination{Cause: cards.Abandoned, Seat: 1}},
		"v1.2/early":     {termination: cards.Termination{Cause: cards.EndedEarly}},
		"v1.3/canceled":  {termination: cards.Termination{Cause: cards.Canceled}},
		"v1.4/undone":    {},
	} {
		t.Run(name, func(t *testing.T) {
			load := func(ext string, unmarshal func(*president.Record, []byte) error) (r president.Record) {
				data, err := os.ReadFile("testdata/released/" + name + ext)
				require.NoError(t, err)
				require.NoError(t, unmarshal(&r, data), ext)
				return r
			}
			record := load(".txt", (*president.Record).UnmarshalText)
			require.Equal(t, record, load(".json", (*president.Record).UnmarshalJSON))
			require.Equal(t, record, load(".bin", (*president.Record).UnmarshalBinary))
			require.NoError(t, record.Validate())
			require.Equal(t, comments, record.Comments)
			require.Equal(t, want.termination, record.Tags.Termination)
			require.Equal(t, want.restored, !record.Start.IsZero(), "start position")
			require.Equal(t, want.restored, record.Tags.Prior.Observed > 0, "prior counters")
		})
	}
}

// TestReleasedUndo checks that a match stored after an undo resumes with the sequence numbers that its clients have.
func TestReleasedUndo(t *testing.T) {
	text, err := os.ReadFile("testdata/released/v1.4/undone.txt")
	require.NoError(t, err)
	record, err := president.ParseRecord(string(text))
	require.NoError(t, err)
	host, err := record.Host()
	require.NoError(t, err)
	for seat, want := range []int{9, 6, 8} { // as reported by the Host of v1.4
		require.Equal(t, want, host.Made(cards.Seat(seat)), "seat %d", seat)
	}
}
