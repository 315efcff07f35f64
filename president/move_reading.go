package president

// This file lists the readings of typed cards. It splits words into terms, and tries each term in every role that it
// can have in a group: the cards of one rank, such as "two 5s" or "5 of hearts".

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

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

// term is a name or a character, with everything that it can mean.
type term struct {
	word          notation.Word
	text          string // in lower case
	before, after gap
	rank          cards.Rank
	suit          cards.Set // all cards of the suit
	count         int
	plural, times bool
	bound         bool // it is attached to a rank, as the d in Qd is
}

// isName reports whether the term is a word or a shortcode, rather than a character or 10.
func (t term) isName() bool { return len(t.text) > 2 && t.text[0] < utf8.RuneSelf }

const (
	moveAdvice = "write a move as 5c 5d, 5 5, K or pass"
	notCard    = "is not a card or a rank: " + moveAdvice
	letters    = "abcdefghijklmnopqrstuvwxyz"
)

var (
	rankNames  = []string{"three", "four", "five", "six", "seven", "eight", "nine", "ten", "jack", "queen", "king", "ace", "two"}
	suitNames  = []string{"club", "diamond", "heart", "spade"}
	countNames = []string{"one", "an", "single", "pair", "both", "double", "triple", "trips", "trip", "quad", "quads"} // 3 each
)

// cutTerm reads the term at the start of text. Its text is empty if there is none.
func cutTerm(text string) (t term, rest string) {
	name := text[:len(text)-len(strings.TrimLeft(text, letters))]
	if len(text) > 2 && text[0] == ':' && text[len(text)-1] == ':' {
		name = text
	}
	bare := strings.TrimSuffix(strings.TrimPrefix(strings.Trim(name, ":"), "keycap_"), "_suit")
	single := strings.TrimSuffix(strings.Replace(bare, "sixes", "six", 1), "s")
	t.rank = cards.Rank(slices.Index(rankNames, single) + 1)
	t.count = (slices.Index(countNames, bare) + 3) / 3
	suit := slices.Index(suitNames, single)
	if t.plural = t.rank != 0 && single != bare; t.rank == 0 && t.count == 0 && suit < 0 {
		_, size := utf8.DecodeRuneInString(text)
		name = text[:size]
		for _, long := range [...]string{"10", "'s", "’s"} {
			if strings.HasPrefix(text, long) {
				name = long
			}
		}
		club, _ := cards.ParseCard(name + "c") // 0 on error
		if two, err := cards.ParseCard("2" + name); err == nil {
			suit = int(two.Suit())
		}
		t.rank, t.plural, t.times = club.Rank(), strings.HasSuffix(name, "s"), strings.Contains("x×*✖", name)
		if name == "1" || name == "a" {
			t.count = 1
		}
	}
	if suit >= 0 {
		t.suit = laneOnes << suit
	}
	if (t.rank == cards.Two || t.rank != 0 && t.rank < cards.Ten) && !t.plural {
		t.count = int(t.rank)%cards.NumRanks + 2
	}
	if t != (term{}) {
		t.text = name
	}
	return t, text[len(name):]
}

