// Package plain handles whitespace, encoding errors and quoting for all text parsers.
package plain

import (
	"math/bits"
	"strings"
	"unicode/utf8"
)

// nonASCIISpace lists non-ASCII whitespace: spaces, line separators and zero-width
// characters such as the byte order mark.
const nonASCIISpace = "\u0085\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u200b\u2028\u2029" +
	"\u202f\u205f\u2060\u3000\ufeff"

// MayBeSpace reports whether c is a space, a control character below it, or part of a non-ASCII character. Bytes below
// '!' wrap around, so one comparison covers both ends of the range.
func MayBeSpace(c byte) bool { return c-'!' >= utf8.RuneSelf-'!' }

// Skip returns the offset of the first non-whitespace character at or after at.
func Skip(text string, at int) int {
	// This test avoids a call in the common case. It repeats MayBeSpace, with which Skip would be too large to inline.
	if at < len(text) && text[at]-'!' >= utf8.RuneSelf-'!' {
		at = skip(text, at)
	}
	return at
}

func skip(text string, at int) int {
	for at < len(text) {
		switch c := text[at]; {
		case c == ' ' || '\t' <= c && c <= '\r':
			at++
		case c < utf8.RuneSelf:
			return at
		default:
			r, size := utf8.DecodeRuneInString(text[at:])
			if size == 1 || !strings.ContainsRune(nonASCIISpace, r) {
				return at
			}
			at += size
		}
	}
	return at
}

// Word returns the offset of the first whitespace character at or after at.
func Word(text string, at int) int {
	const ones = 0x0101010101010101
	for at+8 <= len(text) { // skips printable ASCII eight bytes at a time
		b := text[at : at+8]
		word := uint64(b[0]) | uint64(b[1])<<8 | uint64(b[2])<<16 | uint64(b[3])<<24 |
			uint64(b[4])<<32 | uint64(b[5])<<40 | uint64(b[6])<<48 | uint64(b[7])<<56
		// Subtracting '!' sets the top bit of each byte less than '!', and a non-ASCII byte has it already. A borrow
		// affects only later bytes, so the lowest bit of other marks the first one for which MayBeSpace is true.
		if other := ((word - '!'*ones) | word) & (utf8.RuneSelf * ones); other != 0 {
			at += bits.TrailingZeros64(other) >> 3
			break
		}
		at += 8
	}
	for at < len(text) && (!MayBeSpace(text[at]) || text[at] != ' ' && skip(text, at) == at) {
		at++
	}
	return at
}

// Trim returns text without surrounding whitespace, and the result's offset.
func Trim(text string) (trimmed string, at int) {
	at = Skip(text, 0)
	return TrimEnd(text[at:]), at
}

// TrimEnd returns text without trailing whitespace.
func TrimEnd(text string) string {
	for text != "" && MayBeSpace(text[len(text)-1]) {
		_, size := utf8.DecodeLastRuneInString(text)
		last := len(text) - size
		if Skip(text, last) == last {
			break
		}
		text = text[:last]
	}
	return text
}
