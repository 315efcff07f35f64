package cards_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// TestCodes pins the codes: programs compare and translate them.
func TestCodes(t *testing.T) {
	codes := map[cards.Code]string{
		cards.CodeSyntax:   "syntax",
		cards.CodeEnd:      "unexpected_end",
		cards.CodeTrailing: "trailing_data",
		cards.CodeType:     "wrong_type",
		cards.CodeMissing:  "missing_member",
		cards.CodeMember:   "unknown_member",
		cards.CodeRepeated: "repeated_member",
		cards.CodeUnknown:  "unknown_value",
		cards.CodeRange:    "out_of_range",
		cards.CodeTwice:    "card_twice",
		cards.CodeSeat:     "seat_twice",
		cards.CodeOrder:    "not_canonical",
		cards.CodeVersion:  "wrong_version",
		cards.CodeState:    "impossible_state",
		cards.CodeEmpty:    "empty",
		cards.CodeUTF8:     "not_utf8",
		cards.CodeUTF16:    "utf16",
		cards.CodeSecond:   "second_record",
		cards.CodeForm:     "another_form",
	}
	require.Len(t, codes, 19)
	for code, text := range codes {
		require.EqualValues(t, text, code)
	}
}

func TestParseError(t *testing.T) {
	err := &cards.ParseError{Offset: 12, Code: cards.CodeTwice, Msg: "duplicate card"}
	require.EqualError(t, err, "offset 12: duplicate card (card_twice)")
	err = &cards.ParseError{Offset: 12, Code: cards.CodeRange, Msg: "a whole number is expected", Member: "rules.rounds"}
	require.EqualError(t, err.In("{\n"), "line 2, column 1, rules.rounds: a whole number is expected (out_of_range)")
}

// In recognizes LF, CRLF and CR, and counts columns in characters.
func TestParseError_In(t *testing.T) {
	for _, c := range []struct {
		before       string
		line, column int
	}{
		{"", 1, 1}, {"\ufeff", 1, 1}, {"\ufeffab", 1, 3}, {"a\nb", 2, 2}, {"a\r\nb", 2, 2}, {"a\rb", 2, 2},
		{"a\r\n\r\n\n\r", 5, 1}, {"สวัสดี", 1, 7},
	} {
		p := cards.ParseError{Offset: len(c.before)}.In(c.before + "x")
		require.Equal(t, [2]int{c.line, c.column}, [2]int{p.Line, p.Column}, "%q", c.before)
	}
	for _, offset := range []int{-1, 99} {
		require.NotPanics(t, func() { cards.ParseError{Offset: offset}.In("x") })
	}
}

// ParseSeat accepts only canonical numbers, and its error states the bounds.
func TestParseSeat(t *testing.T) {
	seat, err := cards.ParseSeat("14")
	require.NoError(t, err)
	require.Equal(t, cards.MaxSeat, seat)
	for _, text := range []string{"15", "-1", "-2", "00", "+1", "nobody", ""} {
		_, err := cards.ParseSeat(text)
		require.EqualError(t, err, "line 1, column 1: a whole number from 0 to 14 is expected (out_of_range)", "%q", text)
	}
}

// ParseSorted accepts one text for each set, and reports the first card out of order or the first byte that differs.
func TestParseSorted(t *testing.T) {
	for _, text := range []string{"-", "3c", "3c4c10hVs"} {
		set, err := cards.ParseSorted(text, "")
		require.NoError(t, err)
		require.Equal(t, text, string(set.Append(nil, "")))
	}
	for _, c := range []struct {
		text   string
		offset int
		code   cards.Code
	}{
		{"5d5c", 2, cards.CodeOrder},
		{"3c10h10d4x", 5, cards.CodeOrder},
		{"3c 4c", 2, cards.CodeOrder},
		{"3c4C", 3, cards.CodeOrder},
		{"3cJs", 2, cards.CodeOrder},
		{"3c\n", 2, cards.CodeOrder},
		{"3c4c4c3c", 4, cards.CodeTwice},
		{"4c3x", 3, cards.CodeUnknown},
		{"", 0, cards.CodeEmpty},
	} {
		set, err := cards.ParseSorted(c.text, "")
		p := asParseError(t, err)
		require.Zero(t, set)
		require.Equal(t, c.code, p.Code, "%q", c.text)
		require.Equal(t, c.offset, p.Offset, "%q", c.text)
	}
}

func TestParseCard_KeyboardForms(t *testing.T) {
	for text, want := range map[string]string{
		"A♠\ufe0f": "As", "A♠\ufe0e": "As", "３ｃ": "3c", "１０Ｈ": "10h", "Ｑ♢": "Dd", "2♧": "2c", "2♡": "2h", "2♤": "2s",
		"K❤\ufe0f": "Rh", "7\ufe0f\u20e3♦\ufe0f": "7d", "🔟♣\ufe0f": "10c",
	} {
		card, err := cards.ParseCard(text)
		require.NoError(t, err, text)
		require.Equal(t, want, card.String())
		set, err := cards.ParseSet(text+"4♥\ufe0f", "")
		require.NoError(t, err, text)
		require.Equal(t, cards.SetOf(card, cards.CardOf(cards.Four, cards.Hearts)), set)
		require.Error(t, card.UnmarshalJSON([]byte(`"`+text+`"`)), "JSON has one spelling")
	}
	for text, offset := range map[string]int{"\ufe0fAs": 0, "１ｃ": 0, "１": 0, "３ｘ": 3, "A♠\ufe0f\ufe0f": 7} {
		_, err := cards.ParseCard(text)
		require.Equal(t, offset, asParseError(t, err).Offset, text)
	}
}
