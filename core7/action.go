package core7

import "github.com/cardverse/rules/cards"

// Action is a move by a player. It is a small comparable value created by [Choose], [Lock] or [Discard]; [State.Check]
// and [View.Check] test its legality. The zero Action is never legal.
//
// An Action may contain hidden cards. Send the opponent an [Observation] instead.
type Action struct {
	kind  Kind
	seat  cards.Seat
	color Color
	hand  Hand
}

// Kind is the kind of an [Action]. The zero Kind means none.
type Kind uint8

const (
	KindChoose  Kind = 1 + iota // choose a hand of seven (C3)
	KindLock                    // lock a card (C4)
	KindDiscard                 // discard one more card after a lost round (C8)
)

var kindName = [...]string{"none", "choose", "lock", "discard"}

// String returns the name of the kind: choose, lock or discard.
func (k Kind) String() string {
	if int(k) >= len(kindName) {
		return kindName[0]
	}
	return kindName[k]
}

// Choose returns the action of choosing a hand of seven cards, in any mix of colors, before the first round (C3).
func Choose(seat cards.Seat, hand Hand) Action {
	return Action{kind: KindChoose, seat: seat, hand: hand}
}

// Lock returns the action of committing to a card for this round (C4). A lock is final, and stays hidden until both
// players have locked.
func Lock(seat cards.Seat, color Color) Action {
	return Action{kind: KindLock, seat: seat, color: color}
}

// Discard returns the action of discarding one more card, face up, after a lost round (C8).
func Discard(seat cards.Seat, color Color) Action {
	return Action{kind: KindDiscard, seat: seat, color: color}
}

// Kind returns the kind of the action.
func (a Action) Kind() Kind { return a.kind }

// Seat returns the seat that acts.
func (a Action) Seat() cards.Seat { return a.seat }

// By returns the acting seat, which in CORE7 always equals Seat. A multi-game server should authorize actions with By,
// because in President the chance seat deals.
func (a Action) By() cards.Seat { return a.seat }

// Color returns the color that is locked or discarded; a choice of a hand has none.
func (a Action) Color() Color { return a.color }

// Hand returns the hand that is chosen; other actions have an empty one.
func (a Action) Hand() Hand { return a.hand }
