package core7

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
	if !isPlayer(o.Seat) {
		return v, nil
	}
	// Hidden cards can have any color (C3), so give each hidden hand only the color that it is about to show.
	shows := [NumSeats]Color{Gray, Gray}
	if len(observations) > 1 && observations[1].Kind == Revealed {
		shows = observations[1].Round.Played
	}
	if o.Color != 0 {
		shows[o.Seat] = o.Color
	}
	s := State{board: v.board}
	for seat := range cards.Seat(NumSeats) {
		if shows[seat].one() == 0 {
			return v, nil
		}
		hand, lock := repeat(shows[seat], v.Count(seat)), Color(0)
		if seat == v.seat {
			hand, lock = v.hand, v.lock
		} else if v.Locked(seat) {
			lock = shows[seat]
		}
		s.holding = s.holding.withHand(seat, hand).withLock(seat, lock)
	}
	var a Action
	switch {
	case o.Kind == Chosen && o.Seat == v.seat:
		a = Choose(o.Seat, o.Hand)
	case o.Kind == Chosen:
		a = Choose(o.Seat, repeat(Gray, HandSize))
	case o.Kind == Locked:
		a = Lock(o.Seat, shows[o.Seat])
	case o.Kind == Discarded:
		a = Discard(o.Seat, o.Color)
	}
	next, events, _ := s.Apply(a)
	return next.View(v.seat), events
}

// repeat returns a hand of n cards of one color.
func repeat(c Color, n int) Hand { return Hand{c.one() * uint16(n)} }
