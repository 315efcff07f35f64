package movetext

import "github.com/cardverse/rules/cards"

// isUnlikely reports whether a player who has written p would rarely mean the next term in a role. Such a reading can
// make a text ambiguous, but it is not played in place of a likelier one that is illegal.
func (r *reader) isUnlikely(p *partial, t *term, as role) bool {
	if r.splitsQueenOfDiamonds(t) {
		return true
	}
	g := &p.group
	switch as {
	case theRank:
		return r.style == free && (g.rankLooksLikeSuit(t) || g.rankLooksLikeCount(t))
	case suitBefore:
		return r.suitMayBeReturnedQueen(t) || g.suitBelongsToPreviousRank(t)
	case suitAfter:
		return r.suitMayBeReturnedQueen(t) || suitBelongsToNextRank(t) || r.suitFollowsWholeCard(g, t)
	case pluralEnding:
		return pluralLooksLikeSuit(t)
	case countAfter:
		return r.countMayBeReturnedRank(p)
	}
	return false
}

// splitsQueenOfDiamonds reports whether "dd" is read as two queens in free text, as in "dd and h".
func (r *reader) splitsQueenOfDiamonds(t *term) bool {
	return r.twoQueens && r.style == free && isDoubleD(*t.word)
}

// rankLooksLikeSuit reports whether a term is like the d in "five d". In "three d's" it does look like a queen.
func (g *group) rankLooksLikeSuit(t *term) bool {
	return t.suit != 0 && (g.last != countBefore || t.after != gapNone)
}

// rankLooksLikeCount reports whether a term is like the two in "two k".
func (g *group) rankLooksLikeCount(t *term) bool {
	return g.last != countBefore && t.after == gapSpace && 0 < t.count && t.count <= cards.NumSuits
}

// suitMayBeReturnedQueen reports whether a term is like the d in "give five d". Returned ranks can differ, so a queen
// is as likely as a suit.
func (r *reader) suitMayBeReturnedQueen(t *term) bool {
	return r.exchange && t.rank != 0 && t.before != gapNone
}

// suitBelongsToPreviousRank reports whether a suit is like the heart in "6 ♥ 10", which belongs to the 6, or in
// "a ♥ 10", where the a may be its rank.
func (g *group) suitBelongsToPreviousRank(t *term) bool {
	afterBareRank := g.last == theRank && !g.suitFirst
	afterCountOfOne := g.last == countBefore && g.count == 1
	return t.before <= t.after && (afterBareRank || afterCountOfOne)
}

// suitBelongsToNextRank reports whether a suit is like the heart in "6 ♥10".
func suitBelongsToNextRank(t *term) bool { return t.after < t.before }

// suitFollowsWholeCard reports whether a term is like the d in "5h d", which in a list of cards and ranks is a queen.
func (r *reader) suitFollowsWholeCard(g *group, t *term) bool {
	return r.style != free && g.attachedSuit != "" && t.before != gapNone
}

// pluralLooksLikeSuit reports whether a plural ending stands apart, like the s in "pair of 7 s".
func pluralLooksLikeSuit(t *term) bool { return t.before != gapNone }

// countMayBeReturnedRank reports whether a count after p is like the two in "give king two", unlike "give king x2".
func (r *reader) countMayBeReturnedRank(p *partial) bool { return r.exchange && !p.needsCount }
