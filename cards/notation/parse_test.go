package notation_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

func TestShiftOffset(t *testing.T) {
	inner := &cards.ParseError{Offset: 3, Code: cards.CodeEnd, Msg: "a card is expected"}
	moved := notation.ShiftOffset(inner, 40)
	require.Equal(t, &cards.ParseError{Offset: 43, Code: cards.CodeEnd, Msg: "a card is expected"}, moved)
	require.Equal(t, 3, inner.Offset, "the argument must not be modified")

	require.Equal(t, 4, asParseError(t, notation.ShiftOffset(fmt.Errorf("wrapped: %w", inner), 1)).Offset)
	other := errors.New("another error")
	require.Same(t, other, notation.ShiftOffset(other, 7))
	require.NoError(t, notation.ShiftOffset(nil, 7))
}

// ParseNumber accepts only canonical numbers, and its error states the bounds.
func TestParseNumber(t *testing.T) {
	for n := -2; n <= 14; n++ {
		got, err := notation.ParseNumber(fmt.Sprint(n), -2, 14)
		require.NoError(t, err)
		require.Equal(t, n, got)
	}
	for _, text := range []string{"", "-3", "15", "+1", "01", "-0", "1.0", "1e0", "0x1", " 1", "1_0", "99999999999999999999", "x"} {
		n, err := notation.ParseNumber(text, -2, 14)
		require.Zero(t, n)
		require.EqualError(t, err, "offset 0: a whole number from -2 to 14 is expected (out_of_range)", "%q", text)
	}
}

// CutFields requires exactly n fields, starting with the version.
func TestCutFields(t *testing.T) {
	fields, offsets, err := notation.CutFields("go/1 a  cd", "go/1", 4)
	require.NoError(t, err)
	require.Equal(t, []string{"go/1", "a", "", "cd"}, fields)
	require.Equal(t, []int{0, 5, 7, 8}, offsets)
	for _, c := range []struct {
		text   string
		offset int
		code   cards.Code
	}{
		{"", 0, cards.CodeEnd},
		{"go/1", 4, cards.CodeEnd},
		{"go/2 a", 0, cards.CodeVersion},
		{"go/1 a", 6, cards.CodeEnd},
		{"go/1 a b c", 8, cards.CodeTrailing},
		{"go/1 a b ", 8, cards.CodeTrailing},
	} {
		fields, offsets, err := notation.CutFields(c.text, "go/1", 3)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%q", c.text)
		require.Equal(t, c.offset, p.Offset, "%q", c.text)
		require.Nil(t, fields)
		require.Nil(t, offsets)
	}
}

// Only the values from first to last are marshaled and parsed by name.
func TestNames(t *testing.T) {
	for suit := range cards.Suit(cards.NumSuits) {
		text, err := notation.MarshalName(suit, cards.Diamonds, cards.Hearts)
		held := cards.Clubs
		if suit == cards.Clubs || suit == cards.Spades {
			require.Equal(t, cards.CodeUnknown, asParseError(t, err).Code)
			p := asParseError(t, notation.UnmarshalName(&held, []byte(suit.String()), cards.Diamonds, cards.Hearts))
			require.Equal(t, `unknown value "`+suit.String()+`": expected one of d, h`, p.Msg)
			require.Equal(t, cards.Clubs, held)
			continue
		}
		require.NoError(t, err)
		require.Equal(t, suit.String(), string(text))
		require.NoError(t, notation.UnmarshalName(&held, text, cards.Diamonds, cards.Hearts))
		require.Equal(t, suit, held)
	}
	_, err := notation.ParseName("none", cards.Rank(0), cards.Rank(255)) // the loop must end although last is the largest uint8
	require.Equal(t, cards.CodeUnknown, asParseError(t, err).Code)
}
