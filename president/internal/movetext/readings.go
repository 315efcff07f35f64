package movetext

import (
	"cmp"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// readCards returns the readings of some words, the most literal first. If there are none, unclear gives the reason.
// Otherwise it is the value for [Move.Unclear].
func readCards(words []notation.Word, opts options) (readings []Reading, unclear error) {
	terms, err := splitTerms(words, opts)
	switch {
	case err != nil:
		return nil, err
	case len(terms) == 0:
		return []Reading{{}}, nil
	case !slices.ContainsFunc(terms, func(t term) bool { return t.rank != 0 }):
		return nil, notCardError(terms[0].word)
	}

	r := reader{options: opts, style: styleOf(words, terms)}
	switch {
	case r.style != literal:
		unclear = proseError(terms)
	case everyRankHasArticle(words, terms):
		r.hasArticles = true
	default:
		unclear = articleError(terms)
	}
	readings = r.read(terms)
	if len(readings) == 0 {
		return nil, cmp.Or(unclear, r.failure, errUnclear)
	}
	return readings, unclear
}

// reader searches for the readings of one text, breadth first.
type reader struct {
	options
	style       style
	hasArticles bool  // the text is literal, except that each a may be an article
	failure     error // the first reason for dropping a reading that is more specific than errUnclear
}

// read returns the readings of one or more terms.
func (r *reader) read(terms []term) []Reading {
	partials := []partial{{}}
	if r.style != literal && isBarePlural(terms) {
		for count := uint8(2); count <= cards.NumSuits; count++ {
			partials = append(partials, partial{group: group{last: countBefore, count: count}})
		}
	}
	for i := range terms {
		partials = r.extend(partials, &terms[i])
	}
	return r.finish(partials)
}

// isBarePlural reports whether the terms are one rank in the plural, as in "jacks" or "5's", which implies any count
// above one.
func isBarePlural(terms []term) bool {
	switch len(terms) {
	case 1:
		return terms[0].plural
	case 2:
		rank, ending := terms[0], terms[1]
		adjacent := ending.before == gapNone || rank.form == shortcode // a shortcode is always a word of its own
		return rank.rank != 0 && ending.plural && adjacent
	}
	return false
}

// extend returns every way to continue the partial readings with a term.
func (r *reader) extend(partials []partial, t *term) (extended []partial) {
	roles := r.rolesOf(t)
	for _, p := range partials {
		for _, as := range roles {
			longer := p
			if err := longer.add(t, as); err != nil {
				r.recordFailure(err)
				continue
			}
			if r.isUnlikely(&p, t, as) {
				longer.Doubt = t.word
			}
			extended = appendUseful(extended, longer)
		}
	}
	return extended
}

// rolesOf returns the roles to try for a term, the most literal first.
func (r *reader) rolesOf(t *term) []role {
	switch {
	case r.style != literal:
		return []role{theRank, suitAfter, countBefore, suitBefore, pluralEnding, countAfter, timesAfterCount, timesBeforeCount}
	case t.attached:
		return []role{suitAfter}
	case r.hasArticles && t.text == "a":
		return []role{theRank, countBefore}
	}
	return []role{theRank}
}

// finish returns the readings that are complete at the end of the text.
func (r *reader) finish(partials []partial) (readings []Reading) {
	var complete []partial
	for _, p := range partials {
		if p.needsCount {
			continue
		}
		if err := p.endGroup(); err != nil {
			r.recordFailure(err)
			continue
		}
		complete = appendUseful(complete, p)
	}
	for _, p := range complete {
		readings = append(readings, p.Reading)
	}
	return readings
}

func (r *reader) recordFailure(err error) {
	if r.failure == nil && err != errUnclear {
		r.failure = err
	}
}

// appendUseful appends p unless it is a duplicate or has more cards than any move, which bounds the search. The first
// reading is kept at any size, so that the rules can give the reason for refusing "3 4 5 6 7 8".
func appendUseful(list []partial, p partial) []partial {
	if len(list) > 0 && p.size() > cards.NumSuits || slices.Contains(list, p) {
		return list
	}
	return append(list, p)
}

// partial is a reading of the terms so far.
type partial struct {
	Reading              // contains the cards of the ended groups
	group      group     // the current group
	counted    cards.Set // all cards of the ranks that had a count above one
	needsCount bool      // the last term is a multiplication sign before a count
}

// size returns the number of cards in the ended groups.
func (p *partial) size() (n int) {
	for _, count := range p.Counts {
		n += int(count)
	}
	return n
}

// add adds a term in a role. It returns errUnclear if the term cannot have that role here, or the error of a group that
// the term ends.
func (p *partial) add(t *term, as role) error {
	if as == suitBefore && !p.group.releasesSuit(t) {
		return errUnclear
	}
	if as.mayStartGroup() && p.group.hasRank() {
		if err := p.endGroup(); err != nil {
			return err
		}
	}
	if !p.group.accepts(t, as) || p.needsCount && !as.isCount() {
		return errUnclear
	}
	p.group.add(t, as)
	p.needsCount = as == timesBeforeCount
	if t.form == name && t.suit != 0 {
		p.Preferred |= t.suit.ofAllRanks()
	}
	return nil
}

// endGroup adds the cards of the current group to the reading, and starts an empty group.
func (p *partial) endGroup() error {
	g := &p.group
	if !g.hasRank() || !g.isConsistent() || p.repeatsCountedRank() {
		return errUnclear
	}
	named := g.named()
	if p.Named&named != 0 {
		return g.rankWord.Fail(cards.CodeTwice, "repeats a card")
	}
	p.Named |= named

	// Suits add cards only if there are more suits than cards: "5 h s" and "5 5 h s" are both a pair.
	count := p.Counts[g.rank] + max(g.count, 1)
	count = max(count, uint8(p.Named.OfRank(g.rank).Len()))
	if count > cards.NumSuits {
		return g.rankWord.Fail(cards.CodeRange, "makes more than four cards of one rank")
	}
	p.Counts[g.rank] = count
	if g.count > 1 {
		p.counted |= cards.Deck.OfRank(g.rank)
	}
	p.group = group{}
	return nil
}

// repeatsCountedRank reports whether the current group and an earlier one have the same rank, and one of them has a
// count above one. A count covers all cards of its rank, so "pair of kings, king" is not three kings.
func (p *partial) repeatsCountedRank() bool {
	g := &p.group
	return p.counted.OfRank(g.rank) != 0 || g.count > 1 && p.Counts[g.rank] > 0
}
