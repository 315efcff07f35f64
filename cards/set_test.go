package cards_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
)

// TestSet compares the methods of Set with a slice of its cards, for arbitrary bit patterns.
func TestSet(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) { checkSet(t, drawSet(t, "set")) })
}

// TestSetEdgeCases does the same for the empty set, the deck, each single bit, and the complements of the last two.
func TestSetEdgeCases(t *testing.T) {
	checkSet(t, 0)
	checkSet(t, cards.Deck)
	checkSet(t, ^cards.Deck)
	for bit := range 64 {
		checkSet(t, 1<<bit)
		checkSet(t, ^cards.Set(1<<bit))
	}
}

func checkSet(t require.TestingT, s cards.Set) {
	in := cardsIn(s)
	lowest, highest, text := cards.Card(0), cards.Card(0), "-"
	if len(in) > 0 {
		lowest, highest, text = in[0], in[len(in)-1], joinCards(in, " ")
	}
	require.Equal(t, len(in), s.Len())
	require.Equal(t, lowest, s.Lowest())
	require.Equal(t, highest, s.Highest())
	require.Equal(t, in, slices.Collect(s.All()))
	require.Equal(t, text, s.String())
	require.Equal(t, "x"+strings.ReplaceAll(text, " ", ", "), string(s.Append([]byte("x"), ", ")))
	require.Equal(t, cards.SetOf(in...) == s, s.Valid())

	for v := range 256 {
		c := cards.Card(v)
		held := slices.Contains(in, c)
		with, without := s, s
		if c.Valid() {
			with, without = s|1<<v, s&^(1<<v)
		}
		if s.Has(c) != held || s.With(c) != with || s.Without(c) != without {
			require.Fail(t, "wrong Has, With or Without", "set %x, card %d", uint64(s), v)
		}
		var same []cards.Card
		for _, other := range in {
			if v >= 1 && v <= 13 && int(other)/4 == v {
				same = append(same, other)
			}
		}
		if of := s.OfRank(cards.Rank(v)); !of.Valid() || !slices.Equal(cardsIn(of), same) {
			require.Fail(t, "wrong OfRank", "set %x, rank %d", uint64(s), v)
		}
	}
}

// The bitwise operators are union, intersection and difference.
func TestSetOperators(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a, b := drawSet(t, "a"), drawSet(t, "b")
		for v := range 256 {
			c := cards.Card(v)
			require.Equal(t, a.Has(c) || b.Has(c), (a | b).Has(c))
			require.Equal(t, a.Has(c) && b.Has(c), (a & b).Has(c))
			require.Equal(t, a.Has(c) && !b.Has(c), (a &^ b).Has(c))
		}
	})
}

// SetOf ignores duplicates and invalid cards.
func TestSetOf(t *testing.T) {
	require.Zero(t, cards.SetOf())
	require.Zero(t, cards.SetOf(0, 1, 2, 3, 56, 63, 64, 68, 255))
	require.Equal(t, "3c Ah 2s", cards.SetOf(55, 4, 50, 0, 4, 56, 55).String())
}

// TestP2 checks that Deck contains the 52 cards in ascending order.
func TestP2(t *testing.T) {
	require.Equal(t, 52, cards.Deck.Len())
	require.Equal(t, strings.Join(cardTexts, " "), cards.Deck.String())
	for r := cards.Three; r <= cards.Two; r++ {
		require.Equal(t, 4, cards.Deck.OfRank(r).Len())
	}
}

// A loop over All can break early.
func TestSetAllStops(t *testing.T) {
	n := 0
	for c := range cards.Deck.All() {
		if n++; c.String() == "4c" {
			break
		}
	}
	require.Equal(t, 5, n)
}

// ParseSet accepts a set's own text, and its cards in any order.
func TestParseSet(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawSet(t, "set") & cards.Deck
		sep := rapid.SampledFrom([]string{" ", ",", ", ", "", "c", "—", "\n"}).Draw(t, "sep")
		back, err := cards.ParseSet(string(s.Append(nil, sep)), sep)
		require.NoError(t, err)
		require.Equal(t, s, back)
		if s == 0 {
			return
		}
		mixed := joinCards(rapid.Permutation(cardsIn(s)).Draw(t, "mixed"), sep)
		back, err = cards.ParseSet(mixed, sep)
		require.NoError(t, err)
		require.Equal(t, s, back)
	})
}

// A duplicate card has its own code and is reported at the second occurrence.
func TestParseSetDuplicateCard(t *testing.T) {
	for text, offset := range map[string]int{
		"6c 6c": 3, "6c 6d 6c": 6, "10h 3c 10h": 7, "6c 6c 6c": 3, "2s 2s x": 3, "6c 6c ": 3,
	} {
		s, err := cards.ParseSet(text, " ")
		require.Zero(t, s, "%q", text)
		p := asParseError(t, err)
		require.EqualValues(t, "card_twice", p.Code, "%q", text)
		require.Equal(t, offset, p.Offset, "%q", text)
	}
	require.Equal(t, 1, cards.SetOf(16, 16).Len(), "a set cannot hold a card twice")
}

