package sim

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// gifts is the viewer's evidence from the exchange: a seat that gave its best cards kept none better (P22). It weights
// deals instead of filtering them, because suits decide between equal ranks (P23), and a Round has none.
type gifts struct {
	received receivedGift
	hidden   [2]hiddenGift // the Ass's and the Vice-Ass's
}

// giftsOf returns the evidence in a view of the playing phase.
func giftsOf(v president.View) (g gifts) {
	rules := v.Rules()
	if !HasExchange(rules, v.Round()) {
		return g
	}
	g.received = receivedGiftOf(v)
	if rules.Exchange == president.ExchangeOne { // H6
		g.hidden[0] = hiddenGiftOf(v, president.Ass, president.President, 1)
	} else {
		g.hidden[0] = hiddenGiftOf(v, president.Ass, president.President, 2)
		g.hidden[1] = hiddenGiftOf(v, president.ViceAss, president.VicePresident, 1)
	}
	return g
}

// weight estimates the unnormalized probability that the exchange led to a deal. It is 0 only for an impossible deal.
func (g *gifts) weight(deal *Round) float64 { return g.received.weight(deal) * g.hiddenWeight(deal) }

// hiddenWeight is the part of weight that comes from exchanges between other seats.
func (g *gifts) hiddenWeight(deal *Round) float64 {
	return g.hidden[0].weight(deal) * g.hidden[1].weight(deal)
}

// receivedGift is a gift to the viewer. The zero value means that there was none.
type receivedGift struct {
	giver    uint8
	returned Counts // the viewer's return, as far as the giver still holds it, in normal order
	rank     uint8  // the rank of the gift's lowest card
	unseen   int    // the number of unseen cards of that rank
	lower    int    // how many of them have a lower suit than that card
}

func receivedGiftOf(v president.View) receivedGift {
	giver := v.Partner()
	if giver == cards.Nobody || v.Role(giver) < v.Role(v.Seat()) {
		return receivedGift{}
	}
	lowest := v.Got().Lowest()
	g := receivedGift{giver: uint8(giver), returned: CountsOf(v.Known(giver)), rank: uint8(lowest.Rank())}
	for card := range v.Unseen().OfRank(lowest.Rank()).All() {
		g.unseen++
		if card < lowest { // P23
			g.lower++
		}
	}
	return g
}

// weight returns the probability, over the suits, that all cards that the giver kept are below the gift.
func (g *receivedGift) weight(deal *Round) float64 {
	if *g == (receivedGift{}) {
		return 1
	}
	kept := deal.handInNormalOrder(g.giver) - g.returned
	if kept.above(g.rank) != 0 {
		return 0
	}
	tied := int(kept.Of(g.rank))
	return choose(g.lower, tied) / choose(g.unseen, tied)
}

// hiddenGift is a gift between two other seats, of which the viewer knows only the size (P26). The zero value means
// that there was none.
type hiddenGift struct {
	size                     int
	giver, taker             uint8
	giverPlayed, takerPlayed Counts // in normal order
}

func hiddenGiftOf(v president.View, from, to president.Role, size int) hiddenGift {
	giver, taker := opponentWithRole(v, from), opponentWithRole(v, to)
	if giver == cards.Nobody || taker == cards.Nobody {
		return hiddenGift{}
	}
	return hiddenGift{
		size:  size,
		giver: uint8(giver), giverPlayed: CountsOf(v.Shown(giver)),
		taker: uint8(taker), takerPlayed: CountsOf(v.Shown(taker)),
	}
}

// opponentWithRole returns the seat other than the viewer's that has a role, or cards.Nobody.
func opponentWithRole(v president.View, role president.Role) cards.Seat {
	for seat := range cards.Seat(v.Rules().Players) {
		if seat != v.Seat() && v.Role(seat) == role {
			return seat
		}
	}
	return cards.Nobody
}

// highReturnWeight keeps a deal possible that no gift explains, because a taker may return a high card (P24).
const highReturnWeight = 0.01

// weight returns the number of gifts that explain a deal, averaged over the suits: the sets of the taker's cards that
// beat all of the giver's. Played cards count for both, by rank only. It adds highReturnWeight.
func (g *hiddenGift) weight(deal *Round) float64 {
	if g.size == 0 {
		return 1
	}
	giver := deal.handInNormalOrder(g.giver) + g.giverPlayed
	taker := deal.handInNormalOrder(g.taker) + g.takerPlayed
	rank := giver.highest()
	higher, tied := taker.above(rank).Len(), int(taker.Of(rank))
	weight := highReturnWeight
	for n := range g.size + 1 { // the gift has n cards of that rank
		sets := choose(tied, n) * choose(higher, g.size-n)
		suitOrders := choose(int(giver.Of(rank))+n, n) // in one of them, those n are above the giver's
		weight += sets / suitOrders
	}
	return weight
}

// choose returns the number of ways to choose k of n things.
func choose(n, k int) float64 {
	sequences, orders := 1, 1
	for i := range k {
		sequences *= n - i
		orders *= i + 1
	}
	return float64(sequences) / float64(orders)
}
