package plain

import (
	"strings"
	"unicode/utf8"
)

// EncodingError returns an offset, cards.Code and message if input is empty or not
// UTF-8, and an empty code otherwise. UTF-16 is detected by a byte order mark
// or alternating zero bytes.
func EncodingError(input string) (at int, code, msg string) {
	zero := func(at int) bool { return input[at] == 0 }
	switch {
	case strings.HasPrefix(input, "\xff\xfe"), strings.HasPrefix(input, "\xfe\xff"),
		len(input) >= 4 && zero(0) != zero(1) && zero(0) == zero(2) && zero(1) == zero(3):
		return 0, "utf16", "the input is UTF-16 (called Unicode on Windows): save it as UTF-8"
	case Skip(input, 0) == len(input):
		return len(input), "empty", "the input is empty"
	case utf8.ValidString(input):
		return 0, "", ""
	case len(input) > 1 && input[:2] == "\x1f\x8b":
		return 0, "not_utf8", "the input is compressed with gzip: decompress it first"
	case input[0] == 0xf8: // the marker of package compact; saving such data as UTF-8 would destroy it
		return 0, "not_utf8", "the input is not UTF-8 text: it looks like a binary record"
	}
	for at < len(input) {
		r, size := utf8.DecodeRuneInString(input[at:])
		if r == utf8.RuneError && size == 1 {
			break
		}
		at += size
	}
	return at, "not_utf8", "the input is not UTF-8 (possibly Latin-1): save it as UTF-8"
}
