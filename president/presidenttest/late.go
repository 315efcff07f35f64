package presidenttest

import (
	"errors"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The errors of [Late] and [Position.State] match one of these, a Reason from Rules.Validate, or a
// *president.ParseError. Use errors.Is and errors.As; the text names the field that is wrong.
var (
	ErrSeats    = errors.New("presidenttest: need one valid hand per player, and only seats that are in the match")
	ErrReversed = errors.New("presidenttest: this rank order needs Rules.Revolution and a set of four that one seat could have played")
)

// Late builds an endgame in the first round from each seat's remaining hand. The seat lead is about to lead a trick in
// the normal order. Seats with empty hands went out in seat order, and all other cards have been played. Use [Position]
// for more control.
func Late(r president.Rules, hands []cards.Set, lead cards.Seat) (president.State, error) {
	return Position{Rules: r, Hands: hands, Turn: lead}.State()
}

// Position describes a moment of play. Only Rules, Hands and Turn are required: by default a trick is to be led, in the
// normal order, in the first round.
type Position struct {
	Rules    president.Rules
	Hands    []cards.Set  // by seat; seats without cards are out
	Turn     cards.Seat   // the seat to act
	Top      cards.Set    // the set to beat; empty if a trick is to be led
	Owner    cards.Seat   // the seat that played Top
	Passed   []cards.Seat // the seats that have passed in this trick
	Reversed bool         // whether the order is reversed
	Out      []cards.Seat // the seats without cards, first to last; if nil, in seat order with Owner last
	Before   []cards.Seat // in later rounds, all seats by their places in the previous round, first to last
	Round    int          // the number of the round; 0 means 1, or 2 if Before is set
	Points   []int        // by seat; if nil, every earlier round is scored with the places in Before

	Skipped   []cards.Seat // the seat that Top has skipped, if any (H3)
	Penalized []cards.Seat // the seats without cards that took the worst places, the last place first; not in Out (H5)
}

// State returns the position, or an error if it is invalid. As with [president.State.Validate], some unreachable
// positions are accepted.
//
// Cards in no hand count as played, and are assigned so that each seat's total matches its deal (P3, P25). If the current rank
// order needs another set of four besides Top (P13, P14), it is the lowest rank of which no hand has a card, played by
// the lowest seat with room for it. The rest is given out in ascending order, from seat 0 on. In later rounds, every
// giver got its own cards back in the exchange (P23, P24).
func (p Position) State() (president.State, error) {
	m, err := p.model()
	if err != nil {
		return president.State{}, err
	}
	s, err := president.ParseState(m.Notation())
	if err != nil {
		return s, p.explain(err)
	}
	return s, nil
}

// Model returns the reference model in the same position, for differential testing.
func (p Position) Model() (*Model, error) {
	if _, err := p.State(); err != nil {
		return nil, err
	}
	return p.model()
}

// model builds a model in the position, even an unreachable one.
func (p Position) model() (*Model, error) {
	m, err := NewModel(p.Rules)
	if err != nil {
		return nil, err
	}
	if problem := p.outOfRange(); problem != "" {
		return nil, &positionError{problem, ErrSeats}
	}
	p.setEarlierRounds(m)
	m.toDeal = nil
	m.turn = p.Turn
	for seat, hand := range p.Hands {
		m.hands[seat] = listOf(hand)
	}
	m.out = slices.Clone(p.out())
	m.penalized = slices.Clone(p.Penalized)
	m.skip = slices.Clone(p.Skipped)
	if err := p.assignPlayed(m); err != nil {
		return nil, err
	}
	p.setTrick(m)
	p.setExchanges(m)
	return m, nil
}

// setEarlierRounds sets the number of the round, and the places and points of those before it.
func (p Position) setEarlierRounds(m *Model) {
	m.round = max(p.Round, 1)
	if p.Round == 0 && len(p.Before) > 0 {
		m.round = 2
	}
	for range m.round - 1 {
		m.ended = append(m.ended, slices.Clone(p.Before))
	}
	if p.Points != nil {
		m.extraPoints = make([]int, p.Rules.Players)
		for seat, points := range p.Points {
			m.extraPoints[seat] = points - m.points(cards.Seat(seat))
		}
	}
}

// setExchanges records the exchanges that the rules require (P22). The played cards must have been assigned.
func (p Position) setExchanges(m *Model) {
	switch n := len(p.Before); {
	case n == 0 || p.Rules.Exchange == president.ExchangeNone: // H6
	case p.Rules.Exchange == president.ExchangeOne: // H6
		p.exchange(m, p.Before[n-1], p.Before[0], 1)
	default:
		p.exchange(m, p.Before[n-1], p.Before[0], 2)
		if n >= 4 {
			p.exchange(m, p.Before[n-2], p.Before[1], 1)
		}
	}
}

// out lists the seats that took the best places, in that order.
func (p Position) out() []cards.Seat {
	if p.Out != nil {
		return p.Out
	}
	var list, owner []cards.Seat
	for i, hand := range p.Hands {
		switch seat := cards.Seat(i); {
		case hand != 0 || slices.Contains(p.Penalized, seat):
		case p.Top != 0 && seat == p.Owner:
			owner = append(owner, seat)
		default:
			list = append(list, seat)
		}
	}
	return append(list, owner...)
}

// needsEarlierFour reports whether Top alone does not explain the rank order (P13, P14).
func (p Position) needsEarlierFour() bool {
	topReverses := p.Rules.Revolution && p.Top.Len() == 4
	return p.Reversed != topReverses
}

// assignPlayed assigns the played cards to seats, and logs a set of four if the rank order needs one.
func (p Position) assignPlayed(m *Model) error {
	rest := cards.Deck &^ p.Top
	for _, hand := range p.Hands {
		rest &^= hand
	}
	shown := make([]cards.Set, len(p.Hands))
	if p.Top != 0 {
		shown[p.Owner] = p.Top
	}
	room := func(seat cards.Seat) int { return m.handSize(seat) - (p.Hands[seat] | shown[seat]).Len() }
	if p.needsEarlierFour() {
		four := lowestFour(rest)
		seat := slices.IndexFunc(m.seats(), func(seat cards.Seat) bool { return room(seat) >= 4 })
		if !p.Rules.Revolution || four == 0 || seat < 0 {
			return ErrReversed
		}
		shown[seat] |= four
		rest &^= four
		m.log = append(m.log, modelMove{cards.Seat(seat), listOf(four)})
	}
	for _, seat := range m.seats() {
		for room(seat) > 0 && rest != 0 {
			shown[seat] = shown[seat].With(rest.Lowest())
			rest = rest.Without(rest.Lowest())
		}
		m.shown[seat] = listOf(shown[seat])
	}
	return nil
}

// lowestFour returns the lowest four of a kind in a set, or no cards.
func lowestFour(set cards.Set) cards.Set {
	for _, rank := range ranks {
		if same := set.OfRank(rank); same.Len() == 4 {
			return same
		}
	}
	return 0
}

// setTrick adds the current trick to the log.
func (p Position) setTrick(m *Model) {
	m.trick = len(m.log)
	if p.Top != 0 {
		m.log = append(m.log, modelMove{p.Owner, listOf(p.Top)})
	}
	for _, seat := range p.Passed {
		m.log = append(m.log, modelMove{seat, nil})
	}
}

// exchange records an exchange in which the giver got back the cards it gave: the best of its dealt hand (P23).
func (p Position) exchange(m *Model, from, to cards.Seat, n int) {
	hand := slices.Sorted(slices.Values(slices.Concat(m.hands[from], m.shown[from])))
	gift := hand[max(len(hand)-n, 0):]
	m.swaps = append(m.swaps, modelSwap{from, to, gift, gift})
}
