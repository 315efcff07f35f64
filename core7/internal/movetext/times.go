package movetext

import "slices"

// signVariants returns the ways to read the multiplication signs: with none merged into a count, with those like "x2"
// merged, with those like "2x" merged, and with both kinds merged in either order, as "red x2 5x blue" needs. An x that
// is not merged is a gray card.
func signVariants(terms []term) [][]term {
	if !slices.ContainsFunc(terms, func(t term) bool { return t.isTimes }) {
		return [][]term{terms}
	}
	first, last := mergeSigns(terms, signFirst), mergeSigns(terms, signLast)
	return [][]term{terms, first, last, mergeSigns(first, signLast), mergeSigns(last, signFirst)}
}

// mergeSigns returns the terms with each multiplication sign merged into the count after it (signFirst) or before it
// (signLast), where that is plausible.
func mergeSigns(terms []term, as countStyle) []term {
	xIsGray := hasLoneXAmongLetters(terms)
	merged := append(make([]term, 0, len(terms)), terms[0])
	for _, right := range terms[1:] {
		left := &merged[len(merged)-1]
		p := product{sign: *left, count: right, before: left.before, between: left.after, after: right.after}
		if as == signLast {
			p.sign, p.count = right, *left
		}
		if p.isPlausible(xIsGray) {
			*left = term{meaning: p.count.meaning, before: p.before, after: p.after, sign: as}
		} else {
			merged = append(merged, right)
		}
	}
	return merged
}

// product is two adjacent terms that may be a multiplication sign and its count, with the gaps around them.
type product struct {
	sign, count            term
	before, between, after gap
}

// isPlausible reports whether the terms are like those at the end of "red x2". xIsGray excludes the letter x as a sign.
func (p product) isPlausible(xIsGray bool) bool {
	switch {
	case !p.sign.isTimes || !p.count.isCount || p.count.sign != 0:
		return false
	case p.between == gapComma || p.hasNothingToMultiply():
		return false
	case p.sign.isLetter:
		return !xIsGray && !p.countBelongsToOtherSide()
	}
	return true
}

// hasNothingToMultiply reports whether the terms stand alone, as at the end of "red, 6x".
func (p product) hasNothingToMultiply() bool { return p.before == gapComma && p.after == gapComma }

// countBelongsToOtherSide reports whether the count is nearer to another term than to the sign, as in "x 6r".
func (p product) countBelongsToOtherSide() bool {
	return min(p.count.before, p.count.after) < p.between
}

// hasLoneXAmongLetters reports whether the only x is one of several letters, and so is gray. It must end the text, as in
// "r g 5x", or the text must have several counts, as in "2 r 4 x g b": a player who multiplies would write a sign at each.
func hasLoneXAmongLetters(terms []term) bool {
	var signs, otherLetters, counts int
	for _, t := range terms {
		switch {
		case t.isTimes, t.sign != 0, t.isLetter && t.cards == gray:
			signs++
		case t.isLetter:
			otherLetters++
		case t.isCount:
			counts++
		}
	}
	return signs == 1 && otherLetters > 1 && (counts > 1 || terms[len(terms)-1].isTimes)
}
