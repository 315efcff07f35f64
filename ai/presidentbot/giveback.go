package presidentbot

import (
	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// giveBack chooses which cards a level returns in the exchange (P24).
func giveBack(level ai.Level, view president.View) cards.Set {
	size := view.Got().Len() // P25: as many as it got
	switch level {
	case ai.Easy: // P29: the lowest cards
		return lowest(view.Hand(), size)
	case ai.Normal:
		return unneeded(view.Hand(), size)
	}
	return spare(view)
}

// spare returns the cards without which a hand is worth most by the baseline network.
func spare(view president.View) cards.Set {
	start := startOfPlay(view)
	sight := start.Sight()
	var room [128]president.Action
	best, most := cards.Set(0), 0
	for _, a := range view.AppendDistinct(room[:0]) {
		if worth := keeps(&sight, view.Hand(), a); best == 0 || worth > most {
			best, most = a.Cards(), worth
		}
	}
	return best
}

// keeps returns what a hand is worth by the baseline network after cards of it are returned.
func keeps(sight *sim.Sight, hand cards.Set, a president.Action) int {
	return sight.Keep(sim.CountsOf(hand&^a.Cards()), &sim.Baseline)
}

// startOfPlay returns the Round that begins after the exchange that a view is of, as far as it is known. The viewer
// leads, which is as good as any other seat for valuing hands.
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

// unneeded returns the cards that Normal misses least, one or two: neither 2s nor fours of a kind, and none of a pair
// or a triple that it would break (P30). So it returns the lowest single cards or, of two cards, the lowest pair if
// that is lower. Where there are none, it breaks the lowest triples and pairs, and at last what it keeps.
func unneeded(hand cards.Set, n int) cards.Set {
	var single, pair, broken, kept cards.Set
	for r := cards.Three; r < cards.Two; r++ { // in an exchange there is always enough besides the 2s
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
