package president

// This file implements the JSON of rules, actions, results, errors and records. Views and observations are in
// format_json_view.go.
//
// The parsers return a *[ParseError]. For a malformed document json.Unmarshal does not call them, and returns an error
// of its own. For a value nested in another document, offsets count from the start of the value; wire.Locate converts
// them to offsets in the whole document.

import (
	"errors"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

// jsonVersion is the value of the field "v" in every versioned document. It increases when a field is removed or
// changes its meaning. Engine output (views, observations, results, errors) may gain fields, which readers ignore.
// Readers reject an unknown field in input (rules, actions, records), so write a new one there only when its feature is
// used.
const jsonVersion = 1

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
		case o.hasValue():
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

// read returns r overridden by the fields of o. If full is set, all fields other than house rules are required.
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
			h = h&^options[i].bits | options[i].readJSON(o)
		}
	}
	h.unpack(&r)
	return r, o.Close()
}

// readJSON reads an option from the JSON field of the same name.
func (o *option) readJSON(doc *wire.Object) (h house) {
	switch {
	case o.bits == houseEnders:
		for item := range doc.List(o.name) {
			rank := house(cards.RanksOf(wire.NameAt(doc, item, cards.Three, cards.Two)))
			if h.has(rank) {
				doc.FailAt(item, cards.CodeTwice, "duplicate rank")
			}
			h |= rank
		}
	case o.hasValue():
		n := slices.Index(o.names, doc.String(o.name))
		if n < 0 {
			doc.Fail(o.name, cards.CodeUnknown, o.expected())
		}
		h = packField(o.bits, max(n, 0))
	case doc.Bool(o.name):
		h = o.bits
	}
	return h
}

// actionPrefixes contains the JSON of each kind of action up to its seat. Records and views consist mostly of actions, so
// Action.write copies this part at once.
var actionPrefixes = listActionPrefixes()

func listActionPrefixes() (prefixes [len(kindName)][]byte) {
	for kind, name := range kindName {
		prefixes[kind] = []byte(`{"type":"` + name + `","seat":`)
	}
	return prefixes
}

func (a Action) write(w *wire.Writer) {
	w.Raw(actionPrefixes[a.kind])
	w.Int(int(a.seat))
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
	if err := a.checkEncodable(); err != nil {
		return nil, err
	}
	return wire.Marshal(a, Action.write), nil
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
	a.kind = wire.Name(o, "type", KindDeal, KindReturn)
	switch a.kind {
	case KindPass:
		o.Without("cards")
	default:
		a.cards = o.Cards("cards")
	}
	return a, o.Close()
}

const gameName = "president"

func readPlayer(o *wire.Object, name string, players int) cards.Seat {
	return cards.Seat(o.Int(name, 0, players-1))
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
	w.List(p.worst(), func(i int) {
		if seat := p.At(i + 1); seat != cards.Nobody {
			w.Int(int(seat))
		} else {
			w.Int(freePlace)
		}
	})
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
	for i, seat := range o.Ints(name, players, freePlace, players-1) {
		if p.Of(cards.Seat(seat)) != 0 {
			o.Fail(name, cards.CodeSeat, "duplicate seat")
		} else if seat != freePlace {
			p = p.with(cards.Seat(seat), i+1)
		}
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
	copy(r.Points[:], points)
	if !r.reachable() {
		o.Fail("points", cards.CodeState, "impossible match result")
	}
	o.Agree(wire.Marshal(r, Result.write))
	return r, o.Err()
}

var errCauseLost = errors.New("president: the cause of the error was not preserved in JSON")

// MarshalJSON encodes the error for the sender of the action:
//
//	{"v":1,"type":"refused","action":{"type":"pass","seat":1},"reason":"leader_passes","clause":"P7","message":"...","pending":[1]}
//
// The action is omitted if it has no JSON form, and the clause if the reason has none.
func (e IllegalError) MarshalJSON() ([]byte, error) {
	return wire.Marshal(e.Reason.message(), e.write), nil
}

// write writes the error with the given message. The decoder passes the message that it read, because the wording may
// differ between releases.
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
	return wire.Form[IllegalError]{Name: "a refusal", Read: readIllegalError}.Unmarshal(e, data)
}

