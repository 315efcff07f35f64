package movetext

import (
	"slices"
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

// term is a token at its place in the text. It has only the meanings that are possible there.
type term struct {
	token
	word          *notation.Word // the word that contains it
	before, after gap
	afterOf       bool // its word follows the word "of"
	inProse       bool // it is one letter of a word that may be ordinary English, as the c in "cat" is
	attached      bool // it is a suit directly after a rank, as the d in "Qd" is
}

// splitTerms splits words into terms.
func splitTerms(words []notation.Word, opts options) ([]term, error) {
	s := splitter{options: opts, gap: gapComma, terms: make([]term, 0, 2*len(words))}
	for i, word := range words {
		switch {
		case word.Is(","):
			s.gap = gapComma
		case isFiller(word) && i+1 < len(words):
		default:
			if err := s.addWord(&words[i]); err != nil {
				return nil, err
			}
		}
		s.afterOf = word.Is("of")
	}
	return s.terms, checkLength(s.terms)
}

// maxTerms is far more counts, ranks and suits than any move needs. It bounds the search for readings.
const maxTerms = 48

// checkLength returns an error if there are more than maxTerms counts, ranks and suits.
func checkLength(terms []term) error {
	n := 0
	for _, t := range terms {
		if t.count != 0 || t.rank != 0 || t.suit != 0 {
			n++
		}
		if n > maxTerms {
			return t.word.Fail(cards.CodeRange, "makes the text too long for a move")
		}
	}
	return nil
}

// splitter collects the terms of a text.
type splitter struct {
	options
	terms   []term
	gap     gap  // before the next term
	afterOf bool // the previous word is "of"
}

// addWord adds the terms of a word.
func (s *splitter) addWord(word *notation.Word) error {
	if isCountedQueens(word) {
		return notCardError(word)
	}
	rest := strings.ToLower(word.Text)
	if s.isRunOfQueens(word) {
		rest = strings.Repeat("q", len(rest))
	}
	mayBeProse := len(word.Text) > 2 && leadingLetters(rest) == rest
	for rest != "" {
		next, ok := firstToken(rest)
		t := term{token: next, word: word, before: s.gap, after: gapComma, afterOf: s.afterOf}
		t.inProse = mayBeProse && t.form == symbol && !t.times
		if !ok || t.startsProseWithSuit() {
			return notCardError(word)
		}
		if len(s.terms) > 0 {
			s.link(&t)
		}
		s.terms = append(s.terms, t)
		s.gap = gapNone
		rest = rest[len(t.text):]
	}
	s.gap = gapSpace
	return nil
}

// isCountedQueens reports whether a word is like "2ds". It is refused, because it may mean two queens but would be read
// as the 2s of diamonds and spades.
func isCountedQueens(word *notation.Word) bool { return word.Is("2ds", "3ds", "4ds") }

// isRunOfQueens reports whether each letter of a word is a queen, as in "ddd". "Dd" is always one card.
func (o options) isRunOfQueens(word *notation.Word) bool {
	if isDoubleD(*word) {
		return o.twoQueens && word.Text != "Dd"
	}
	return len(word.Text) > 2 && strings.Trim(word.Text, "dD") == ""
}

// startsProseWithSuit reports whether the term is like the c in "cat", which would otherwise be two cards.
func (t *term) startsProseWithSuit() bool { return t.inProse && t.rank == 0 && t.before != gapNone }

// link removes from t, the next term, and from the last term the meanings that the other one excludes.
func (s *splitter) link(t *term) {
	last := &s.terms[len(s.terms)-1]
	last.after = t.before
	if isOfDiamonds(last, t) {
		t.rank = 0
	}
	switch {
	case isOneNumber(last, t):
		last.count, t.count = 0, 0
	case isOneCard(last, t):
		t.attached = true
		if !s.lastMayStartSuitList() {
			last.suit = 0 // the D of "Dh" is a queen
		}
	case last.text == "a" && t.before != gapComma:
		s.linkArticle(last, t)
	}
}

// isOfDiamonds reports whether t is the d in "5 of d", which is not a queen.
func isOfDiamonds(last, t *term) bool { return last.rank != 0 && t.afterOf && t.word.Is("d") }

// isOneNumber reports whether two terms are digits of one number, so that neither is a count: "12" is not one 2.
func isOneNumber(last, t *term) bool { return t.before == gapNone && last.isNumeral() && t.isNumeral() }

// isOneCard reports whether two terms are a rank and its suit, as in "Qd". In "5dh", the d and the h are not.
func isOneCard(last, t *term) bool {
	return t.before == gapNone && t.suit != 0 && last.rank != 0 && !last.attached
}

// lastMayStartSuitList reports whether the last term is like the d in "5 dh", which may be the first of two suits. In
// "5 Dh" and "d dh" it is a queen.
func (s *splitter) lastMayStartSuitList() bool {
	n := len(s.terms)
	last := s.terms[n-1]
	if last.before != gapSpace || s.terms[n-2].text == "d" { // the first term has gapComma, so n is at least 2
		return false
	}
	return slices.Contains(queenOrTwoSuits, last.word.Text)
}

// linkArticle decides whether the last term, the letter a, is an ace or an article, if the next term shows that.
func (s *splitter) linkArticle(a, next *term) {
	switch {
	case isAceOf(next):
		a.count = 0
	case isCountNoun(next): // the article adds nothing
		next.before = a.before
		s.terms = s.terms[:len(s.terms)-1]
	case isAceInNotation(a, next):
		a.count = 0
	case isAnyOfSuit(a, next):
		a.rank = 0
	}
}

// isAceOf reports whether "of" stands between the letter a and the next term, as in "a of spades".
func isAceOf(next *term) bool { return next.before == gapSpace && next.afterOf }

// isCountNoun reports whether a term is a count that takes an article, as in "a pair".
func isCountNoun(t *term) bool { return t.rank == 0 && t.count > 1 || t.text == "single" }

// isAceInNotation reports whether the letter a is among other short terms and is not written like an article: "A 5h",
// "a5" and "a a", but not "a 5".
func isAceInNotation(a, next *term) bool {
	return next.isShort() && (a.word.Text != "a" || next.word.Text == "a")
}

// isAnyOfSuit reports whether two terms are like "a spade", which is not the ace of spades.
func isAnyOfSuit(a, next *term) bool {
	return a.word.Text == "a" && next.suit != 0 && next.form == name && !strings.HasSuffix(next.text, "s")
}
