package president

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

func (o Observation) write(w *wire.Writer) {
	w.Open()
	w.Version(jsonVersion)
	w.Name("type").String(o.Kind.String())
	w.Somebody("seat", o.Seat)
	w.Somebody("to", o.To)
	if o.Cards != 0 {
		w.Name("cards").Cards(o.Cards)
	}
	if o.Count != 0 {
		w.Name("count").Int(o.Count)
	}
	switch o.Kind {
	case Began:
		w.Name("round").Int(o.Number)
	case WentOut:
		w.Name("place").Int(o.Number)
	case Revolution:
		w.Name("reversed").Bool(o.Reversed)
	case RoundEnded:
		w.Name("round").Int(o.Number)
		o.Places.write(w.Name("places"))
	case Ended:
		o.Result.write(w.Name("result"))
	}
	w.Close()
}

// MarshalJSON writes the observation, as in {"v":1,"type":"dealt","seat":2,"count":13}; what its seat may not know is
// left out.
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
	o := Observation{Kind: wire.Name(doc, "type", Dealt, numEvents-1), Seat: cards.Nobody, To: cards.Nobody}
	if o.Kind != RoundEnded && o.Kind != Ended {
		o.Seat = readPlayer(doc, "seat", MaxPlayers)
	}
	switch o.Kind {
	case Gave, Returned, TrickEnded:
		o.To = readPlayer(doc, "to", MaxPlayers)
	}
	switch o.Kind {
	case Dealt:
		o.readCards(doc, deckSize/MaxPlayers, deckSize/MinPlayers+1) // P3
	case Gave, Returned:
		if o.readCards(doc, 1, 2); o.Seat == o.To { // P22
			doc.Fail("to", cards.CodeState, "a seat cannot give cards to itself")
		}
	case Played:
		if o.readCards(doc, 1, 4); o.Cards == 0 || o.Cards&^laneOf(o.Cards) != 0 { // P7
			doc.Fail("cards", cards.CodeState, ErrMixed.message())
		}
	case TrickEnded:
		if doc.Has("cards") { // H4
			if o.readCards(doc, 1, 4); o.Cards == 0 || o.Cards&^laneOf(o.Cards) != 0 { // P7
				doc.Fail("cards", cards.CodeState, ErrMixed.message())
			}
		}
	case Began:
		o.Number = doc.Int("round", 1, MaxRounds)
	case Revolution:
		o.Reversed = doc.Bool("reversed")
	case WentOut:
		o.Number = doc.Int("place", 1, MaxPlayers)
	case RoundEnded:
		o.Number, o.Places = doc.Int("round", 1, MaxRounds), readPlaces(doc, "places", MaxPlayers)
		if n := o.Places.Len(); n < MinPlayers || !o.Places.isPermutation(n) {
			doc.Fail("places", cards.CodeState, "expected the places of a completed round")
		}
	case Ended:
		o.Result = wire.Member(doc, "result", readResult)
	}
	doc.Agree(wire.Marshal(o, Observation.write), "seat", "to", "cards", "count", "round", "place", "reversed", "places", "result")
	return o, doc.Err()
}

// readCards reads the number of cards and, unless they are redacted, the cards themselves.
func (o *Observation) readCards(doc *wire.Object, minCount, maxCount int) {
	o.Count = doc.Int("count", minCount, maxCount)
	if !doc.Has("cards") {
		return
	}
	if o.Cards = doc.Cards("cards"); o.Cards.Len() != o.Count {
		doc.Fail("cards", cards.CodeRange, "the number of cards does not match the count")
	}
}