func readIllegalError(o *wire.Object) (IllegalError, error) {
	o.Version(jsonVersion)
	if o.String("type") != "refused" {
		o.Fail("type", cards.CodeUnknown, "expected the type refused")
	}
	e := IllegalError{Pending: o.Seats("pending", cards.Seats((1<<MaxPlayers)-1).With(cards.Chance))}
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
	if o.Has("Err") {
		e.Err = readCause(o, "Err")
	}
	return e, o.Err()
}

// readCause returns the cause of a ReplayError, and records any parse error in o.
func readCause(o *wire.Object, name string) error {
	if raw := o.Value(name).Raw(); len(raw) > 0 && raw[0] == '"' {
		return readReason(o, name)
	}
	// Only an IllegalError has this field. Its "type" is also that of a game.Refusal.
	if cause := o.Object(name); !cause.Has("pending") {
		o.Join(cause.Err())
		return errCauseLost
	}
	return new(wire.Member(o, name, readIllegalError))
}

// MarshalJSON writes the record with every hidden card, for trusted code only. [Record.For] returns what a seat may
// know.
func (r Record) MarshalJSON() ([]byte, error) {
	if err := r.checkEncodable(); err != nil {
		return nil, err
	}
	return wire.Marshal(r, Record.write), nil
}

func (r Record) write(w *wire.Writer) {
	w.Grow(512 + 40*len(r.Actions)) // enough for a typical record
	w.Open()
	w.Head(jsonVersion, gameName, r.Rules.Revision(), r.Tags)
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
	r := Record{Rules: readRecordRules(o)}
	r.Tags, r.Actions = o.Tags(r.Rules.Players), wire.Actions(o, r.Rules.MaxActions(), readAction)
	if o.Has("start") {
		if invalid, ok := errors.AsType[*ParseError](r.parseStart(o.String("start"))); ok {
			o.Fail("start", invalid.Code, invalid.Msg)
		}
	}
	r.Comments = o.Comments(len(r.Actions))
	return r, o.Close()
}

// readRecordRules reads the rules of a record or transcript, and checks that the document names their revision.
func readRecordRules(o *wire.Object) Rules {
	r := wire.Member(o, "rules", readRules)
	o.Revision(r.Revision())
	return r
}

func (t Transcript) write(w *wire.Writer) {
	w.Open()
	w.Head(jsonVersion, gameName, t.Rules.Revision(), t.Tags)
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
	t := Transcript{Rules: readRecordRules(o), View: wire.Member(o, "view", readView)}
	t.Tags = o.Tags(t.Rules.Players)
	played := t.Rules
	if t.Tags.Termination.Cause == cards.EndedEarly { // State.Finish lowers the number of rounds
		played.Rounds = min(played.Rounds, t.View.Rules().Rounds)
	}
	if played != t.View.Rules() {
		o.Fail("rules", cards.CodeState, "the rules differ from the view's rules")
	}
	if o.Has("start") {
		t.Start = wire.Member(o, "start", readView)
		if t.Start.seat != t.View.seat || t.Start.Rules() != t.Rules {
			o.Fail("start", cards.CodeState, "the start view has a different seat or different rules")
		}
	}
	result, _ := t.View.Result()
	for v := range o.List("observations") {
		if len(t.Observations) == maxEvents*t.Rules.MaxActions() {
			o.FailAt(v, cards.CodeRange, "too many observations for these rules")
			break
		}
		observation, err := readObservation(v.Object())
		o.Join(err)
		hidden := observation.Cards != 0 && observation.Kind != Played && observation.Kind != TrickEnded
		switch {
		case hidden && observation.Seat != t.View.seat && observation.To != t.View.seat:
			o.FailAt(v, cards.CodeState, "the observation contains information hidden from this seat")
		case !t.Rules.allows(observation) || observation.Kind == Ended && observation.Result != result:
			o.FailAt(v, cards.CodeState, "the observation is impossible in this match")
		}
		t.Observations = append(t.Observations, observation)
	}
	return t, o.Err()
}

// allows reports whether an observation can occur under r. The observation must already be known to be possible under
// some rules.
func (r Rules) allows(o Observation) bool {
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
