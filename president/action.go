package president

import "github.com/cardverse/rules/cards"

// Action is a move by a player or by the chance seat. It is a small comparable value created by [Deal], [Play], [Pass]
// or [Return]; [State.Check] and [View.Check] test its legality. The zero Action is never legal.
//
// Deals and returns contain hidden cards. Send other players an [Observation] instead.
type Action struct {
	kind  Kind
	seat  cards.Seat
	cards cards.Set
}

// Kind is the kind of an [Action]. The zero Kind means none.
type Kind uint8

const (
	KindDeal   Kind = 1 + iota // the chance seat deals a hand to a seat (P3)
	KindPlay                   // play a set of cards (P7, P8)
	KindPass                   // pass (P8)
	KindReturn                 // return cards in the exchange (P24)
)

var kindName = [...]string{"none", "deal", "play", "pass", "return"}

func (k Kind) valid() bool { return KindDeal <= k && k <= KindReturn }

// String returns the name of the kind: deal, play, pass or return.
func (k Kind) String() string {
	if int(k) >= len(kindName) {
		return kindName[0]
	}
	return kindName[k]
}

// Deal returns the action that deals a whole hand to a seat (P3). The chance seat, [cards.Chance], takes one such
// action per player, in seat order. [State.Shuffled] generates a random deal.
func Deal(to cards.Seat, hand cards.Set) Action { return Action{KindDeal, to, hand} }

// Play returns the action of playing cards of one rank, either to lead a trick (P7) or to follow the last set (P8).
func Play(seat cards.Seat, set cards.Set) Action { return Action{KindPlay, seat, set} }

// Pass returns the action of passing (P8). A pass lasts until the trick ends (P9) or, with Rules.Reenter, until the
// next set is played (H2).
func Pass(seat cards.Seat) Action { return Action{KindPass, seat, 0} }

// Return returns the action of giving cards back in the exchange. A seat gives back as many as it received (P24, H6).
func Return(seat cards.Seat, set cards.Set) Action { return Action{KindReturn, seat, set} }

// Kind returns the kind of the action.
func (a Action) Kind() Kind { return a.kind }

// Seat returns the seat that plays, passes or returns cards, or that receives a deal. See also [Action.By].
func (a Action) Seat() cards.Seat { return a.seat }

// By returns the seat that acts: cards.Chance for a deal, else Seat.
func (a Action) By() cards.Seat {
	if a.kind == KindDeal {
		return cards.Chance
	}
	return a.seat
}

// Cards returns the cards that are dealt, played or returned; a pass has none.
func (a Action) Cards() cards.Set { return a.cards }
