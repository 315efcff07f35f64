package match_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// Read returns the match up to a truncated or invalid action.
func TestRead_ValidPrefix(t *testing.T) {
	const good = "[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n[Status \"finished\"]\n\n0:choose=RRRGGBB\n1:choose=GGGGBBX\n0:lock=R\n1:lock=G\n"
	for _, c := range []struct {
		old, new     string
		actions      int
		line, column int
		code         cards.Code
	}{
		{"1:lock=G\n", "1:lo", 3, 9, 1, cards.CodeUnknown},
		{"0:lock=R", "0:lock=P", 2, 8, 1, cards.CodeUnknown},
		{"0:choose=R", "0:choos=R", 0, 6, 1, cards.CodeUnknown},
		{"0:lock=R", "# a comment", 2, 8, 1, cards.CodeSyntax},
	} {
		m, err := match.Read([]byte(strings.Replace(good, c.old, c.new, 1)), match.Core7())
		var fault *match.Fault
		require.ErrorAs(t, err, &fault, c.new)
		require.Equal(t, []int{c.actions + 1, c.line, c.column}, []int{fault.Action, fault.Line, fault.Column}, c.new)
		var parseErr *cards.ParseError
		require.ErrorAs(t, err, &parseErr)
		require.Equal(t, c.code, parseErr.Code)
		require.Equal(t, parseErr.Error(), err.Error(), "the location must appear only once")
		require.Len(t, m.Actions(), c.actions)
	}
	for _, bad := range []string{strings.Replace(good, "[Rules", "[Rule", 1), strings.Replace(good, "0:lock=R", "0:lock=X", 1) + "?"} {
		m, err := match.Read([]byte(bad), match.Core7())
		require.Nil(t, m, "no partial match if the tags are invalid, or an illegal action precedes the parse error")
		var parseErr *cards.ParseError
		require.ErrorAs(t, err, &parseErr)
	}
	for _, none := range [][]match.Game{{}, {nil}} {
		_, err := match.Read([]byte(good), none...)
		require.ErrorIs(t, err, match.ErrGame)
		require.ErrorContains(t, err, "match.Core7()")
	}
	_, err := match.Read([]byte(good), nil, match.President())
	require.EqualError(t, err, `a record of "core7", but president is expected`)
}

// Game.Action parses both notation and JSON.
func TestGame_Action(t *testing.T) {
	for _, text := range []string{"0:lock=R", " 0: LOCK = r\n", `{"type":"lock","seat":0,"color":"red"}`, `"0:lock=R"`} {
		a, err := match.Core7().Action([]byte(text))
		require.NoError(t, err, text)
		require.Equal(t, core7.Lock(0, core7.Red), a)
	}
	for _, text := range []string{"", "lock", "0:lock=P", "{}"} {
		a, err := match.Core7().Action([]byte(text))
		require.Error(t, err, text)
		require.Nil(t, a)
	}
}

// Look.Hand returns the seat's own cards, and none for a spectator.
func TestLook_Hand(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	require.NoError(t, m.Apply(core7.Choose(0, core7.HandOf(1, 1, 1, 2, 2, 3, 4))))
	require.Equal(t, "3 red, 2 green, 1 blue, 1 gray", m.Look(0).Hand(narrate.English))
	require.NotContains(t, m.Look(1).Hand(narrate.English)+m.Look(cards.Spectator).Hand(narrate.English), "red")
}

// The error for a record inside other text or JSON names the wrapping, rather than a symptom.
func TestRead_WrappedRecord(t *testing.T) {
	record := core7.Record{Rules: core7.Default()}
	data, err := record.MarshalJSON()
	require.NoError(t, err)
	object, text := string(data), record.Notation()
	for input, cause := range map[string]string{
		"```json\n" + object + "\n```":    "Markdown fence",
		"```\n[" + object + "]\n```":      "Markdown fence",
		"`" + object + "`":                "Markdown fence",
		"Final\n\n" + object:              "title",
		"[Match 2]\n" + object:            "title",
		"[2]\n" + text:                    "title",
		"12:30\n" + text:                  "title",
		"{Final}\n" + text:                "title",
		"[" + object + "," + object + "]": "array of records",
		"\ufeff[\n  " + object + "\n]":    "array of records",
		`{"record":` + object + "}":       "inside another JSON value",
		strconv.Quote(object):             "JSON string",
		strconv.Quote(text):               "JSON string",
		"[" + strconv.Quote(text) + "]":   "JSON string",
		object + "\n" + object:            "another record",
		"[Event \"a\"b\"]\n" + text:       "quotation mark",
		"Final\n":                         "Game is missing",
	} {
		m, err := match.Read([]byte(input), match.Core7())
		require.Nil(t, m)
		require.ErrorAs(t, err, new(*cards.ParseError), input)
		require.ErrorContains(t, err, cause, input)
	}
	for _, input := range []string{object, text} {
		_, err := match.Read([]byte(input+"\x1a"), match.Core7())
		require.NoError(t, err, "a final Ctrl-Z")
	}
}
