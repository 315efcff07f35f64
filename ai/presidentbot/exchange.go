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
	case ai.Easy: // P29: the lowest cards
		return lowest(view.Hand(), size)
	case ai.Normal:
		return leastNeeded(view.Hand(), size)
	}
	return bestReturn(view)
}

// bestReturn returns the cards whose removal leaves the best hand according to the baseline network.
func bestReturn(view president.View) cards.Set {
	start := startOfPlay(view)
	encoder := start.Encoder()
	var buf [128]president.Action
	best, bestScore := cards.Set(0), 0
	for _, a := range view.AppendDistinct(buf[:0]) {
		if score := valueAfterReturn(&encoder, view.Hand(), a); best == 0 || score > bestScore {
			best, bestScore = a.Cards(), score
		}
	}
	return best
}

// valueAfterReturn returns the baseline network's value of a hand after the return a.
func valueAfterReturn(encoder *sim.Encoder, hand cards.Set, a president.Action) int {
	return encoder.HandValue(sim.CountsOf(hand&^a.Cards()), &sim.Baseline)
}

// startOfPlay returns the known part of the Round that follows the view's exchange. The viewer leads, an arbitrary
// choice that suffices for comparing hands.
func startOfPlay(view president.View) sim.Round {
	rules := view.Rules()
	r := sim.Round{
		Players: uint8(rules.Players), Active: 1<<rules.Players - 1, Turn: uint8(view.Seat()), Revolution: rules.Revolution,
		Left: sim.CountsOf(cards.Deck), House: sim.HouseOf(rules),
	}
	for seat := range r.Players {
		r.Size[seat] = uint8(rules.HandSize(cards.Seat(seat)))
	}
	r.Hand[r.Turn] = sim.CountsOf(view.Hand())
	return r
}

// lowest returns the n lowest cards of a hand.
func lowest(hand cards.Set, n int) cards.Set {
	var set cards.Set
	for ; set.Len() < n && hand != 0; hand &= hand - 1 {
		set |= hand & -hand
	}
	return set
}

// leastNeeded returns the one or two cards that Normal needs least (P30). It avoids 2s, fours of a kind and breaking a
// pair or triple, so it returns the lowest singles or, for two cards, the lowest pair if that is lower. Failing that,
// it breaks the lowest triples and pairs, and finally the cards that it would otherwise save.
func leastNeeded(hand cards.Set, n int) cards.Set {
	var single, pair, broken, kept cards.Set
	for r := cards.Three; r < cards.Two; r++ { // an exchange always leaves enough cards besides the 2s
		own := hand.OfRank(r)
		switch k := own.Len(); {
		case k == 4:
			kept |= own
		case k == 1:
			single |= own
		default:
			broken |= own
			if k == 2 && pair == 0 {
				pair = own
			}
		}
	}
	set := lowest(single, n)
	if n == 2 && pair != 0 && (set.Len() < 2 || pair.Highest() < set.Highest()) {
		return pair
	}
	for _, class := range [...]cards.Set{broken, kept} {
		set |= lowest(class, n-set.Len())
	}
	return set
}
