package president

import (
	"iter"

	"github.com/cardverse/rules/cards"
)

// Sample returns a determinization: a random valid State w for which w.View(v.Seat()) == v. Cards known to the viewer
// stay in place, and a seat that gave its best cards held none better (P22). The zero View yields the zero State.
// Sample does not allocate.
//
// With a uniform pick, all consistent states are equally likely in a round without an exchange, or while every exchange
// between other seats awaits its return. After such an exchange, all consistent hands are equally likely and, given the
// hands, so are all exchanges that could have produced them. Sample infers nothing from the players' decisions.
//
// With a nil pick, every call returns the same State, so a search sees only one guess at the hidden cards.
func (v View) Sample(pick func(n int) int) State {
	s := State{progress: v.progress, board: v.board, locations: v.open}
	unseen := v.Unseen()
	var need [MaxPlayers]int
	for seat := range cards.Seat(v.players) {
		known := v.Known(seat)
		s.locations.move(known, seat)
		need[seat] = v.Count(seat) - known.Len()
	}
	if v.previous.Len() == 0 || v.dealt > 0 {
		s.fill(unseen, need, pick)
		return s
	}
	if p, ok := v.pairOf(v.seat); ok {
		storeCards(&s.exchange.gifts, p, v.gift)
		storeCards(&s.exchange.returns, p, v.returned)
		if p.taker == v.seat && p.giver != cards.Nobody { // P22: the giver kept only lower cards; this hand is the most constrained
			below := unseen & bitsBelow(int(v.gift.Lowest()))
			unseen &^= s.moveRandom(below, p.giver, need[p.giver], pick)
			need[p.giver] = 0
		}
	}
	exchanges := v.pairs()
	for _, p := range exchanges {
		switch {
		case p.giver == cards.Nobody || p.giver == v.seat || p.taker == v.seat:
		case p.taker == cards.Nobody: // in a malformed view that is being decoded
		case v.owes.has(p.taker): // P22: sample the giver's dealt hand, then move its best cards
			dealt := s.moveRandom(unseen, p.giver, need[p.giver]+p.size, pick)
			unseen &^= dealt
			gift := best(dealt, p.size)
			storeCards(&s.exchange.gifts, p, gift)
			s.locations.move(gift, p.taker)
			need[p.giver] = 0
			need[p.taker] -= p.size
		}
	}
	s.fill(unseen, need, pick)
	for _, p := range exchanges {
		if p.giver != cards.Nobody && p.giver != v.seat && p.taker != v.seat && !v.owes.has(p.taker) {
			s.sampleExchange(p, pick)
		}
	}
	return s
}

// moveRandom moves n random cards of a set to a seat and returns them.
func (s *State) moveRandom(from cards.Set, to cards.Seat, n int, pick func(n int) int) cards.Set {
	var need [MaxPlayers]int
	need[to] = n
	return s.fill(from, need, pick)
}

// fill moves need[seat] random cards of a set to each seat, and returns all the cards moved.
func (s *State) fill(from cards.Set, need [MaxPlayers]int, pick func(n int) int) cards.Set {
	var buf [deckSize]cards.Card
	deck := buf[:0]
	for rest := from & cards.Deck; rest != 0; rest &= rest - 1 {
		deck = append(deck, rest.Lowest())
	}
	var moved cards.Set
	for seat := range cards.Seat(MaxPlayers) {
		var hand cards.Set
		for n := need[seat]; n > 0 && len(deck) > 0; n-- {
			last := len(deck) - 1
			i := cards.Pick(pick, len(deck))
			hand = hand.With(deck[i])
			deck[i] = deck[last]
			deck = deck[:last]
		}
		s.locations.move(hand, seat)
		moved |= hand
	}
	return moved
}

// sampleExchange chooses uniformly among the gifts and returns that are consistent with the cards that a pair holds or
// has played. At least one exists: the giver may have given its best cards and received them back.
func (s *State) sampleExchange(p pair, pick func(n int) int) {
	giverCards, takerCards := s.locations.dealtTo(p.giver), s.locations.dealtTo(p.taker)
	gifts := func(returned cards.Set) cards.Set { // the cards that the gift may contain
		kept := giverCards &^ returned
		return (takerCards | returned) &^ bitsBelow(int(kept.Highest())+1) // P22
	}
	ways := 0
	for returned := range combinations(giverCards, p.size) {
		ways += numCombinations(gifts(returned), p.size)
	}
	k := cards.Pick(pick, ways)
	for returned := range combinations(giverCards, p.size) {
		n := numCombinations(gifts(returned), p.size)
		if k >= n {
			k -= n
			continue
		}
		for gift := range combinations(gifts(returned), p.size) {
			if k == 0 {
				storeCards(&s.exchange.gifts, p, gift)
				storeCards(&s.exchange.returns, p, returned)
				return
			}
			k--
		}
	}
}

// numCombinations returns the number of subsets of the given size, which must be 1 or 2.
func numCombinations(set cards.Set, size int) int {
	n := set.Len()
	if size == 1 {
		return n
	}
	return n * (n - 1) / 2
}

// combinations yields the subsets of the given size, which must be 1 or 2, lowest cards first.
func combinations(set cards.Set, size int) iter.Seq[cards.Set] {
	return func(yield func(cards.Set) bool) {
		for first := set; first != 0; first &= first - 1 {
			one := first & -first
			if size == 1 {
				if !yield(one) {
					return
				}
				continue
			}
			for second := first & (first - 1); second != 0; second &= second - 1 {
				if !yield(one | second&-second) {
					return
				}
			}
		}
	}
}
