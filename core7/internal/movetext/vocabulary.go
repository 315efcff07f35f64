package movetext

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards/notation"
)

// meaning is what a spelling stands for: some cards, a count or a multiplication sign. The zero meaning is that of a
// filler, such as "the".
type meaning struct {
	cards    Counts
	count    uint8
	isCount  bool
	isTimes  bool
	isEmoji  bool // or a shortcode
	isLetter bool
	isAlias  bool // another name for a color; a text with one is not plain, so the x of "6 x silver" only multiplies
}

// One card of each color.
var (
	red   = Counts{1, 0, 0, 0}
	green = Counts{0, 1, 0, 0}
	blue  = Counts{0, 0, 1, 0}
	gray  = Counts{0, 0, 0, 1}
)

func number(n uint8) meaning { return meaning{count: n, isCount: true} }

// names are the English spellings, which must not be followed by a letter.
var names = map[string]meaning{
	"red": {cards: red}, "reds": {cards: red},
	"green": {cards: green}, "greens": {cards: green},
	"blue": {cards: blue}, "blues": {cards: blue},
	"gray": {cards: gray}, "grays": {cards: gray}, "grey": {cards: gray}, "greys": {cards: gray},
	"silver": {cards: gray, isAlias: true}, "silvers": {cards: gray, isAlias: true}, // the original game's later name for gray
	// There are no gray circles or squares. The colon restricts these names to shortcodes, such as :white_circle:.
	":white": {cards: gray}, ":black": {cards: gray},

	"zero": number(0), "one": number(1), "two": number(2), "three": number(3), "four": number(4), "five": number(5),
	"six": number(6), "seven": number(7), "eight": number(8), "nine": number(9), "ten": number(10), "a": number(1),

	"card": {}, "cards": {}, "the": {}, "my": {},
}

// letters are the colors in notation. They count only among other such letters: "rgb", but not "grab".
var letters = map[string]meaning{
	"r": {cards: red, isLetter: true},
	"g": {cards: green, isLetter: true},
	"b": {cards: blue, isLetter: true},
	"x": {cards: gray, isLetter: true, isTimes: true},
}

// symbols are the spellings that need no space after them: Thai words, emoji and signs.
var symbols = [...]token{
	{"แดง", meaning{cards: red}},
	{"เขียว", meaning{cards: green}},
	{"ฟ้า", meaning{cards: blue}}, {"น้ำเงิน", meaning{cards: blue}},
	{"เทา", meaning{cards: gray}}, {"เงิน", meaning{cards: gray}},

	{"🔴", meaning{cards: red, isEmoji: true}}, {"🟥", meaning{cards: red, isEmoji: true}},
	{"🟢", meaning{cards: green, isEmoji: true}}, {"🟩", meaning{cards: green, isEmoji: true}},
	{"🔵", meaning{cards: blue, isEmoji: true}}, {"🟦", meaning{cards: blue, isEmoji: true}},
	{"⚪", meaning{cards: gray, isEmoji: true}}, {"⬜", meaning{cards: gray, isEmoji: true}},
	{"⚫", meaning{cards: gray, isEmoji: true}}, {"⬛", meaning{cards: gray, isEmoji: true}},

	{"×", meaning{isTimes: true}}, {"*", meaning{isTimes: true}}, {"✖", meaning{isTimes: true}},

	{text: "สี"}, {text: "การ์ด"}, {text: "ใบ"}, // "color", "card", and the classifier for cards
	{text: ":"},
}

var verbs = [...]string{Play: "play", Choose: "choose", Lock: "lock", Discard: "discard"}

// verbOf returns the verb that a word names, if any.
func verbOf(word notation.Word) (Verb, bool) {
	for verb, name := range verbs {
		if len(word.Text) == len(name) && word.Is(name) { // Is alone would accept the Kelvin sign as the k of "lock"
			return Verb(verb), true
		}
	}
	return Play, false
}

// token is a spelling in lower case, with its meaning.
type token struct {
	text string
	meaning
}

func (t token) isFiller() bool { return t.meaning == meaning{} }

// firstToken returns the token at the start of a text in lower case.
func firstToken(text string) (token, bool) {
	if digits := leadingDigits(text); digits != "" {
		n, err := strconv.ParseUint(digits, 10, 8)
		return token{digits, number(uint8(n))}, err == nil
	}
	if name := leadingLetters(text); name != "" {
		if m, ok := names[name]; ok {
			return token{name, m}, true
		}
		return token{name[:1], letters[name[:1]]}, isNotation(name)
	}
	if name := shortcodeName(text); name != "" {
		m, ok := lookupShortcode(name)
		m.isEmoji = true
		return token{text, m}, ok
	}
	return firstSymbol(text)
}

func firstSymbol(text string) (token, bool) {
	for _, symbol := range symbols {
		if strings.HasPrefix(text, symbol.text) {
			return symbol, true
		}
	}
	return token{}, false
}

// shortcodeName returns "blue" for :large_blue_circle:, and "" if the text is not a shortcode.
func shortcodeName(text string) string {
	if !strings.HasPrefix(text, ":") || !strings.HasSuffix(text, ":") {
		return ""
	}
	name := strings.Trim(text, ":")
	name = strings.Replace(name, "large_", "", 1)
	name = strings.TrimSuffix(name, "_circle")
	return strings.TrimSuffix(name, "_square")
}

// lookupShortcode returns the meaning of a shortcode's name, which can be any spelling but a letter: :x: is a cross.
func lookupShortcode(name string) (meaning, bool) {
	for _, key := range [...]string{name, ":" + name} {
		if m, ok := names[key]; ok {
			return m, true
		}
	}
	symbol, _ := firstSymbol(name)
	return symbol.meaning, symbol.text == name
}

// isNotation reports whether a text has only the letters of colors.
func isNotation(text string) bool { return strings.TrimLeft(text, "rgbx") == "" }

func leadingDigits(text string) string  { return leadingRange(text, '0', '9') }
func leadingLetters(text string) string { return leadingRange(text, 'a', 'z') }

// leadingRange returns the longest prefix of text whose bytes are all in the range from low to high.
func leadingRange(text string, low, high byte) string {
	end := 0
	for end < len(text) && low <= text[end] && text[end] <= high {
		end++
	}
	return text[:end]
}
