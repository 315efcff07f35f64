package movetext

import "slices"

// readCards returns the distinct readings of some terms.
//
// An x next to a count is a multiplication sign if it can be one: "red x6" is six red cards, and not also a red and six
// gray ones. So among the variants that have a reading, only those that merge the most signs are used. A plain text uses
// all of them.
func readCards(terms []term) (readings []Counts) {
	keepAll := isPlainText(terms)
	fewest := len(terms)
	for _, variant := range signVariants(terms) {
		if keepAll || len(variant) == fewest {
			readings = appendPairings(readings, variant)
		} else if len(variant) < fewest {
			if better := appendPairings(nil, variant); len(better) > 0 {
				readings, fewest = better, len(variant)
			}
		}
	}
	return readings
}

// isPlainText reports whether a text has only English colors and letters, with separate numbers before them. There, as
// in "6 x red", an x can always be gray.
func isPlainText(terms []term) bool {
	if slices.ContainsFunc(terms, func(t term) bool { return !t.isPlain }) {
		return false
	}
	_, ok := pairCounts(terms, habit{strayCommas: true})
	return ok
}

// appendPairings appends the new readings that result from the habits that the player may have.
func appendPairings(readings []Counts, terms []term) []Counts {
	try := func(h habit) {
		if reading, ok := pairCounts(terms, h); ok && !slices.Contains(readings, reading) {
			readings = append(readings, reading)
		}
	}
	possible := stylesThatMayTrail(terms)
	for trailing := range possible + 1 {
		if trailing&^possible == 0 { // each subset
			try(habit{trailing: trailing})
		}
	}
	try(habit{strayCommas: true})
	return readings
}

// stylesThatMayTrail returns the styles of the counts that the player may write after their color. A count without a
// sign at the start shows the opposite: in "3 red green 2 blue gray", the 2 belongs to blue.
func stylesThatMayTrail(terms []term) (styles countStyle) {
	for _, t := range terms {
		styles |= t.style()
	}
	if len(terms) > 0 && terms[0].sign == 0 {
		styles &^= terms[0].style()
	}
	return styles
}

// habit is a player's way of placing counts. All counts of one style are on the same side of their colors.
type habit struct {
	trailing    countStyle // the styles of the counts that follow their color
	strayCommas bool       // counts without a sign precede their color whatever the gaps are, as in "red 2, green"
}

// followsColor reports whether a count belongs to the color before it. The nearer color wins, as in "red 2green", and
// the habit decides if both are as near.
func (h habit) followsColor(count term) bool {
	switch {
	case h.strayCommas && count.sign == 0:
		return false
	case count.before == count.after:
		return h.trailing&count.style() != 0
	}
	return count.before < count.after
}

// pairCounts returns the cards of the terms under a habit. It reports false if a count or a sign is left without a color.
func pairCounts(terms []term, h habit) (reading Counts, ok bool) {
	for len(terms) > 0 {
		count, colors, rest := h.cutGroup(terms)
		if colors.total() == 0 {
			return Counts{}, false
		}
		reading = reading.plus(count, colors)
		terms = rest
	}
	return reading, true
}

// cutGroup returns the first cards of the terms with their count, which is 1 unless it is written. A count can precede
// several letters, but can follow only a single card: in "rrr 2 g", it belongs to green.
func (h habit) cutGroup(terms []term) (count uint8, colors Counts, rest []term) {
	if len(terms) > 1 {
		switch first, second := terms[0], terms[1]; {
		case first.isCount && !h.followsColor(first):
			return first.count, second.cards, terms[2:]
		case first.cards.total() == 1 && second.isCount && h.followsColor(second):
			return second.count, first.cards, terms[2:]
		}
	}
	return 1, terms[0].cards, terms[1:]
}