func TestParseSetErrors(t *testing.T) {
	for _, c := range []struct {
		text, sep string
		offset    int
		code      cards.Code
	}{
		{"", " ", 0, cards.CodeEmpty},
		{"3", " ", 1, cards.CodeEnd},
		{"3c 10", " ", 5, cards.CodeEnd},
		{"3c 1c", " ", 3, cards.CodeUnknown},
		{"3c 4x", " ", 4, cards.CodeUnknown},
		{"3c -", " ", 3, cards.CodeUnknown},
		{"- 3c", " ", 0, cards.CodeUnknown},
		{"--", " ", 0, cards.CodeUnknown},
		{"3c,4c", " ", 2, cards.CodeUnknown},
		{"3c,", ",", 3, cards.CodeEnd},
		{"3c,,4c", ",", 3, cards.CodeUnknown},
		{"3c 4", " ", 4, cards.CodeEnd},
		{"3c, ", ", ", 4, cards.CodeEnd},
		{"10h10", "", 5, cards.CodeEnd},
	} {
		s, err := cards.ParseSet(c.text, c.sep)
		require.Zero(t, s, "%q", c.text)
		p := asParseError(t, err)
		require.Equal(t, c.code, p.Code, "%q", c.text)
		require.Equal(t, c.offset, p.Offset, "%q", c.text)
	}
}

// FuzzParseSet compares ParseSet with referenceParseSet, and checks the offsets of its errors.
func FuzzParseSet(f *testing.F) {
	for _, text := range []string{
		"-", "", "3c", "3c 4d", "10h,10d", "6c 6c", "3c  4d", "3c,", "-,-", cards.Deck.String(), "3c 3c 1x", "\xff",
	} {
		f.Add(text, " ")
		f.Add(text, ",")
	}
	f.Add("3c, 4d", ", ")
	f.Add("3cc3d", "c")
	f.Add("3c4d", "")
	f.Add("A♠\ufe0f３ｃ3♧", "")
	f.Add("3c 3d", "\ufe0f\u20e3;")
	f.Fuzz(func(t *testing.T, text, sep string) {
		got, err := cards.ParseSet(text, sep)
		distinctSep := utf8.ValidString(sep) && !strings.ContainsAny(sep, "0123456789VvDdRrAaJjQqKkTtCcHhSs-♣♦♥♠") // shares no character with a card
		distinctSep = distinctSep && normalized(sep) == sep && !strings.Contains(sep, "\ufe00")
		if err != nil {
			p := asParseError(t, err)
			require.Zero(t, got)
			require.GreaterOrEqual(t, p.Offset, 0)
			require.LessOrEqual(t, p.Offset, len(text))
			require.Equal(t, p.Code == cards.CodeEnd || p.Code == cards.CodeEmpty, p.Offset == len(text), "%v", err)
			if p.Code == cards.CodeTwice && distinctSep { // the card at the offset also occurs before it
				before, err := cards.ParseSet(strings.TrimSuffix(trimWhitespace(text[:p.Offset]), trimWhitespace(sep)), sep)
				require.NoError(t, err)
				require.True(t, before.Has(cardBySpelling[cardPattern.FindString(normalized(text[p.Offset:]))]), "%q: %v", text, p)
			}
		} else {
			require.True(t, got.Valid())
			back, err := cards.ParseSet(string(got.Append(nil, sep)), sep)
			require.NoError(t, err)
			require.Equal(t, got, back)
		}
		if distinctSep {
			want, ok := referenceParseSet(normalized(text), sep)
			require.Equal(t, ok, err == nil, "%q: %v", text, err)
			require.Equal(t, want, got)
		}
	})
}

var cardPattern = regexp.MustCompile(`^(10|[2-9VDRAJQKTvdrajqkt])([cdhsCDHS]|♣|♦|♥|♠)`)

// referenceParseSet is a simple, independent implementation of ParseSet.
func referenceParseSet(text, sep string) (s cards.Set, ok bool) {
	if trimWhitespace(text) == "-" {
		return 0, true
	}
	for rest := trimWhitespace(text); ; rest = trimWhitespace(strings.TrimPrefix(rest, trimWhitespace(sep))) {
		word := cardPattern.FindString(rest)
		c := cardBySpelling[word]
		if word == "" || s.Has(c) {
			return 0, false
		}
		s = s.With(c)
		if rest = trimWhitespace(rest[len(word):]); rest == "" {
			return s, true
		}
	}
}

// TestSetFormat pins the text that fmt prints.
func TestSetFormat(t *testing.T) {
	require.Equal(t, "3c 10h [3c 10h] -", fmt.Sprintf("%v %v %v", cards.SetOf(4, 34), []cards.Card{4, 34}, cards.Set(1)))
}

func TestSet_GoString(t *testing.T) {
	set, err := cards.ParseSet("10h 3c", " ")
	require.NoError(t, err)
	require.Equal(t, "cards.Set(-) cards.Set(3c 10h) cards.Set(3c 10h | 0x1)", fmt.Sprintf("%#v %#v %#v", cards.Set(0), set, set|1))
}

// Every bit changes the text in its own way, whether or not it represents a card.
func TestSet_GoStringDistinguishes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		set := cards.Set(rapid.Uint64().Draw(t, "set"))
		texts := map[string]bool{set.GoString(): true}
		for bit := range 64 {
			texts[(set ^ 1<<bit).GoString()] = true
		}
		require.Len(t, texts, 1+64)
	})
}
