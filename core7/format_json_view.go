package core7

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

func (v View) write(w *wire.Writer) {
	var buf [maxLegal]Action
	legal := v.AppendLegal(buf[:0])
	w.Grow(640 + 96*len(legal)) // enough for the whole document
	w.Open()
	w.Version(jsonVersion)
	w.Name("game").String(gameName)
	v.Rules().write(w.Name("rules"))
	w.Name("seat").Int(int(v.seat))
	w.Name("phase").String(v.phase.String())
	v.hand.write(w.Name("hand"))
	if v.lock != 0 {
		w.Name("lock").String(v.lock.String())
	}
	w.Name("counts").List(NumSeats, func(seat int) { w.Int(v.Count(cards.Seat(seat))) })
	w.Name("chosen").List(NumSeats, func(seat int) { w.Bool(v.Chosen(cards.Seat(seat))) })
	w.Name("locked").List(NumSeats, func(seat int) { w.Bool(v.Locked(cards.Seat(seat))) })
	w.Name("wins").List(NumSeats, func(seat int) { w.Int(v.Wins(cards.Seat(seat))) })
	w.Name("rounds").List(v.NumRounds(), func(i int) { v.round(i).write(w) })
	w.Name("pending").Seats(v.Pending())
	if result, over := v.Result(); over {
		result.write(w.Name("result"))
	}
	w.Name("legal").List(len(legal), func(i int) { legal[i].write(w) })
	w.Close()
}

// MarshalJSON encodes the view, including the viewer's legal actions. Seat -1 is a spectator. See examples/schema for
// all fields.
//
// Do not embed a View, Record or Result in a struct that is marshaled: the promoted MarshalJSON method would drop the
// other fields. Use a named field.
func (v View) MarshalJSON() ([]byte, error) { return wire.Marshal(v, View.write), nil }

// UnmarshalJSON decodes a view, which equals the one that was encoded. It rejects impossible views and contradictory
// fields, and ignores unknown fields. On failure it returns a *[ParseError] and leaves v unchanged.
func (v *View) UnmarshalJSON(data []byte) error {
	read := func(o *wire.Object) (View, error) {
		o.Version(jsonVersion)
		return readView(o)
	}
	return wire.Form[View]{Name: "a view", Read: read}.Unmarshal(v, data)
}

// readView decodes a view, samples a state that is consistent with it, validates that state and returns its view. A
// document therefore cannot produce a View that belongs to no valid State.
func readView(o *wire.Object) (View, error) {
	if o.String("game") != gameName {
		o.Fail("game", cards.CodeVersion, "wrong game: expected "+gameName)
	}
	v := View{seat: cards.Seat(o.Int("seat", int(cards.Spectator), NumSeats-1))}
	v.phase = wire.Name(o, "phase", 0, Over)
	if v.phase == 0 { // the view of the zero State
		o.Agree(wire.Marshal(v, View.write), "lock", "result")
		return v, o.Err()
	}
	v.rules, v.hand = wire.Member(o, "rules", readRules).pack(), readHand(o, "hand")
	if o.Has("lock") {
		v.lock = wire.Name(o, "lock", Red, Gray)
	}
	for seat, n := range o.Ints("counts", NumSeats, 0, HandSize) {
		v.sizes[seat] = uint8(n)
	}
	if pending := o.Seats("pending", bothSeats); v.phase == Locking {
		v.done = bothSeats &^ pending
	}
	for seat, n := range o.Ints("wins", NumSeats, 0, winsNeeded) {
		v.wins |= wins(n) << winsShift(cards.Seat(seat))
	}
	for item := range o.List("rounds") {
		if v.pile.count() == HandSize {
			o.FailAt(item, cards.CodeRange, "a match has at most seven rounds")
		}
		r, err := readRound(item.Object())
		o.Join(err)
		if o.Err() == nil {
			v.pile = v.pile.with(r.Played[0], r.Played[1]).withDiscard(r.Discarded)
		}
	}
	if o.Err() != nil {
		return View{}, o.Err()
	}
	sample := v.Sample(nil)
	if err := sample.Validate(); err != nil {
		o.Fail("phase", cards.CodeState, violationOf(err))
		return View{}, o.Err()
	}
	v = sample.View(v.seat)
	o.Agree(wire.Marshal(v, View.write), "lock", "winner", "discarded", "result")
	return v, o.Err()
}

func (o Observation) write(w *wire.Writer) {
	w.Open()
	w.Version(jsonVersion)
	w.Name("type").String(o.Kind.String())
	w.Somebody("seat", o.Seat)
	if o.Hand != (Hand{}) {
		o.Hand.write(w.Name("hand"))
	}
	if o.Color != 0 {
		w.Name("color").String(o.Color.String())
	}
	switch o.Kind {
	case Revealed:
		w.Name("round").Int(o.Number)
		o.Round.writePlayed(w)
	case Ended:
		o.Result.write(w.Name("result"))
	}
	w.Close()
}

// MarshalJSON writes the observation, as in {"v":1,"type":"locked","seat":0}; what its seat may not know is left
// out.
func (o Observation) MarshalJSON() ([]byte, error) { return wire.Marshal(o, Observation.write), nil }

// UnmarshalJSON reads an observation. On failure it returns a *[ParseError] and leaves o unchanged.
func (o *Observation) UnmarshalJSON(data []byte) error {
	read := func(doc *wire.Object) (Observation, error) {
		doc.Version(jsonVersion)
		return readObservation(doc)
	}
	return wire.Form[Observation]{Name: "an observation", Read: read, Write: Observation.write}.Unmarshal(o, data)
}

func readObservation(doc *wire.Object) (Observation, error) {
	o := Observation{Kind: wire.Name(doc, "type", Chosen, Ended), Seat: cards.Nobody}
	switch o.Kind {
	case Chosen, Locked, Discarded:
		o.Seat = readPlayer(doc, "seat")
	}
	switch o.Kind {
	case Chosen:
		if doc.Has("hand") {
			o.Hand = readHand(doc, "hand")
			if o.Hand.Len() != HandSize {
				doc.Fail("hand", cards.CodeRange, ErrHandSize.message())
			}
		}
	case Locked, Discarded:
		if o.Kind == Discarded || doc.Has("color") {
			o.Color = wire.Name(doc, "color", Red, Gray)
		}
	case Revealed:
		o.Number, o.Round = doc.Int("round", 1, HandSize), Round{Played: readPlayed(doc), Winner: cards.Nobody}
		if a, b := o.Round.Played[0], o.Round.Played[1]; a != b && a != Gray && b != Gray { // C5: under either cycle, such a round has a winner
			o.Round.Winner = readPlayer(doc, "winner")
		}
	case Ended:
		o.Result = wire.Member(doc, "result", readResult)
	}
	doc.Agree(wire.Marshal(o, Observation.write), "seat", "hand", "color", "round", "played", "winner", "result")
	return o, doc.Err()
}
