package presidentbot

import (
	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// chooseReturn chooses which cards a level returns in the exchange (P24).
func chooseReturn(level ai.Level, view president.View) cards.Set {
	size := view.Got().Len() // P25: as many as it received
	switch level {
	case ai.Easy: // P29
		return sim.Lowest(view.Hand(), size)
	case ai.Normal:
		return normalReturn(view.Hand(), size)
	}
	return hardReturn(view)
}

// hardReturn returns the cards whose removal leaves the best hand according to the baseline network (P31).
func hardReturn(view president.View) cards.Set {
	var exchange sim.Exchange
	exchange.Init(view)
	var buf [maxActions]president.Action
	best, bestScore := cards.Set(0), 0
	for _, a := range view.AppendDistinct(buf[:0]) {
		if score := exchange.Score(a.Cards()); best == 0 || score > bestScore {
			best, bestScore = a.Cards(), score
		}
	}
	return best
}

// normalReturn returns the one or two cards that Normal needs least (P30): its lowest singles. Of two cards, it returns
// its lowest pair instead if that is below the second single or it lacks two singles. Failing that, it breaks its lowest
// pairs and triples, then its fours of a kind.
func normalReturn(hand cards.Set, size int) cards.Set {
	g := groupsOf(hand)
	returned := sim.Lowest(g.singles, size)
	if pair := sim.Lowest(g.pairs, 2); size == 2 && pair != 0 {
		if returned.Len() < 2 || pair.Highest() < returned.Highest() {
			return pair
		}
	}
	returned |= sim.Lowest(g.pairs|g.triples, size-returned.Len())
	return returned | sim.Lowest(g.fours, size-returned.Len())
}

// groups contains the cards of a hand, by how many of their rank it has.
type groups struct{ singles, pairs, triples, fours cards.Set }

// groupsOf sorts a hand into groups. It leaves out the 2s, because an exchange always leaves enough other cards.
func groupsOf(hand cards.Set) (g groups) {
	for rank := cards.Three; rank < cards.Two; rank++ {
		switch group := hand.OfRank(rank); group.Len() {
		case 1:
			g.singles |= group
		case 2:
			g.pairs |= group
		case 3:
			g.triples |= group
		case 4:
			g.fours |= group
		}
	}
	return g
}
