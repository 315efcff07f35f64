// Package movetest generates chat messages for the tests of typed moves. Like rapidtest, it is for tests only.
package movetest

import "strings"

// Vocabulary contains the parts of a game's messages. A repeated entry is picked more often.
type Vocabulary struct {
	Verbs  []string
	Common []string // the usual spellings
	Rare   []string // all other spellings, and near misses
}

// Text returns a sequence of up to maxParts spellings, with any separators and letter case. It follows no grammar, so it
// reaches the corners of a parser that well-formed moves do not. The games pin checksums that depend on its output.
func (v Vocabulary) Text(maxParts int, pick func(n int) int) string {
	oneOf := func(list ...string) string { return list[pick(len(list))] }
	var text strings.Builder
	if pick(5) == 0 {
		text.WriteString(oneOf(v.Verbs...) + oneOf(" ", " ", " ", ", "))
	}
	for range 1 + pick(maxParts) {
		part := oneOf(v.Common...)
		if pick(5) == 0 {
			part = oneOf(v.Rare...)
		}
		if pick(6) == 0 {
			part = strings.ToUpper(part)
		}
		text.WriteString(part + oneOf("", "", "", " ", " ", " ", " ", " ", ", ", " and "))
	}
	return text.String()
}
