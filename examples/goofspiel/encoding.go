package goofspiel

import (
	"encoding/json"
	"errors"
	"strconv"

	"github.com/cardverse/rules/cards"
)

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

// UnmarshalJSON reads what MarshalJSON writes.
func (o *Observation) UnmarshalJSON(data []byte) error {
	type plain Observation
	return json.Unmarshal(data, (*plain)(o))
}

type viewJSON struct {
	V       int         `json:"v"`
	Game    string      `json:"game"`
	Seat    cards.Seat  `json:"seat"`
	Hands   [seats]hand `json:"hands"`
	Points  [seats]int  `json:"points"`
	Bids    [seats]int  `json:"bids"`
	Pending cards.Seats `json:"pending"`
	Legal   []Action    `json:"legal"`
}

// MarshalJSON writes the view.
func (v View) MarshalJSON() ([]byte, error) {
	return json.Marshal(viewJSON{
		V:       1,
		Game:    "goofspiel",
		Seat:    v.seat,
		Hands:   v.visible.hands,
		Points:  v.visible.points,
		Bids:    v.visible.bids,
		Pending: v.pending,
		Legal:   v.AppendLegal([]Action{}),
	})
}

// UnmarshalJSON reads what MarshalJSON writes. It rejects the views on which the other methods would panic.
func (v *View) UnmarshalJSON(data []byte) error {
	var j viewJSON
	if err := json.Unmarshal(data, &j); err != nil {
		return err
	}
	for seat, h := range j.Hands {
		if bid := j.Bids[seat]; j.Game != "goofspiel" || h.size() != j.Hands[0].size() || bid != 0 && !h.has(bid) {
			return errors.New("goofspiel: not a possible view")
		}
	}
	*v = View{j.Seat, State{j.Hands, j.Bids, j.Points}, j.Pending}
	return nil
}
