package cards_test

import (
	"cmp"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
)

// rankTexts lists the texts of the ranks in the order of P6, low to high.
var rankTexts = strings.Fields("3 4 5 6 7 8 9 10 V D R A 2")

// suitTexts lists the texts of the suits in the order of P23, low to high.
var suitTexts = []string{"c", "d", "h", "s"}

// cardTexts lists the texts of the 52 cards in the order of P6 and P23. Card 4+i has the text cardTexts[i].
var cardTexts = func() (list []string) {
	for _, rank := range rankTexts {
		for _, suit := range suitTexts {
			list = append(list, rank+suit)
		}
	}
	return list
}()

// cardByText maps canonical texts to cards, independently of the parser.
var cardByText = func() map[string]cards.Card {
	all := map[string]cards.Card{}
	for i, word := range cardTexts {
		all[word] = cards.Card(4 + i)
	}
	return all
}()

// cardBySpelling is like cardByText, but includes English ranks, both letter cases and suit symbols.
var cardBySpelling = func() map[string]cards.Card {
	ranks := map[string]string{"10": "10 T t", "V": "V v J j", "D": "D d Q q", "R": "R r K k", "A": "A a"}
	suits := map[string]string{"c": "c C ♣", "d": "d D ♦", "h": "h H ♥", "s": "s S ♠"}
	all := map[string]cards.Card{}
	for word, c := range cardByText {
		rank, suit := word[:len(word)-1], word[len(word)-1:]
		for _, r := range strings.Fields(cmp.Or(ranks[rank], rank)) {
			for _, s := range strings.Fields(suits[suit]) {
				all[r+s] = c
			}
		}
	}
	return all
}()

// asParseError asserts that err is a *cards.ParseError with a message, and returns it.
func asParseError(t testing.TB, err error) *cards.ParseError {
	t.Helper()
	var p *cards.ParseError
	require.ErrorAs(t, err, &p)
	require.NotEmpty(t, p.Msg)
	return p
}

// isWhitespace is an independent definition of the whitespace that the parsers skip.
func isWhitespace(r rune) bool {
	return unicode.IsSpace(r) || strings.ContainsRune("\u200b\u2060\ufeff", r)
}

func trimWhitespace(text string) string { return strings.TrimFunc(text, isWhitespace) }

var modifierPattern = regexp.MustCompile(`([0-9A-Za-z♣♦♥♠])[\x{fe0e}\x{fe0f}]?\x{20e3}?`)

// normalized replaces the forms that keyboards and chat programs produce with those in cardBySpelling.
func normalized(text string) string {
	pairs := strings.Fields("♧ ♣ ♢ ♦ ♡ ♥ ❤ ♥ ♤ ♠ 🔟 T")
	for _, c := range "0123456789VvDdRrAaJjQqKkTtCcHhSs" {
		pairs = append(pairs, string(c+0xfee0), string(c))
	}
	text = modifierPattern.ReplaceAllString(strings.NewReplacer(pairs...).Replace(text), "$1")
	return strings.NewReplacer("\ufe0e", "\ufe00", "\ufe0f", "\ufe00", "\u20e3", "\ufe00").Replace(text) // stray modifiers stay invalid
}

// drawSet draws an arbitrary 64-bit pattern. It also fills the high bits, because rapid.Uint64 favors small numbers.
func drawSet(t *rapid.T, name string) cards.Set {
	s := cards.Set(rapid.Uint64().Draw(t, name))
	switch rapid.IntRange(0, 3).Draw(t, "fill") {
	case 0:
		s ^= cards.Set(rapid.Uint64().Draw(t, "high")) << 32
	case 1:
		s = ^s
	case 2:
		s &= cards.Deck
	}
	return s
}

// cardsIn lists the cards of a set by testing each bit.
func cardsIn(s cards.Set) (list []cards.Card) {
	for v := 4; v <= 55; v++ {
		if uint64(s)>>v&1 == 1 {
			list = append(list, cards.Card(v))
		}
	}
	return list
}

// joinCards returns the texts of the cards, separated by sep.
func joinCards(list []cards.Card, sep string) string {
	words := []string{}
	for _, c := range list {
		words = append(words, c.String())
	}
	return strings.Join(words, sep)
}
