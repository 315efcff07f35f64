package presidenttest

// This file plays the candidate rounds of Case.

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// playSteered deals and plays a round, and adds its effects to seen. Most rare effects come with a seat's last set, so
// each seat is dealt one to keep until the end.
func (g *game) playSteered(seen *pairs) {
	apply := func(a president.Action) {
		before := g.state
		g.apply(a)
		if !g.broken {
			seen.add(effectsOf(&g.rules, &before, a, &g.state))
		}
	}
	steer := g.pickSteering()
	for _, a := range g.dealAround(steer.last) {
		apply(a)
	}
	for legal := make([]president.Action, 0, 64); g.inProgress() && g.state.Phase() != president.Dealing; {
		seat := pickSeat(g.state.Pending(), g.pick)
		if g.pick(8) == 0 { // any suits
			legal = g.state.AppendLegal(legal[:0], seat)
		} else {
			legal = g.state.AppendDistinct(legal[:0], seat)
		}
		apply(steer.choose(&g.state, legal, g.pick))
	}
}

// steering is the plan for one round.
type steering struct {
	last       hands // the set that each seat keeps for its last play
	chain      bool  // the seats wait to go out one after another, on equal single cards
	passWeight int
}

func (g *game) pickSteering() (p steering) {
	p.passWeight = oneOf(g.pick, 1, 2, 4, 8, 16)
	p.chain = g.pick(4) < chainsInFourRounds(g.rules.Equal)
	p.last = g.lastSets(p.chain)
	return p
}

// chainsInFourRounds returns how many of four rounds, on average, are steered toward a chain.
func chainsInFourRounds(equal president.Equal) int {
	switch equal {
	case president.EqualAnswers:
		return 1
	case president.EqualSkips:
		return 2
	}
	return 0
}

// choose picks one of a seat's legal actions, by weight. If all weights are 0, it takes the last.
func (p *steering) choose(s *president.State, legal []president.Action, pick func(n int) int) (chosen president.Action) {
	if len(legal) == 0 {
		return chosen
	}
	d := decisionOf(s, legal[0].Seat())
	total := 0
	for _, a := range legal {
		weight := p.weight(&d, a.Cards())
		hasRival := total > 0
		total += weight
		if !hasRival || (weight > 0 && pick(total) < weight) { // reservoir sampling
			chosen = a
		}
	}
	return chosen
}

// decision contains the facts on which the weights of a seat's actions depend.
type decision struct {
	seat      cards.Seat
	hand, top cards.Set
	gift      cards.Set // the cards received, while the seat must return some
	isOpening bool      // H1
	hasSkip   bool      // H3
}

func decisionOf(s *president.State, seat cards.Seat) decision {
	d := decision{seat: seat, hand: s.Hand(seat), isOpening: mustOpenWithThree(s), hasSkip: s.Skipped() != cards.Nobody}
	d.top, _ = s.Top()
	if s.Phase() == president.Returning {
		d.gift = s.View(seat).Got()
	}
	return d
}

// weight returns the weight of playing or returning a set, or of passing if that is empty.
func (p *steering) weight(d *decision, set cards.Set) int {
	if set == 0 {
		return p.passWeight
	}
	rank := set.Lowest().Rank()
	emptiesHand := set == d.hand
	usesKeptCards := set&p.last[d.seat] != 0
	equalsTop := d.top.OfRank(rank) != 0
	usesGift := set&d.gift != 0
	switch {
	case d.isOpening && set.Len() == 4:
		return 64
	case usesKeptCards && !emptiesHand:
		return 0
	case equalsTop, emptiesHand && d.hasSkip:
		return 64
	case emptiesHand && p.chain:
		return 1
	case emptiesHand, usesGift:
		return 32
	case set == d.hand.OfRank(rank):
		return 8
	}
	return 4
}

// lastSets picks the set that each seat keeps for its last play. It prefers the ranks that the rules treat specially, and
// the size and rank of the previous seat's set, so that one last set can follow another.
func (g *game) lastSets(chain bool) (h hands) {
	var rank cards.Rank // none for the first seat
	size := 1
	seat := cards.Seat(g.pick(g.rules.Players))
	for i := range g.rules.Players {
		continuesChain := chain && i > 0 && h.undealt().OfRank(rank) != 0
		rank = g.pickLastRank(rank, continuesChain)
		if !chain && (i == 0 || g.pick(2) == 0) {
			size = oneOf(g.pick, 1, 1, 2, 2, 3, 4, 4, 4)
		}
		h[seat] = g.pickCards(h.undealt().OfRank(rank), size)
		seat = seatAfter(seat, g.rules.Players)
	}
	return h
}

// pickLastRank picks the rank of a seat's last set, given that of the previous seat, or 0 if there is none.
func (g *game) pickLastRank(previous cards.Rank, continuesChain bool) cards.Rank {
	switch quarter := g.pick(4); {
	case continuesChain && quarter > 0:
		return previous
	case quarter < 2:
		special := slices.AppendSeq([]cards.Rank{cards.Three, cards.Two, cards.Three}, g.rules.Enders.All())
		return oneOf(g.pick, special...)
	case quarter == 2 || previous == 0:
		return oneOf(g.pick, ranks...)
	}
	return previous
}

// pickCards picks n cards of a set, or all if it has fewer.
func (g *game) pickCards(set cards.Set, n int) cards.Set {
	for set.Len() > n {
		rest := set
		for range g.pick(set.Len()) {
			rest = rest.Without(rest.Lowest())
		}
		set = set.Without(rest.Lowest())
	}
	return set
}

// dealAround completes the partial hands h, and deals a random share of the remaining cards as sets of one rank.
func (g *game) dealAround(h hands) []president.Action {
	share := g.pick(4)
	for _, rank := range ranks {
		seat := cards.Seat(g.pick(g.rules.Players))
		set := g.pickCards(h.undealt().OfRank(rank), 2+g.pick(3))
		fits := h[seat].OfRank(rank) == 0 && (h[seat]|set).Len() <= g.rules.HandSize(seat)
		if g.pick(4) < share && fits {
			h[seat] |= set
		}
	}
	return g.dealRest(h)
}
