package fast

import (
	"math/bits"
	"unsafe"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/embed/internal/seed"
	"github.com/cardverse/rules/president"
)

const _ = unsafe.Sizeof(State{}) - unsafe.Sizeof(president.State{}) // compile-time check that president.State fits in State

// President returns the Game for President.
func President() Game {
	return &game[president.State, president.Action, president.Event]{
		parseState: president.ParseState,
		parseAction: func(text []byte) (a president.Action, err error) {
			err = a.UnmarshalJSON(text)
			return a, err
		},
		players:  func(s *president.State) int { return s.Rules().Players },
		distinct: president.State.AppendDistinct,
		deal: func(s *president.State, k seed.Key) []president.Action {
			return s.Shuffled(k.Pick(cards.Chance, s.Round()))
		},
		view:     func(s *president.State, seat cards.Seat) document { return s.View(seat) },
		result:   func(s *president.State) (document, bool) { return s.Result() },
		observe:  func(e *president.Event, seat cards.Seat) document { return e.For(seat) },
		seesMore: func(e *president.Event, seat cards.Seat) bool { return e.For(seat) != e.For(cards.Spectator) },
		actionCode: func(a president.Action) uint32 {
			if a.Kind() == president.KindDeal {
				return 0
			}
			return setCode(a.Cards())<<6 | uint32(a.Kind())<<3 | uint32(a.Seat())
		},
		eventCode: func(e *president.Event) uint32 {
			switch e.Kind() {
			case president.Played, president.Passed, president.Revolution, president.WentOut, president.Skipped, president.TrickEnded:
			default:
				return 0
			}
			code := setCode(e.Cards())<<15 | uint32(e.Number())<<12 | uint32(e.To()&15)<<8 | uint32(e.Seat())<<5 | uint32(e.Kind())
			if e.Reversed() {
				code |= 1 << 4
			}
			return code
		},
	}
}

// setCode encodes up to four cards of one rank, or any two cards, in 16 bits: the lowest card, the highest card and the suits
// of the lowest rank.
func setCode(set cards.Set) uint32 {
	lowest := uint32(bits.TrailingZeros64(uint64(set))) & 63 // 0 for an empty set
	end := uint32(bits.Len64(uint64(set)))                   // one past the highest card
	suits := uint32(set>>(lowest&^3)) & 15                   // the four bits of the lowest card's rank
	return suits<<12 | end<<6 | lowest
}
