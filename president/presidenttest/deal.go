package presidenttest

// This file generates deals that make rare events likely.

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// biasedDeal returns a deal of a randomly picked kind: fair, with fours of a kind, with other sets, or with ties among
// the givers' best cards.
func (g *game) biasedDeal() []president.Action {
	switch cards.Pick(g.pick, 4) {
	case 0:
		return g.state.Shuffled(g.pick)
	case 1:
		return g.dealTies()
	case 2:
		return g.dealSets(2)
	}
	return g.dealSets(4)
}

// hands is a deal under construction, by seat.
type hands [president.MaxPlayers]cards.Set

// undealt returns the cards that are in no hand.
func (h *hands) undealt() cards.Set {
	undealt := cards.Deck
	for _, hand := range h {
		undealt &^= hand
	}
	return undealt
}

// dealRest deals the cards that are in no hand, in random order.
func (g *game) dealRest(h hands) []president.Action {
	return g.dealOut(h, shuffled(h.undealt(), g.pick))
}

// dealOut deals cards in turn to the seats that have room for them.
func (g *game) dealOut(h hands, rest []cards.Card) []president.Action {
	n := g.rules.Players
	maxTurns := n * len(rest) // enough for any deal; it ends the loop if a bug makes the hands too small
	for turn := 0; turn < maxTurns && len(rest) > 0; turn++ {
		if seat := turn % n; h[seat].Len() < g.rules.HandSize(cards.Seat(seat)) {
			h[seat] = h[seat].With(rest[0])
			rest = rest[1:]
		}
	}
	list := make([]president.Action, 0, n)
	for seat := range cards.Seat(n) {
		list = append(list, president.Deal(seat, h[seat]))
	}
	return list
}

// dealSets deals most ranks as a set of at least minSize cards, each to a seat with room for it.
func (g *game) dealSets(minSize int) []president.Action {
	n := g.rules.Players
	var h hands
	for _, rank := range ranks {
		seat := cards.Seat(cards.Pick(g.pick, n+1)) // seat n leaves the rank to dealRest
		size := g.pickBetween(minSize, 4)
		if int(seat) < n && h[seat].Len()+size <= g.rules.HandSize(seat) {
			same := shuffled(cards.Deck.OfRank(rank), g.pick)
			h[seat] |= cards.SetOf(same[:size]...)
		}
	}
	return g.dealRest(h)
}

// dealTies deals so that suits decide which cards a giver gives in the official exchange: its gift takes only
// some of its cards of one rank. In the first round, the deal is fair.
func (g *game) dealTies() []president.Action {
	places := g.state.Places()
	n := g.rules.Players
	if places.Len() < n {
		return g.state.Shuffled(g.pick)
	}
	givers := []cards.Seat{places.At(n)}
	if n >= 4 {
		givers = append(givers, places.At(n-1))
	}
	var h hands
	high := cards.Two // the highest rank still available for a tie
	for i, seat := range givers {
		giftSize := 2 - i // P22
		tied := oneOf(g.pick, high, high-1)
		h[seat] = g.pickTiedBest(tied, giftSize)
		high = tied - 1
	}
	for _, seat := range givers {
		g.fillWithLowCards(&h, seat)
	}
	return g.dealRest(h)
}

// pickTiedBest picks a giver's best cards: more of the tied rank than its gift has room for, and sometimes a higher one.
func (g *game) pickTiedBest(tied cards.Rank, giftSize int) (best cards.Set) {
	canHaveHigher := tied < cards.Two && giftSize == 2
	if canHaveHigher && cards.Pick(g.pick, 2) == 0 {
		best = best.With(oneOf(g.pick, listOf(cards.Deck.OfRank(tied+1))...))
	}
	same := shuffled(cards.Deck.OfRank(tied), g.pick)
	room := giftSize - best.Len()
	return best | cards.SetOf(same[:g.pickBetween(room+1, 4)]...)
}

// fillWithLowCards completes a seat's hand with ranks below those that it has, and below the queen.
func (g *game) fillWithLowCards(h *hands, seat cards.Seat) {
	var low cards.Set
	for rank := cards.Three; rank < min(h[seat].Lowest().Rank(), cards.Queen); rank++ {
		low |= h.undealt().OfRank(rank)
	}
	missing := g.rules.HandSize(seat) - h[seat].Len()
	h[seat] |= cards.SetOf(shuffled(low, g.pick)[:missing]...)
}
