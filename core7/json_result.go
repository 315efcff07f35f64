package core7

import (
	"encoding/xml"
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

func (r Round) write(w *wire.Writer) {
	w.Open()
	r.writePlayed(w)
	if r.Discarded != 0 {
		w.Name("discarded").String(r.Discarded.String())
	}
	w.Close()
}

// writePlayed writes each seat's card and the winner.
func (r Round) writePlayed(w *wire.Writer) {
	w.Name("played").List(NumSeats, func(seat int) { w.String(r.Played[seat].String()) })
	w.Somebody("winner", r.Winner)
}

// MarshalJSON encodes the round in the format used by a View.
func (r Round) MarshalJSON() ([]byte, error) { return wire.Marshal(r, Round.write), nil }

// MarshalXML returns an error: encoding/xml would panic on an array of colors.
func (r Round) MarshalXML(*xml.Encoder, xml.StartElement) error {
	return errors.New("core7: cannot marshal a Round as XML; use JSON")
}

// UnmarshalJSON decodes a round without checking its winner against a cycle. On failure it returns a *[ParseError] and
// leaves r unchanged.
func (r *Round) UnmarshalJSON(data []byte) error {
	return wire.Form[Round]{Name: "a round", Read: readRound, Write: Round.write}.Unmarshal(r, data)
}

func readRound(o *wire.Object) (Round, error) {
	r := Round{Played: readPlayed(o), Winner: cards.Nobody}
	if o.Has("winner") {
		r.Winner = readPlayer(o, "winner")
	}
	if o.Has("discarded") {
		r.Discarded = wire.Name(o, "discarded", Red, Gray)
	}
	return r, o.Err()
}

func (r Result) write(w *wire.Writer) {
	w.Open()
	w.Somebody("winner", r.Winner)
	w.Name("by").String(r.By.String())
	w.Name("wins").List(NumSeats, func(seat int) { w.Int(r.Wins[seat]) })
	w.Close()
}

// MarshalJSON writes the result, as in {"winner":0,"by":"C10","wins":[3,1]}; a draw has no winner.
func (r Result) MarshalJSON() ([]byte, error) { return wire.Marshal(r, Result.write), nil }

// UnmarshalJSON decodes a result and rejects impossible ones. On failure it returns a *[ParseError] and leaves r
// unchanged.
func (r *Result) UnmarshalJSON(data []byte) error {
	return wire.Form[Result]{Name: "a result", Read: readResult, Write: Result.write}.Unmarshal(r, data)
}

func readResult(o *wire.Object) (Result, error) {
	r := Result{Winner: cards.Nobody, By: wire.Name(o, "by", C10, C16)}
	if o.Has("winner") {
		r.Winner = readPlayer(o, "winner")
	}
	for seat, n := range o.Ints("wins", NumSeats, 0, winsNeeded) {
		r.Wins[seat] = n
	}
	if !r.reachable() {
		o.Fail("by", cards.CodeState, "impossible match result")
	}
	o.Agree(wire.Marshal(r, Result.write), "winner")
	return r, o.Err()
}

// readPlayed reads the cards of a round by seat.
func readPlayed(o *wire.Object) (played [NumSeats]Color) {
	n := 0
	for v := range o.List("played") {
		if n == NumSeats {
			o.FailAt(v, cards.CodeUnknown, "expected two colors")
			break
		}
		played[n] = wire.NameAt(o, v, Red, Gray)
		n++
	}
	if n < NumSeats {
		o.Fail("played", cards.CodeRange, "expected two colors")
	}
	return played
}
