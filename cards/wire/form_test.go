package wire_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

const (
	someAction = `{"type":"lock","seat":0,"color":"red"}`
	someRecord = `{"v":1,"game":"core7","revision":"1.0.0","rules":{"cycle":"red-green-blue"},"actions":[` + someAction + `]}`
	someRules  = `{"players":4,"rounds":1,"revolution":true,"leader":"last"}`
)

// The error identifies input of the wrong kind, and common mistakes in JSON.
func TestRootCauses(t *testing.T) {
	action, rules, record := new(core7.Action).UnmarshalJSON, new(president.Rules).UnmarshalJSON, new(core7.Record).UnmarshalJSON
	view, transcript := new(core7.View).UnmarshalJSON, new(core7.Transcript).UnmarshalJSON
	state, err := core7.New(core7.Default())
	require.NoError(t, err)
	seen, err := state.View(0).MarshalJSON()
	require.NoError(t, err)
	for _, c := range []struct {
		read  func([]byte) error
		data  string
		code  cards.Code
		words string
	}{
		{record, someAction, cards.CodeForm, "this is an action, not a record"},
		{rules, someAction, cards.CodeForm, "this is an action, not rules"},
		{view, someAction, cards.CodeForm, "this is an action, not a view"},
		{action, " " + someRecord, cards.CodeForm, "this is a record, not an action"},
		{transcript, someRecord, cards.CodeForm, "this is a record, not a transcript"},
		{record, string(seen), cards.CodeForm, "this is a view, not a record"},
		{action, "0:lock=R", cards.CodeForm, "an action in notation, not in JSON"},
		{record, "\ufeff[Game \"core7/1\"]\n", cards.CodeForm, "a record in notation, not in JSON"},
		{view, "core7/1 RGB -/- -/- -", cards.CodeForm, "a position in notation, not in JSON"},
		{record, someRecord + "\n" + someRecord, cards.CodeSecond, "another record"},
		{record, someRecord + "\n" + someAction, cards.CodeTrailing, "after the end"},
		{action, someAction + someAction, cards.CodeTrailing, "after the end"},

		// These report the error in the document itself, except that 12: looks like an action.
		{action, strings.Replace(someAction, `"seat":0`, `"seat":0,"actions":[]`, 1), cards.CodeMember, "unexpected field"},
		{record, `{}`, cards.CodeMissing, "v is missing"},
		{record, `[true]`, cards.CodeType, "an object"},
		{record, `["x"`, cards.CodeEnd, "too early"},
		{record, `12:`, cards.CodeForm, "an action"},
		{record, `12`, cards.CodeType, "an object"},
		{record, `x`, cards.CodeSyntax, "not well-formed"},
		{record, "{\"v\":1,\n}", cards.CodeSyntax, "trailing comma"},
		{record, "// a record\n" + someRecord, cards.CodeSyntax, "comments are not allowed"},
		{record, `{'v':1}`, cards.CodeSyntax, "double quotation marks"},
		{record, `2026/12/24 x`, cards.CodeType, "an object"},
	} {
		p := asParseError(t, c.read([]byte(c.data)))
		require.Equal(t, c.code, p.Code, "%s: %v", c.data, p)
		require.Contains(t, p.Msg, c.words, c.data)
	}
}

// An error contains the field's path, line and column. In the table, ^ marks the expected offset.
func TestErrorPaths(t *testing.T) {
	for _, c := range [][3]string{
		{`"rounds":1`, `"rounds":^1001`, "rules.rounds"},
		{`"rounds":1,`, ``, "rules.rounds"},
		{`"leader":"last"}`, `"leader":"last",^"more":1}`, "rules.more"},
		{`"seat":2`, `"seat":^99`, "actions[1].seat"},
		{`["3c","4c"]`, `["3c",^"3c"]`, "actions[1].cards[1]"},
		{`["Ann","Bo","Cy","Di"]`, `["Ann",^7]`, "tags.players[1]"},
		{`"name":"Table"`, `^"Name":"Table"`, "tags.extra[0].Name"},
		{`"v":1`, `"v":^2`, "v"},
		{`"v":1,`, ``, "v"},
	} {
		good := "\r\n" + `{"v":1,"game":"president","revision":"1.1.0",` + "\n" +
			`"tags":{"players":["Ann","Bo","Cy","Di"],"extra":[{"name":"Table","value":""}]},"rules":` + someRules + `,` + "\r" +
			`"actions":[{"type":"pass","seat":1},{"type":"play","seat":2,"cards":["3c","4c"]}]}`
		require.NoError(t, new(president.Record).UnmarshalJSON([]byte(good)))
		require.Equal(t, 1, strings.Count(good, c[0]))
		before, after, marked := strings.Cut(strings.Replace(good, c[0], c[1], 1), "^")
		p := asParseError(t, new(president.Record).UnmarshalJSON([]byte(before+after)))
		require.Equal(t, c[2], p.Member)
		if marked {
			require.Equal(t, len(before), p.Offset)
		}
		require.Equal(t, *p, *p.In(before + after))
		require.Positive(t, p.Line)

		// Locate extends the path and position when the document is nested in another.
		whole := "{\"list\":[\n" + before + after + "]}"
		moved := wire.Locate(notation.ShiftOffset(p, len("{\"list\":[\n")), []byte(whole))
		require.Equal(t, "list[0]."+c[2], asParseError(t, moved).Member)
		require.Equal(t, p.Line+1, asParseError(t, moved).Line)
		require.Equal(t, moved, wire.Locate(moved, []byte(whole)))
	}
	other := errors.New("another error")
	require.Equal(t, other, wire.Locate(other, nil))
	require.NoError(t, wire.Locate(nil, nil))
}

// A field passed to Without may be absent or null, as C# and Java serializers write it. Other fields may not be null.
func TestWithout(t *testing.T) {
	read := func(document string) error {
		o := wire.Document([]byte(document))
		o.Without("b", "c")
		return o.Close()
	}
	require.NoError(t, read(`{}`))
	require.NoError(t, read(`{"c":null,"b":null}`))
	require.Equal(t, cards.CodeMember, asParseError(t, read(`{"b":0}`)).Code)
	require.Equal(t, cards.CodeMember, asParseError(t, read(`{"a":null}`)).Code)
	require.Equal(t, cards.CodeMember, asParseError(t, read(`{"B":null}`)).Code)
	require.Equal(t, cards.CodeRepeated, asParseError(t, read(`{"b":null,"b":null}`)).Code)
}
