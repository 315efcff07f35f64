package notation_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// readBids parses a record of the mock game, in which each action's argument is a seat number.
func readBids(text string) ([]cards.Seat, error) {
	_, rest, err := readHead(text)
	if err != nil {
		return nil, err
	}
	list, err := notation.ReadActions(rest, 3, readBid)
	return list, notation.ShiftOffset(err, len(text)-len(rest))
}

func readBid(text string) (cards.Seat, error) {
	_, _, what, err := notation.ReadAction(text, cards.Three, cards.Two)
	if err != nil {
		return 0, err
	}
	seat, err := cards.ParseSeat(what)
	return seat, notation.ShiftOffset(err, len(text)-len(what))
}

// Read ignores surrounding whitespace and adds the line and column to an error.
func TestRead(t *testing.T) {
	for _, text := range []string{"7", "7\n", "\ufeff7\r\n", " \u00a0\t7 \n\n"} {
		seat, err := notation.Read(text, "a seat", cards.ParseSeat)
		require.NoError(t, err, "%q", text)
		require.Equal(t, cards.Seat(7), seat)
	}
	seat, err := notation.Read("\ufeff\r\n\r\n  x", "a seat", cards.ParseSeat)
	require.Zero(t, seat)
	require.EqualError(t, err, "line 3, column 3: a whole number from 0 to 14 is expected (out_of_range)")
	require.Equal(t, 9, asParseError(t, err).Offset)
}

// In the table, @ marks the expected offset.
func TestReadReportsRootCause(t *testing.T) {
	const start = goodHead + "0:3=1 "
	for _, c := range []struct {
		marked  string
		code    cards.Code
		message string
	}{
		{"@", cards.CodeEmpty, "a record is expected, but the input is empty"},
		{"\ufeff \r\n@", cards.CodeEmpty, "a record is expected, but the input is empty"},
		{strings.Replace(start, "Anna", "Zo@\xeb", 1), cards.CodeUTF8, "the input is not UTF-8 (possibly Latin-1)"},
		{"@\xff\xfe[\x00G\x00", cards.CodeUTF16, "UTF-16 (called Unicode on Windows)"},
		{"@\xfe\xff\x00[\x00G", cards.CodeUTF16, "UTF-16"},
		{"@[\x00G\x00a\x00", cards.CodeUTF16, "UTF-16"},
		{"@\x00[\x00G\x00a", cards.CodeUTF16, "UTF-16"},
		{"\n@{\"v\":1}", cards.CodeForm, "this is JSON, not a record as text"},
		{"@[{}]", cards.CodeForm, "this is JSON"},
		{"@0:3=1\n1:3=1", cards.CodeForm, "this is an action, not a record"},
		{"@poker/1 xx -", cards.CodeForm, "this is a position, not a record"},
		{start + "\n@# first bid\n1:3=1", cards.CodeSyntax, `comments are not supported in this form; in a record, write [Comment`},
		{start + "@; first bid\n", cards.CodeSyntax, "comments are not supported"},
		{start + "@// 12:30\n", cards.CodeSyntax, "comments are not supported"},
		{"@# first bid\n" + start, cards.CodeSyntax, "comments are not supported"},
		{start + "\n\n@" + start, cards.CodeSecond, "another record begins here"},
		{goodHead + "@" + start, cards.CodeSecond, "another record begins here"},
		{start + "\n@[Date \"x\"]", cards.CodeSyntax, "tags must come before the actions"},
		{"@hello", cards.CodeMissing, "the tag Game is missing"},
	} {
		before, after, _ := strings.Cut(c.marked, "@")
		_, err := notation.Read(before+after, notation.Record, readBids)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%q: %v", c.marked, err)
		require.Equal(t, len(before), p.Offset, "%q: %v", c.marked, err)
		require.Contains(t, p.Msg, c.message)
		require.NotZero(t, p.Line)
	}
	_, err := notation.Read(goodHead, notation.Action, readBid)
	require.ErrorContains(t, err, "this is a record, not an action")
}

