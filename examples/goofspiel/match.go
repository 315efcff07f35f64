package goofspiel

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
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
			if v.open.round() <= rounds {
				return nil
			}
			scores := make([]arena.Score, seats)
			for seat := range scores {
				scores[seat] = arena.Score{Points: v.open.points[seat], Place: 1}
				if v.open.points[1-seat] > v.open.points[seat] {
					scores[seat].Place = 2
				}
			}
			return scores
		},
	})
}

// String returns the bid as text, as in 0:bid=4.
func (a Action) String() string { return a.seat.String() + ":bid=" + strconv.Itoa(a.card) }

type bid struct {
	Type string     `json:"type"`
	Seat cards.Seat `json:"seat"`
	Card int        `json:"card"`
}

// MarshalJSON writes {"type":"bid","seat":0,"card":4}.
func (a Action) MarshalJSON() ([]byte, error) { return json.Marshal(bid{"bid", a.seat, a.card}) }

// UnmarshalJSON reads what MarshalJSON writes.
func (a *Action) UnmarshalJSON(data []byte) error {
	var b bid
	if err := json.Unmarshal(data, &b); err != nil {
		return err
	}
	*a = Bid(b.Seat, b.Card)
	return nil
}

// refusal is the JSON form of ErrBid, for the player who sent the bid.
type refusal struct{}

// MarshalJSON writes the refusal.
func (refusal) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{"v": 1, "type": "refused", "reason": "bid", "message": ErrBid.Error()})
}

// MarshalJSON writes the observation.
func (o Observation) MarshalJSON() ([]byte, error) {
	type plain Observation
	return json.Marshal(plain(o))
}

// MarshalJSON writes the view.
func (v View) MarshalJSON() ([]byte, error) {
	return json.Marshal(struct {
		V       int         `json:"v"`
		Game    string      `json:"game"`
		Seat    cards.Seat  `json:"seat"`
		Points  [seats]int  `json:"points"`
		Bids    [seats]int  `json:"bids"`
		Pending cards.Seats `json:"pending"`
		Legal   []Action    `json:"legal"`
	}{1, "goofspiel", v.seat, v.open.points, v.open.bids, v.pending, v.AppendLegal([]Action{})})
}
