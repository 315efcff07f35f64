package movetext

import (
	"strings"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// meaning contains everything that a spelling can stand for. A zero field does not apply.
type meaning struct {
	rank   cards.Rank
	suit   suits
	count  uint8
	plural bool // a rank in the plural or, without a rank, a plural ending
	times  bool // a multiplication sign
}

// names are the spellings that must not be followed by a letter. Each can also be a shortcode, as in :two:.
var names = map[string]meaning{
	"two":   {rank: cards.Two, count: 2},
	"three": {rank: cards.Three, count: 3},
	"four":  {rank: cards.Four, count: 4},
	"five":  {rank: cards.Five, count: 5},
	"six":   {rank: cards.Six, count: 6},
	"seven": {rank: cards.Seven, count: 7},
	"eight": {rank: cards.Eight, count: 8},
	"nine":  {rank: cards.Nine, count: 9},
	"ten":   {rank: cards.Ten},
	"jack":  {rank: cards.Jack},
	"queen": {rank: cards.Queen},
	"king":  {rank: cards.King},
	"ace":   {rank: cards.Ace},
	"sixes": {rank: cards.Six, plural: true}, // lookupName forms the regular plurals

	"club": {suit: clubs}, "clubs": {suit: clubs},
	"diamond": {suit: diamonds}, "diamonds": {suit: diamonds},
	"heart": {suit: hearts}, "hearts": {suit: hearts},
	"spade": {suit: spades}, "spades": {suit: spades},

	"one": {count: 1}, "an": {count: 1}, "single": {count: 1},
	"pair": {count: 2}, "both": {count: 2}, "double": {count: 2},
	"triple": {count: 3}, "trip": {count: 3}, "trips": {count: 3},
	"quad": {count: 4}, "quads": {count: 4},
}

// symbols are the spellings of one or two characters, which can be written without spaces, as in 5c5d. They include
// those of [cards.ParseCard]. V, D and R are the French jack, queen and king, so d is both a queen and diamonds.
var symbols = map[string]meaning{
	"1": {count: 1},
	"2": {rank: cards.Two, count: 2},
	"3": {rank: cards.Three, count: 3},
	"4": {rank: cards.Four, count: 4},
	"5": {rank: cards.Five, count: 5},
	"6": {rank: cards.Six, count: 6},
	"7": {rank: cards.Seven, count: 7},
	"8": {rank: cards.Eight, count: 8},
	"9": {rank: cards.Nine, count: 9},

	"10": {rank: cards.Ten}, "t": {rank: cards.Ten}, "🔟": {rank: cards.Ten},
	"j": {rank: cards.Jack}, "v": {rank: cards.Jack},
	"q": {rank: cards.Queen},
	"k": {rank: cards.King}, "r": {rank: cards.King},
	"a": {rank: cards.Ace, count: 1},

	"c": {suit: clubs}, "♣": {suit: clubs}, "♧": {suit: clubs},
	"d": {suit: diamonds, rank: cards.Queen}, "♦": {suit: diamonds}, "♢": {suit: diamonds},
	"h": {suit: hearts}, "♥": {suit: hearts}, "♡": {suit: hearts}, "❤": {suit: hearts},
	"s": {suit: spades, plural: true}, "♠": {suit: spades}, "♤": {suit: spades},

	"'s": {plural: true}, "’s": {plural: true},
	"x": {times: true}, "×": {times: true}, "*": {times: true}, "✖": {times: true},
}

// queenOrTwoSuits lists the words that are either a queen with its suit, or diamonds and another suit. In mixed case, as
// in Dh, the capital marks a rank.
var queenOrTwoSuits = []string{"dc", "dh", "ds", "DC", "DH", "DS"}

// verbOf returns the verb that a word names, or 0.
func verbOf(word notation.Word) Verb {
	switch {
	case word.Is("play", "ลง"):
		return Play
	case word.Is("pass", "ผ่าน"):
		return Pass
	case word.Is("return", "give", "คืน"):
		return Return
	}
	return 0
}

// isFiller reports whether a word adds nothing to the cards, as in "the 5 of clubs".
func isFiller(word notation.Word) bool { return word.Is("the", "my", "of") }

// form is the way in which a token is written.
type form uint8

const (
	symbol    form = iota // ♠
	name                  // spades
	shortcode             // :spades:
)

// token is a spelling that was found in the vocabulary.
type token struct {
	text string // in lower case
	form form
	meaning
}

// firstToken returns the longest token at the start of a text in lower case.
func firstToken(text string) (token, bool) {
	if isShortcode(text) {
		m, ok := lookupName(shortcodeName(text))
		return token{text, shortcode, m}, ok
	}
	letters := leadingLetters(text)
	if m, ok := lookupName(letters); ok {
		return token{letters, name, m}, true
	}
	_, first := utf8.DecodeRuneInString(text)
	_, second := utf8.DecodeRuneInString(text[first:])
	for _, spelling := range [...]string{text[:first+second], text[:first]} {
		if m, ok := symbols[spelling]; ok {
			return token{spelling, symbol, m}, true
		}
	}
	return token{}, false
}

// lookupName returns the meaning of a name, or of a rank's name with a plural ending, as in "jacks".
func lookupName(text string) (meaning, bool) {
	if singular, ok := strings.CutSuffix(text, "s"); ok && names[singular].rank != 0 {
		return meaning{rank: names[singular].rank, plural: true}, true
	}
	m, ok := names[text]
	return m, ok
}

func isShortcode(text string) bool {
	return strings.HasPrefix(text, ":") && strings.HasSuffix(text, ":")
}

// shortcodeName returns the name in a shortcode: "ten" for :keycap_ten:, and "club" for :club_suit:.
func shortcodeName(text string) string {
	text = strings.Trim(text, ":")
	text = strings.TrimPrefix(text, "keycap_")
	return strings.TrimSuffix(text, "_suit")
}

// leadingLetters returns the letters a to z at the start of text.
func leadingLetters(text string) string {
	end := 0
	for end < len(text) && 'a' <= text[end] && text[end] <= 'z' {
		end++
	}
	return text[:end]
}

func (t token) isNumeral() bool { return '0' <= t.text[0] && t.text[0] <= '9' }

func (t token) isArticle() bool { return t.text == "a" || t.text == "an" }

// isShort reports whether the token is as short as those of card notation, such as K and 10. An emoji is not.
func (t token) isShort() bool { return len(t.text) <= 2 }

// suits is a set of suits.
type suits uint8

const (
	clubs    suits = 1 << cards.Clubs
	diamonds suits = 1 << cards.Diamonds
	hearts   suits = 1 << cards.Hearts
	spades   suits = 1 << cards.Spades
)

// ofRank returns the cards of a rank in these suits.
func (s suits) ofRank(rank cards.Rank) (set cards.Set) {
	for suit := range cards.Suit(cards.NumSuits) {
		if s&(1<<suit) != 0 {
			set = set.With(cards.CardOf(rank, suit))
		}
	}
	return set
}

// ofAllRanks returns all cards of these suits.
func (s suits) ofAllRanks() (set cards.Set) {
	for rank := cards.Three; rank <= cards.Two; rank++ {
		set |= s.ofRank(rank)
	}
	return set
}
