package sim

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// FromState returns the Round of a state in the playing phase.
func FromState(s president.State) Round {
	rules := s.Rules()
	r := publicRound(rules, s.Reversed(), s.Turn(), s.Passed(), s.Skipped(), s.Places())
	for seat := range r.Players {
		hand := s.Hand(cards.Seat(seat))
		r.setHand(seat, CountsOf(hand), hand.Len())
		r.Left += r.Hand[seat]
		if HasExchange(rules, s.Round()) {
			r.Roles[seat] = s.Role(cards.Seat(seat))
		}
	}
	r.House = houseOf(rules, s.Round() == 1 && r.Left == fullDeck)
	r.setTop(s.Top())
	return r
}

// FromView returns the Round of a seat's view in the playing phase.
func FromView(v president.View) Round {
	rules := v.Rules()
	r := publicRound(rules, v.Reversed(), v.Turn(), v.Passed(), v.Skipped(), v.Places())
	unplayed := fullDeck
	for seat := range r.Players {
		var hand cards.Set
		if cards.Seat(seat) == v.Seat() {
			hand = v.Hand()
		}
		r.setHand(seat, CountsOf(hand), v.Count(cards.Seat(seat)))
		unplayed -= CountsOf(v.Shown(cards.Seat(seat)))
		if HasExchange(rules, v.Round()) {
			r.Roles[seat] = v.Role(cards.Seat(seat))
		}
	}
	r.Left = r.inCurrentOrder(unplayed)
	r.House = houseOf(rules, v.Round() == 1 && r.Left == fullDeck)
	r.setTop(v.Top())
	return r
}

// beforeFirstPlay returns what all seats know of a round before its first play, except the leader and the roles.
func beforeFirstPlay(rules president.Rules, round int) Round {
	players := uint8(rules.Players)
	r := Round{
		Players: players, Active: allSeats(players), Left: fullDeck, Revolution: rules.Revolution, House: houseOf(rules, round == 1),
	}
	for seat := range players {
		r.Size[seat] = uint8(rules.HandSize(cards.Seat(seat)))
	}
	return r
}

// HasExchange reports whether a round starts with an exchange.
func HasExchange(rules president.Rules, round int) bool { // P22, H6
	return round > 1 && rules.Exchange != president.ExchangeNone
}

// publicRound returns a Round without cards.
func publicRound(
	rules president.Rules, reversed bool, turn cards.Seat, passed cards.Seats, skipped cards.Seat, places president.Places,
) Round {
	r := Round{
		Players: uint8(rules.Players), Passed: Seats(passed), Turn: uint8(turn), Revolution: rules.Revolution,
		Reversed: reversed,
	}
	if skipped != cards.Nobody {
		r.Skipped = only(uint8(skipped))
	}
	for seat := range r.Players {
		if place := places.Of(cards.Seat(seat)); place > 0 {
			r.Points[seat] = r.Players - uint8(place) + 1 // P20
		}
	}
	return r
}

// setHand sets a seat's hand, given in normal order.
func (r *Round) setHand(seat uint8, hand Counts, size int) {
	r.Hand[seat], r.Size[seat] = r.inCurrentOrder(hand), uint8(size)
	if size > 0 {
		r.Active = r.Active.with(seat)
	}
}

// setTop records the set to beat, if there is one.
func (r *Round) setTop(top cards.Set, owner cards.Seat) {
	if top != 0 {
		r.Top, r.Owner = r.MoveOf(top), uint8(owner)
	}
}

// inCurrentOrder converts counts from the normal order to the current one.
func (r *Round) inCurrentOrder(c Counts) Counts {
	if r.Reversed {
		return c.Flip()
	}
	return c
}

// handInNormalOrder returns a seat's hand in the order that applies to the exchange (P23).
func (r *Round) handInNormalOrder(seat uint8) Counts {
	return r.inCurrentOrder(r.Hand[seat]) // the conversion is its own inverse
}

// engineRank converts a rank in the current order to the engine's rank.
func (r *Round) engineRank(rank uint8) cards.Rank {
	if r.Reversed {
		rank = flipped(rank)
	}
	return cards.Rank(rank)
}

// Action converts a move to an engine action, using the lowest suits in hand.
func (r *Round) Action(m Move, seat cards.Seat, hand cards.Set) president.Action {
	if m.IsPass() {
		return president.Pass(seat)
	}
	return president.Play(seat, Lowest(hand.OfRank(r.engineRank(m.Rank)), int(m.N)))
}

// MoveOf returns the move that plays set, or a pass if set is empty.
func (r *Round) MoveOf(set cards.Set) Move {
	if set == 0 {
		return passMove()
	}
	m := Move{uint8(set.Lowest().Rank()), uint8(set.Len())}
	if r.Reversed {
		m.Rank = flipped(m.Rank)
	}
	return m
}

// Lowest returns the n lowest cards of a set, or all if it has fewer.
func Lowest(set cards.Set, n int) cards.Set {
	rest := set
	for range n {
		rest &= rest - 1 // removes the lowest card
	}
	return set &^ rest
}
