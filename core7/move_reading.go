package core7

// This file lists the readings of typed cards. It splits words into terms, and tries each way to pair the counts with
// the colors.

import (
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// gap is the separation between two terms.
type gap uint8

const (
	gapNone gap = iota
	gapSpace
	gapComma // or either end of the text
)

// term is a count, some cards or a multiplication sign. The letter x is both of the latter.
type term struct {
	word                 notation.Word
	before, after        gap
	hand                 Hand
	count                int
	isCount, times, icon bool
	letters              bool
}

const (
	moveAdvice = "write red, green, blue or gray (R, G, B or X), with any count first, as in 4 red"
	digits     = "0123456789"
	alphabet   = "abcdefghijklmnopqrstuvwxyz"
)

// names lists the spellings of each color, and then of the multiplication sign. There are no gray circles or squares.
var names = [...]string{
	"สี การ์ด ใบ : card cards the my", // these mean nothing
	"red reds แดง 🔴 🟥", "green greens เขียว 🟢 🟩", "blue blues น้ำเงิน 🔵 🟦",
	"gray grays grey greys เทา ⚪ ⬜ ⚫ ⬛ :white :black", "× * ✖",
}

var countNames = []string{"zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"}

// cutTerm reads the term at the start of text. If there is none, rest is text.
func cutTerm(text string) (t term, rest string) {
	if rest = strings.TrimLeft(text, digits); rest != text {
		if n, err := strconv.ParseUint(text[:len(text)-len(rest)], 10, 8); err == nil {
			return term{count: int(n), isCount: true}, rest
		}
		return t, text
	}
	rest = strings.TrimLeft(text, alphabet)
	name := text[:len(text)-len(rest)]
	if t.icon = len(text) > 2 && text[0] == ':' && text[len(text)-1] == ':'; t.icon {
		name, rest = strings.Replace(strings.Trim(text, ":"), "large_", "", 1), ""
		name = strings.TrimSuffix(strings.TrimSuffix(name, "_circle"), "_square")
	}
	if name == "a" {
		name = "one"
	}
	if n := slices.Index(countNames, name); n >= 0 {
		return term{count: n, isCount: true}, rest
	}
	for i, list := range names {
		for spelling := range strings.FieldsSeq(list) {
			if name == "" && strings.HasPrefix(text, spelling) {
				t.icon, rest = spelling[0] > 0xe0, text[len(spelling):]
			} else if name != spelling && !(t.icon && ":"+name == spelling) {
				continue
			}
			return term{hand: HandOf(Color(i)), times: Color(i) > Gray, icon: t.icon}, rest
		}
	}
	if name == "" || t.icon || strings.Trim(name, "rgbx") != "" {
		return t, text
	}
	return term{hand: HandOf(colorOf[text[0]]), times: text[0] == 'x', letters: true}, text[1:]
}

// readTerms splits words into terms.
func readTerms(words []notation.Word) (terms []term, err error) {
	before := gapComma
	for _, word := range words {
		if word.Is(",") {
			before = gapComma
			continue
		}
		text := strings.ToLower(word.Text)
		for rest := text; rest != ""; {
			t, next := cutTerm(rest)
			if next == rest || rest == text && rest[0] == ':' && next != "" { // :x is a smiley
				return nil, word.Fail(cards.CodeUnknown, "is not a color: "+moveAdvice)
			}
			if rest = next; t == (term{}) {
				continue
			}
			t.word, t.before, t.after, before = word, before, gapComma, gapNone
			if n := len(terms); n > 0 {
				last := &terms[n-1]
				if t.letters && t.before == gapNone && strings.Trim(text, "rgbx") == "" { // 2 rg repeats both
					last.hand, last.times = last.hand.With(colorOf[text[len(text)-len(rest)-1]]), false
					continue
				}
				if t.hand == last.hand && t.hand.Len() == 1 && t.icon != last.icon && !t.times && !last.times && t.before < gapComma { // 🔴 red is one card
					continue
				}
				last.after = t.before
			}
			terms = append(terms, t)
		}
		before = max(before, gapSpace)
	}
	return terms, nil
}

// joinTimes merges each multiplication sign into the count on one side of it: 1 for x2, or -1 for 2x.
func joinTimes(terms []term, side int) []term {
	var letters, signs, counts int
	for _, t := range terms {
		switch {
		case t.times:
			signs++
		case t.letters:
			letters++
		case t.isCount:
			counts++
		}
	}
	// In 2 r 4 x g b, one card too many is more likely than four green ones.
	gray := letters > 1 && signs == 1 && (counts > 1 || terms[len(terms)-1].times)
	terms = slices.Clone(terms)
	for i := 0; i < len(terms); i++ {
		t, at := terms[i], i+side
		if !t.times || t.letters && gray || at < 0 || at == len(terms) {
			continue
		}
		count, first, second := &terms[at], terms[min(i, at)], terms[max(i, at)]
		if count.isCount && !count.times && first.after < gapComma && min(first.before, second.after) < gapComma &&
			(!t.letters || first.after <= min(count.before, count.after)) { // in x 6r, the count belongs to red
			count.before, count.after, count.times = first.before, second.after, true
			terms, i = slices.Delete(terms, i, i+1), i-1
		}
	}
	return terms
}

// pairCounts returns the cards of the terms, if every count has a color. isAfter reports whether a count belongs to the
// color before it.
func pairCounts(terms []term, isAfter func(count term) bool) (hand Hand, ok bool) {
	for i := 0; i < len(terms); i++ {
		t, count := terms[i], 1
		if t.isCount && i+1 < len(terms) && !isAfter(t) {
			t, count, i = terms[i+1], t.count, i+1
		} else if i+1 < len(terms) && terms[i+1].isCount && t.hand.Len() == 1 && isAfter(terms[i+1]) {
			count, i = terms[i+1].count, i+1
		}
		if t.hand.Len() == 0 {
			return Hand{}, false
		}
		for range min(count, maxCount) {
			for color := range t.hand.All() {
				hand = hand.With(color)
			}
		}
	}
	return hand, true
}

// readCards returns the readings of some words, of which there is at least one, with any of seven cards first.
func readCards(words []notation.Word) (readings []Hand, err error) {
	terms, err := readTerms(words)
	if err != nil {
		return nil, err
	}
	// In plain text, which has only whole numbers before names or letters, an x can always be gray.
	plain, fewest := len(terms) > 0 && !terms[len(terms)-1].isCount, len(terms)
	for _, t := range terms {
		chars := alphabet
		if t.isCount {
			chars = digits
		}
		plain = plain && strings.Trim(strings.ToLower(t.word.Text), chars) == ""
	}
	for _, terms := range [...][]term{terms, joinTimes(terms, 1), joinTimes(terms, -1)} {
		// A count belongs to the nearer color. Where both are as near, a player puts all counts on the same side.
		for _, isAfter := range [...]func(term) bool{
			func(t term) bool { return t.times && t.before < t.after }, // commas can be stray, so a number can cross one
			func(t term) bool { return t.before < t.after },
			func(t term) bool { return t.before < t.after || t.before == t.after && (t.times || !terms[0].isCount) },
		} {
			hand, ok := pairCounts(terms, isAfter)
			if !ok || len(terms) > fewest {
				continue
			}
			if !plain && len(terms) < fewest { // otherwise, as many as possible are multiplication signs
				readings, fewest = nil, len(terms)
			}
			if hand.Len() == HandSize {
				readings = slices.Insert(readings, 0, hand)
			} else {
				readings = append(readings, hand)
			}
		}
	}
	if len(readings) == 0 {
		return nil, parseError(words[0].Offset, cards.CodeUnknown, "the cards are unclear: "+moveAdvice)
	}
	return readings, nil
}
