package table

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// published returns a bot match's export, indented.
func published(t *testing.T, o Options) (text string, record match.Record) {
	log, _ := botMatchLog(t, o)
	played, _ := replayLog(t, log, nil)
	played.Seats[0].Name = "Zoë\x1b[2J"
	export, err := played.Export("id")
	require.NoError(t, err)
	var indented bytes.Buffer
	require.NoError(t, json.Indent(&indented, export, "", "\t"))
	return strings.Replace(indented.String(), `"table": "id"`, `"table": "โต๊ะ"`, 1), played.Match.Record()
}

// Errors in the record are located in the enclosing file.
func TestVerify(t *testing.T) {
	core7Export, record := published(t, Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`)})
	presidentExport, _ := published(t, Options{Game: "president", Rules: json.RawMessage(`{"players":3,"rounds":2,"revolution":true,"leader":"last"}`)})
	plain, err := record.MarshalJSON()
	require.NoError(t, err)
	for _, text := range []string{core7Export, presidentExport, "\ufeff" + presidentExport} {
		_, result, err := Verify([]byte(text))
		require.NoError(t, err)
		require.NotContains(t, result, "\x1b")
	}
	end := strings.LastIndex(presidentExport[:strings.Index(presidentExport, `"deals"`)], "{")
	for _, c := range []struct{ text, at, old, new, want string }{
		{core7Export, `"lock"`, `"color": "`, `"color": "x`, ", record.actions[2].color: unknown value \"xgray\": expected one of red, green, blue, gray (unknown_value)"},
		{core7Export, `"lock"`, `"seat"`, `"seats"`, ", record.actions[2].seat: the field seat is missing (missing_member)"},
		{core7Export, `"record"`, `"game": "core7"`, `"game": "chess"`, `a record of "chess", but core7 or president is expected`},
		{core7Export, `"deals"`, `[]`, `[{"commitment": "\u001b", "salt": ""}]`, "0 rounds, but 1 commitments"},
		{core7Export, `"deals"`, `[]`, `[{"commitment": 1, "salt": ""}]`, ", deals[0].commitment: a string is expected (wrong_type)"},
		{core7Export, `"v"`, `1`, `2`, "line 2, column 7, v: unsupported format version: expected 1 (wrong_version)"},
		{presidentExport, `"salt"`, `"salt": "`, `"salt": "x`, "the hands of round 1 do not match its commitment"},
		{presidentExport[:strings.LastIndex(presidentExport[:end], ",")] + presidentExport[strings.Index(presidentExport[end:], "}")+end+1:], "", "", "", match.ErrCut.Error()},
		{core7Export[:99], "", "", "", "line "},
		{string(plain), "", "", "", "plain match record without commitments"},
		{record.Notation(), "", "", "", "plain match record without commitments"},
		{"{}", "", "", "", "not a table export"},
	} {
		at := strings.Index(c.text, c.at)
		text := c.text[:at] + strings.Replace(c.text[at:], c.old, c.new, 1)
		_, _, err := Verify([]byte(text))
		require.ErrorContains(t, err, c.want)
		var p *cards.ParseError
		if strings.HasPrefix(c.want, ", record") {
			require.ErrorAs(t, err, &p)
			require.Equal(t, p.In(text), p)
			require.Greater(t, p.Offset, at)
			require.Less(t, p.Offset, at+100)
		}
	}

	// An illegal action is also located in the enclosing file.
	second := strings.Index(presidentExport, `"type": "play"`) + 1
	second += strings.Index(presidentExport[second:], `"type": "play"`)
	text := presidentExport[:second] + strings.Replace(presidentExport[second:], `"type": "play"`, `"type": "deal"`, 1)
	_, _, err = Verify([]byte(text))
	var fault *match.Fault
	require.ErrorAs(t, err, &fault)
	require.Equal(t, strings.LastIndex(text[:second], "{"), fault.Offset)
	require.Equal(t, 1+strings.Count(text[:fault.Offset], "\n"), fault.Line)
}

func TestVerify_PartialMatch(t *testing.T) {
	text, _ := published(t, Options{Game: "president", Rules: json.RawMessage(`{"players":3,"rounds":2,"revolution":true,"leader":"last"}`)})
	var x Export
	require.NoError(t, json.Unmarshal([]byte(text), &x))
	var whole president.Record
	require.NoError(t, whole.UnmarshalJSON(x.Record))
	require.Zero(t, whole.Start)
	require.Zero(t, whole.Tags.Prior)
	verify := func(r president.Record, deals []Deal) error {
		require.NoError(t, r.Validate())
		export, err := json.Marshal(map[string]any{"v": 1, "record": r, "deals": deals})
		require.NoError(t, err)
		_, _, err = Verify(export)
		return err
	}
	require.NoError(t, verify(whole, x.Deals))

	dealt, err := president.Record{Rules: whole.Rules, Actions: whole.Actions[:3]}.State()
	require.NoError(t, err)
	rest := president.Record{Tags: whole.Tags, Rules: whole.Rules, Start: dealt, Actions: whole.Actions[3:]}
	require.ErrorContains(t, verify(rest, x.Deals[1:]), "start position")

	second := 3 + slices.IndexFunc(rest.Actions, func(a president.Action) bool { return a.By() == cards.Chance })
	for _, cause := range []cards.Cause{cards.Resigned, cards.EndedEarly} {
		first := president.Record{Rules: whole.Rules, Actions: whole.Actions[:second]}
		first.Tags.Termination.Cause = cause
		require.ErrorContains(t, verify(first, x.Deals[:1]), "terminated")
	}
}
