package presidenttest

import (
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Situation is a rare event in a match. [Situated] generates a match that contains it.
type Situation uint8

const (
	Revolution        Situation = 1 + iota // a set of four reverses the order (P13)
	CounterRevolution                      // a set of four beats a set of four: the order is normal again (P14)
	ReversedExchange                       // an exchange follows a round that ended in the reversed order (P6, P15, P23)
	OutOnSingle                            // a seat goes out on a single card (P17)
	OutOnPair                              // a seat goes out on a pair
	OutOnTriple                            // a seat goes out on three of a kind
	OutOnFour                              // a seat goes out on four of a kind
	TrickEndsOnPlay                        // a play ends the trick: nobody is left to follow (P10, H3), or its rank ends tricks (H4)
	// The trick's winner is out, so the next seat leads, and that seat does not directly follow the last to pass (P11).
	LeadAfterWinnerOut
	TiesAmongBest // suits decide which cards a giver has to give (P23)
	GiftsComeBack // the president returns exactly the cards that it received (P24)
	FourOfAKind   // a set of four is played; without revolution it reverses nothing (P7, P16)
	OutOnLead     // a seat goes out as it leads a trick (P17)
	OutOnAnswer   // a seat goes out by following another seat's set (P17)

	numSituations
)

var situationName = [numSituations]string{"none", "revolution", "counter-revolution", "reversed exchange",
	"out on a single", "out on a pair", "out on a triple", "out on a four", "trick ends on a play",
	"lead after the winner is out", "ties among the best", "gifts come back",
	"four of a kind", "out on a lead", "out on an answer"}

// String returns the name of the situation, as in "out on a four".
func (sit Situation) String() string {
	if sit >= numSituations {
		return situationName[0]
	}
	return situationName[sit]
}

// Situations lists all situations in the order of their declaration.
func Situations() []Situation {
	list := make([]Situation, 0, numSituations-1)
	for w := Situation(1); w < numSituations; w++ {
		list = append(list, w)
	}
	return list
}

// The errors of [Situated].
var (
	ErrSituation  = errors.New("presidenttest: unknown situation")
	ErrRevolution = errors.New("presidenttest: the situation requires Rules.Revolution")
	ErrOneRound   = errors.New("presidenttest: the situation requires an exchange; set Rules.Rounds to 2 or more")
	ErrHouse      = errors.New("presidenttest: could not produce the situation under these house rules")
)

// Situated generates a legal match in which the situation occurs at least once. It returns [ErrSituation] for an
// unknown situation, [ErrRevolution] or [ErrOneRound] if the rules exclude it, or the error from r.Validate. Otherwise
// it always succeeds under the official rules; with house rules (H1 to H6) it may return [ErrHouse].
//
// It picks a round and retries it with biased play (see [Match]) until the situation occurs, falling back to a
// constructed deal and forced play. The other rounds also use biased play. A call takes less than a millisecond.
//
// With a nil pick, every call returns the same match.
func Situated(r president.Rules, situation Situation, pick func(n int) int) (president.Record, error) {
	g, err := newGame(r, pick)
	exchange := situation == ReversedExchange || situation == TiesAmongBest || situation == GiftsComeBack
	switch {
	case err != nil:
	case situation == 0 || situation >= numSituations:
		err = ErrSituation
	case !r.Revolution && (situation == Revolution || situation == CounterRevolution || situation == ReversedExchange):
		err = ErrRevolution
	case exchange && r.Rounds < 2:
		err = ErrOneRound
	case exchange && r.Exchange != president.ExchangeTwo: // H6
		err = ErrHouse
	}
	if err != nil {
		return president.Record{Rules: r}, err
	}
	first, last := 1, r.Rounds
	switch situation {
	case ReversedExchange: // the exchange needs a following round
		last--
	case TiesAmongBest, GiftsComeBack:
		first++
	}
	round := first + cards.Pick(pick, last-first+1)
	for g.inProgress() {
		if g.state.Round()+1 == round {
			g.playSituation(situation)
		} else {
			g.playRound(g.biasedDeal(), g.pickStrategies(), nil)
		}
	}
	official := president.Rules{Players: r.Players, Rounds: r.Rounds, Revolution: r.Revolution, Leader: r.Leader}
	if situation != TiesAmongBest && situation != GiftsComeBack && r != official && !g.contains(situation) {
		return president.Record{Rules: r}, ErrHouse
	}
	return g.record(), nil
}

// contains reports whether the situation has occurred in the match. It does not detect those confined to the exchange.
func (g *game) contains(situation Situation) bool {
	state, _ := president.New(g.rules)
	for _, a := range g.actions {
		next, _ := state.Next(a)
		if situation.occurs(state, next, a) {
			return true
		}
		state = next
	}
	return false
}

// maxTries is the number of attempts at a round before falling back to a plan.
const maxTries = 8

// playSituation plays a round in which the situation occurs.
func (g *game) playSituation(situation Situation) {
	switch situation { // These two depend only on the deal and on one choice.
	case TiesAmongBest:
		g.playRound(g.dealTies(), g.pickStrategies(), nil)
		return
	case GiftsComeBack:
		h := g.pickStrategies()
		h[g.state.Places().At(1)] = []preference{preferReturningGift}
		g.playRound(g.biasedDeal(), h, nil)
		return
	}
	preferFollow := cards.Pick(g.pick, 2) == 1 // go out by following a set, not by leading
	detect := func(before, after president.State, a president.Action) bool {
		top, _ := before.Top()
		return situation.occurs(before, after, a) && (top != 0 || !preferFollow || !situation.isOutOnSet())
	}
	start := *g
	for range maxTries {
		deal, h := g.biasedDeal(), g.pickStrategies()
		switch {
		case situation <= ReversedExchange || situation == FourOfAKind:
			deal = g.dealSets(4)
		case situation.isOutOnSet():
			deal = g.dealSets(2)
			for seat := range h {
				h[seat] = wholeRankStrategies[cards.Pick(g.pick, len(wholeRankStrategies))]
			}
		}
		if g.playRound(deal, h, detect) {
			return
		}
		*g = start
	}
	p := newPlan(situation, g.firstLeader(), g.rules.Players, g.pick)
	g.playRound(g.dealOut(p.reserved, highestFirst(p.reserved.undealt())), p.strategies(), nil)
}

// wholeRankStrategies are strategies that tend to go out on a set.
var wholeRankStrategies = [...][]preference{
	{preferWholeRank},
	{preferWholeRank, preferPlay},
	{preferWholeRank, preferSingles},
	{preferWholeRank, preferSingles, preferPlay},
}

// isOutOnSet reports whether the situation is going out on a set of a particular size.
func (sit Situation) isOutOnSet() bool { return sit >= OutOnSingle && sit <= OutOnFour }

// occurs reports whether action a produces the situation.
func (sit Situation) occurs(before, after president.State, a president.Action) bool {
	seat, size := a.Seat(), a.Cards().Len()
	if a.Kind() != president.KindPlay && a.Kind() != president.KindPass {
		return false
	}
	top, owner := before.Top()
	switch sit {
	case Revolution, FourOfAKind:
		return size == 4
	case CounterRevolution:
		return size == 4 && top.Len() == 4 && before.Reversed()
	case ReversedExchange:
		return after.Phase() != president.Playing && before.Reversed() != (size == 4)
	case OutOnSingle, OutOnPair, OutOnTriple, OutOnFour:
		return before.Hand(seat) == a.Cards() && size == int(sit-OutOnSingle)+1
	case OutOnLead, OutOnAnswer:
		return before.Hand(seat) == a.Cards() && (top == 0) == (sit == OutOnLead)
	case TrickEndsOnPlay:
		set, _ := after.Top()
		return size > 0 && after.Phase() == president.Playing && set == 0
	case LeadAfterWinnerOut:
		set, _ := after.Top()
		return size == 0 && set == 0 && before.Hand(owner) == 0 && after.Turn() != nextWithCards(&after, after.Rules().Players, seat)
	}
	return false
}

// nextWithCards returns the next seat that holds cards.
func nextWithCards(s *president.State, players int, seat cards.Seat) cards.Seat {
	n := cards.Seat(players)
	for i := cards.Seat(1); i <= n; i++ {
		if next := (seat + i) % n; s.Hand(next) != 0 {
			return next
		}
	}
	return cards.Nobody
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
	players   int
	lead      cards.Seat
	next      cards.Seat // the seat after it
	last      cards.Seat // the seat before it
	reserved  hands
}

func newPlan(situation Situation, lead cards.Seat, players int, pick func(n int) int) *plan {
	n := cards.Seat(players)
	p := &plan{situation: situation, players: players, lead: lead, next: (lead + 1) % n, last: (lead + n - 1) % n}
	low := cards.Three + cards.Rank(cards.Pick(pick, 3)) // the next two ranks are also low
	pickOfRank := func(rank cards.Rank, size int) cards.Set {
		list := listOf(cards.Deck.OfRank(rank))
		cards.Shuffle(list, pick)
		return cards.SetOf(list[:size]...)
	}
	switch situation {
	case Revolution, ReversedExchange, FourOfAKind:
		p.reserved[lead] = pickOfRank(low, 4)
	case CounterRevolution:
		p.reserved[lead], p.reserved[p.next] = pickOfRank(low+1, 4), pickOfRank(low, 4)
	case OutOnSingle, OutOnPair, OutOnTriple, OutOnFour:
		p.reserved[lead] = pickOfRank(low, int(situation-OutOnSingle)+1)
	case TrickEndsOnPlay:
		p.reserved[lead] = pickOfRank(low, 1)
	case OutOnLead:
		p.reserved[lead] = pickOfRank(low, 1+cards.Pick(pick, 4))
	case LeadAfterWinnerOut, OutOnAnswer:
		p.reserved[lead], p.reserved[p.next] = pickOfRank(low, 1)|pickOfRank(low+2, 1), pickOfRank(low+1, 1)
	}
	return p
}

// strategies expresses the plan as each seat's preferences.
func (p *plan) strategies() (h strategies) {
	for seat := range h {
		h[seat] = []preference{p.keepsReserved, p.follows}
	}
	return h
}

// keepsReserved favors returning none of the reserved cards.
func (p *plan) keepsReserved(_ president.State, a president.Action) bool {
	return a.Kind() != president.KindReturn || a.Cards()&p.reserved[a.Seat()] == 0
}

// follows reports whether an action follows the plan.
func (p *plan) follows(s president.State, a president.Action) bool {
	seat, reserved := a.Seat(), p.reserved[a.Seat()]
	top, _ := s.Top()
	held := reserved & s.Hand(seat)
	switch p.situation {
	case Revolution, CounterRevolution, FourOfAKind: // play the set of four first, then anything
		return a.Cards() == reserved || held == 0
	case ReversedExchange: // play the set of four first, and no other set of four
		return a.Cards() == reserved || held == 0 && a.Cards().Len() != 4
	}
	twoReserved := p.situation == LeadAfterWinnerOut || p.situation == OutOnAnswer
	switch {
	case seat == p.lead && held == s.Hand(seat) && twoReserved: // the last cards, the lower one first
		return a.Cards() == cards.SetOf(held.Lowest())
	case seat == p.lead && held == s.Hand(seat): // the last cards
		return a.Cards() == held
	case seat == p.lead: // shed the other cards first, without a revolution
		return a.Kind() == president.KindPlay && a.Cards()&reserved == 0 && a.Cards().Len() < 4
	case p.situation == TrickEndsOnPlay && seat == p.last && s.Hand(p.lead) == 0:
		return a.Kind() == president.KindPlay
	case twoReserved && seat == p.next && top != 0 && top == p.reserved[p.lead]&^s.Hand(p.lead):
		return a.Cards() == reserved
	}
	return a.Kind() == president.KindPass // so that the leader leads again
}