// readTerms splits words into terms. If twoQueens is set, the word dd is two ranks, not one card.
func readTerms(words []notation.Word, twoQueens bool) (terms []term, err error) {
	before := gapComma
	for i, word := range words {
		if word.Is(",") {
			before = gapComma
			continue
		}
		if word.Is("the", "my", "of") && i+1 < len(words) {
			continue
		}
		rest := strings.ToLower(word.Text)
		if strings.Trim(rest, "d") == "" && (len(rest) > 2 || len(rest) == 2 && twoQueens && word.Text != "Dd") {
			rest = strings.Repeat("q", len(rest))
		}
		for ; rest != ""; before = gapNone {
			var t term
			// With the suit first, cat would be two cards. With a list of suits, 2ds would not be two queens.
			t, rest = cutTerm(rest)
			if t.text == "" || t.rank == 0 && before != gapNone && isSpelled(word, t) || word.Is("2ds", "3ds", "4ds") {
				return nil, word.Fail(cards.CodeUnknown, notCard)
			}
			t.word, t.before, t.after = word, before, gapComma
			if n := len(terms); n > 0 {
				last := &terms[n-1]
				if last.rank != 0 && word.Is("d") && words[i-1].Is("of") { // 3 of d has no queen
					t.rank = 0
				}
				last.after, t.bound = before, before == gapNone && t.suit != 0 && last.rank != 0 && !last.bound
				switch {
				case before == gapNone && strings.Trim(last.text+t.text, "0123456789") == "": // 12 is not one 2
					last.count, t.count = 0, 0
				case t.bound: // the D of a card is a queen, except that 5 dh may list suits
					if n == 1 || last.before != gapSpace || terms[n-2].text == "d" || !strings.Contains("dc dh ds DC DH DS", word.Text) {
						last.suit = 0
					}
				case last.text != "a" || before == gapComma:
				case before == gapSpace && words[i-1].Is("of"): // a of spades is the ace
					last.count = 0
				case t.rank == 0 && t.count > 1, t.text == "single": // a pair
					t.before, terms = last.before, terms[:n-1]
				case len(t.text) <= 2 && (last.word.Text != "a" || word.Text == "a"): // A 5h has no article
					last.count = 0
				case slices.Contains(suitNames, t.text) && last.word.Text == "a": // a spade is any spade
					last.rank = 0
				}
			}
			terms = append(terms, t)
		}
		before = gapSpace
	}
	return terms, nil
}

// isSpelled reports whether a term is a single letter of a longer word that may be ordinary English.
func isSpelled(word notation.Word, t term) bool {
	return len(t.text) == 1 && !t.times && len(word.Text) > 2 && strings.Trim(strings.ToLower(word.Text), letters) == ""
}

// classify reports whether the words are plain, that is, only cards, ranks and the names jack to ace, and whether they
// are also literal: only cards, or only ranks from one alphabet.
func classify(words []notation.Word, terms []term) (plain, literal bool) {
	bound, english, french, names := 0, false, false, false
	for _, t := range terms {
		if t.bound {
			bound++
		}
		names = names || t.isName()
		if t.rank == 0 && !t.bound || t.isName() && !t.word.Is("jack", "queen", "king", "ace") {
			return false, false
		}
		english, french = english || strings.ContainsAny(t.word.Text, "JQKjqk"), french || strings.ContainsAny(t.word.Text, "VDRvdr")
	}
	plain = !slices.ContainsFunc(words, func(w notation.Word) bool { return w.Is("the", "my", "of") })
	return plain, plain && !names && (2*bound == len(terms) || bound == 0 && !(english && french))
}

// role is the meaning of a term. Up to countAfter, the roles are in their order within a group.
type role uint8

const (
	countBefore role = 1 + iota
	suitBefore
	theRank
	thePlural
	suitAfter
	countAfter
	timesAfterCount
	timesBeforeCount
)

// reading is one interpretation of the terms so far.
type reading struct {
	counts    [cards.NumRanks + 1]int // by rank, with or without a suit
	size      int
	named     cards.Set // the cards with a suit
	preferred cards.Set // the suits that are spelled out, which may be meant for all ranks, as in 5 and 6 of hearts
	counted   cards.Set // the ranks that have a count, and so cannot occur again
	group     group     // not yet included above
	needCount bool
	doubt     notation.Word // a word that is read in its less likely role, if any
}

type group struct {
	last              role
	rank              term
	suits             cards.Set
	count             int
	plural, suitFirst bool
	attached          string // the suit that is attached to the rank, if any
}

var errUnclear = &ParseError{Code: cards.CodeUnknown, Msg: "the cards are unclear: " + moveAdvice}

