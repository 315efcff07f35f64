package plain

import (
	"strconv"
	"unicode/utf8"
)

// maxQuoted is the maximum number of bytes that Quote puts between the quotation marks.
const maxQuoted = 24

// Quote quotes untrusted text for an error message. Text that is too long after escaping is cut between characters and
// followed by an ellipsis.
func Quote(text string) string {
	for end := 0; end < len(text); {
		_, size := utf8.DecodeRuneInString(text[end:])
		if len(strconv.Quote(text[:end+size]))-len(`""`) > maxQuoted {
			return strconv.Quote(text[:end]) + "..."
		}
		end += size
	}
	return strconv.Quote(text)
}
