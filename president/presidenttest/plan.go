package presidenttest

// This file contains the fallback of Situated: a constructed deal and forced play.

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// playPlan plays a round that forces the situation.
func (g *game) playPlan(situation Situation) {
	p := newPlan(situation, g.firstLeader(), g.rules.Players, g.pick)
	deal := g.dealOut(p.reserved, highestFirst(p.reserved.undealt()))
	g.playRound(deal, p.strategies(), nil)
}

// firstLeader returns the seat that will lead the round about to be dealt (P4, P5).
func (g *game) firstLeader() cards.Seat {
	places := g.state.Places()
	switch {
	case places.Len() == 0 || g.rules.Leader == president.LeaderSeat0:
		return 0
	case g.rules.Leader == president.LeaderPresident:
		return places.At(1)
	}
	return places.At(places.Len())
}

// highestFirst lists the cards of a set, the best one first.
func highestFirst(set cards.Set) []cards.Card {
	var list []cards.Card
	for set != 0 {
		list = append(list, set.Highest())
		set = set.Without(set.Highest())
	}
	return list
}

// plan forces a situation: the leader and the next seat are dealt the necessary cards and hold them until they are
// needed. Those cards are low, and the rest of the deck is dealt highest first, so the exchange never takes them (P22).
type plan struct {
	situation Situation
	lead      cards.Seat
	next      cards.Seat // the seat after it
	last      cards.Seat // the seat before it
	reserved  hands
}

func newPlan(situation Situation, lead cards.Seat, players int, pick func(n int) int) *plan {
	p := &plan{situation: situation, lead: lead, next: seatAfter(lead, players), last: seatBefore(lead, players)}
	low := cards.Three + cards.Rank(cards.Pick(pick, 3)) // the next two ranks are also low
	pickOfRank := func(rank cards.Rank, size int) cards.Set {
		return cards.SetOf(shuffled(cards.Deck.OfRank(rank), pick)[:size]...)
	}
	switch situation {
	case Revolution, ReversedExchange, FourOfAKind:
		p.reserved[lead] = pickOfRank(low, 4)
	case CounterRevolution:
		p.reserved[lead] = pickOfRank(low+1, 4)
		p.reserved[p.next] = pickOfRank(low, 4)
	case OutOnSingle, OutOnPair, OutOnTriple, OutOnFour:
		p.reserved[lead] = pickOfRank(low, situation.lastSetSize())
	case TrickEndsOnPlay:
		p.reserved[lead] = pickOfRank(low, 1)
	case OutOnLead:
		p.reserved[lead] = pickOfRank(low, 1+cards.Pick(pick, 4))
	case LeadAfterWinnerOut, OutOnAnswer:
		p.reserved[lead] = pickOfRank(low, 1) | pickOfRank(low+2, 1)
		p.reserved[p.next] = pickOfRank(low+1, 1)
	}
	return p
}

// strategies expresses the plan as each seat's preferences.
func (p *plan) strategies() (bySeat strategies) {
	for seat := range bySeat {
		bySeat[seat] = []preference{p.keepsReserved, p.allows}
	}
	return bySeat
}

// keepsReserved favors returning none of the reserved cards.
func (p *plan) keepsReserved(_ president.State, a president.Action) bool {
	return a.Kind() != president.KindReturn || a.Cards()&p.reserved[a.Seat()] == 0
}

// allows reports whether an action is part of the plan.
func (p *plan) allows(s president.State, a president.Action) bool {
	switch {
	case p.situation.startsWithFour():
		return p.playsFourFirst(&s, a)
	case a.Seat() == p.lead:
		return p.playsReservedLast(&s, a)
	}
	return p.supportsLeader(&s, a)
}

// playsFourFirst makes a seat play its reserved four before anything else.
func (p *plan) playsFourFirst(s *president.State, a president.Action) bool {
	reserved := p.reserved[a.Seat()]
	if a.Cards() == reserved {
		return true
	}
	holdsReserved := s.Hand(a.Seat())&reserved != 0
	undoesRevolution := p.situation == ReversedExchange && a.Cards().Len() == 4
	return !holdsReserved && !undoesRevolution
}

// playsReservedLast makes the leader shed its other cards, without a revolution, and go out on the reserved ones.
func (p *plan) playsReservedLast(s *president.State, a president.Action) bool {
	hand, reserved := s.Hand(p.lead), p.reserved[p.lead]
	switch hasOtherCards := hand&^reserved != 0; {
	case hasOtherCards:
		return a.Kind() == president.KindPlay && a.Cards()&reserved == 0 && a.Cards().Len() < 4
	case p.goesOutByFollowing():
		return a.Cards() == cards.SetOf(hand.Lowest())
	}
	return a.Cards() == hand
}

// goesOutByFollowing reports whether the leader ends with two singles, between which the next seat plays its reserved card.
func (p *plan) goesOutByFollowing() bool {
	return p.situation == LeadAfterWinnerOut || p.situation == OutOnAnswer
}

// supportsLeader makes the other seats pass, so that the leader leads again, except for a play that the situation needs.
func (p *plan) supportsLeader(s *president.State, a president.Action) bool {
	top, _ := s.Top()
	leaderIsOut := s.Hand(p.lead) == 0
	topIsReserved := top != 0 && top == p.reserved[p.lead]&^s.Hand(p.lead)
	switch {
	case p.situation == TrickEndsOnPlay && a.Seat() == p.last && leaderIsOut:
		return a.Kind() == president.KindPlay
	case p.goesOutByFollowing() && a.Seat() == p.next && topIsReserved:
		return a.Cards() == p.reserved[p.next]
	}
	return a.Kind() == president.KindPass
}
