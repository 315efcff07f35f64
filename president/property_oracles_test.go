package president_test

import (
	"slices"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// This file contains the test oracles of property_test.go: it restates rules independently of the engine.

// layout contains the places where a card can be. A round starts with the whole deck undealt and then only moves cards,
// so a layout that follows the events has each card exactly once.
type layout struct {
	Undealt       cards.Set
	Hands, Played [president.MaxPlayers]cards.Set
}

// apply moves the cards that an event names.
func (l *layout) apply(t *rapid.T, event president.Event) {
	seat, set := event.Seat(), event.Cards()
	move := func(from, to *cards.Set) {
		expect(t, 0, set&^*from, "the cards of the event", event.Kind(), "that are elsewhere")
		*from &^= set
		*to |= set
	}
	switch event.Kind() {
	case president.Dealt:
		if seat == 0 {
			*l = layout{Undealt: cards.Deck}
		}
		move(&l.Undealt, &l.Hands[seat])
	case president.Gave, president.Returned:
		require.NotEqual(t, cards.Nobody, event.To(), "%v has no receiver", event)
		move(&l.Hands[seat], &l.Hands[event.To()])
	case president.Played:
		move(&l.Hands[seat], &l.Played[seat])
	case president.Began:
		require.Zero(t, l.Undealt, "play begins with undealt cards")
	}
}

// compare checks that a state has every card in the same place.
func (l *layout) compare(t *rapid.T, s president.State) {
	for seat := range cards.Seat(president.MaxPlayers) {
		expect(t, l.Hands[seat], s.Hand(seat), "the hand of seat", seat)
		expect(t, l.Played[seat], s.Shown(seat), "the played cards of seat", seat)
	}
}

// remainingDeals shuffles the cards that the seats before first have not been dealt, and cuts them into the other hands.
func remainingDeals(s president.State, first cards.Seat, pick func(int) int) (deals []president.Action) {
	undealt := cards.Deck
	for seat := range first {
		undealt &^= s.Hand(seat)
	}
	deck := slices.Collect(undealt.All())
	for i := len(deck) - 1; i > 0; i-- { // the algorithm that cards.Shuffle documents
		j := pick(i + 1)
		deck[i], deck[j] = deck[j], deck[i]
	}
	for seat := first; int(seat) < s.Rules().Players; seat++ {
		size := min(dealtSize(seat, s.Rules().Players), len(deck))
		deals = append(deals, president.Deal(seat, cards.SetOf(deck[:size]...)))
		deck = deck[size:]
	}
	return deals
}

// giftsAfter returns the gifts that follow a deal, given the places of the previous round.
func giftsAfter(rules president.Rules, previous president.Places, dealt []cards.Set) (gifts []president.Observation) {
	sizes := []int{2, 1} // for the first place and the second
	switch {
	case previous.Len() == 0, rules.Exchange == president.ExchangeNone:
		sizes = nil
	case rules.Exchange == president.ExchangeOne:
		sizes = []int{1}
	case rules.Players == 3:
		sizes = []int{2}
	}
	for i, size := range sizes {
		giver := previous.At(rules.Players - i)
		sorted := slices.Collect(dealt[giver].All())
		best := cards.SetOf(sorted[len(sorted)-size:]...)
		gifts = append(gifts, president.Observation{Kind: president.Gave, Seat: giver, To: previous.At(1 + i), Cards: best, Count: size})
	}
	return gifts
}

// trick is the part of a trick that determines the turn.
type trick struct {
	rank           cards.Rank // of the last set
	owner, skipped cards.Seat
	passed         cards.Seats
}

func (k *trick) clear() { *k = trick{owner: cards.Nobody, skipped: cards.Nobody} }

// play records a set that led to the state s.
func (k *trick) play(s president.State, seat cards.Seat, rank cards.Rank) {
	skips := s.Rules().Equal == president.EqualSkips && rank == k.rank // H3
	k.rank, k.owner, k.skipped = rank, seat, cards.Nobody
	if s.Rules().Reenter { // H2
		k.passed = 0
	}
	if skips {
		k.skipped = k.nextEligible(s, seat)
	}
}

// nextEligible returns the first seat after the given one that may follow, or cards.Nobody.
func (k *trick) nextEligible(s president.State, after cards.Seat) cards.Seat {
	if s.Rules().Enders.Has(k.rank) { // H4
		return cards.Nobody
	}
	return firstWithCards(s, after+1, k.passed.With(k.owner).With(k.skipped))
}

// firstWithCards returns the first seat from the given one on that has cards and is not excluded, or cards.Nobody.
func firstWithCards(s president.State, from cards.Seat, excluded cards.Seats) cards.Seat {
	players := cards.Seat(s.Rules().Players)
	for i := range players {
		if seat := (from + i) % players; s.Hand(seat) != 0 && !excluded.Has(seat) {
			return seat
		}
	}
	return cards.Nobody
}

// mayFollow reports whether set may be played on previous, under the rules and the order of s.
func mayFollow(s president.State, previous, set cards.Set) bool {
	rank, previousRank := set.Lowest().Rank(), previous.Lowest().Rank() // ranks are numbered in the normal order (P6)
	switch {
	case set.Len() != previous.Len(), set != set.OfRank(rank):
		return false
	case rank == previousRank:
		return s.Rules().Equal != president.EqualNever
	case s.Reversed():
		return rank < previousRank
	}
	return rank > previousRank
}

// followingCards returns the cards that may follow a single card.
func followingCards(s president.State, previous cards.Card) (set cards.Set) {
	for rank := cards.Three; rank <= cards.Two; rank++ {
		if mayFollow(s, cards.SetOf(previous), cards.SetOf(cards.CardOf(rank, cards.Clubs))) {
			set |= cards.Deck.OfRank(rank)
		}
	}
	return set
}

// isPenalized reports whether going out with a set in state s costs the worst place (H5).
func isPenalized(s president.State, set cards.Set) bool {
	rank, highest := set.Lowest().Rank(), cards.Two
	if s.Reversed() {
		highest = cards.Three
	}
	return s.Rules().Penalty && (rank == highest || s.Rules().Enders.Has(rank))
}

// standingsOf returns the position of each total in the ranking, where equal totals take the first of their positions.
func standingsOf(points []int) (standings []int) {
	ranking := slices.Sorted(slices.Values(points))
	slices.Reverse(ranking)
	for _, total := range points {
		standings = append(standings, slices.Index(ranking, total)+1)
	}
	return standings
}

// mayKnow returns the private facts of a viewer, given the events of this round's exchange.
func mayKnow(s president.State, viewer cards.Seat, exchanged []president.Event) privateFacts {
	facts := privateFacts{Hand: s.Hand(viewer), Partner: cards.Nobody, Unseen: cards.Deck}
	for _, event := range exchanged {
		switch viewer {
		case event.Seat():
			facts.Gave, facts.Partner = event.Cards(), event.To()
		case event.To():
			facts.Got, facts.Partner = event.Cards(), event.Seat()
		}
	}
	located := facts.Hand | facts.Gave
	if s.Round() == 1 && s.Phase() == president.Playing && s.Rules().Opener == president.OpenerThree {
		located = located.With(threeOfClubs)
	}
	for seat := range cards.Seat(president.MaxPlayers) {
		facts.Known[seat] = located & s.Hand(seat)
		facts.Unseen &^= located | s.Shown(seat)
	}
	return facts
}
