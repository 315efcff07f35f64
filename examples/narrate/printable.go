package narrate

import (
	"strconv"
	"strings"
	"unicode"
)

// joiners are the zero-width characters that some scripts and many emoji need.
const joiners = "\u200c\u200d"

// Printable sanitizes untrusted text for display on one line. It removes characters that could move the cursor, change
// colors or reverse the text direction, converts whitespace to spaces, and trims the ends. It returns "" if nothing
// visible remains.
func Printable(text string) string {
	text = strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case strconv.IsPrint(r) || strings.ContainsRune(joiners, r):
			return r
		case unicode.IsSpace(r):
			return ' '
		}
		return -1
	}, text))
	if strings.Trim(text, joiners+" ") == "" {
		return ""
	}
	return text
}
