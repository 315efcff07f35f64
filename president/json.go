package president

// This file has the JSON forms, and the methods that keep hidden cards out of fmt, JSON and XML.
//
// Its parsers return a *[ParseError]. json.Unmarshal does not call them for a document that is not well-formed, and
// returns an error of its own. Within another document, places count from the start of the value that is read; wire.Locate
// finds them in the whole.

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
)

// jsonVersion is the field v of every document. It rises when a field is removed or changes its meaning. Engine output
// (views, observations, results, errors) may gain fields, which readers ignore. Readers reject an unknown field in input
// (rules, actions, records), so write a new one there only when its feature is used.
const jsonVersion = 1

var (
	errSecret  = errors.New("president: cannot marshal hidden cards; marshal a View, an Observation or, in trusted code, a Record")
	errOutward = errors.New("president: cannot unmarshal a State or an Event; unmarshal a View or, in trusted code, a Record")
	errOther   = errors.New("president: the cause of the error was not preserved in JSON")
)

// Format prints the spectator's view, for all verbs and flags, to keep hidden cards out of logs. They can still leak
// through a State in an unexported field of another struct (see [State]); the verbs %p and %w, which go vet
// reports; and encoding/binary, which writes the bits of any value of fixed size.
func (s State) Format(f fmt.State, _ rune) { io.WriteString(f, s.String()) }

// MarshalJSON returns an error: write s.View(seat) or a [Record] instead.
func (s State) MarshalJSON() ([]byte, error) { return nil, errSecret }

// MarshalXML returns an error, as MarshalJSON does.
func (s State) MarshalXML(*xml.Encoder, xml.StartElement) error { return errSecret }

// UnmarshalJSON returns an error: read a [Record], or use [ParseState].
func (s *State) UnmarshalJSON([]byte) error { return errOutward }

// Format prints what a spectator may see, for all verbs and flags.
func (e Event) Format(f fmt.State, _ rune) { io.WriteString(f, e.String()) }

// MarshalJSON returns an error: write e.For(seat) instead.
func (e Event) MarshalJSON() ([]byte, error) { return nil, errSecret }

// MarshalXML returns an error, as MarshalJSON does.
func (e Event) MarshalXML(*xml.Encoder, xml.StartElement) error { return errSecret }

// UnmarshalJSON returns an error: only Apply makes events.
func (e *Event) UnmarshalJSON([]byte) error { return errOutward }

// Format prints the step's index, public events and spectator's view, for all verbs and flags. It omits the action.
func (s Step) Format(f fmt.State, _ rune) { fmt.Fprint(f, s.Index, s.Events, s.State) }

// Format prints the number of actions and the spectator's view after them, for all verbs and flags.
func (r Record) Format(f fmt.State, _ rune) {
	state, _ := r.State()
	fmt.Fprint(f, len(r.Actions), state)
}

func (r Rules) write(w *wire.Writer) {
	w.Open()
	w.Name("players").Int(r.Players)
	w.Name("rounds").Int(r.Rounds)
	w.Name("revolution").Bool(r.Revolution)
	w.Name("leader").String(r.Leader.String())
	h := houseOf(r)
	for i := range options {
		switch o := &options[i]; {
		case !h.has(o.bits):
		case o.bits == houseEnders:
			enders := slices.Collect(r.Enders.All())
			w.Name(o.name).List(len(enders), func(i int) { w.String(enders[i].String()) })
		case o.valued():
			w.Name(o.name).String(o.value(h))
		default:
			w.Name(o.name).Bool(true)
		}
	}
	w.Close()
}

// MarshalJSON writes {"players":4,"rounds":1,"revolution":true,"leader":"last"}. Any house rules in effect follow:
// {...,"opener":"3c","reenter":true,"equal":"skips","enders":["8","2"],"penalty":true,"exchange":"none"}. Rules that
// Validate refuses are an error.
func (r Rules) MarshalJSON() ([]byte, error) {
	if err := r.Validate(); err != nil {
		return nil, err
	}
	return wire.Marshal(r, Rules.write), nil
}

