package notation_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// TestHead pins the format of a header.
func TestHead(t *testing.T) {
	require.Equal(t, "before"+goodHead, string(notation.AppendHead([]byte("before"), headGame, headRevision, "xx", goodTags)))
	tags, rest, err := readHead(goodHead + "after\n")
	require.NoError(t, err)
	require.Equal(t, goodTags, tags)
	require.Equal(t, "after\n", rest)

	const none = "[Game \"poker/1\"]\n[Revision \"2.0\"]\n[Rules \"x\"]\n\n"
	require.Equal(t, none, string(notation.AppendHead(nil, headGame, headRevision, "x", cards.Tags{})))
	tags, rest, err = readHead(none)
	require.NoError(t, err)
	require.Equal(t, cards.Tags{}, tags)
	require.Empty(t, rest)
}

// Any valid tags round-trip through a header.
func TestHeadRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seats := rapid.IntRange(1, 15).Draw(t, "seats")
		want := drawTags(t, seats)
		require.NoError(t, want.Validate(seats))
		follows := rapid.SampledFrom([]string{"", "0:play\n", "\n0:play", "{}", "\xff"}).Draw(t, "follows")
		head := notation.AppendHead(nil, headGame, headRevision, strings.Repeat("x", seats), want)
		tags, rest, err := readHead(string(head) + follows)
		require.NoError(t, err)
		require.Equal(t, want, tags)
		require.Equal(t, follows, rest)
	})
}

// ReadHead accepts unambiguous variants of a header. Each case replaces a substring that occurs once in goodHead.
func TestHeadForms(t *testing.T) {
	lines := strings.SplitAfter(strings.TrimSuffix(goodHead, "\n"), "\n")
	slices.Reverse(lines[:len(lines)-3]) // the last two are custom tags, whose order is significant
	for _, c := range [][2]string{
		{goodHead, strings.Join(lines, "")},
		{goodHead, strings.TrimSpace(goodHead)},
		{goodHead, strings.ReplaceAll(goodHead, "\n", " \r\n\r\n")},
		{goodHead, strings.ReplaceAll(goodHead, "\n", "\r")},
		{goodHead, strings.ReplaceAll(goodHead, "\n", " ")},
		{goodHead, strings.ReplaceAll(goodHead, "\"]\n", "\" ] \n")},
		{goodHead, strings.ReplaceAll(strings.ReplaceAll(goodHead, "[", "\t[ "), " \"", "\u00a0\"")},
		{"[Game \"poker/1\"]", "\ufeff[game \"Poker/1\"]"},
		{"2.0", "1.0"},
		{"[Rules", "[RULES"},
		{"[Seat0", "[seat0"},
		{"[Date", "[DATE"},
		{"[Event", "[event"},
		{"[Status \"finished\"]", "[status \"Finished\"]"},
		{"Anna", `\x41n\u006e\141`},
		{"\"Anna\"", "“Anna”"},
		{"\"cup \\\"one\\\"\"", "„cup \\“one\\””"},
		{"cup ", "cup\n"},
		{"cup ", "cup \r\n  "},
		{"สม", `\u0e2a\U00000e21`},
	} {
		require.Equal(t, 1, strings.Count(goodHead, c[0]), "%s", c[0])
		text := strings.Replace(goodHead, c[0], c[1], 1)
		tags, rest, err := readHead(text)
		require.NoError(t, err, "%s", text)
		require.Equal(t, goodTags, tags, "%s", text)
		require.Empty(t, strings.TrimSpace(rest), "%s", text)
	}
}

