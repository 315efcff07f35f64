package core7_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// These tests pin what stored data and programs depend on: the names of enumerations, texts, documents, and the order of
// legal actions and events. The API check pins the constants. TestBadNotation and testdata/conformance/reading.json pin
// the codes and positions of parse errors.

var update = flag.Bool("update", false, "rewrite the golden files in testdata")
var breakCompat = flag.Bool("break-compat", false, "rewrite the golden files in testdata/compat, even if that breaks compatibility")

// requireFrozen compares text with a frozen file in testdata/compat; see gametest.Frozen.
func requireFrozen(t *testing.T, name, text string) {
	t.Helper()
	gametest.Frozen(t, "testdata/compat/"+name, text, *update, *breakCompat)
}

// The numbers and names of all enumerations are frozen, including the name of the first invalid value.
func TestCompat_Names(t *testing.T) {
	var out strings.Builder
	line := func(words ...any) { fmt.Fprintln(&out, words...) }
	for c := range core7.Gray + 2 {
		line("color", uint8(c), c, string(c.Letter()))
	}
	for c := range core7.RedBlueGreen + 2 {
		line("cycle", uint8(c), c, core7.Rules{Cycle: c})
	}
	for k := range core7.KindDiscard + 2 {
		line("action", uint8(k), k)
	}
	for k := range core7.Ended + 2 {
		line("event", uint8(k), k)
	}
	for p := range core7.Over + 2 {
		line("phase", uint8(p), p)
	}
	for c := range core7.C19 + 2 {
		line("clause", uint8(c), c)
	}
	for r := range core7.ErrNotHeld + 2 {
		line("reason", uint8(r), marshalJSON(t, r), r.Clause(), r)
	}
	line("reasons", len(core7.Reasons()))
	for size := -1; size <= core7.HandSize+1; size++ {
		n := 0
		for range core7.Hands(size) {
			n++
		}
		line("hands of", size, n)
	}
	for n, r := range core7.Revisions() {
		line("revision", n, r)
	}
	requireFrozen(t, "names.txt", out.String())
}

// storedRecord returns the record in testdata/compat. Its text and JSON files represent data that users have stored in
// version 1 of the formats, so no flag rewrites them.
func storedRecord(t *testing.T) core7.Record {
	t.Helper()
	text, err := os.ReadFile("testdata/compat/record.txt")
	require.NoError(t, err)
	data, err := os.ReadFile("testdata/compat/record.json")
	require.NoError(t, err)
	record, err := core7.ParseRecord(string(text))
	require.NoError(t, err, "stored records must stay readable")
	require.Equal(t, string(data), marshalJSON(t, record)+"\n")
	return record
}

// A stored record must always replay to the same positions, legal actions and events, in the same order. The model
// checks the match too, so the golden file cannot contradict the rules.
func TestCompat_Match(t *testing.T) {
	record := storedRecord(t)
	match := historyOf(t, record).match()
	game.Play(t, match)
	requireFrozen(t, "match.txt", record.Notation()+game.Playthrough(t, match))
}

// The fields of every kind of document, and their order, are frozen.
func TestCompat_Documents(t *testing.T) {
	record := storedRecord(t)
	var out strings.Builder
	line := func(name string, x any) { fmt.Fprintf(&out, "%s %s\n", name, marshalJSON(t, x)) }
	line("rules", record.Rules)
	kinds := map[core7.Kind]bool{}
	for _, a := range record.Actions {
		if !kinds[a.Kind()] {
			kinds[a.Kind()] = true
			line("action", a)
		}
	}
	require.Len(t, kinds, int(core7.KindDiscard), "the record must contain every kind of action")
	phases := map[core7.Phase]int{}
	for _, s := range statesOf(t, record) {
		if phases[s.Phase()]++; s.Phase() == core7.Choosing || phases[s.Phase()] > 3 {
			continue
		}
		for _, viewer := range []cards.Seat{0, 1, cards.Spectator} {
			line("view", s.View(viewer))
		}
		line("hand", s.Hand(0))
		for round := range s.Rounds() {
			line("round", round)
		}
		if result, over := s.Result(); over {
			line("result", result)
		}
	}
	require.Len(t, phases, int(core7.Over))
	for _, viewer := range []cards.Seat{0, 1, cards.Spectator} {
		transcript, err := record.For(viewer)
		require.NoError(t, err)
		line("transcript", transcript)
	}
	draw := parseState(t, "core7/1 RBG -/- -/- XX,XX,XX,XX,XX,XX,XX")
	result, over := draw.Result()
	require.True(t, over)
	line("result", result)
	requireFrozen(t, "documents.txt", out.String())
}

// Data written by released versions stays readable and keeps its meaning.
func TestReleased(t *testing.T) {
	gametest.Released(t, "testdata/released/*/*.told", core7.ParseState, core7.ParseRecord)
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
		"v1.3/canceled":  {termination: cards.Termination{Cause: cards.Canceled}},
		"v1.4/undone":    {},

		"v1.6/fewergrays": {},
		"v1.6/draw":       {},
		"v1.6/locking":    {},
	} {
		t.Run(name, func(t *testing.T) {
			load := func(ext string, unmarshal func(*core7.Record, []byte) error) (r core7.Record) {
				data, err := os.ReadFile("testdata/released/" + name + ext)
				require.NoError(t, err)
				require.NoError(t, unmarshal(&r, data), ext)
				return r
			}
			record := load(".txt", (*core7.Record).UnmarshalText)
			require.Equal(t, record, load(".json", (*core7.Record).UnmarshalJSON))
			require.Equal(t, record, load(".bin", (*core7.Record).UnmarshalBinary))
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
	record, err := core7.ParseRecord(string(text))
	require.NoError(t, err)
	host, err := record.Host()
	require.NoError(t, err)
	for seat, want := range []int{8, 10} { // as reported by the Host of v1.4
		require.Equal(t, want, host.Made(cards.Seat(seat)), "seat %d", seat)
	}
}