// UnmarshalJSON reads rules, or a string with their text. On failure it returns a *[ParseError] and leaves r unchanged.
func (r *Rules) UnmarshalJSON(data []byte) error {
	return wire.Form[Rules]{Name: "rules", Read: readRules, Text: (*Rules).UnmarshalText}.Unmarshal(r, data)
}

func readRules(o *wire.Object) (Rules, error) { return Rules{}.read(o, true) }

// With returns a copy of the rules, overridden by the fields present in a JSON object. For example, {"rounds":3}
// changes only the number of rounds. Use Default(4).With to parse a partial configuration. The error is a
// *[ParseError].
func (r Rules) With(options []byte) (Rules, error) {
	read := func(o *wire.Object) (Rules, error) { return r.read(o, false) }
	err := wire.Form[Rules]{Name: "rules", Read: read, Text: (*Rules).UnmarshalText}.Unmarshal(&r, options)
	return r, err
}

// read reads what differs from r, or rules that are told in full.
func (r Rules) read(o *wire.Object, full bool) (Rules, error) {
	if full || o.Has("players") {
		r.Players = o.Int("players", MinPlayers, MaxPlayers)
	}
	if full || o.Has("rounds") {
		r.Rounds = o.Int("rounds", 1, MaxRounds)
	}
	if full || o.Has("revolution") {
		r.Revolution = o.Bool("revolution")
	}
	if full || o.Has("leader") {
		r.Leader = wire.Name(o, "leader", LeaderLast, numLeaders-1)
	}
	h := houseOf(r)
	for i := range options {
		if o.Has(options[i].name) {
			h = h&^options[i].bits | options[i].member(o)
		}
	}
	h.addTo(&r)
	return r, o.Close()
}

// member reads an option from the JSON field of the same name.
func (o *option) member(doc *wire.Object) (h house) {
	switch {
	case o.bits == houseEnders:
		for item := range doc.List(o.name) {
			rank := house(cards.RanksOf(wire.NameAt(doc, item, cards.Three, cards.Two)))
			if h.has(rank) {
				doc.FailAt(item, cards.CodeTwice, "duplicate rank")
			}
			h |= rank
		}
	case o.valued():
		n := slices.Index(o.names, doc.String(o.name))
		if n < 0 {
			doc.Fail(o.name, cards.CodeUnknown, o.expected())
		}
		h = o.bits.with(max(n, 0))
	case doc.Bool(o.name):
		h = o.bits
	}
	return h
}

func (a Action) write(w *wire.Writer) {
	w.Open()
	w.Name("type").String(a.kind.String())
	w.Name("seat").Int(int(a.seat))
	if a.kind != KindPass {
		w.Name("cards").Cards(a.cards)
	}
	w.Close()
}

// MarshalJSON writes the action:
//
//	{"type":"deal","seat":2,"cards":["3c","9h"]}
//	{"type":"play","seat":2,"cards":["5c","5d"]}
//	{"type":"pass","seat":1}
//	{"type":"return","seat":0,"cards":["3c","4d"]}
//
// An action that could not be read back (no kind, invalid card bits, a seat out of range) is an error.
func (a Action) MarshalJSON() ([]byte, error) {
	if !a.wellFormed() {
		if _, err := a.AppendText(nil); err != nil {
			return nil, err
		}
	}
	return wire.Marshal(a, Action.write), nil
}

// wellFormed reports whether all parts of the action are in range, in which case it can be read back.
func (a Action) wellFormed() bool {
	return 0 <= a.seat && a.seat <= cards.MaxSeat && KindDeal <= a.kind && a.kind <= KindReturn && a.cards.Valid()
}

// UnmarshalJSON reads an action, or a string with its text; cards may come in any order. It does not check whether the
// action is legal. On failure it returns a *[ParseError] and leaves a unchanged.
//
// For a document that is not well-formed, json.Unmarshal(data, &a) returns a *json.SyntaxError of its own and does not
// call this method.
func (a *Action) UnmarshalJSON(data []byte) error {
	return wire.Form[Action]{Name: "an action", Read: readAction, Text: (*Action).UnmarshalText}.Unmarshal(a, data)
}

