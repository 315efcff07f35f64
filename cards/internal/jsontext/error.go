package jsontext

import (
	"bytes"
	"unicode/utf8"
)

// ErrorDetails returns the offset, cards.Code and message of the scanner's error, or
// an empty code if there is none. UTF-16 is detected by a byte order mark or a
// zero in the first two bytes.
func (s *Scanner) ErrorDetails() (at int, code, msg string) {
	if !s.Bad {
		return 0, "", ""
	}
	front, rest := s.Data[:min(2, len(s.Data))], s.Data[s.At:]
	r, size := utf8.DecodeRune(rest)
	switch {
	case len(bytes.TrimLeft(s.Data[BOMLen(s.Data):], " \t\r\n")) == 0:
		return len(s.Data), "empty", "the input is empty"
	case bytes.Equal(front, []byte("\xff\xfe")), bytes.Equal(front, []byte("\xfe\xff")), bytes.IndexByte(front, 0) >= 0:
		return 0, "utf16", "the input is UTF-16 (called Unicode on Windows): save it as UTF-8"
	case string(front) == "\x1f\x8b":
		return 0, "syntax", "the input is compressed with gzip: decompress it first"
	case !utf8.FullRune(rest): // empty, or a truncated character
		return len(s.Data), "unexpected_end", "the document ends too early"
	case r == utf8.RuneError && size == 1:
		return s.At, "not_utf8", "the input is not UTF-8 (possibly Latin-1): save it as UTF-8"
	}
	return s.At, "syntax", "not well-formed JSON" + s.hint()
}

// hint returns a hint if the error is a common non-JSON extension, or "".
func (s *Scanner) hint() string {
	before := bytes.TrimRight(s.Data[:s.At], " \t\r\n")
	switch c := s.Peek(); {
	case c == '#', c == '/':
		return ": comments are not allowed"
	case c == '\'':
		return ": strings must use double quotation marks"
	case (c == '}' || c == ']') && bytes.HasSuffix(before, []byte{','}):
		return ": trailing comma"
	}
	return ""
}
