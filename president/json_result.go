package president

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

func (r Result) write(w *wire.Writer) {
	players := max(0, min(r.Players, MaxPlayers))
	w.Open()
	w.Name("by").String(r.By.String())
	r.Places.write(w.Name("places"))
	w.Name("roles").List(players, func(seat int) { w.String(r.Role(cards.Seat(seat)).String()) })
	w.Name("points").List(players, func(seat int) { w.Int(r.Points[seat]) })
	w.Name("standings").List(players, func(seat int) { w.Int(r.Standing(cards.Seat(seat))) })
	w.Close()
}

func (p Places) write(w *wire.Writer) {
	w.List(p.worst(), func(i int) { w.Int(int(max(p.At(i+1), freePlace))) })
}

// freePlace marks, in JSON, a place that is still free while a worse one is taken (H5).
const freePlace = -1

// MarshalJSON writes the seats in the order of their places, first to last, and -1 for a place that is free while a worse
// one is taken.
func (p Places) MarshalJSON() ([]byte, error) { return wire.Marshal(p, Places.write), nil }

// UnmarshalJSON reads a list of seats, or a string with the text of places. On failure it returns a *[ParseError] and
// leaves p unchanged.
func (p *Places) UnmarshalJSON(data []byte) error {
	read := func(o *wire.Object) (Places, error) { return readPlaces(o, "", MaxPlayers), o.Err() }
	return wire.Form[Places]{Name: "places", List: true, Read: read, Text: (*Places).UnmarshalText}.Unmarshal(p, data)
}

// readPlaces reads a list of seats by place, for a match with the given number of players.
func readPlaces(o *wire.Object, name string, players int) (p Places) {
	list, taken := o.Ints(name, players, freePlace, players-1), 0
	for i, seat := range list {
		if seat == freePlace {
			continue
		}
		if taken++; p.Of(cards.Seat(seat)) == 0 {
			p = p.with(cards.Seat(seat), i+1)
		}
	}
	if p.Len() != taken {
		o.Fail(name, cards.CodeSeat, "duplicate seat")
	}
	return p
}

// MarshalJSON writes the result: the seats in the order of their places in the last round, then roles, points and
// standings by seat.
func (r Result) MarshalJSON() ([]byte, error) { return wire.Marshal(r, Result.write), nil }

// UnmarshalJSON decodes a result and rejects impossible ones. On failure it returns a *[ParseError] and leaves r
// unchanged.
func (r *Result) UnmarshalJSON(data []byte) error {
	return wire.Form[Result]{Name: "a result", Read: readResult, Write: Result.write}.Unmarshal(r, data)
}

func readResult(o *wire.Object) (Result, error) {
	points := o.Ints("points", MaxPlayers, 0, MaxPlayers*MaxRounds)
	r := Result{By: wire.Name(o, "by", P21, P21), Players: len(points), Places: readPlaces(o, "places", len(points))}
	if copy(r.Points[:], points); !r.reachable() {
		o.Fail("points", cards.CodeState, "impossible match result")
	}
	o.Agree(wire.Marshal(r, Result.write))
	return r, o.Err()
}