func readAction(o *wire.Object) (Action, error) {
	a := Action{seat: cards.Seat(o.Int("seat", 0, int(cards.MaxSeat)))}
	switch a.kind = wire.Name(o, "type", KindDeal, KindReturn); a.kind {
	case KindPass:
		o.Without("cards")
	default:
		a.cards = o.Cards("cards")
	}
	return a, o.Close()
}

const gameName = "president"

// MarshalJSON writes the record with every hidden card, for trusted code only. [Record.For] returns what a seat may
// know.
func (r Record) MarshalJSON() ([]byte, error) {
	if err := r.writable(); err != nil {
		return nil, err
	}
	return wire.Marshal(r, Record.write), nil
}

func (r Record) write(w *wire.Writer) {
	w.Open()
	w.Head(jsonVersion, gameName, Revision, r.Tags)
	r.Rules.write(w.Name("rules"))
	if r.Start != (State{}) {
		w.Name("start").String(r.Start.Notation())
	}
	w.Name("actions").List(len(r.Actions), func(i int) { r.Actions[i].write(w) })
	w.Comments(r.Comments)
	w.Close()
}

// UnmarshalJSON reads a record, or a string with its text. It does not check whether the actions are legal: see
// [Record.Replay]. On failure it returns a *[ParseError] and leaves r unchanged.
func (r *Record) UnmarshalJSON(data []byte) error {
	return wire.Form[Record]{Name: "a record", Read: readRecord, Text: (*Record).UnmarshalText}.Unmarshal(r, data)
}

func readRecord(o *wire.Object) (Record, error) {
	o.Head(jsonVersion, gameName, revisions)
	r := Record{Rules: wire.Member(o, "rules", readRules)}
	r.Tags, r.Actions = o.Tags(r.Rules.Players), wire.Actions(o, r.Rules.MaxActions(), readAction)
	if o.Has("start") {
		if invalid, ok := errors.AsType[*ParseError](r.parseStart(o.String("start"))); ok {
			o.Fail("start", invalid.Code, invalid.Msg)
		}
	}
	r.Comments = o.Comments(len(r.Actions))
	return r, o.Close()
}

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
	w.List(p.last(), func(i int) { w.Int(int(max(p.At(i+1), free))) })
}

// free stands in JSON for a place that is free while a worse one is taken (H5).
const free = -1

// MarshalJSON writes the seats in the order of their places, first to last, and -1 for a place that is free while a worse
// one is taken.
func (p Places) MarshalJSON() ([]byte, error) { return wire.Marshal(p, Places.write), nil }

// UnmarshalJSON reads a list of seats, or a string with the text of places. On failure it returns a *[ParseError] and
// leaves p unchanged.
func (p *Places) UnmarshalJSON(data []byte) error {
	read := func(o *wire.Object) (Places, error) { return readPlaces(o, "", MaxPlayers), o.Err() }
	return wire.Form[Places]{Name: "places", List: true, Read: read, Text: (*Places).UnmarshalText}.Unmarshal(p, data)
}

