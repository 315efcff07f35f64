package president

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Advance returns the view that results from the viewer's next observations. It equals the server's State.View for the
// same seat, so a client needs only one full view and then the much smaller observations.
//
// Pass all observations of one or more actions, as Host.Observations returns them. If they cannot follow v, Advance
// returns v and [game.ErrObservation]. Observations carry no index, so a gap can go unnoticed; [Client] detects it.
func (v View) Advance(observations ...Observation) (View, error) {
	next, err := v, error(nil)
	for next, err = range game.Views(v, observations, View.simulate) {
		if err != nil {
			return v, err
		}
	}
	return next, nil
}

// simulate applies the first observed action to a state that is consistent with v and the observations, so the rules
// are not implemented a second time. It returns no events if there is no such state.
func (v View) simulate(observations []Observation) (View, []Event) {
	o := observations[0]
	var next State
	var events []Event
	switch {
	case o.Kind == Ended:
		next, events = v.Sample(nil).Finish()
	case !v.isPlayer(o.Seat):
	case o.Kind == Dealt:
		next, events = v.simulateDeal(o, observations[1:])
	case o.Kind == Passed:
		next, events, _ = v.Sample(nil).Apply(Pass(o.Seat))
	case o.Kind == Played || o.Kind == Returned:
		var holds [MaxPlayers]cards.Set
		holds[o.Seat] = o.Cards
		s, a := v.determinize(holds, v.Partner()), Play(o.Seat, o.Cards)
		if o.Kind == Returned {
			a.kind = KindReturn
			if o.Cards == 0 { // P26: hidden from the viewer
				a.cards = lowest(s.Hand(o.Seat), o.Count)
			}
		}
		next, events, _ = s.Apply(a)
	}
	// A legal action can still contradict what the viewer knows, such as a play above the seat's gift (P22).
	after := next.View(v.seat)
	if len(events) == 0 || after.Sample(nil).Validate() != nil {
		return v, nil
	}
	return after, events
}

// simulateDeal applies an observed deal. The last deal of a round reveals cards in the observations that follow it.
func (v View) simulateDeal(deal Observation, following []Observation) (State, []Event) {
	size := v.Rules().HandSize(deal.Seat)
	s, hand := State{progress: v.progress, board: v.board}, deal.Cards
	if v.dealt > 0 {
		var holds [MaxPlayers]cards.Set
		holds[deal.Seat] = deal.Cards
		giver := cards.Nobody
		for _, o := range following {
			if o.Kind != Gave && o.Kind != Began || !v.isPlayer(o.Seat) {
				break
			}
			if o.Kind == Gave && o.To == v.seat { // P22
				holds[o.Seat], giver = o.Cards, o.Seat
			} else if o.Kind == Began && v.round == 1 && v.house.has(houseOpener) { // H1
				holds[o.Seat] |= threeOfClubs
			}
		}
		// Distribute the new hand along with the others, then take it back to deal it.
		v.counts[deal.Seat] = uint8(size)
		s = v.determinize(holds, giver)
		hand = s.locations.hand(deal.Seat)
		s.locations.move(hand, -1)
	} else if hand == 0 {
		hand = lowest(cards.Deck, size)
	}
	next, events, _ := s.Apply(Deal(deal.Seat, hand))
	return next, events
}

// determinize returns a state with view v in which each seat holds the given cards, or the zero State if they do not
// fit. The weakest seat gets the lowest of the remaining cards, so that it has none above its gift (P22).
func (v View) determinize(holds [MaxPlayers]cards.Set, weakest cards.Seat) State {
	s, free := State{progress: v.progress, board: v.board, locations: v.open}, v.Unseen()
	if p, ok := v.pairOf(v.seat); ok {
		storeCards(&s.exchange.gifts, p, v.gift)
		storeCards(&s.exchange.returns, p, v.returned)
	}
	for seat := range cards.Seat(v.players) {
		known := v.Known(seat)
		holds[seat] |= known
		if holds[seat]&^known&^free != 0 || holds[seat].Len() > v.Count(seat) {
			return State{}
		}
		free &^= holds[seat]
	}
	for i := range cards.Seat(v.players) {
		seat := (max(weakest, 0) + i) % cards.Seat(v.players)
		rest := lowest(free, v.Count(seat)-holds[seat].Len())
		s.locations.move(holds[seat]|rest, seat)
		free &^= rest
	}
	return s
}

// lowest returns the n lowest cards of a set, or all if it has fewer.
func lowest(set cards.Set, n int) cards.Set {
	rest := set
	for ; n > 0 && rest != 0; n-- {
		rest &= rest - 1
	}
	return set &^ rest
}
