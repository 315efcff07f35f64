package cards_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
)

func TestValidName(t *testing.T) {
	for _, name := range []string{
		"a", "Z", "Table", "table7", "T_1", "a__", "x0", "game", "date", "seat0", "rule", "Dates", "Eventual",
		"GameX", "Sea", "Rule", "RulesX", "STATUS", strings.Repeat("n", 64),
	} {
		require.True(t, cards.ValidName(name), "%q", name)
	}
	for _, name := range []string{
		"", "7", "7a", "_", "_a", "a b", " a", "a ", "a-b", "a.b", "a\"", "a]", "[a", "a\n", "a\x00", "a@", "a`", "a{",
		"@", "[", "`", "{", "é", "aé", "โต๊ะ", "aก", "a\xff", "Game", "Revision", "Date", "Event", "Status", "Seat",
		"Seat0", "Seat15", "SeatX", "Seating", "Rules", strings.Repeat("n", 65),
	} {
		require.False(t, cards.ValidName(name), "%q", name)
	}
}

// TestValidNameMatchesPattern compares ValidName with regular expressions that restate its documentation, on all names
// of one or two bytes and on random ones.
func TestValidNameMatchesPattern(t *testing.T) {
	shape := regexp.MustCompile(`\A[A-Za-z][A-Za-z0-9_]{0,63}\z`)
	reserved := regexp.MustCompile(`\A(Seat.*|Game|Revision|Rules|Date|Event|Status)\z`)
	reference := func(name string) bool { return shape.MatchString(name) && !reserved.MatchString(name) }
	for a := range 256 {
		one := string([]byte{byte(a)})
		require.Equal(t, reference(one), cards.ValidName(one), "%q", one)
		for b := range 256 {
			if two := string([]byte{byte(a), byte(b)}); reference(two) != cards.ValidName(two) {
				t.Fatalf("%q", two)
			}
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		name := rapid.OneOf(
			rapid.String(), rapid.StringMatching(`(Seat|Rules|Game|Date|Event|Status|Revision)?[A-Za-z0-9_]{0,70}`),
		).Draw(t, "name")
		require.Equal(t, reference(name), cards.ValidName(name), "%q", name)
	})
}

func TestTagsValidate(t *testing.T) {
	for _, c := range []struct {
		tags  cards.Tags
		seats int
		code  cards.Code
	}{
		{cards.Tags{Players: []string{"a"}}, 2, cards.CodeRange},
		{cards.Tags{Players: []string{"a", "b", "c"}}, 2, cards.CodeRange},
		{cards.Tags{Players: []string{"a"}}, 0, cards.CodeRange},
		{cards.Tags{Players: []string{"a"}}, -1, cards.CodeRange},
		{cards.Tags{Players: []string{"a", "\xff"}}, 2, cards.CodeSyntax},
		{cards.Tags{Date: "\xff"}, 2, cards.CodeSyntax},
		{cards.Tags{Event: "a\xe0\xb8"}, 2, cards.CodeSyntax},
		{cards.Tags{Extra: []cards.Tag{{Name: "Table", Value: "\xff"}}}, 2, cards.CodeSyntax},
		{cards.Tags{Extra: []cards.Tag{{Name: "Date", Value: "x"}}}, 2, cards.CodeUnknown},
		{cards.Tags{Extra: []cards.Tag{{Name: "", Value: "x"}}}, 2, cards.CodeUnknown},
		{cards.Tags{Extra: []cards.Tag{{Name: "A", Value: "x"}, {Name: "B"}, {Name: "A"}}}, 2, cards.CodeRepeated},
	} {
		require.Equal(t, c.code, asParseError(t, c.tags.Validate(c.seats)).Code, "%v", c.tags)
	}
	require.NoError(t, cards.Tags{}.Validate(0))
	bothCases := cards.Tags{Extra: []cards.Tag{{Name: "A"}, {Name: "a"}}}
	require.NoError(t, bothCases.Validate(2), "names are case-sensitive")
}

// Modifying a clone does not affect the original or other clones.
func TestTagsClone(t *testing.T) {
	original := func() cards.Tags {
		return cards.Tags{
			Players: append(make([]string, 0, 8), "Anna", "Bo"), Date: "today", Event: "cup", Finished: true,
			Extra: append(make([]cards.Tag, 0, 8), cards.Tag{Name: "Table", Value: "7"}),
		}
	}
	tags := original()
	one, two := tags.Clone(), tags.Clone()
	require.Equal(t, original(), one)
	one.Players[0], one.Extra[0].Value = "Eve", "8"
	one.Players, one.Extra = append(one.Players, "Cid"), append(one.Extra, cards.Tag{Name: "Note"})
	slices.Reverse(one.Players)
	require.Equal(t, original(), tags)
	require.Equal(t, original(), two)
	require.Empty(t, tags.Players[:3][2], "appending to a clone must not write to the original's spare capacity")
	require.Equal(t, cards.Tags{}, cards.Tags{}.Clone(), "nil stays nil")
}

func TestTagsWarnings(t *testing.T) {
	tags := cards.Tags{Extra: []cards.Tag{{Name: "status"}, {Name: "Start"}, {Name: "StartPosition"}, {Name: "start_counters"}}}
	require.Equal(t, []string{
		"the tag status is a custom tag and has no effect; the standard tag is spelled Status",
		"the tag StartPosition is a custom tag and has no effect; the standard tag is spelled Start-Position",
		"the tag start_counters is a custom tag and has no effect; the standard tag is spelled Start-Counters",
	}, tags.Warnings())
}
