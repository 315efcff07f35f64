package president

import (
	"iter"

	"github.com/cardverse/rules/cards"
)

// View is what one seat may know of a match (P26, P27): the rules, the round, the current rank order, hand sizes, every
// card played and by whom, passes, places, roles, points, whose turn it is, and the seat's own hand and its part of the
// exchange. It holds nothing else, so clients and bots can have it. It is a comparable value. [State.View] makes one,
// and a client reads the same one from JSON; the zero View belongs to no match.
//
// Do not embed it in a struct that is marshaled as JSON: the other fields would be dropped. See [View.MarshalJSON].
type View struct {
	progress
	board
	open     locations // only the cards that were played
	hand     cards.Set
	gift     cards.Set // the giver's cards in the exchange, if the viewer is the giver or the taker
	returned cards.Set // the cards that the taker returned
	seat     cards.Seat
	counts   [MaxPlayers]uint8
}

// View returns what a seat may know. An unknown seat is a spectator. It does not allocate.
//
// This is the only place where states are redacted: any field that it does not copy stays hidden.
func (s State) View(seat cards.Seat) View { // P26, P27
	v := View{
		progress: progress{trick: s.trick, trickSeats: s.trickSeats, turnState: s.turnState},
		board: board{
			points: s.points, places: s.places, previous: s.previous, rounds: s.rounds, round: s.round,
			players: s.players, leader: s.leader, revolution: s.revolution, dealt: s.dealt, house: s.house,
		},
		open: s.locations.open(),
		seat: cards.Spectator,
	}
	for other := range cards.Seat(s.players) {
		v.counts[other] = uint8(s.locations.hand(other).Len())
	}
	if s.isPlayer(seat) {
		v.seat, v.hand = seat, s.locations.hand(seat)
		if p, ok := s.pairOf(seat); ok {
			v.gift, v.returned = s.exchange.gift(p), s.exchange.returned(p)
		}
	}
	return v
}

// Seat returns the seat whose view it is, or cards.Spectator.
func (v View) Seat() cards.Seat { return v.seat }

// Hand returns the viewer's own cards. It is empty for a spectator.
func (v View) Hand() cards.Set { return v.hand }

// Count returns the number of cards in a seat's hand. It is 0 for an unknown seat.
func (v View) Count(seat cards.Seat) int {
	if !v.isPlayer(seat) {
		return 0
	}
	return int(v.counts[seat])
}

// Shown returns the cards that a seat has played in this round or, between rounds, in the round just ended.
func (v View) Shown(seat cards.Seat) cards.Set {
	if !v.isPlayer(seat) {
		return 0
	}
	return v.open.shown(seat)
}

// Unseen returns the cards that the viewer cannot locate: those not in its hand, not played and not [View.Known]. They
// are in other hands or not yet dealt.
func (v View) Unseen() cards.Set {
	unseen := cards.Deck &^ v.hand &^ v.open.played
	for seat := range cards.Seat(v.players) {
		unseen &^= v.Known(seat)
	}
	return unseen
}

// Known returns the cards that the viewer knows to be in a seat's hand: all of its own, those that it gave its partner
// in the exchange and that have neither come back nor been played (P27), and the 3 of clubs of the seat that must open
// with it (H1).
func (v View) Known(seat cards.Seat) cards.Set {
	switch {
	case seat == v.seat:
		return v.hand
	case seat == v.turn && v.mustOpenWithThree(v.phase, v.open.played):
		return threeOfClubs
	}
	if p, ok := v.pairOf(v.seat); ok {
		switch seat {
		case p.taker:
			return v.gift &^ v.returned &^ v.open.played
		case p.giver:
			return v.returned &^ v.open.played
		}
	}
	return 0
}

// Gave returns the cards that the viewer gave away in this round's exchange (P26).
func (v View) Gave() cards.Set {
	if p, ok := v.pairOf(v.seat); ok && p.taker == v.seat {
		return v.returned
	}
	return v.gift
}

// Got returns the cards that the viewer received in this round's exchange (P26).
func (v View) Got() cards.Set {
	if p, ok := v.pairOf(v.seat); ok && p.taker == v.seat {
		return v.gift
	}
	return v.returned
}

// Partner returns the seat with which the viewer exchanges cards in this round, or cards.Nobody.
func (v View) Partner() cards.Seat { return v.partner(v.seat) }

// Check returns nil if the viewer may take the action, else the [Reason], like [State.Check]. Any action of another
// seat or of Chance is refused with [ErrNotYours].
func (v View) Check(a Action) error {
	if a.By() != v.seat || v.seat < 0 {
		return ErrNotYours
	}
	return v.ownState().Check(a)
}

// Legal yields the legal actions of the viewer, in the order of [State.AppendLegal].
func (v View) Legal() iter.Seq[Action] { return v.ownState().Legal(v.seat) }

// AppendLegal appends the legal actions of the viewer to dst, like [State.AppendLegal].
func (v View) AppendLegal(dst []Action) []Action { return v.ownState().AppendLegal(dst, v.seat) }

// AppendDistinct appends the viewer's legal actions to dst, omitting suit variants like [State.AppendDistinct].
func (v View) AppendDistinct(dst []Action) []Action { return v.ownState().AppendDistinct(dst, v.seat) }

// ownState returns a State in which only the viewer holds cards. The viewer has the same legal actions there as in the
// real state, and no result can depend on another hand.
func (v View) ownState() State {
	s := State{progress: v.progress, board: v.board, locations: v.open}
	s.locations.move(v.hand, v.seat)
	return s
}