// add adds a term in a role. It returns errUnclear if the term cannot have that role here.
func (r *reading) add(t term, as role) error {
	g, previous := &r.group, r.group
	if as <= theRank && g.last >= theRank {
		if err := r.endGroup(); err != nil {
			return err
		}
	}
	joined, ok := t.before < gapComma, false
	switch as {
	case countBefore:
		ok, g.count = t.count > 0 && g.last == 0 && t.after < gapComma, t.count
	case suitBefore:
		ok = t.suit&^g.suits != 0 && t.after < gapComma && (!t.bound || previous.suitFirst && t.after == gapNone)
		g.suits, g.suitFirst = g.suits|t.suit, true
	case theRank:
		ok, g.rank, g.plural = t.rank != 0 && !t.bound, t, t.plural
	case thePlural:
		ok, g.plural = t.plural && t.rank == 0 && g.last == theRank && joined, true
	case suitAfter:
		// A list of suits is written in one way: 4s h d has a spade, and 4s of hearts and clubs has none.
		listed := g.attached == "" || t.before == gapNone || len(t.text) == len(g.attached)
		ok = t.suit&^g.suits != 0 && theRank <= g.last && g.last <= suitAfter && !g.suitFirst && listed
		if g.suits |= t.suit; t.bound {
			g.attached = t.text
		}
	case countAfter:
		ok, g.count = t.count > 0 && t.text[0] != 'a' && g.last >= theRank && g.count == 0 && joined, t.count
	case timesAfterCount:
		ok = t.times && (g.last == countBefore || g.last == countAfter) && t.before <= t.after
	case timesBeforeCount:
		ok = t.times && t.after <= t.before
	}
	if !ok || r.needCount && as != countBefore && as != countAfter {
		return errUnclear
	}
	if r.needCount = as == timesBeforeCount; as <= countAfter {
		g.last = as
	}
	if len(t.text) > len("♠") && t.text[0] != ':' {
		r.preferred |= t.suit
	}
	return nil
}

// isUnlikely reports whether a player would rarely mean a term in a role, if the text has another reading.
func (r *reading) isUnlikely(t term, as role, plain, exchange bool) bool {
	last := r.group.last
	queen := exchange && t.rank != 0 && t.before != gapNone // where ranks can differ, a lone d is no more likely a suit
	switch as {
	case theRank: // in two k, two is a count; in three d, d is a suit
		if last == countBefore {
			return !plain && t.suit != 0 && t.after != gapNone
		}
		return !plain && (t.suit != 0 || t.after == gapSpace && 0 < t.count && t.count <= cards.NumSuits)
	case suitBefore: // in 6 ♥ 10, the heart belongs to the 6; in a ♥ 10, to the ace
		return queen || t.before <= t.after && (last == theRank && !r.group.suitFirst || last == countBefore && r.group.count == 1)
	case thePlural: // in seven s, s is a suit
		return t.before != gapNone
	case suitAfter: // in 6 ♥10, it belongs to the 10; in 5h d, d is a queen
		return queen || t.before > t.after || plain && r.group.attached != "" && t.before != gapNone
	}
	return as == countAfter && exchange && !r.needCount // king two is two ranks
}

// endGroup adds the cards of the current group.
func (r *reading) endGroup() error {
	g := r.group
	rank, lane := g.rank.rank, cards.Deck.OfRank(g.rank.rank)
	named := lane & g.suits
	switch {
	case g.last < theRank, g.plural && max(g.count, named.Len()) < 2, g.count > 0 && named != 0 && named.Len() != g.count,
		r.counted&lane != 0, g.count > 1 && r.counts[rank] > 0, g.count > cards.NumSuits && !g.plural:
		return errUnclear
	case r.named&named != 0:
		return g.rank.word.Fail(cards.CodeTwice, "repeats a card")
	case g.count > 1:
		r.counted |= lane
	}
	r.named, r.group = r.named|named, group{}
	n := max(r.counts[rank]+max(g.count, 1), (r.named & lane).Len()) // in 5 5 h s, the suits name both fives
	if n > cards.NumSuits {
		return g.rank.word.Fail(cards.CodeRange, "makes more than four cards of one rank")
	}
	r.size, r.counts[rank] = r.size+n-r.counts[rank], n
	return nil
}

