package movetext

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// style classifies a whole text. The closer it is to card notation, the more literally it is read.
type style uint8

const (
	// A literal text has only cards ("5c 5s"), or only ranks from one alphabet ("4 4"). It has no counts or plurals.
	literal style = iota
	// A plain text has only cards, ranks and the names jack to ace ("4 4s"). It may have counts and plurals, but reading
	// a term as a rank is never unlikely: "2 king" may well be a 2 and a king.
	plain
	// A free text is any other ("two 5s").
	free
)

// styleOf returns the style of some words, given their terms.
func styleOf(words []notation.Word, terms []term) style {
	if slices.ContainsFunc(words, isFiller) {
		return free
	}
	numCards, hasName := 0, false
	for _, t := range terms {
		switch {
		case t.form == symbol && t.attached:
			numCards++
		case t.form == symbol && t.rank != 0:
		case t.word.Is("jack", "queen", "king", "ace"):
			hasName = true
		default:
			return free
		}
	}
	onlyCards := 2*numCards == len(terms)
	onlyRanks := numCards == 0 && !hasName
	if onlyCards || onlyRanks && !mixesAlphabets(words) {
		return literal
	}
	return plain
}

// mixesAlphabets reports whether the words have both English and French rank letters, as in "Q d", whose d may then be
// a suit.
func mixesAlphabets(words []notation.Word) bool {
	english, french := false, false
	for _, word := range words {
		english = english || strings.ContainsAny(word.Text, "JQKjqk")
		french = french || strings.ContainsAny(word.Text, "VDRvdr")
	}
	return english && french
}

// everyRankHasArticle reports whether a literal text is like "a 3 and a K". Neither "a 3 5" nor "a k" is: in lower case,
// the a looks like another rank.
func everyRankHasArticle(words []notation.Word, terms []term) bool {
	articles := 0
	for i, next := range words[1:] {
		if words[i].Text == "a" && startsWithDigitOrCapital(next.Text) && next.Text != "A" {
			articles++
		}
	}
	return 2*articles == len(terms)
}

func startsWithDigitOrCapital(text string) bool {
	c := text[0]
	return '0' <= c && c <= '9' || 'A' <= c && c <= 'Z'
}

// proseError returns an error for the first word that may be ordinary English, such as "attack", or nil.
func proseError(terms []term) error {
	for _, t := range terms {
		if t.inProse {
			return notCardError(t.word)
		}
	}
	return nil
}

// articleError returns an error for the last ace that may be meant as an article, as in "a 5 6", or nil.
func articleError(terms []term) error {
	for i, t := range slices.Backward(terms) {
		if t.word.Text == "a" && t.after == gapSpace && terms[i+1].text != "a" {
			return t.word.Fail(cards.CodeUnknown, "can be an article or an ace: "+advice)
		}
	}
	return nil
}