// readPlaces reads seats of a number of players in the order of their places.
func readPlaces(o *wire.Object, name string, players int) (p Places) {
	list, taken := o.Ints(name, players, free, players-1), 0
	for i, seat := range list {
		if seat == free {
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
	if copy(r.Points[:], points); !r.possible() {
		o.Fail("points", cards.CodeState, "impossible match result")
	}
	o.Agree(wire.Marshal(r, Result.write))
	return r, o.Err()
}

// MarshalJSON encodes the error for the sender of the action:
//
//	{"v":1,"type":"refused","action":{"type":"pass","seat":1},"reason":"leader_passes","clause":"P7","message":"...","pending":[1]}
//
// The action is omitted if it has no JSON form, and the clause if the reason has none.
func (e IllegalError) MarshalJSON() ([]byte, error) {
	return wire.Marshal(e.Reason.sentence(), e.write), nil
}

// write writes the refusal with a message, whose words may change.
func (e IllegalError) write(message string, w *wire.Writer) {
	w.Open()
	w.Version(jsonVersion)
	w.Name("type").String("refused")
	if _, err := e.Action.AppendText(nil); err == nil {
		e.Action.write(w.Name("action"))
	}
	w.Name("reason").String(e.Reason.Code())
	if c := e.Reason.Clause(); c != 0 {
		w.Name("clause").String(c.String())
	}
	w.Name("message").String(message)
	w.Name("pending").Seats(e.Pending)
	w.Close()
}

// UnmarshalJSON decodes the error, ignoring the wording of its message. On failure it returns a *[ParseError] and
// leaves e unchanged.
func (e *IllegalError) UnmarshalJSON(data []byte) error {
	return wire.Form[IllegalError]{Name: "a refusal", Read: readRefusal}.Unmarshal(e, data)
}

func readRefusal(o *wire.Object) (IllegalError, error) {
	if o.Version(jsonVersion); o.String("type") != "refused" {
		o.Fail("type", cards.CodeUnknown, "expected the type refused")
	}
	e := IllegalError{Pending: o.Seats("pending", cards.Seats(1<<MaxPlayers-1).With(cards.Chance))}
	if o.Has("action") {
		e.Action = wire.Member(o, "action", readAction)
	}
	e.Reason = readReason(o, "reason")
	o.Agree(wire.Marshal(o.String("message"), e.write), "action", "clause")
	return e, o.Err()
}

func readReason(o *wire.Object, name string) Reason {
	code := o.String(name)
	reason, _ := ParseReason(code)
	if reason.Code() != code {
		o.Fail(name, cards.CodeUnknown, "unknown reason code")
	}
	return reason
}

// UnmarshalJSON decodes the error as encoding/json writes it. It restores Index, and Err if that was a [Reason], an
// *[IllegalError] or nil; other causes are not preserved. On failure it returns a *[ParseError] and leaves e unchanged.
func (e *ReplayError) UnmarshalJSON(data []byte) error {
	return wire.Form[ReplayError]{Name: "a replay error", Read: readReplayError}.Unmarshal(e, data)
}

func readReplayError(o *wire.Object) (ReplayError, error) {
	e := ReplayError{Index: o.Int("Index", -1, 1<<30)}
	if !o.Has("Err") {
		return e, o.Err()
	}
	switch v := o.Value("Err"); {
	case string(v.Raw()) == "{}":
		e.Err = errOther
	case v.Raw() != nil && v.Raw()[0] == '"':
		e.Err = readReason(o, "Err")
	default:
		refusal := wire.Member(o, "Err", readRefusal)
		e.Err = &refusal
	}
	return e, o.Err()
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
		if o.readCards(doc, 1, 2); o.Seat == o.To { // P22
			doc.Fail("to", cards.CodeState, "a seat cannot give cards to itself")
		}
	case Played:
		if o.readCards(doc, 1, 4); o.Cards == 0 || o.Cards&^laneOf(o.Cards) != 0 { // P7
			doc.Fail("cards", cards.CodeState, ErrMixed.sentence())
		}
	case TrickEnded:
		if doc.Has("cards") { // H4
			if o.readCards(doc, 1, 4); o.Cards == 0 || o.Cards&^laneOf(o.Cards) != 0 { // P7
				doc.Fail("cards", cards.CodeState, ErrMixed.sentence())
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
		if n := o.Places.Len(); n < MinPlayers || !o.Places.permutation(n) {
			doc.Fail("places", cards.CodeState, "expected the places of a completed round")
		}
	case Ended:
		o.Result = wire.Member(doc, "result", readResult)
	}
	doc.Agree(wire.Marshal(o, Observation.write), "seat", "to", "cards", "count", "round", "place", "reversed", "places", "result")
	return o, doc.Err()
}

// readCards reads the number of cards, and which they are if the document says so.
func (o *Observation) readCards(doc *wire.Object, fewest, most int) {
	o.Count = doc.Int("count", fewest, most)
	if !doc.Has("cards") {
		return
	}
	if o.Cards = doc.Cards("cards"); o.Cards.Len() != o.Count {
		doc.Fail("cards", cards.CodeRange, "the number of cards does not match the count")
	}
}

func (v View) write(w *wire.Writer) {
	var room [maxLegal]Action
	v.writeLegal(v.AppendDistinct(room[:0]), w)
}

// writeLegal writes the view with a list of legal actions.
func (v View) writeLegal(legal []Action, w *wire.Writer) {
	players := int(v.players)
	w.Grow(1024 + 64*len(legal)) // as long as it can be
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
	first := v.places.first()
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

// readView reads what a match looks like, samples a match that does, and returns the view of that. So no document can
// make a View that no State has.
func readView(o *wire.Object) (View, error) {
	if o.String("game") != gameName {
		o.Fail("game", cards.CodeVersion, "wrong game: expected "+gameName)
	}
	phase := wire.Name(o, "phase", 0, Over)
	if phase == 0 { // of the zero State
		v := View{seat: cards.Seat(o.Int("seat", int(cards.Spectator), 0))}
		o.Agree(wire.Marshal(v, View.write), "top", "turn", "skipped", "worst", "partner", "result")
		return v, o.Err()
	}
	r := wire.Member(o, "rules", readRules)
	players := cards.Seats(1)<<r.Players - 1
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
			v.active |= bit(cards.Seat(seat))
		case n > 0 && v.phase == Dealing && v.places.Len() < r.Players:
			v.dealt++
		}
	}
	pending := o.Seats("pending", players.With(cards.Chance))
	switch v.phase {
	case Playing:
		v.beats = v.answers(v.open.played)
	case Returning:
		v.owes = seatBits(pending)
	}
	v.gift, v.back = o.Cards("gave"), o.Cards("got")
	if p, ok := v.pairOf(v.seat); ok && p.taker == v.seat {
		v.gift, v.back = v.back, v.gift
	}
	if o.Err() != nil {
		return View{}, o.Err()
	}
	like := v.Sample(nil)
	if err := like.Validate(); err != nil {
		o.Fail("phase", cards.CodeState, strings.TrimPrefix(err.Error(), "president: invalid state: "))
		return View{}, o.Err()
	}
	v = like.View(v.seat)
	o.Agree(wire.Marshal(v, View.write), "top", "turn", "skipped", "worst", "partner", "result")
	return v, o.Err()
}

// readShown reads the cards that lie open, by seat.
func (v *View) readShown(o *wire.Object) {
	seat := cards.Seat(0)
	for item := range o.List("shown") {
		set := o.CardsAt(item)
		switch {
		case !v.player(seat):
			o.FailAt(item, cards.CodeRange, "cards belong to a seat that is not in the match")
		case set&(v.open.played|v.hand) != 0:
			o.FailAt(item, cards.CodeTwice, "duplicate card")
		}
		v.open.move(set, seat)
		v.open.played |= set
		seat++
	}
}

func (t Transcript) write(w *wire.Writer) {
	w.Open()
	w.Head(jsonVersion, gameName, Revision, t.Tags)
	t.Rules.write(w.Name("rules"))
	if t.Start != (View{}) {
		t.Start.write(w.Name("start"))
	}
	w.Name("observations").List(len(t.Observations), func(i int) { t.Observations[i].write(w) })
	t.View.write(w.Name("view"))
	w.Close()
}

// MarshalJSON writes the transcript as an object.
func (t Transcript) MarshalJSON() ([]byte, error) { return wire.Marshal(t, Transcript.write), nil }

// UnmarshalJSON decodes a transcript. Each observation must be possible under the rules and visible to the view's seat.
// Apart from the result, it does not verify that the observations lead to the view. On failure it returns a
// *[ParseError] and leaves t unchanged.
func (t *Transcript) UnmarshalJSON(data []byte) error {
	return wire.Form[Transcript]{Name: "a transcript", Read: readTranscript, Write: Transcript.write}.Unmarshal(t, data)
}

func readTranscript(o *wire.Object) (Transcript, error) {
	o.Head(jsonVersion, gameName, revisions)
	t := Transcript{Rules: wire.Member(o, "rules", readRules), View: wire.Member(o, "view", readView)}
	t.Tags = o.Tags(t.Rules.Players)
	played := t.Rules
	if t.Tags.Termination.Cause == cards.EndedEarly { // State.Finish lowers the number of rounds
		played.Rounds = min(played.Rounds, t.View.Rules().Rounds)
	}
	if played != t.View.Rules() {
		o.Fail("rules", cards.CodeState, "the rules differ from the view's rules")
	}
	if o.Has("start") {
		if t.Start = wire.Member(o, "start", readView); t.Start.seat != t.View.seat || t.Start.Rules() != t.Rules {
			o.Fail("start", cards.CodeState, "the start view has a different seat or different rules")
		}
	}
	result, _ := t.View.Result()
	for v := range o.List("observations") {
		if len(t.Observations) == maxEvents*t.Rules.MaxActions() {
			o.FailAt(v, cards.CodeRange, "too many observations for these rules")
			break
		}
		seen, err := readObservation(v.Object())
		o.Join(err)
		hidden := seen.Cards != 0 && seen.Kind != Played && seen.Kind != TrickEnded
		switch {
		case hidden && seen.Seat != t.View.seat && seen.To != t.View.seat:
			o.FailAt(v, cards.CodeState, "the observation contains information hidden from this seat")
		case !t.Rules.allow(seen) || seen.Kind == Ended && seen.Result != result:
			o.FailAt(v, cards.CodeState, "the observation is impossible in this match")
		}
		t.Observations = append(t.Observations, seen)
	}
	return t, o.Err()
}

// allow reports whether a match under the rules can have the observation, which is possible under some rules.
func (r Rules) allow(o Observation) bool {
	if int(max(o.Seat, o.To)) >= r.Players {
		return false
	}
	switch o.Kind {
	case Dealt:
		return o.Count == r.HandSize(o.Seat)
	case Gave, Returned: // H6
		return r.Rounds > 1 && r.Exchange != ExchangeNone && (r.Exchange != ExchangeOne || o.Count == 1)
	case TrickEnded: // H4
		return o.Cards == 0 || r.Enders.Has(o.Cards.Lowest().Rank())
	case Skipped: // H3
		return r.Equal == EqualSkips
	case Began:
		return o.Number <= r.Rounds
	case Revolution:
		return r.Revolution
	case WentOut: // P17, H5
		return o.Number < r.Players || r.Penalty && o.Number == r.Players
	case RoundEnded:
		return o.Number <= r.Rounds && o.Places.Len() == r.Players
	}
	return true
}

func readPlayer(o *wire.Object, name string, players int) cards.Seat {
	return cards.Seat(o.Int(name, 0, players-1))
}

// Enumerations are written and read by name, in JSON, logs and flags. A number without a name is an error; an unknown
// name is a *[ParseError].

// MarshalText returns the name, as in last.
func (l Leader) MarshalText() ([]byte, error) { return notation.MarshalName(l, 0, numLeaders-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (l *Leader) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(l, text, 0, numLeaders-1)
}

// MarshalText returns the name, as in 3c.
func (o Opener) MarshalText() ([]byte, error) { return notation.MarshalName(o, 0, numOpeners-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (o *Opener) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(o, text, 0, numOpeners-1)
}

// MarshalText returns the name, as in skips.
func (e Equal) MarshalText() ([]byte, error) { return notation.MarshalName(e, 0, numEquals-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (e *Equal) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(e, text, 0, numEquals-1)
}

// MarshalText returns the name, as in none.
func (e Exchange) MarshalText() ([]byte, error) { return notation.MarshalName(e, 0, numExchanges-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (e *Exchange) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(e, text, 0, numExchanges-1)
}

// MarshalText returns the name, as in vice-president; none for the zero Role.
func (r Role) MarshalText() ([]byte, error) { return notation.MarshalName(r, 0, Ass) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (r *Role) UnmarshalText(text []byte) error { return notation.UnmarshalName(r, text, 0, Ass) }

// MarshalText returns the name, as in playing.
func (p Phase) MarshalText() ([]byte, error) { return notation.MarshalName(p, 0, Over) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Phase) UnmarshalText(text []byte) error { return notation.UnmarshalName(p, text, 0, Over) }

// MarshalText returns the name, as in play.
func (k Kind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, KindReturn) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *Kind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, KindReturn)
}

// MarshalText returns the name, as in trick_ended.
func (k EventKind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, numEvents-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *EventKind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, numEvents-1)
}

// MarshalText returns the name, as in P7; - for none.
func (c Clause) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, numClauses-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Clause) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(c, text, 0, numClauses-1)
}