// readCards returns the readings of some words, the most literal first. The error applies if there are none, or if
// none is legal and the closest mixes ranks.
func readCards(words []notation.Word, hasVerb, exchange, twoQueens bool) (readings []reading, err error) {
	terms, err := readTerms(words, twoQueens)
	if err != nil {
		return nil, err
	}
	if len(terms) == 0 {
		return []reading{{}}, nil
	}
	// A lone "ha" is laughter rather than the ace of hearts.
	if !slices.ContainsFunc(terms, func(t term) bool { return t.rank != 0 }) || !hasVerb && len(words) == 1 && words[0].Is("ha") {
		return nil, terms[0].word.Fail(cards.CodeUnknown, notCard)
	}
	readings = []reading{{}}
	plain, literal := classify(words, terms)
	// In literal text, either every card has an article or none does: a 3 and a K, but neither a 3 5 nor a k.
	articles := 0
	for i, word := range words[1:] {
		if words[i].Text == "a" && word.Text[0] < 'a' && !word.Is(",", "a") {
			articles++
		}
	}
	if last := terms[len(terms)-1]; !literal && last.plural &&
		(len(terms) == 1 || len(terms) == 2 && terms[0].rank != 0 && (last.before == gapNone || terms[0].text[0] == ':')) {
		for n := 2; n <= cards.NumSuits; n++ { // a plural without a count
			readings = append(readings, reading{group: group{last: countBefore, count: n}})
		}
	}
	var failure, prose error
	keep := func(list []reading, r reading, err error) []reading {
		if err != errUnclear && failure == nil {
			failure = err
		}
		// No move has more than four cards. Following only one longer reading, for its Reason, bounds the work.
		if err == nil && (r.size <= cards.NumSuits || len(list) == 0) && !slices.Contains(list, r) {
			return append(list, r)
		}
		return list
	}
	for i, t := range terms {
		if !literal && prose == nil && isSpelled(t.word, t) { // "attack" is not meant as mixed ranks
			prose = t.word.Fail(cards.CodeUnknown, notCard)
		}
		if literal && t.word.Text == "a" && t.after == gapSpace && terms[i+1].text != "a" && 2*articles != len(terms) {
			prose = t.word.Fail(cards.CodeUnknown, "can be an article or an ace: "+moveAdvice)
		}
		roles := []role{theRank, suitAfter, countBefore, suitBefore, thePlural, countAfter, timesAfterCount, timesBeforeCount}
		if literal && t.bound {
			roles = roles[1:2]
		} else if literal && 2*articles == len(terms) && t.text == "a" {
			roles = []role{theRank, countBefore}
		} else if literal {
			roles = roles[:1]
		}
		var next []reading
		for _, r := range readings {
			for _, as := range roles {
				longer := r
				err := longer.add(t, as)
				if r.isUnlikely(t, as, plain, exchange) || twoQueens && !plain && t.word.Is("dd") {
					longer.doubt = t.word
				}
				next = keep(next, longer, err)
			}
		}
		readings = next
	}
	var complete []reading
	for _, r := range readings {
		if !r.needCount {
			err := r.endGroup()
			complete = keep(complete, r, err)
		}
	}
	if len(complete) == 0 {
		return nil, cmp.Or(prose, failure, error(errUnclear))
	}
	return complete, prose
}

// selectCards returns the cards of a reading. Cards that are not held make up any shortfall, so that Check finds the
// first reason that applies.
func (r reading) selectCards(hand cards.Set) cards.Set {
	set := r.named
	for rank := cards.Three; rank <= cards.Two; rank++ {
		for _, source := range [...]cards.Set{hand & r.preferred, hand, cards.Deck} {
			set |= lowest(source.OfRank(rank)&^set, r.counts[rank]-set.OfRank(rank).Len())
		}
	}
	return set
}
