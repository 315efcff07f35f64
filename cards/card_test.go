package cards_test

import (
	"errors"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// TestCard checks every value of the underlying type.
func TestCard(t *testing.T) {
	for v := range 256 {
		c := cards.Card(v)
		if v < 4 || v > 55 {
			require.False(t, c.Valid(), "card %d", v)
			require.Zero(t, c.Rank(), "card %d", v)
			require.Equal(t, "?", c.String(), "card %d", v)
			require.Equal(t, "x?", string(c.Append([]byte("x"))), "card %d", v)
			require.True(t, c.Suit().Valid(), "card %d", v)
			continue
		}
		require.True(t, c.Valid(), "card %d", v)
		require.EqualValues(t, v/4, c.Rank(), "card %d", v)
		require.EqualValues(t, v%4, c.Suit(), "card %d", v)
		require.Equal(t, cardTexts[v-4], c.String())
		require.Equal(t, "x"+cardTexts[v-4], string(c.Append([]byte("x"))))
	}
}

// TestCardOf checks every pair of values, and that distinct valid pairs give distinct cards.
func TestCardOf(t *testing.T) {
	made := map[cards.Card]bool{}
	for r := range 256 {
		for s := range 256 {
			rank, suit := cards.Rank(r), cards.Suit(s)
			c := cards.CardOf(rank, suit)
			if !rank.Valid() || !suit.Valid() {
				if c != 0 {
					t.Fatalf("rank %d and suit %d give card %d, want 0", r, s, c)
				}
				continue
			}
			require.Equal(t, rank, c.Rank())
			require.Equal(t, suit, c.Suit())
			made[c] = true
		}
	}
	require.Len(t, made, 52)
}

// TestP23 checks that cards compare as P23 defines "best": by rank in normal order, then spades, hearts, diamonds,
// clubs.
func TestP23(t *testing.T) {
	indexOf := func(list []string, text string) int {
		for i, word := range list {
			if word == text {
				return i
			}
		}
		return -1
	}
	better := func(a, b cards.Card) bool {
		ra, rb := indexOf(rankTexts, a.Rank().String()), indexOf(rankTexts, b.Rank().String())
		if ra != rb {
			return ra > rb
		}
		return indexOf(suitTexts, a.Suit().String()) > indexOf(suitTexts, b.Suit().String())
	}
	for a := range cards.Deck.All() {
		for b := range cards.Deck.All() {
			require.Equal(t, better(a, b), a > b, "%v and %v", a, b)
		}
	}
	require.Equal(t, "2s", cards.Deck.Highest().String())
	require.Equal(t, "3c", cards.Deck.Lowest().String())
}

// Every card round-trips through its text.
func TestParseEveryCard(t *testing.T) {
	require.Len(t, cardByText, 52)
	for c := range cards.Deck.All() {
		back, err := cards.ParseCard(c.String())
		require.NoError(t, err)
		require.Equal(t, c, back)
	}
	ten, err := cards.ParseCard("10h")
	require.NoError(t, err)
	require.Equal(t, cards.CardOf(cards.Ten, cards.Hearts), ten)
}

// Invalid input is reported with the right code and offset.
func TestParseCardErrors(t *testing.T) {
	for _, c := range []struct {
		text   string
		offset int
		code   cards.Code
	}{
		{"", 0, cards.CodeEmpty},
		{" \n", 2, cards.CodeEmpty},
		{"3", 1, cards.CodeEnd},
		{"10", 2, cards.CodeEnd},
		{"1", 0, cards.CodeUnknown},
		{"1c", 0, cards.CodeUnknown},
		{"0c", 0, cards.CodeUnknown},
		{"11h", 0, cards.CodeUnknown},
		{"01c", 0, cards.CodeUnknown},
		{"c3", 0, cards.CodeUnknown},
		{"?", 0, cards.CodeUnknown},
		{"-", 0, cards.CodeUnknown},
		{"null", 0, cards.CodeUnknown},
		{"7", 1, cards.CodeEnd},
		{"{}", 0, cards.CodeUnknown},
		{"\xff", 0, cards.CodeUTF8},
		{"3c\xeb", 2, cards.CodeUTF8},
		{"\xff\xfe3\x00c\x00", 0, cards.CodeUTF16},
		{"3\x00c\x00", 0, cards.CodeUTF16},
		{"\x003\x00c", 0, cards.CodeUTF16},
		{"๓c", 0, cards.CodeUnknown},
		{"3x", 1, cards.CodeUnknown},
		{"3 c", 1, cards.CodeUnknown},
		{"10x", 2, cards.CodeUnknown},
		{"100c", 2, cards.CodeUnknown},
		{"3\x00", 1, cards.CodeUnknown},
		{"3cc", 2, cards.CodeTrailing},
		{"3c4d", 2, cards.CodeTrailing},
		{"3c 4d", 3, cards.CodeTrailing},
		{"10hh", 3, cards.CodeTrailing},
	} {
		card, err := cards.ParseCard(c.text)
		require.Zero(t, card, "%q", c.text)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%q", c.text)
		require.Equal(t, c.offset, p.Offset, "%q", c.text)
	}
}

// TestParseCardAcceptsNothingElse tries every string of up to four characters from a small alphabet.
func TestParseCardAcceptsNothingElse(t *testing.T) {
	const letters = "0123456789VDRAcdhsJt ?"
	found := map[cards.Card]int{}
	var try func(text string)
	try = func(text string) {
		found[checkParseCard(t, text)]++
		if len(text) == 4 {
			return
		}
		for _, letter := range letters {
			try(text + string(letter))
		}
	}
	try("")
	require.Len(t, found, 1+52)
}

// checkParseCard compares ParseCard with cardBySpelling and checks any error. It returns the card, or 0.
func checkParseCard(t testing.TB, text string) cards.Card {
	got, err := cards.ParseCard(text)
	want, isCard := cardBySpelling[trimWhitespace(text)]
	if isCard && err == nil && got == want {
		return got
	}
	var p *cards.ParseError
	if isCard || got != 0 || !errors.As(err, &p) {
		t.Fatalf("%q: card %d, error %v", text, got, err)
	}
	at, ok := p.Offset, false
	switch p.Code {
	case cards.CodeEmpty:
		ok = at == len(text) && trimWhitespace(text) == ""
	case cards.CodeUTF8:
		ok = utf8.ValidString(text[:at]) && !utf8.ValidString(text)
	case cards.CodeUTF16:
		ok = at == 0 && (strings.Contains(text, "\x00") || !utf8.ValidString(text))
	case cards.CodeEnd:
		ok = at == len(trimWhitespace(text))+strings.Index(text, trimWhitespace(text))
	case cards.CodeTrailing:
		_, ok = cardBySpelling[trimWhitespace(text[:at])]
	case cards.CodeUnknown: // the text before the offset is a prefix of a card
		for word := range cardBySpelling {
			if ok = strings.HasPrefix(word, trimWhitespace(text[:at])); ok {
				break
			}
		}
		ok = ok && at < len(text)
	}
	if !ok {
		t.Fatalf("%q: wrong code or offset: %v", text, err)
	}
	return 0
}

func FuzzParseCard(f *testing.F) {
	for _, word := range cardTexts {
		f.Add(word)
	}
	for _, text := range []string{
		"", "3", "1c", "11h", "3x", "3cc", "c3", "10", " 3c", "null", "{}", "\xff", "10hh", "๓c", "\u00a0Jc\r\n", "10♥",
		"１０♡\ufe0f", "🔟❤", "A♠\ufe0f\ufe0f",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := cards.ParseCard(text)
		require.Equal(t, checkParseCard(t, normalized(text)), got)
		require.Equal(t, got.Valid(), err == nil)
	})
}