// A tag is custom unless it is unambiguously a standard one. An empty standard tag is treated as absent.
func TestHeadExtra(t *testing.T) {
	const head = "[Game \"poker/1\"]\n[Revision \"2.0\"]\n[Rules \"xx\"]\n"
	for _, c := range []struct {
		text string
		want cards.Tags
	}{
		{`[status "Ann gave up"]`, cards.Tags{Extra: []cards.Tag{{Name: "status", Value: "Ann gave up"}}}},
		{`[seat0 "Ann"]`, cards.Tags{Extra: []cards.Tag{{Name: "seat0", Value: "Ann"}}}},
		{`[seat1 "Bo"]`, cards.Tags{Extra: []cards.Tag{{Name: "seat1", Value: "Bo"}}}},
		{`[Seat0 "Ann"][seat0 "A"][SEAT1 "Bo"]`, cards.Tags{Players: []string{"Ann", "Bo"}, Extra: []cards.Tag{{Name: "seat0", Value: "A"}}}},
		{`[date "x"][Date "y"]`, cards.Tags{Date: "y", Extra: []cards.Tag{{Name: "date", Value: "x"}}}},
		{`[date "x"][DATE "y"]`, cards.Tags{Extra: []cards.Tag{{Name: "date", Value: "x"}, {Name: "DATE", Value: "y"}}}},
		{`[event ""]`, cards.Tags{Extra: []cards.Tag{{Name: "event"}}}},
		{`[game "chess"]`, cards.Tags{Extra: []cards.Tag{{Name: "game", Value: "chess"}}}},
		{`[Place "the “big” hall"]`, cards.Tags{Extra: []cards.Tag{{Name: "Place", Value: "the “big” hall"}}}},
		{`[Place “the “big” hall”]`, cards.Tags{Extra: []cards.Tag{{Name: "Place", Value: "the “big” hall"}}}},
		{`[Date ""][Event ""][Status ""]`, cards.Tags{}},
		{`[Date "x"][Date ""][Event ""][Event "y"]`, cards.Tags{Date: "x", Event: "y"}},
		{`[Date ""][date "x"][Status ""][status "finished"]`, cards.Tags{Date: "x", Finished: true}},
	} {
		tags, _, err := readHead(head + c.text)
		require.NoError(t, err, "%s", c.text)
		require.Equal(t, c.want, tags, "%s", c.text)
		again, _, err := readHead(string(notation.AppendHead(nil, headGame, headRevision, "xx", tags)))
		require.NoError(t, err, "%s", c.text)
		require.Equal(t, tags, again, "%s", c.text)
	}
}

// TestHeadErrors injects one error at a time into a valid header. The @ marks the expected offset.
func TestHeadErrors(t *testing.T) {
	for _, c := range []struct {
		old, new string
		code     cards.Code
	}{
		{goodHead, "@", cards.CodeMissing},
		{goodHead, "\n@", cards.CodeMissing},
		{goodHead, "[Game \"poker/1\"]@", cards.CodeMissing},
		{goodHead, "[Game \"poker/1\"]\n@", cards.CodeMissing},
		{goodHead, "[Game \"poker/1\"]\n[Revision \"2.0\"]\n@\n", cards.CodeMissing},
		{goodHead, "[Game \"poker/1@", cards.CodeEnd},
		{goodHead, "[Game \"poker/1\"@", cards.CodeEnd},
		{goodHead, "@[Game", cards.CodeSyntax},
		{goodHead, "@[", cards.CodeSyntax},
		{"[Game \"poker/1", "@[Game \"poker/2", cards.CodeVersion},
		{"[Game \"poker/1", "@[Game \"", cards.CodeVersion},
		{"[Game \"poker/1\"]\n[Revision \"2.0\"]\n[Rules \"xx\"]", "@[Game \"bridge/1\"]\n[Rules x]", cards.CodeVersion},
		{"[Revision \"2", "@[Revision \"3", cards.CodeVersion},
		{"\"xx\"", "\"x@yx\"", cards.CodeUnknown},
		{"\"xx\"", "\"@\\x78y\"", cards.CodeUnknown},
		{"\"xx\"", "\"@\"", cards.CodeEnd},
		{"\"xx\"]\n", "\"xxx\"]\n@", cards.CodeRange},
		{"\"xx\"]\n[Seat0 \"Anna\"]\n[", "\"x\"]\n[Seat0 \"Anna\"]\n@[", cards.CodeRange},
		{"[Seat0 \"Anna\"]\n", "@", cards.CodeRange},
		{"[Seat0 \"Anna\"]\n[Seat1", "@[Seat0 \"Anna\"]\n[Seat2", cards.CodeRange},
		{"[Date", "@[Seat1 \"Bo\"]\n[Date", cards.CodeRepeated},
		{"[Table", "@[Date \"2026-11-30\"]\n[Table", cards.CodeRepeated},
		{"[Table", "@[Event \"x\"]\n[Table", cards.CodeRepeated},
		{"[Table", "@[Status \"finished\"]\n[Table", cards.CodeRepeated},
		{"[Table", "@[Game \"poker/1\"]\n[Table", cards.CodeRepeated},
		{"[Table", "@[Revision \"2.0\"]\n[Table", cards.CodeRepeated},
		{"[Table", "@[Rules \"xx\"]\n[Table", cards.CodeRepeated},
		{"[Note", "@[Table", cards.CodeRepeated},
		{"[Status \"finished", "@[Status \"broken off", cards.CodeUnknown},
		{"[Table", "@[Seat00 \"Eve\"]\n[Table", cards.CodeUnknown},
		{"[Table", "@[Seat", cards.CodeUnknown},
		{"[Table", "@[Seating", cards.CodeUnknown},
		{"[Table", "@[7", cards.CodeUnknown},
		{"[Table", "@[my-table", cards.CodeUnknown},
		{"[Table", "@[", cards.CodeUnknown},
		{"[Seat0 \"Anna", "@[Seat0 \"\\xff", cards.CodeSyntax},
		{"[Date \"2026", "@[Date \"\\xff", cards.CodeSyntax},
		{"[Event \"cup", "@[Event \"\\xff", cards.CodeSyntax},
		{"[Note \"\"]", "@[Note \"a\\xe0\\xb8z\"]", cards.CodeSyntax},
		{"[Table \"7\"]", "@[Table '7']", cards.CodeSyntax},
		{"[Table \"7\"]", "[Table \"7@\" \"8\"]", cards.CodeSyntax},
		{"\"2026-11-30\"]", "@\"2026-11-30]", cards.CodeSyntax},
	} {
		require.Equal(t, 1, strings.Count(goodHead, c.old), "%s", c.old)
		marked := strings.Replace(goodHead, c.old, c.new, 1)
		before, after, _ := strings.Cut(marked, "@")
		tags, rest, err := readHead(before + after)
		require.Zero(t, tags, "%s", marked)
		require.Empty(t, rest, "%s", marked)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%s: %v", marked, p)
		require.Equal(t, len(before), p.Offset, "%s: %v", marked, p)
	}
}

