package movetext

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// role is the function of a term in its group. Up to countAfter, the roles are in the order in which they are written.
type role uint8

const (
	countBefore      role = 1 + iota // the 2 in "2 kings"
	suitBefore                       // the ♣ in "♣5"
	theRank                          // the only role that every group has
	pluralEnding                     // the s in "two 5s"
	suitAfter                        // the ♣ in "5♣"
	countAfter                       // the 2 in "king x2"
	timesAfterCount                  // the x in "2x king"
	timesBeforeCount                 // the x in "king x2"
)

// mayStartGroup reports whether a term in this role starts a new group if the current one has its rank.
func (r role) mayStartGroup() bool { return r <= theRank }

func (r role) isCount() bool { return r == countBefore || r == countAfter }

// group describes cards of one rank, such as "two 5s" or "5 of hearts".
type group struct {
	last         role // of the last term, apart from multiplication signs; 0 if there is none
	rank         cards.Rank
	suits        suits
	count        uint8 // 0 if there is none
	plural       bool
	suitFirst    bool
	attachedSuit string         // the spelling of the suit that is attached to the rank, if any
	rankWord     *notation.Word // for errors
}

func (g *group) hasRank() bool { return g.last >= theRank }

// accepts reports whether a term can continue the group in a role.
func (g *group) accepts(t *term, as role) bool {
	switch as {
	case countBefore:
		return t.count > 0 && g.last == 0 && t.after != gapComma
	case suitBefore:
		return g.isNewSuit(t) && t.after != gapComma
	case theRank:
		return t.rank != 0 && !t.attached
	case pluralEnding:
		return t.plural && t.rank == 0 && g.last == theRank && t.before != gapComma
	case suitAfter:
		return g.acceptsSuitAfter(t)
	case countAfter:
		return g.acceptsCountAfter(t)
	case timesAfterCount:
		return g.acceptsTimesAfterCount(t)
	default: // timesBeforeCount
		return mayBeTimesBeforeCount(t)
	}
}

func (g *group) isNewSuit(t *term) bool { return t.suit&^g.suits != 0 }

// acceptsSuitAfter reports whether a term can be a suit after the rank, as both suits in "5 h s" can.
func (g *group) acceptsSuitAfter(t *term) bool {
	return g.isNewSuit(t) && g.hasRank() && g.last != countAfter && !g.suitFirst && g.continuesSuitList(t)
}

// continuesSuitList reports whether a suit is written like the one attached to the rank, judging by their lengths.
// "4s h d" lists three suits, whereas the s in "4s of hearts and clubs" can only be a plural ending.
func (g *group) continuesSuitList(t *term) bool {
	return g.attachedSuit == "" || t.before == gapNone || len(t.text) == len(g.attachedSuit)
}

// acceptsCountAfter reports whether a term can be a count after the rank, as in "king 2", but not "king, 2" or "king a".
func (g *group) acceptsCountAfter(t *term) bool {
	return t.count > 0 && !t.isArticle() && g.hasRank() && g.count == 0 && t.before != gapComma
}

// acceptsTimesAfterCount reports whether a term can be the sign of the count before it, as in "2x king". In "2 x3" it
// cannot, because it is nearer to the 3.
func (g *group) acceptsTimesAfterCount(t *term) bool {
	return t.times && g.last.isCount() && t.before <= t.after
}

// mayBeTimesBeforeCount reports whether a term can be the sign of the count after it, as in "king x2". In "2x 3" it
// cannot, because it is nearer to the 2.
func mayBeTimesBeforeCount(t *term) bool { return t.times && t.after <= t.before }

// releasesSuit reports whether a suit may start the next group. One that is attached to this group's rank may do so
// only if all suits come first, as the ♥ in "♣5♥5" does.
func (g *group) releasesSuit(t *term) bool { return !t.attached || g.suitFirst && t.after == gapNone }

// add adds a term in a role that the group accepts.
func (g *group) add(t *term, as role) {
	switch as {
	case countBefore, countAfter:
		g.count = t.count
	case suitBefore:
		g.suits |= t.suit
		g.suitFirst = true
	case theRank:
		g.rank = t.rank
		g.rankWord = t.word
		g.plural = t.plural
	case pluralEnding:
		g.plural = true
	case suitAfter:
		g.suits |= t.suit
		if t.attached {
			g.attachedSuit = t.text
		}
	case timesAfterCount, timesBeforeCount:
		return
	}
	g.last = as
}

// named returns the cards whose suit is given.
func (g *group) named() cards.Set { return g.suits.ofRank(g.rank) }

// isConsistent reports whether the count, the plural and the suits agree.
func (g *group) isConsistent() bool {
	count, numSuits := int(g.count), g.named().Len()
	switch {
	case g.plural && max(count, numSuits) < 2: // "one kings"
		return false
	case count > 0 && numSuits > 0 && count != numSuits: // "two 5s of spades"
		return false
	}
	return count <= cards.NumSuits || g.plural // "five kings" has a count, though too high; "five king" has two ranks
}
