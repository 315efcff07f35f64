package president_test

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
	"github.com/cardverse/rules/president"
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

// The numbers and names of all enumerations are frozen. For some, so is the name of the first invalid value.
func TestCompat_Names(t *testing.T) {
	var out strings.Builder
	line := func(words ...any) { fmt.Fprintln(&out, words...) }
	for k := range president.KindReturn + 2 {
		line("action", uint8(k), k)
	}
	for k := range president.Skipped + 1 {
		line("event", uint8(k), k)
	}
	for p := range president.Over + 2 {
		line("phase", uint8(p), p)
	}
	for l := range president.LeaderSeat0 + 2 {
		line("leader", uint8(l), l)
	}
	for o := range president.OpenerThree + 1 {
		line("opener", uint8(o), o)
	}
	for e := range president.EqualSkips + 1 {
		line("equal", uint8(e), e)
	}
	for e := range president.ExchangeNone + 1 {
		line("exchange", uint8(e), e)
	}
	for r := range president.Ass + 2 {
		line("role", uint8(r), r)
	}
	for c := range president.H6 + 1 {
		line("clause", uint8(c), c)
	}
	for r := range president.ErrReturnOne + 1 {
		line("reason", uint8(r), marshalJSON(t, r), r.Clause(), r)
	}
	for _, r := range []president.Rules{
		president.Default(3), president.Default(6),
		{Players: 5, Rounds: president.MaxRounds, Leader: president.LeaderPresident},
		{Players: 4, Rounds: 2, Revolution: true, Leader: president.LeaderSeat0},
		{Players: 4, Rounds: 2, Opener: president.OpenerThree, Reenter: true, Equal: president.EqualSkips,
			Enders: cards.RanksOf(cards.Eight, cards.Two), Penalty: true, Exchange: president.ExchangeNone},
		{Players: 4, Rounds: 2, Equal: president.EqualAnswers, Exchange: president.ExchangeOne},
	} {
		line("rules", r, marshalJSON(t, r))
	}
	for n, r := range president.Revisions() {
		line("revision", n, r)
	}
	requireFrozen(t, "names.txt", out.String())
}

// storedRecord returns the record in testdata/compat. Its text and JSON files represent data that users have stored in
// version 1 of the formats, so no flag rewrites them.
func storedRecord(t *testing.T) president.Record {
	t.Helper()
	text, err := os.ReadFile("testdata/compat/record.txt")
	require.NoError(t, err)
	data, err := os.ReadFile("testdata/compat/record.json")
	require.NoError(t, err)
	record, err := president.ParseRecord(string(text))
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

// A deal depends only on the values that pick returns.
func TestCompat_Shuffled(t *testing.T) {
	var out strings.Builder
	for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
		state := uint64(players) // the seed of the generator that cards/testdata/shuffle.txt describes
		s := initialState(t, president.Default(players))
		for i, a := range s.Shuffled(func(n int) int {
			state = state * 16807 % 2147483647
			return int(state % uint64(n))
		}) {
			fmt.Fprintln(&out, a)
			if i == 0 { // also freeze the completion of a partial deal
				next, err := s.Next(a)
				require.NoError(t, err)
				fmt.Fprintln(&out, next.Shuffled(func(n int) int { return n / 2 }))
			}
		}
	}
	requireFrozen(t, "shuffled.txt", out.String())
}

// The fields of every kind of document, and their order, are frozen.
func TestCompat_Documents(t *testing.T) {
	record := storedRecord(t)
	var out strings.Builder
	line := func(name string, x any) { fmt.Fprintf(&out, "%s %s\n", name, marshalJSON(t, x)) }
	line("rules", record.Rules)
	kinds := map[president.Kind]bool{}
	for _, a := range record.Actions {
		if !kinds[a.Kind()] {
			kinds[a.Kind()] = true
			line("action", a)
		}
	}
	require.Len(t, kinds, int(president.KindReturn), "the record must contain every kind of action")
	phases := map[president.Phase]int{}
	viewers := viewersOf(record.Rules)
	for i, s := range statesOf(t, record) {
		phases[s.Phase()]++
		if phases[s.Phase()] > 1 && s.Phase() != president.Returning && i != len(record.Actions)-1 {
			continue
		}
		for _, viewer := range viewers {
			line("view", s.View(viewer))
		}
		line("places", s.Places())
		if result, over := s.Result(); over {
			line("result", result)
		}
	}
	require.Len(t, phases, int(president.Over))
	for _, viewer := range viewers {
		transcript, err := record.For(viewer)
		require.NoError(t, err)
		line("transcript", transcript)
	}
	requireFrozen(t, "documents.txt", out.String())
}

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
