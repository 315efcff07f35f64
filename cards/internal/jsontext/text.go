// Package jsontext scans JSON and encodes and decodes strings without
// reflection.
package jsontext

import (
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// AppendText appends a string as json.Marshal writes it.
func AppendText(dst []byte, text string) []byte {
	const hex = "0123456789abcdef"
	dst = append(dst, '"')
	for text != "" && text[0]-'a' <= 'z'-'a' { // most strings are short lowercase names
		dst, text = append(dst, text[0]), text[1:]
	}
	if text == "" {
		return append(dst, '"')
	}
	done := 0
	for i, r := range text {
		size := 1
		switch {
		case r == '\u2028', r == '\u2029':
			size = 3
		case r == utf8.RuneError && !strings.HasPrefix(text[i:], "\ufffd"): // a byte that is not UTF-8
		case r >= ' ' && r != '"' && r != '\\' && r != '<' && r != '>' && r != '&':
			continue
		}
		dst = append(dst, text[done:i]...)
		if short := strings.IndexRune("\"\\\b\f\n\r\t", r); short >= 0 {
			dst = append(dst, '\\', `"\bfnrt`[short])
		} else {
			dst = append(dst, '\\', 'u', hex[r>>12], hex[(r>>8)&15], hex[(r>>4)&15], hex[r&15])
		}
		done = i + size
	}
	return append(append(dst, text[done:]...), '"')
}

// Text decodes a JSON string; it returns "" for other values. An unpaired
// surrogate such as \ud800 becomes U+FFFD; half is the offset of the first, or
// -1.
func Text(raw []byte) (text string, half int) {
	decoded, half := Bytes(raw)
	return string(decoded), half
}

// Bytes is like [Text], but its result aliases raw unless the string contains an escape.
func Bytes(raw []byte) (text []byte, half int) {
	half = -1
	if len(raw) == 0 || raw[0] != '"' {
		return nil, half
	}
	inner := raw[1 : len(raw)-1]
	i := 0
	for i < len(inner) && inner[i] != '\\' {
		i++
	}
	if i == len(inner) {
		return inner, half
	}
	text = append(make([]byte, 0, len(inner)), inner[:i]...)
	for ; i < len(inner); i++ {
		c := inner[i]
		if c == '\\' {
			i++
			c = inner[i]
			if short := strings.IndexByte("bfnrt", c); short >= 0 {
				c = "\b\f\n\r\t"[short]
			} else if c == 'u' {
				backslash := i - 1
				r, end := unit(inner[backslash:]), backslash+escapeLen
				if utf16.IsSurrogate(r) {
					r = utf16.DecodeRune(r, unit(inner[end:]))
					if r != utf8.RuneError {
						end += escapeLen
					} else if half < 0 {
						half = len(`"`) + backslash // an offset in raw
					}
				}
				text = utf8.AppendRune(text, r)
				i = end - 1
				continue
			}
		}
		text = append(text, c)
	}
	return text, half
}

const escapeLen = len(`\u0000`)

// unit returns the UTF-16 code unit of the \u escape at the start of raw, or 0 if there is none.
func unit(raw []byte) rune {
	if len(raw) < escapeLen || raw[0] != '\\' || raw[1] != 'u' {
		return 0
	}
	n, _ := strconv.ParseUint(string(raw[2:escapeLen]), 16, 16)
	return rune(n)
}
