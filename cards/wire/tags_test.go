package wire_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

// readTags decodes a document whose only field is "tags".
func readTags(document []byte, seats int) (cards.Tags, error) {
	o := wire.Document(document)
	tags := o.Tags(seats)
	if err := o.Close(); err != nil {
		return cards.Tags{}, err
	}
	return tags, nil
}

// writeTags encodes a document whose only field is "tags".
func writeTags(t require.TestingT, tags cards.Tags) []byte {
	document := wire.Marshal(tags, func(tags cards.Tags, w *wire.Writer) {
		w.Open()
		w.Tags(tags)
		w.Close()
	})
	require.True(t, json.Valid(document))
	return document
}

const goodTags = `{"tags":{"players":["Anna","สมชาย"],"date":"2026-11-30","event":"cup","finished":true,` +
	`"extra":[{"name":"Table","value":"7"},{"name":"Note","value":""}]}}`

// TestTagsForm pins the JSON form of tags.
func TestTagsForm(t *testing.T) {
	want := cards.Tags{
		Players: []string{"Anna", "สมชาย"}, Date: "2026-11-30", Event: "cup", Finished: true,
		Extra: []cards.Tag{{Name: "Table", Value: "7"}, {Name: "Note", Value: ""}},
	}
	require.Equal(t, goodTags, string(writeTags(t, want)))
	tags, err := readTags([]byte(goodTags), 2)
	require.NoError(t, err)
	require.Equal(t, want, tags)

	const none = `{"tags":{"players":[],"date":"","event":"","finished":false,"extra":[]}}`
	require.Equal(t, none, string(writeTags(t, cards.Tags{})), "lists are never null")
	tags, err = readTags([]byte(none), 2)
	require.NoError(t, err)
	require.Equal(t, cards.Tags{}, tags)
}

// Any valid tags round-trip through JSON.
func TestTagsRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
			"", "ไพ่ \"สลาฟ\"\n", "<&>\u2028", "\\", "\x00", "\ufffd", "🂡", "null",
		}))
		seats := rapid.IntRange(1, 15).Draw(t, "seats")
		want := cards.Tags{
			Date: text.Draw(t, "date"), Event: text.Draw(t, "event"), Finished: rapid.Bool().Draw(t, "finished"),
		}
		if rapid.Bool().Draw(t, "named") {
			want.Players = rapid.SliceOfN(text, seats, seats).Draw(t, "players")
		}
		name := rapid.StringMatching(`[A-Za-z][a-z0-9_]{0,9}`).Filter(cards.ValidName)
		for _, name := range rapid.SliceOfDistinct(name, rapid.ID[string]).Draw(t, "names") {
			want.Extra = append(want.Extra, cards.Tag{Name: name, Value: text.Draw(t, "value")})
		}
		got, err := readTags(writeTags(t, want), seats)
		require.NoError(t, err)
		require.Equal(t, want, got)
	})
}

// Omitted and null fields default to empty.
func TestTagsOmitted(t *testing.T) {
	for _, document := range []string{
		`{}`, `{"tags":null}`, `{"tags":{}}`, `{"tags":{"players":null,"date":null,"event":null,"finished":null,"extra":null}}`,
	} {
		tags, err := readTags([]byte(document), 2)
		require.NoError(t, err, document)
		require.Equal(t, cards.Tags{}, tags, document)
	}
	tags, err := readTags([]byte(`{"tags":{"event":"cup","date":null}}`), 2)
	require.NoError(t, err)
	require.Equal(t, cards.Tags{Event: "cup"}, tags)
}

// TestTagsErrors injects one error at a time. The @ marks the expected offset.
func TestTagsErrors(t *testing.T) {
	for _, c := range []struct {
		old, new string
		code     cards.Code
	}{
		{`"tags":`, `@"Tags":{},"tags":`, cards.CodeMember},
		{`"tags":`, `"tags":{},@"tags":`, cards.CodeRepeated},
		{goodTags, `{"tags": @[]}`, cards.CodeType},
		{`"event":"cup"`, `@"Event":"cup"`, cards.CodeMember},
		{`"event":"cup"`, `"event":"cup",@"Event":"cup"`, cards.CodeMember},
		{`"event":"cup"`, `"event":"cup",@"event":"cup"`, cards.CodeRepeated},
		{`["Anna","สมชาย"]`, `@"Anna"`, cards.CodeType},
		{`"สมชาย"`, `@null`, cards.CodeType},
		{`"สมชาย"`, `@7`, cards.CodeType},
		{`"สมชาย"`, `"ส@\ud800"`, cards.CodeSyntax},
		{`"2026-11-30"`, `@20261130`, cards.CodeType},
		{`true`, `@"finished"`, cards.CodeType},
		{`true`, `@1`, cards.CodeType},
		{`{"name":"Note","value":""}`, `@null`, cards.CodeType},
		{`{"name":"Note","value":""}`, `@["Note",""]`, cards.CodeType},
		{`{"name":"Note","value":""}`, `{"name":"Note"}@`, cards.CodeMissing},
		{`{"name":"Note","value":""}`, `{"value":"Note"}@`, cards.CodeMissing},
		{`{"name":"Note","value":""}`, `{"name":"Note","value":"",@"more":""}`, cards.CodeMember},
		{`{"name":"Note","value":""}`, `{"name":"Note","value":"",@"name":"Note"}`, cards.CodeRepeated},
		{`{"name":"Note","value":""}`, `{"name":"Note","value":@null}`, cards.CodeType},
		{`{"name":"Note","value":""}`, `{"name":@7,"value":""}`, cards.CodeType},
		// Errors from Validate are reported at the start of the tags.
		{`{"tags":{"players":["Anna","สมชาย"]`, `{"tags":@{"players":["Anna"]`, cards.CodeRange},
		{`{"tags":{"players":["Anna","สมชาย"]`, `{"tags": @{"players":["Anna","Bo","Cid"]`, cards.CodeRange},
		{`{"tags":{"players":["Anna","สมชาย"],"date":"2026-11-30","event":"cup","finished":true,"extra":[{"name":"Table"`,
			`{"tags":@{"players":[],"date":"","event":"","finished":true,"extra":[{"name":"Date"`, cards.CodeUnknown},
		{`{"tags":{"players":["Anna","สมชาย"],"date":"2026-11-30","event":"cup","finished":true,"extra":[{"name":"Table"`,
			`{"tags":@{"players":[],"date":"","event":"","finished":true,"extra":[{"name":"Note"`, cards.CodeRepeated},
	} {
		require.Equal(t, 1, strings.Count(goodTags, c.old), "%s", c.old)
		marked := strings.Replace(goodTags, c.old, c.new, 1)
		before, after, _ := strings.Cut(marked, "@")
		_, err := readTags([]byte(before+after), 2)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%s: %v", marked, p)
		require.Equal(t, len(before), p.Offset, "%s: %v", marked, p)
	}
	_, err := readTags([]byte(goodTags), 3)
	require.Equal(t, cards.CodeRange, asParseError(t, err).Code)
}
