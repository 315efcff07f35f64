package goofspiel

import (
	"errors"
	"fmt"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// Game returns Goofspiel as a [match.Game]. It defines no record format or strategy, so its bots bid at random.
func Game() match.Game {
	return match.Define(match.Definition[State, View, Action, Event, Observation]{
		Name: "goofspiel", Revisions: func() []string { return []string{"1"} },
		Start:   func(int, []byte) (State, error) { return New(), nil },
		Players: func(State) int { return seats },
		Tell: func(_ narrate.Language, o Observation, names ...string) string {
			who := narrate.English.Player(o.Seat, names...)
			switch {
			case o.Bids[0] != 0 && o.Bids[1] != 0:
				return fmt.Sprintf("%s bids: %d against %d.", who, o.Bids[0], o.Bids[1])
			case o.Bids[0]+o.Bids[1] != 0:
				return fmt.Sprintf("%s bids %d.", who, o.Bids[0]+o.Bids[1])
			}
			return who + " bids a card."
		},
		Why: func(err error, _ narrate.Language) (match.Refusal, bool) {
			return match.Refusal{Document: refusal{}, Sentence: "You may bid once per round, with a card from your hand."}, errors.Is(err, ErrBid)
		},
		Score: func(v View) []arena.Score {
			if v.visible.round() <= rounds {
				return nil
			}
			scores := make([]arena.Score, seats)
			for seat := range scores {
				scores[seat] = arena.Score{Points: v.visible.points[seat], Place: 1}
				if v.visible.points[1-seat] > v.visible.points[seat] {
					scores[seat].Place = 2
				}
			}
			return scores
		},
	})
}
