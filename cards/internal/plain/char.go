package plain

import (
	"strings"
	"unicode/utf8"
)

// Char returns the first character of text and its length in bytes, undoing what input methods and chat programs do to
// it: full-width forms become ASCII, and the length includes a variation selector and an emoji keycap.
func Char(text string) (r rune, size int) {
	if len(text) > 1 && text[0]|text[1] < utf8.RuneSelf {
		return rune(text[0]), 1
	}
	r, size = utf8.DecodeRuneInString(text)
	if '！' <= r && r <= '～' {
		r += '!' - '！'
	}
	return r, size + Modifiers(text[size:])
}

// Modifiers returns the length of the variation selector and emoji keycap at the start of text, which [Char] counts as
// part of the preceding character.
func Modifiers(text string) int {
	rest, found := strings.CutPrefix(text, "\ufe0f")
	if !found {
		rest = strings.TrimPrefix(rest, "\ufe0e")
	}
	return len(text) - len(strings.TrimPrefix(rest, "\u20e3"))
}
