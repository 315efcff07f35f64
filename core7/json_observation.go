package core7

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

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
			if o.Hand = readHand(doc, "hand"); o.Hand.Len() != HandSize {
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
