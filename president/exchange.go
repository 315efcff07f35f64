package president

import "github.com/cardverse/rules/cards"

// exchange records the cards exchanged in this round: first those of the last place and the president, then those of
// the vice-ass and the vice-president. It is kept until the next deal, because both partners know who holds these cards
// (P26, P27).
type exchange struct {
	gifts   [3]cards.Card // two from the last place, one from the vice-ass (P22)
	returns [3]cards.Card // the cards returned (P24)
}

// pair is two seats that exchange cards.
type pair struct {
	giver, taker cards.Seat // cards.Nobody if the pair does not exchange in this round
	first, size  int        // the pair's range in exchange.gifts and exchange.returns
}

// pairs returns the pairs that exchange cards in this round, based on the previous round's places. The first round has
// no pairs, and a match of three players has only the first. House rules can reduce the exchange to one card in the
// first pair, or remove it.
func (b *board) pairs() [2]pair { // P22, H6
	before := b.previous
	n := before.Len()
	list := [2]pair{{before.At(n), before.At(1), 0, 2}, {cards.Nobody, cards.Nobody, 2, 1}}
	switch {
	case b.house.has(houseExchangeOne):
		list[0].size = 1
	case b.house.has(houseExchangeNone):
		list[0].giver, list[0].taker = cards.Nobody, cards.Nobody
	case n >= 4:
		list[1].giver, list[1].taker = before.At(n-1), before.At(2)
	}
	return list
}

// pairOf returns the pair to which a seat belongs in this round. It reports false if there is none or the deal is
// incomplete.
func (b *board) pairOf(seat cards.Seat) (pair, bool) {
	isFirstRound := b.previous.Len() == 0 // it has no exchange, and returning early keeps View fast
	if isFirstRound || b.dealt != 0 || seat < 0 {
		return pair{}, false
	}
	for _, p := range b.pairs() {
		if p.giver == seat || p.taker == seat {
			return p, true
		}
	}
	return pair{}, false
}

// returnSize returns the number of cards that a seat must return, which equals the number that it received (P25).
func (b *board) returnSize(seat cards.Seat) int { // P24
	p, _ := b.pairOf(seat)
	return p.size
}

// partner returns the seat's exchange partner, or cards.Nobody.
func (b *board) partner(seat cards.Seat) cards.Seat {
	switch p, ok := b.pairOf(seat); {
	case !ok:
		return cards.Nobody
	case p.giver == seat:
		return p.taker
	default:
		return p.giver
	}
}

// best returns the n highest cards of a hand.
func best(hand cards.Set, n int) cards.Set { // P23
	var set cards.Set
	for range n {
		set = set.With((hand &^ set).Highest())
	}
	return set
}

// gift returns the cards that the giver of a pair gave.
func (x *exchange) gift(p pair) cards.Set { return cards.SetOf(x.gifts[p.first : p.first+p.size]...) }

// returned returns the cards that the taker of a pair returned. The set is empty while the return is pending.
func (x *exchange) returned(p pair) cards.Set {
	return cards.SetOf(x.returns[p.first : p.first+p.size]...)
}

// storeCards stores a set in the pair's range of list, in ascending order.
func storeCards(list *[3]cards.Card, p pair, set cards.Set) {
	for i := range p.size {
		list[p.first+i] = set.Lowest()
		set = set.Without(set.Lowest())
	}
}
