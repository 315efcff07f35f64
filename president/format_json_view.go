package president

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

func (v View) write(w *wire.Writer) {
	var buf [maxLegal]Action
	v.writeLegal(v.AppendDistinct(buf[:0]), w)
}

// writeLegal writes the view, with legal as its list of legal actions.
func (v View) writeLegal(legal []Action, w *wire.Writer) {
	players := int(v.players)
	w.Grow(1024 + 64*len(legal)) // enough for the whole document
	w.Open()
	w.Version(jsonVersion)
	w.Name("game").String(gameName)
	v.Rules().write(w.Name("rules"))
	w.Name("seat").Int(int(v.seat))
	w.Name("phase").String(v.phase.String())
	w.Name("round").Int(v.Round())
	w.Name("hand").Cards(v.hand)
	w.Name("counts").List(players, func(seat int) { w.Int(v.Count(cards.Seat(seat))) })
	w.Name("shown").List(players, func(seat int) { w.Cards(v.Shown(cards.Seat(seat))) })
	if top, owner := v.Top(); top != 0 {
		w.Name("top").Open()
		w.Name("seat").Int(int(owner))
		w.Name("cards").Cards(top)
		w.Close()
	}
	w.Somebody("turn", v.Turn())
	w.Name("passed").Seats(v.Passed())
	w.Somebody("skipped", v.Skipped())
	w.Name("reversed").Bool(v.reversed)
	first := v.places.prefixLen()
	w.Name("places").List(first, func(i int) { w.Int(int(v.places.At(i + 1))) })
	if n := v.places.Len() - first; n > 0 { // H5
		w.Name("worst").List(n, func(i int) { w.Int(int(v.places.At(players - i))) })
	}
	v.previous.write(w.Name("previous"))
	w.Name("roles").List(players, func(seat int) { w.String(v.Role(cards.Seat(seat)).String()) })
	w.Name("points").List(players, func(seat int) { w.Int(v.Points(cards.Seat(seat))) })
	w.Somebody("partner", v.Partner())
	w.Name("gave").Cards(v.Gave())
	w.Name("got").Cards(v.Got())
	w.Name("pending").Seats(v.Pending())
	if result, over := v.Result(); over {
		result.write(w.Name("result"))
	}
	w.Name("legal").List(len(legal), func(i int) { legal[i].write(w) })
	w.Close()
}

// MarshalJSON encodes the view, including the legal actions from [View.AppendDistinct]; actions that differ from these
// only in suits may also be legal. Seat -1 is a spectator and -2 is the chance seat. See examples/schema for all
// fields.
//
// Do not embed a View, Record or Result in a struct that is marshaled: the promoted MarshalJSON method would drop the
// other fields. Use a named field.
func (v View) MarshalJSON() ([]byte, error) { return wire.Marshal(v, View.write), nil }

// MarshalLegal is like MarshalJSON but writes the given legal actions. It is for wrappers that restrict the game; see
// examples/house.
func (v View) MarshalLegal(legal []Action) ([]byte, error) {
	return wire.Marshal(v, func(v View, w *wire.Writer) { v.writeLegal(legal, w) }), nil
}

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
	phase := wire.Name(o, "phase", 0, Over)
	if phase == 0 { // the view of the zero State
		v := View{seat: cards.Seat(o.Int("seat", int(cards.Spectator), 0))}
		o.Agree(wire.Marshal(v, View.write), "top", "turn", "skipped", "worst", "partner", "result")
		return v, o.Err()
	}
	r := wire.Member(o, "rules", readRules)
	players := (cards.Seats(1) << r.Players) - 1
	v := View{board: boardOf(r)}
	v.round, v.reversed = uint16(o.Int("round", 0, MaxRounds)), o.Bool("reversed")
	v.places, v.previous = readPlaces(o, "places", r.Players), readPlaces(o, "previous", r.Players)
	v.passed, v.phase = seatBits(o.Seats("passed", players)), phase
	v.seat, v.hand = cards.Seat(o.Int("seat", int(cards.Spectator), r.Players-1)), o.Cards("hand")
	if o.Has("top") {
		top := o.Object("top")
		v.owner, v.top = readPlayer(top, "seat", r.Players), top.Cards("cards")
		o.Join(top.Err())
	}
	if o.Has("turn") {
		v.turn = readPlayer(o, "turn", r.Players)
	}
	if o.Has("worst") { // H5
		for i, seat := range o.Ints("worst", r.Players, 0, r.Players-1) {
			if v.places.Of(cards.Seat(seat)) != 0 {
				o.Fail("worst", cards.CodeSeat, "duplicate seat")
				break
			}
			v.places = v.places.with(cards.Seat(seat), r.Players-i)
		}
	}
	if o.Has("skipped") { // H3
		v.skipped = bit(readPlayer(o, "skipped", r.Players))
	}
	for seat, n := range o.Ints("points", r.Players, 0, MaxPlayers*MaxRounds) {
		v.points[seat] = uint16(n)
	}
	v.readShown(o)
	for seat, n := range o.Ints("counts", r.Players, 0, deckSize) {
		v.counts[seat] = uint8(n)
		switch {
		case n > 0 && v.phase == Playing:
			v.active = v.active.with(cards.Seat(seat))
		case n > 0 && v.phase == Dealing && v.places.Len() < r.Players:
			v.dealt++
		}
	}
	pending := o.Seats("pending", players.With(cards.Chance))
	switch v.phase {
	case Playing:
		v.beats = new(v.ownState()).playable(v.open.played)
	case Returning:
		v.owes = seatBits(pending)
	}
	v.gift, v.returned = o.Cards("gave"), o.Cards("got")
	if p, ok := v.pairOf(v.seat); ok && p.taker == v.seat {
		v.gift, v.returned = v.returned, v.gift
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
	o.Agree(wire.Marshal(v, View.write), "top", "turn", "skipped", "worst", "partner", "result")
	return v, o.Err()
}

// readShown reads the cards that each seat has played.
func (v *View) readShown(o *wire.Object) {
	seat := cards.Seat(0)
	for item := range o.List("shown") {
		set := o.CardsAt(item)
		switch {
		case !v.isPlayer(seat):
			o.FailAt(item, cards.CodeRange, "cards belong to a seat that is not in the match")
		case set&(v.open.played|v.hand) != 0:
			o.FailAt(item, cards.CodeTwice, "duplicate card")
		}
		v.open.move(set, seat)
		v.open.played |= set
		seat++
	}
}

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
		o.readCards(doc, 1, 2)
		if o.Seat == o.To { // P22
			doc.Fail("to", cards.CodeState, "a seat cannot give cards to itself")
		}
	case Played, TrickEnded:
		if o.Kind == Played || doc.Has("cards") { // a trick's end has cards only under H4
			o.readCards(doc, 1, 4)
			if o.Cards == 0 || o.Cards&^laneOf(o.Cards) != 0 { // P7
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
	o.Cards = doc.Cards("cards")
	if o.Cards.Len() != o.Count {
		doc.Fail("cards", cards.CodeRange, "the number of cards does not match the count")
	}
}
