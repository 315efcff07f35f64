package notation_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// A tag with any value is written on one line and round-trips exactly, leaving the following text intact.
func TestTagLine(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		tag := cards.Tag{Name: extraName().Draw(t, "name"), Value: anyText().Draw(t, "value")}
		follows := anyText().Draw(t, "follows")
		line := notation.AppendTag([]byte("before"), tag)
		require.True(t, strings.HasPrefix(string(line), "before["+tag.Name+" \""))
		require.True(t, strings.HasSuffix(string(line), "\"]\n"))
		require.Equal(t, 1, strings.Count(string(line), "\n"))
		require.True(t, utf8.Valid(line))

		got, rest, err := notation.CutTag(string(line[len("before"):]) + follows)
		require.NoError(t, err)
		require.Equal(t, tag, got)
		require.Equal(t, follows, rest)
	})
	event := cards.Tag{Name: "Event", Value: "วันพระ \"ใหญ่\"\n\xff"}
	require.Equal(t, `[Event "วันพระ \"ใหญ่\"\n\xff"]`+"\n", string(notation.AppendTag(nil, event)))
}

// CutTag accepts variants of the tag syntax and returns the remaining text.
func TestCutTagForms(t *testing.T) {
	for _, c := range []struct{ text, value, rest string }{
		{"[Event \"x\"]", "x", ""},
		{"\ufeff \n[Event \"x\"]\r\n0:pass", "x", "0:pass"},
		{" [ Event\t\"x\" ] \r \n", "x", " \n"},
		{"[Event\"x\"][A \"\"]", "x", "[A \"\"]"},
		{"[Event\n\"x\ny\"\n] z\n", "x y", " z\n"},
		{`[Event "\ud83c\udca1 \/ \" \\ \u00eb \xc3\xab \303\253 \t"]`, "🂡 / \" \\ ë ë ë \t", ""},
		{"[Event “”]", "", ""},
		{"[Event „a \"b\" “c” d“]", "a \"b\" “c” d", ""},
		{"[Event \"a” b“\"]", "a” b“", ""},
	} {
		tag, rest, err := notation.CutTag(c.text)
		require.NoError(t, err, "%q", c.text)
		require.Equal(t, cards.Tag{Name: "Event", Value: c.value}, tag, "%q", c.text)
		require.Equal(t, c.rest, rest, "%q", c.text)
	}
}

// On error, CutTag reports the right code and offset and returns the whole input.
func TestCutTagErrors(t *testing.T) {
	for _, c := range []struct {
		text   string
		offset int
		code   cards.Code
	}{
		{``, 0, cards.CodeEnd},
		{"\n", 1, cards.CodeEnd},
		{`nonsense`, 0, cards.CodeSyntax},
		{"Event \"x\"]\n", 0, cards.CodeSyntax},
		{" \n[Event]\n", 2, cards.CodeSyntax},
		{"[Event", 0, cards.CodeSyntax},
		{"[Event x]\n", 0, cards.CodeSyntax},
		{"[Event 'x']\n", 0, cards.CodeSyntax},
		{"[Event `x`]\n", 0, cards.CodeSyntax},
		{"[Event ]\n", 0, cards.CodeSyntax},
		{"[Event \"x\"", 10, cards.CodeEnd},
		{"[Event \"x\"\n", 11, cards.CodeEnd},
		{"[Event \"x", 9, cards.CodeEnd},
		{"[Event \"x]\n", 7, cards.CodeSyntax},
		{"[Event \"x]\n[Date \"y\"]", 7, cards.CodeSyntax},
		{"[Event \"x]\n\n0:pass \"]", 7, cards.CodeSyntax},
		{"[Event \"]\n", 7, cards.CodeSyntax},
		{"[Event \"x\"\"]\n", 9, cards.CodeSyntax},
		{"[Event \"x\" \"y\"]\n", 9, cards.CodeSyntax},
		{"[Event \"x\"\n[Date \"y\"]", 9, cards.CodeSyntax},
		{"[Event “x” [Date “y”]", 11, cards.CodeSyntax},
		{"[Event \"x”]", 13, cards.CodeEnd},
		{"[Event \"\\\"]\n", 7, cards.CodeSyntax},
		{"[Event \"a\\q\"]\n", 9, cards.CodeSyntax},
		{"[Event \"\\ud800\"]\n", 8, cards.CodeSyntax},
		{"[Event \"\\ud800\\u0041\"]\n", 8, cards.CodeSyntax},
		{"[Lang \"\\x4\"]\n", 7, cards.CodeSyntax},
		{"[Lang \"\\", 7, cards.CodeSyntax},
	} {
		tag, rest, err := notation.CutTag(c.text)
		require.Zero(t, tag, "%q", c.text)
		require.Equal(t, c.text, rest)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%q: %v", c.text, err)
		require.Equal(t, c.offset, p.Offset, "%q: %v", c.text, err)
	}
}

func FuzzCutTag(f *testing.F) {
	for _, text := range []string{
		"", "\n", "[Event \"x\"]\n", "[Event \"x\"]\nmore", "[Event 'x']\n", "[ \"\"]\n", "[Seat0 \"\\\"]\\n\"]\n",
		"[A \"]\n", "[Event “x\ny”]", "[A \"\\ud83c\\udca1\\/\"][B",
		"[วัน \"พระ\"]\n", "[Event \"\\xff\\u0e01\\U0001f0a1\\777\"]\n", "[Event \"\xff\"]\n", "[Event `x`]\n",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		tag, rest, err := notation.CutTag(text)
		if err != nil {
			p := asParseError(t, err)
			require.Zero(t, tag)
			require.Equal(t, text, rest)
			require.LessOrEqual(t, p.Offset, len(text))
			return
		}
		require.True(t, strings.HasSuffix(text, rest))
		again, after, err := notation.CutTag(string(notation.AppendTag(nil, tag)) + rest)
		require.NoError(t, err)
		require.Equal(t, tag, again)
		require.Equal(t, rest, after)
	})
}

// TestTagQuoting pins the escapes in tag values, which must not depend on the Go version.
func TestTagQuoting(t *testing.T) {
	for value, line := range map[string]string{
		"plain":            `[T "plain"]`,
		"ผู้เล่น ♥":        `[T "ผู้เล่น ♥"]`,
		"\u202e\u00a0":     "[T \"\u202e\u00a0\"]",
		"a\"b\\c":          `[T "a\"b\\c"]`,
		"\n\r\t\x00\x7f":   `[T "\n\x0d\x09\x00\x7f"]`,
		"\xff\xe0\xb8":     `[T "\xff\xe0\xb8"]`,
		"\ufffd":           "[T \"\ufffd\"]",
		"\U0010ffff\ue000": "[T \"\U0010ffff\ue000\"]",
	} {
		written := string(notation.AppendTag(nil, cards.Tag{Name: "T", Value: value}))
		require.Equal(t, line+"\n", written)
		tag, rest, err := notation.CutTag(written)
		require.NoError(t, err)
		require.Empty(t, rest)
		require.Equal(t, value, tag.Value)
	}
}
