package presidenttest

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// probes lists illegal actions that are close to legal ones. Strict adds deals, and seats and cards that do not exist.
func probes(s president.State, strict bool) []president.Action {
	n := cards.Seat(s.Rules().Players)
	if s.Phase() == president.Dealing && s.Places().Len() == 0 && !strict {
		return nil // many engines deal all hands at once
	}
	list := make([]president.Action, 0, 32) // enough for most positions
	for seat := range n {
		hand := s.Hand(seat)
		list = append(list, president.Pass(seat))
		switch {
		case seat == s.Turn():
			list = appendNearPlays(list, &s, seat)
			list = appendMixedPlay(list, &s, seat)
			list = appendUnheldPlay(list, &s, seat)
			list = append(list, president.Return(seat, lowest(hand, 1)), president.Return(seat, lowest(hand, 2)))
		case s.Phase() == president.Returning:
			list = appendNearReturns(list, &s, seat)
		default:
			list = append(list, playOutOfTurn(&s, seat))
		}
	}
	if strict {
		list = append(list, president.Action{}, president.Pass(n), president.Pass(cards.Spectator))
		list = append(list, president.Play(s.Turn(), 0), president.Play(s.Turn(), notACard))
		list = append(list, nearDeals(&s)...)
	}
	return slices.DeleteFunc(list, func(a president.Action) bool {
		lacksCards := a.Kind() != president.KindPass && a.Cards() == 0
		return s.Check(a) == nil || (lacksCards && !strict)
	})
}

// notACard is a bit of a Set that stands for no card.
const notACard cards.Set = 1

// appendNearReturns appends actions during the exchange: a play, returns of each size, and returns of another seat's card.
func appendNearReturns(list []president.Action, s *president.State, seat cards.Seat) []president.Action {
	hand := s.Hand(seat)
	list = append(list, president.Play(seat, lowest(hand, 1)))
	for size := 1; size <= 3; size++ {
		list = append(list, president.Return(seat, lowest(hand, size)))
	}
	if s.Pending().Has(seat) {
		unheld := lowest(cards.Deck&^hand, 1)
		list = append(list, president.Return(seat, unheld), president.Return(seat, unheld|lowest(hand, 1)))
	}
	return list
}

// playOutOfTurn returns a play that would be legal on the seat's turn or, if there is none, its lowest card.
func playOutOfTurn(s *president.State, seat cards.Seat) president.Action {
	hand, size := s.Hand(seat), smallestPlay(s)
	set := lowest(hand, 1)
	for card := range (hand & s.Beats()).All() {
		if same := hand.OfRank(card.Rank()); same.Len() >= size {
			set = lowest(same, size)
		}
	}
	return president.Play(seat, set)
}

// smallestPlay returns the size of the set to beat, or 1 for a lead.
func smallestPlay(s *president.State) int {
	top, _ := s.Top()
	return max(top.Len(), 1)
}

// lowest returns the n lowest cards of a set, or all if it has fewer.
func lowest(set cards.Set, n int) cards.Set {
	for set.Len() > n {
		set = set.Without(set.Highest())
	}
	return set
}

// appendNearPlays appends plays for the seat whose turn it is. Of the sets of one size that are illegal for one reason, it
// keeps the lowest, the highest and those of trick-ending ranks, which are the ones that other rule sets allow.
func appendNearPlays(list []president.Action, s *president.State, seat cards.Seat) []president.Action {
	type class struct {
		reason error
		size   int
	}
	hand, enders := s.Hand(seat), s.Rules().Enders
	count := map[class]int{}
	highest := map[class]int{} // the index in list of the highest set so far
	for _, rank := range ranks {
		for size := 1; size <= hand.OfRank(rank).Len(); size++ {
			a := president.Play(seat, lowest(hand.OfRank(rank), size))
			switch c := (class{s.Check(a), size}); {
			case c.reason == nil: // it is legal
			case enders.Has(rank):
				list = append(list, a)
			case count[c] < 2:
				count[c]++
				highest[c] = len(list)
				list = append(list, a)
			default:
				list[highest[c]] = a
			}
		}
	}
	return list
}

// appendMixedPlay appends a set of two ranks, both of which would beat the last set.
func appendMixedPlay(list []president.Action, s *president.State, seat cards.Seat) []president.Action {
	playable := s.Hand(seat) & s.Beats()
	if playable == 0 {
		return list
	}
	first := playable.OfRank(playable.Lowest().Rank())
	set := lowest(first, max(smallestPlay(s)-1, 1)) | lowest(playable&^first, 1)
	return append(list, president.Play(seat, set))
}

// appendUnheldPlay appends a set of which the seat lacks one card.
func appendUnheldPlay(list []president.Action, s *president.State, seat cards.Seat) []president.Action {
	hand, size := s.Hand(seat), smallestPlay(s)
	for card := range (s.Beats() &^ hand).All() {
		if same := hand.OfRank(card.Rank()); same.Len() >= size-1 {
			return append(list, president.Play(seat, lowest(same, size-1).With(card)))
		}
	}
	return list
}

// nearDeals lists deals to the wrong seat or at the wrong time, of the wrong size, and with a card that is not available.
func nearDeals(s *president.State) (list []president.Action) {
	rules := s.Rules()
	next := president.Deal(0, lowest(cards.Deck, rules.HandSize(0)))
	if deals := s.Shuffled(nil); len(deals) > 0 {
		next = deals[0]
	}
	seat, hand := next.Seat(), next.Cards()
	other := seatAfter(seat, rules.Players)
	short := hand.Without(hand.Lowest())
	list = append(list, next, president.Deal(other, lowest(hand, rules.HandSize(other))), president.Deal(seat, short),
		president.Deal(seat, hand|notACard), president.Deal(seat, hand|lowest(cards.Deck&^hand, 1)))
	for dealt := range seat {
		list = append(list, president.Deal(seat, short|lowest(s.Hand(dealt), 1)))
	}
	return list
}

// wrappedSeats lists legal actions under seat numbers that equal the right one modulo the number of players.
func wrappedSeats(s president.State, deals bool) (list []president.Action) {
	var legal []president.Action
	for seat := range s.Pending().Without(cards.Chance).All() {
		all := s.AppendDistinct(nil, seat)
		legal = append(legal, all[0], all[len(all)-1])
	}
	if next := s.Shuffled(nil); deals && len(next) > 0 {
		legal = append(legal, next[0])
	}
	n := cards.Seat(s.Rules().Players)
	for _, a := range slices.Compact(legal) {
		list = append(list, withSeat(a, a.Seat()+n), withSeat(a, a.Seat()-n))
	}
	return list
}