// An error message states what was expected, or names the unsupported value.
func TestHeadMessages(t *testing.T) {
	for _, c := range []struct{ old, new, message string }{
		{"finished", "done", `Status is "finished"`},
		{"[Table", "[Seating", "Seat0, Seat1 and so on"},
		{"[Table", "[Seat9", "one player name per seat"},
		{"[Table", "[Rules", "duplicate tag"},
		{"[Table", "[7", "letters, digits or underscores"},
		{"poker/1", "poker/2", `version "poker/2" is not supported: a newer version of this program is needed`},
		{"poker/1", "bridge/1", `wrong game "bridge": expected poker`},
		{"poker/1", "x\\x1b[2J/1", `wrong game "x\x1b[2J": expected poker`},
		{"2.0", "3.5", `revision "3.5" of the rules is not supported: a newer version of this program is needed`},
		{"[Revision", "[Version", "the tag Revision is missing"},
	} {
		_, _, err := readHead(strings.Replace(goodHead, c.old, c.new, 1))
		require.Contains(t, asParseError(t, err).Msg, c.message)
	}
}

// An error from the rules parser is returned even if it is not a ParseError.
func TestHeadKeepsRulesError(t *testing.T) {
	custom := errors.New("something else")
	_, _, err := notation.CutHead(goodHead, headGame, headRevision, func(string) (int, error) { return 2, custom })
	require.ErrorIs(t, err, custom)
}

// GameOf identifies the game even if the rest of the record or position is invalid.
func TestGameOf(t *testing.T) {
	for text, want := range map[string]string{
		goodHead: "poker",
		"\ufeff\r\n[Date \"x\"]\n[game “Go/3”]\n[Rules": "go",
		"poker/7 xx":     "poker",
		"[Rules \"xx\"]": "",
		"0:pass":         "",
		"":               "",
	} {
		require.Equal(t, want, notation.GameOf(text), "%s", text)
	}
}

// FuzzReadHead checks that an accepted header round-trips, and that an error's offset is within the input.
func FuzzReadHead(f *testing.F) {
	f.Add(goodHead)
	f.Add(goodHead + "0:lock=R\n")
	for _, part := range []string{"[Game", "[Rules", "[Seat0", "[Date", "[Table", "\n\n", "\"xx\"", "7"} {
		f.Add(strings.Replace(goodHead, part, "", 1))
		f.Add(strings.Replace(goodHead, part, part+part, 1))
		f.Add(strings.Replace(goodHead, part, strings.ToLower(part), 1))
	}
	f.Add(strings.NewReplacer("\n", "\r\n ", `\"`, `\“`, `"`, "”").Replace(goodHead))
	f.Fuzz(func(t *testing.T, text string) {
		var rules string
		tags, rest, err := notation.ReadHead(text, headGame, []string{headRevision}, func(text string) (int, error) {
			rules = text
			return readRules(text)
		})
		if err != nil {
			p := asParseError(t, err)
			require.Zero(t, tags)
			require.Empty(t, rest)
			require.GreaterOrEqual(t, p.Offset, 0)
			require.LessOrEqual(t, p.Offset, len(text))
			return
		}
		require.NoError(t, tags.Validate(len(rules)))
		require.True(t, strings.HasSuffix(text, rest))
		head := notation.AppendHead(nil, headGame, headRevision, rules, tags)
		again, _, err := readHead(string(head))
		require.NoError(t, err)
		require.Equal(t, tags, again)
	})
}
