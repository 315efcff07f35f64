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

// style is a way to write a count, or a set of them.
type style uint8

const (
	countAttached style = 1 << iota // 2red
	countApart                      // 2 red
	signFirst                       // x2
	signLast                        // 2x
	allStyles     = 1<<iota - 1
)

// term is a count, some cards or a multiplication sign. The letter x is both of the latter.
type term struct {
	word                 notation.Word
	before, after        gap
	hand                 Hand
	count                int
	style                style // of a count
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
	before, colon := gapComma, false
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
			afterColon := colon
			if colon, rest = rest == ":"+next, next; t == (term{}) {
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
				if afterColon && t.isCount && t.before < gapComma { // gray: 2 is like gray2
					t.before, last.times = gapNone, false
				}
				last.after = t.before
			}
			terms = append(terms, t)
		}
		before = max(before, gapSpace)
	}
	for i, t := range terms {
		if t.isCount && min(t.before, t.after) == gapNone {
			terms[i].style = countAttached
		} else if t.isCount {
			terms[i].style = countApart
		}
	}
	return terms, nil
}

// joinTimes merges each multiplication sign into the count next to it, if that gives the style signFirst or signLast.
func joinTimes(terms []term, as style) []term {
	side := 1
	if as == signLast {
		side = -1
	}
	var letters, signs, counts int
	for _, t := range terms {
		switch {
		case t.times, t.style >= signFirst, t.letters && t.hand == HandOf(Gray):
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
		if count.isCount && count.style < signFirst && first.after < gapComma && min(first.before, second.after) < gapComma &&
			(!t.letters || first.after <= min(count.before, count.after)) { // in x 6r, the count belongs to red
			count.before, count.after, count.style = first.before, second.after, as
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
	_, plain := pairCounts(terms, func(term) bool { return false })
	fewest := len(terms)
	for _, t := range terms {
		chars := alphabet
		if t.isCount {
			chars = digits
		}
		plain = plain && strings.Trim(strings.ToLower(t.word.Text), chars) == ""
	}
	first, last := joinTimes(terms, signFirst), joinTimes(terms, signLast)
	for _, terms := range [...][]term{terms, first, last, joinTimes(first, signLast), joinTimes(last, signFirst)} {
		// A count belongs to the nearer color. Where both are as near, a player puts all counts of one style on the same
		// side. The last reading takes commas for stray ones, which a number can cross.
		for after := range style(allStyles + 2) {
			hand, ok := pairCounts(terms, func(t term) bool {
				if t.before == t.after {
					return after&t.style != 0 && (t.style >= signFirst || t.style != terms[0].style)
				}
				return t.before < t.after && (after <= allStyles || t.style >= signFirst)
			})
			if !ok || len(terms) > fewest {
				continue
			}
			if !plain && len(terms) < fewest { // otherwise, as many as possible are multiplication signs
				readings, fewest = nil, len(terms)
			}
			switch {
			case slices.Contains(readings, hand):
			case hand.Len() == HandSize:
				readings = slices.Insert(readings, 0, hand)
			default:
				readings = append(readings, hand)
			}
		}
	}
	if len(readings) == 0 {
		return nil, parseError(words[0].Offset, cards.CodeUnknown, "the cards are unclear: "+moveAdvice)
	}
	return readings, nil
}
