package fast

import (
	"unsafe"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/embed/internal/seed"
)

const _ = unsafe.Sizeof(State{}) - unsafe.Sizeof(core7.State{}) // compile-time check that core7.State fits in State

// Core7 returns the Game for CORE7.
func Core7() Game {
	return &game[core7.State, core7.Action, core7.Event]{
		parseState: core7.ParseState,
		parseAction: func(text []byte) (a core7.Action, err error) {
			err = a.UnmarshalJSON(text)
			return a, err
		},
		players:  func(*core7.State) int { return core7.NumSeats },
		distinct: core7.State.AppendLegal,
		deal:     func(*core7.State, seed.Key) []core7.Action { return nil },
		view:     func(s *core7.State, seat cards.Seat) document { return s.View(seat) },
		result:   func(s *core7.State) (document, bool) { return s.Result() },
		observe:  func(e *core7.Event, seat cards.Seat) document { return e.For(seat) },
		seesMore: func(e *core7.Event, seat cards.Seat) bool { return e.For(seat) != e.For(cards.Spectator) },
		actionCode: func(a core7.Action) uint32 {
			return cardsCode(a.Hand(), a.Color())<<6 | uint32(a.Kind())<<3 | uint32(a.Seat())
		},
		eventCode: func(e *core7.Event) uint32 {
			code := cardsCode(e.Hand(), e.Color())<<2 | uint32(e.Seat()&3)
			switch number, round := e.Round(); e.Kind() {
			case core7.Revealed:
				code = uint32(number)<<10 | uint32(round.Played[0])<<7 | uint32(round.Played[1])<<4 | uint32(round.Winner&15)
			case core7.Ended:
				r := e.Result()
				code = uint32(r.By)<<8 | uint32(r.Wins[0])<<6 | uint32(r.Wins[1])<<4 | uint32(r.Winner&15)
			}
			return code<<3 | uint32(e.Kind())
		},
	}
}

// cardsCode encodes a hand or, if the hand is empty, a color.
func cardsCode(hand core7.Hand, color core7.Color) uint32 {
	if hand.IsZero() {
		return uint32(color)
	}
	return uint32(hand.Count(core7.Red)<<12 | hand.Count(core7.Green)<<9 | hand.Count(core7.Blue)<<6 | hand.Count(core7.Gray)<<3)
}
