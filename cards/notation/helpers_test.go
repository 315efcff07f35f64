package notation_test

import (
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

func asParseError(t testing.TB, err error) *cards.ParseError {
	t.Helper()
	var p *cards.ParseError
	require.ErrorAs(t, err, &p)
	require.NotEmpty(t, p.Msg)
	return p
}

const headGame, headRevision = "poker/1", "2.0"

// readRules is the rules parser of a mock game, whose rules are one x per seat.
func readRules(text string) (seats int, err error) {
	if i := strings.IndexFunc(text, func(r rune) bool { return r != 'x' }); i >= 0 {
		return 0, &cards.ParseError{Offset: i, Code: cards.CodeUnknown, Msg: "not the letter of a seat"}
	}
	if text == "" {
		return 0, &cards.ParseError{Offset: 0, Code: cards.CodeEnd, Msg: "a seat is expected"}
	}
	return len(text), nil
}

const goodHead = `[Game "poker/1"]
[Revision "2.0"]
[Rules "xx"]
[Seat0 "Anna"]
[Seat1 "สมชาย"]
[Date "2026-11-30"]
[Event "cup \"one\""]
[Status "finished"]
[Table "7"]
[Note ""]

`

// goodTags contains the tags of goodHead.
var goodTags = cards.Tags{
	Players: []string{"Anna", "สมชาย"}, Date: "2026-11-30", Event: "cup \"one\"", Finished: true,
	Extra: []cards.Tag{{Name: "Table", Value: "7"}, {Name: "Note", Value: ""}},
}

// readHead parses a header of the mock game, which has two revisions.
func readHead(text string) (cards.Tags, string, error) {
	return notation.ReadHead(text, headGame, []string{"1.0", headRevision}, readRules)
}

// anyText generates arbitrary strings and bytes, and strings that are significant to the tag syntax or to quoting.
func anyText() *rapid.Generator[string] {
	return rapid.OneOf(
		rapid.String(),
		rapid.StringMatching(`[a-zA-Z0-9 "\\\]\[\n\r\t'`+"`"+`]{0,12}`),
		rapid.SampledFrom([]string{
			"", " ", "สมชาย ใจดี", "ไพ่สลาฟ \"รอบ ๑\"\n", "\"]\n[Seat0 \"x\"]\n", "\\", "\\u0e01", "'", "`a`",
			"\x00", "\xff", "a\xe0\xb8", "\xed\xa0\x80", "\ufffd", "\ufeff", "🂡", "\u2028", "null", strings.Repeat("ก", 5000),
		}),
		rapid.Map(rapid.SliceOf(rapid.Byte()), func(b []byte) string { return string(b) }),
	)
}

// extraName generates valid custom tag names that do not match a standard name in any letter case.
func extraName() *rapid.Generator[string] {
	standard := regexp.MustCompile(`(?i)^(game|revision|rules|date|event|status|seat.*)$`)
	return rapid.StringMatching(`[A-Za-z][A-Za-z0-9_]{0,10}`).Filter(func(name string) bool { return !standard.MatchString(name) })
}

// drawTags draws valid tags, with a player name for each seat or none.
func drawTags(t *rapid.T, seats int) (tags cards.Tags) {
	text := anyText().Filter(utf8.ValidString)
	if rapid.Bool().Draw(t, "named") {
		tags.Players = rapid.SliceOfN(text, seats, seats).Draw(t, "players")
	}
	tags.Date, tags.Event = text.Draw(t, "date"), text.Draw(t, "event")
	tags.Finished = rapid.Bool().Draw(t, "finished")
	for _, name := range rapid.SliceOfNDistinct(extraName(), 0, 4, rapid.ID[string]).Draw(t, "extra") {
		tags.Extra = append(tags.Extra, cards.Tag{Name: name, Value: text.Draw(t, "value")})
	}
	return tags
}
