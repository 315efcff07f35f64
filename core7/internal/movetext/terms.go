package movetext

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// gap is the separation between two terms. A smaller gap binds more tightly.
type gap uint8

const (
	gapNone gap = iota
	gapSpace
	gapComma // or either end of the text
)

// term is a count, some cards or a multiplication sign at its place in the text. An x is both a gray card and a sign.
type term struct {
	meaning
	before, after gap
	sign          countStyle // signFirst or signLast for a count with a multiplication sign; otherwise 0
	isPlain       bool       // its word has only digits, for a count, or only English letters
}

// countStyle is a way to write a count, or a set of them.
type countStyle uint8

const (
	countAttached countStyle = 1 << iota // 2red
	countApart                           // 2 red
	signFirst                            // x2
	signLast                             // 2x
)

// style returns the style of a count, and 0 for other terms.
func (t term) style() countStyle {
	switch {
	case !t.isCount:
		return 0
	case t.sign != 0:
		return t.sign
	case t.before == gapNone || t.after == gapNone:
		return countAttached
	}
	return countApart
}

// maxTerms is far more counts and colors than any move needs. It bounds the search for readings.
const maxTerms = 48

// splitTerms splits words into terms.
func splitTerms(words []notation.Word) ([]term, error) {
	s := splitter{gap: gapComma, terms: make([]term, 0, len(words))}
	for _, word := range words {
		switch {
		case word.Is(","):
			s.gap = gapComma
		case !s.addWord(strings.ToLower(word.Text)):
			return nil, word.Fail(cards.CodeUnknown, "is not a color: "+advice)
		case s.countsAndColors > maxTerms:
			return nil, word.Fail(cards.CodeRange, "makes the text too long for a move")
		}
	}
	return s.terms, nil
}

// splitter collects the terms of a text.
type splitter struct {
	terms           []term
	countsAndColors int  // the number of terms that cannot be multiplication signs
	gap             gap  // before the next term
	afterColon      bool // the previous token is a colon
}

// addWord adds the terms of a word in lower case, and reports whether all of it is in the vocabulary.
func (s *splitter) addWord(word string) bool {
	if isSmiley(word) {
		return false
	}
	for rest := word; rest != ""; {
		next, ok := firstToken(rest)
		if !ok {
			return false
		}
		if !next.isFiller() {
			s.addTerm(term{meaning: next.meaning, before: s.gap, after: gapComma, isPlain: isPlainWord(word, next)}, word)
			s.gap = gapNone
		}
		s.afterColon = next.text == ":"
		rest = rest[len(next.text):]
	}
	s.gap = max(s.gap, gapSpace) // a comma before a filler still separates
	return true
}

// isSmiley reports whether a word is like ":x", which would otherwise be a gray card.
func isSmiley(word string) bool { return word[0] == ':' && word != ":" && shortcodeName(word) == "" }

// isPlainWord reports whether the word of a token is like those of "6 red", rather than "six" or "6red".
func isPlainWord(word string, t token) bool {
	if t.isAlias {
		return false
	}
	if t.isCount {
		return leadingDigits(word) == word
	}
	return leadingLetters(word) == word
}

// addTerm appends a term of a word, or merges it into the last one.
func (s *splitter) addTerm(t term, word string) {
	if len(s.terms) > 0 {
		last := &s.terms[len(s.terms)-1]
		switch {
		case continuesLetters(t, word):
			last.cards = last.cards.plus(1, t.cards)
			last.isTimes = false
			return
		case illustratesColor(*last, t):
			return
		case s.isLabeledCount(t):
			t.before = gapNone
			last.isTimes = false
		}
		last.after = t.before
	}
	s.terms = append(s.terms, t)
	if !t.isTimes {
		s.countsAndColors++
	}
}

// continuesLetters reports whether t is like the g in "2 rg". A word of letters is one term, so a count repeats all.
func continuesLetters(t term, word string) bool {
	return t.isLetter && t.before == gapNone && isNotation(word)
}

// illustratesColor reports whether two terms are one card and its emoji, in either order, as in "🔴 red".
func illustratesColor(last, t term) bool {
	sameCard := t.cards == last.cards && t.cards.total() == 1 && !t.isTimes && !last.isTimes
	return sameCard && t.isEmoji != last.isEmoji && t.before != gapComma
}

// isLabeledCount reports whether t is like the 2 in "x: 2", which the colon ties to the color before it.
func (s *splitter) isLabeledCount(t term) bool {
	return s.afterColon && t.isCount && t.before != gapComma
}
