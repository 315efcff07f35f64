package core7

// This file implements the JSON of rules, actions, results, errors and records. Views and observations are in
// format_json_view.go.
//
// The parsers return a *[ParseError]. For a malformed document json.Unmarshal does not call them, and returns an error
// of its own. For a value nested in another document, offsets count from the start of the value; wire.Locate converts
// them to offsets in the whole document.

import (
	"errors"
	"strings"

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
	w.Name("cycle").String(r.Cycle.String())
	if r.FewerGrays {
		w.Name(fewerGraysName).Bool(true)
	}
	w.Close()
}

// MarshalJSON writes {"cycle":"red-green-blue"}, with "fewergrays":true if that option is set. Rules that Validate
// refuses are an error.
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

// With returns a copy of the rules, overridden by the fields present in a JSON object. Use Default().With to parse a
// partial configuration. The error is a *[ParseError].
func (r Rules) With(options []byte) (Rules, error) {
	read := func(o *wire.Object) (Rules, error) { return r.read(o, false) }
	err := wire.Form[Rules]{Name: "rules", Read: read, Text: (*Rules).UnmarshalText}.Unmarshal(&r, options)
	return r, err
}

// read returns r overridden by the fields of o. If full is set, the cycle is required.
func (r Rules) read(o *wire.Object, full bool) (Rules, error) {
	if full || o.Has("cycle") {
		r.Cycle = wire.Name(o, "cycle", RedGreenBlue, numCycles-1)
	}
	if o.Has(fewerGraysName) {
		r.FewerGrays = o.Bool(fewerGraysName)
	}
	return r, o.Close()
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
	if a.kind == KindChoose {
		a.hand.write(w.Name("hand"))
	} else {
		w.Name("color").String(a.color.String())
	}
	w.Close()
}

// MarshalJSON writes the action:
//
//	{"type":"choose","seat":0,"hand":["red","red","red","green","blue","gray","gray"]}
//	{"type":"lock","seat":0,"color":"red"}
//	{"type":"discard","seat":1,"color":"gray"}
//
// An action that could not be read back (no kind, an unknown color, a seat out of range) is an error.
func (a Action) MarshalJSON() ([]byte, error) {
	if err := a.checkEncodable(); err != nil {
		return nil, err
	}
	return wire.Marshal(a, Action.write), nil
}

// UnmarshalJSON reads an action, or a string with its text; the colors of a hand may come in any order. It does not
// check whether the action is legal. On failure it returns a *[ParseError] and leaves a unchanged.
//
// For a document that is not well-formed, json.Unmarshal(data, &a) returns a *json.SyntaxError of its own and does not
// call this method.
func (a *Action) UnmarshalJSON(data []byte) error {
	return wire.Form[Action]{Name: "an action", Read: readAction, Text: (*Action).UnmarshalText}.Unmarshal(a, data)
}

func readAction(o *wire.Object) (Action, error) {
	a := Action{seat: cards.Seat(o.Int("seat", 0, int(cards.MaxSeat)))}
	a.kind = wire.Name(o, "type", KindChoose, KindDiscard)
	switch a.kind {
	case KindChoose:
		a.hand = readHand(o, "hand")
		o.Without("color")
	case KindLock, KindDiscard:
		a.color = wire.Name(o, "color", Red, Gray)
		o.Without("hand")
	}
	return a, o.Close()
}

func readHand(o *wire.Object, name string) (h Hand) {
	for v := range o.List(name) {
		c := wire.NameAt(o, v, Red, Gray)
		if h.Count(c) == maxCount {
			o.FailAt(v, cards.CodeRange, "too many cards of a color")
		}
		h = h.With(c)
	}
	return h
}

const gameName = "core7"

// MarshalJSON writes the colors of the hand as a list.
func (h Hand) MarshalJSON() ([]byte, error) { return wire.Marshal(h, Hand.write), nil }

func (h Hand) write(w *wire.Writer) {
	w.List(1, func(int) { // only for the brackets: this one call writes all elements
		for c, counts := Red, h.n; counts != 0; c, counts = c+1, counts>>4 {
			if n := int(counts & maxCount); n > 0 {
				elementLen := len(colorRuns[c]) / maxCount
				w.Raw(colorRuns[c][:n*elementLen-len(",")])
			}
		}
	})
}

// colorRuns contains maxCount list elements of each color, as in "red","red",... A view lists up to 120 hands, so
// Hand.write copies all cards of a color at once.
var colorRuns = listColorRuns()

func listColorRuns() (runs [Gray + 1][]byte) {
	for c := Red; c <= Gray; c++ {
		runs[c] = []byte(strings.Repeat(`"`+c.String()+`",`, maxCount))
	}
	return runs
}

// UnmarshalJSON reads a list of colors, in any order, or a string with the text of a hand. On failure it returns a
// *[ParseError] and leaves h unchanged.
func (h *Hand) UnmarshalJSON(data []byte) error {
	read := func(o *wire.Object) (Hand, error) { return readHand(o, ""), o.Err() }
	return wire.Form[Hand]{Name: "a hand", List: true, Read: read, Text: (*Hand).UnmarshalText}.Unmarshal(h, data)
}

// bothSeats is the set of the two players.
const bothSeats cards.Seats = (1 << NumSeats) - 1

func readPlayer(o *wire.Object, name string) cards.Seat {
	return cards.Seat(o.Int(name, 0, NumSeats-1))
}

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

var errCauseLost = errors.New("core7: the cause of the error was not preserved in JSON")

// MarshalJSON encodes the error for the sender of the action:
//
//	{"v":1,"type":"refused","action":{"type":"lock","seat":0,"color":"red"},"reason":"already_locked","clause":"C4","message":"...","pending":[1]}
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
	e := IllegalError{Pending: o.Seats("pending", bothSeats)}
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
	w.Grow(384 + 44*len(r.Actions)) // enough for a typical record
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
	r := Record{Tags: o.Tags(NumSeats), Rules: readRecordRules(o)}
	r.Actions = wire.Actions(o, r.Rules.MaxActions(), readAction)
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
	t := Transcript{
		Tags: o.Tags(NumSeats), Rules: readRecordRules(o), View: wire.Member(o, "view", readView),
	}
	if t.Rules != t.View.Rules() {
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
		hidden := observation.Hand != (Hand{}) || observation.Kind == Locked && observation.Color != 0
		switch {
		case hidden && observation.Seat != t.View.seat:
			o.FailAt(v, cards.CodeState, "the observation contains information hidden from this seat")
		case observation.Kind == Revealed && observation.Round.Winner != t.View.rules.winner(observation.Round.Played),
			observation.Kind == Ended && observation.Result != result:
			o.FailAt(v, cards.CodeState, "the observation is impossible in this match")
		}
		t.Observations = append(t.Observations, observation)
	}
	return t, o.Err()
}