func TestReadActions(t *testing.T) {
	read := func(text string) ([]cards.Seat, error) { return notation.ReadActions(text, 3, readBid) }
	for _, text := range []string{
		"0:3=7\n1:10=0\n2:V=14\n", "0:3=7 1:10=0 2:V=14", "\n0:3=7\r\n\r\n1:10=0\r2:V=14", " 0: 3 = 7\n 1:10=\n0 2:v =14 ",
	} {
		list, err := read(text)
		require.NoError(t, err, "%q", text)
		require.Equal(t, []cards.Seat{7, 0, 14}, list, "%q", text)
	}
	list, err := read(" \n")
	require.NoError(t, err)
	require.Empty(t, list)
	for marked, code := range map[string]cards.Code{
		"@0":                                cards.CodeEnd,
		"0:@x=1":                            cards.CodeUnknown,
		"0:3=1 @x:3=1":                      cards.CodeRange,
		"0:3=@1 1":                          cards.CodeRange,
		"0:3 @1":                            cards.CodeSyntax,
		"0:3=1\n0:3=1\n0:3=1\n@1:3=1":       cards.CodeRange,
		"0:3=1\n0:3=1\n0:3=1\n@1:????":      cards.CodeRange,
		"0:3=1\n0:3=@1:3=1\n0:3=1\n1:3=1\n": cards.CodeRange,
	} {
		before, after, _ := strings.Cut(marked, "@")
		list, err := read(before + after)
		p := asParseError(t, err)
		require.Equal(t, code, p.Code, "%q: %v", marked, err)
		require.Nil(t, list)
		if code != cards.CodeEnd {
			require.Equal(t, len(before), p.Offset, "%q: %v", marked, err)
		}
	}
	_, err = read("0:3=1 0:3=1 0:3=1 0:3=1")
	require.ErrorContains(t, err, "at most 3 actions")
}

// PlaceOf finds an action's offset with either line ending and with a byte order mark.
func TestPlaceOf(t *testing.T) {
	const actions = "0:3=1\n1:3=\n2\n0:4=0"
	for _, record := range []string{goodHead + actions, "\ufeff" + strings.ReplaceAll(goodHead+actions, "\n", "\r\n")} {
		for number, want := range []string{"0:3", "0:3", "1:3", "0:4", ""} {
			at := notation.PlaceOf(record, number)
			require.True(t, strings.HasPrefix(record[at:], want))
			require.Equal(t, want == "", at == len(record))
		}
	}
}

// ReadFields requires exactly n fields, starting with the version.
func TestReadFields(t *testing.T) {
	for _, text := range []string{"go/1 a bcd", "GO/1  a\r\nbcd\n", "\ufeffgo/1\u00a0a\tbcd"} {
		fields, offsets, err := notation.ReadFields(text, "go/1", 3)
		require.NoError(t, err)
		require.Equal(t, []string{"a", "bcd"}, fields[1:])
		for i, at := range offsets {
			require.True(t, strings.HasPrefix(text[at:], fields[i]))
		}
	}
	for marked, code := range map[string]cards.Code{
		"@":                cards.CodeEnd,
		"go/1@":            cards.CodeEnd,
		"go/1 a@":          cards.CodeEnd,
		"@go/2 a":          cards.CodeVersion,
		" @chess/1 a b":    cards.CodeVersion,
		"@a b c":           cards.CodeVersion,
		"go/1 a b @c":      cards.CodeTrailing,
		"go/1 a b\n\n@c d": cards.CodeTrailing,
	} {
		before, after, _ := strings.Cut(marked, "@")
		fields, offsets, err := notation.ReadFields(before+after, "go/1", 3)
		p := asParseError(t, err)
		require.Equal(t, code, p.Code, "%q", marked)
		require.Equal(t, len(before), p.Offset, "%q", marked)
		require.Nil(t, fields)
		require.Nil(t, offsets)
	}
}
