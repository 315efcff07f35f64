package core7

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
	errSecret  = errors.New("core7: cannot marshal hidden cards; marshal a View, an Observation or, in trusted code, a Record")
	errOutward = errors.New("core7: cannot unmarshal a State or an Event; unmarshal a View or, in trusted code, a Record")
	errOther   = errors.New("core7: the cause of the error was not preserved in JSON")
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
	w.Name("cycle").String(r.Cycle.String())
	w.Close()
}

// MarshalJSON writes {"cycle":"red-green-blue"}. Rules that Validate refuses are an error.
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

func readRules(o *wire.Object) (Rules, error) {
	return Rules{Cycle: wire.Name(o, "cycle", RedGreenBlue, numCycles-1)}, o.Close()
}

// With returns a copy of the rules, overridden by the fields present in a JSON object. Use Default().With to parse a
// partial configuration. The error is a *[ParseError].
func (r Rules) With(options []byte) (Rules, error) {
	read := func(o *wire.Object) (Rules, error) {
		if !o.Has("cycle") {
			return r, o.Close()
		}
		return readRules(o)
	}
	err := wire.Form[Rules]{Name: "rules", Read: read, Text: (*Rules).UnmarshalText}.Unmarshal(&r, options)
	return r, err
}

func (a Action) write(w *wire.Writer) {
	w.Open()
	w.Name("type").String(a.kind.String())
	w.Name("seat").Int(int(a.seat))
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
	if !a.wellFormed() {
		if _, err := a.AppendText(nil); err != nil {
			return nil, err
		}
	}
	return wire.Marshal(a, Action.write), nil
}

// wellFormed reports whether all parts of the action are in range, in which case it can be read back.
func (a Action) wellFormed() bool {
	return 0 <= a.seat && a.seat <= cards.MaxSeat &&
		(a.kind == KindChoose || (a.kind == KindLock || a.kind == KindDiscard) && a.color.Valid())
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
	switch a.kind = wire.Name(o, "type", KindChoose, KindDiscard); a.kind {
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
	r := Record{Tags: o.Tags(NumSeats), Rules: wire.Member(o, "rules", readRules)}
	r.Actions = wire.Actions(o, r.Rules.MaxActions(), readAction)
	if o.Has("start") {
		if invalid, ok := errors.AsType[*ParseError](r.parseStart(o.String("start"))); ok {
			o.Fail("start", invalid.Code, invalid.Msg)
		}
	}
	r.Comments = o.Comments(len(r.Actions))
	return r, o.Close()
}

// MarshalJSON writes the colors of the hand as a list.
func (h Hand) MarshalJSON() ([]byte, error) { return wire.Marshal(h, Hand.write), nil }

func (h Hand) write(w *wire.Writer) {
	w.List(1, func(int) {
		for c, counts := Red, h.n; counts != 0; c, counts = c+1, counts>>4 {
			if n := int(counts & maxCount); n > 0 {
				w.Raw(colorRuns[c][:n*len(colorRuns[c])/maxCount-len(",")])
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

func (r Round) write(w *wire.Writer) {
	w.Open()
	r.writePlayed(w)
	if r.Discarded != 0 {
		w.Name("discarded").String(r.Discarded.String())
	}
	w.Close()
}

// writePlayed writes who played what, and who won.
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
	if !r.possible() {
		o.Fail("by", cards.CodeState, "impossible match result")
	}
	o.Agree(wire.Marshal(r, Result.write), "winner")
	return r, o.Err()
}

// MarshalJSON encodes the error for the sender of the action:
//
//	{"v":1,"type":"refused","action":{"type":"lock","seat":0,"color":"red"},"reason":"already_locked","clause":"C4","message":"...","pending":[1]}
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
	e := IllegalError{Pending: o.Seats("pending", players)}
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
				doc.Fail("hand", cards.CodeRange, ErrHandSize.sentence())
			}
		}
	case Locked, Discarded:
		if o.Kind == Discarded || doc.Has("color") {
			o.Color = wire.Name(doc, "color", Red, Gray)
		}
	case Revealed:
		o.Number, o.Round = doc.Int("round", 1, HandSize), Round{Played: readPlayed(doc), Winner: cards.Nobody}
		if a, b := o.Round.Played[0], o.Round.Played[1]; a != b && a != Gray && b != Gray { // C5, whatever the cycle
			o.Round.Winner = readPlayer(doc, "winner")
		}
	case Ended:
		o.Result = wire.Member(doc, "result", readResult)
	}
	doc.Agree(wire.Marshal(o, Observation.write), "seat", "hand", "color", "round", "played", "winner", "result")
	return o, doc.Err()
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

func (v View) write(w *wire.Writer) {
	var room [maxLegal]Action
	legal := v.AppendLegal(room[:0])
	w.Grow(640 + 96*len(legal)) // as long as it can be
	w.Open()
	w.Version(jsonVersion)
	w.Name("game").String(gameName)
	v.rules.write(w.Name("rules"))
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

// readView reads what a match looks like, samples a match that does, and returns the view of that. So no document can
// make a View that no State has.
func readView(o *wire.Object) (View, error) {
	if o.String("game") != gameName {
		o.Fail("game", cards.CodeVersion, "wrong game: expected "+gameName)
	}
	v := View{seat: cards.Seat(o.Int("seat", int(cards.Spectator), NumSeats-1))}
	if v.phase = wire.Name(o, "phase", 0, Over); v.phase == 0 { // of the zero State
		o.Agree(wire.Marshal(v, View.write), "lock", "result")
		return v, o.Err()
	}
	v.rules, v.hand = wire.Member(o, "rules", readRules), readHand(o, "hand")
	if o.Has("lock") {
		v.lock = wire.Name(o, "lock", Red, Gray)
	}
	for seat, n := range o.Ints("counts", NumSeats, 0, HandSize) {
		v.sizes[seat] = uint8(n)
	}
	if pending := o.Seats("pending", players); v.phase == Locking {
		v.done = players &^ pending
	}
	for seat, n := range o.Ints("wins", NumSeats, 0, winsNeeded) {
		v.wins |= wins(n) << (4 * seat)
	}
	for item := range o.List("rounds") {
		if v.pile.count() == HandSize {
			o.FailAt(item, cards.CodeRange, "a match has at most seven rounds")
		}
		r, err := readRound(item.Object())
		if o.Join(err); o.Err() == nil {
			v.pile = v.pile.with(r.Played[0], r.Played[1]).withDiscard(r.Discarded)
		}
	}
	if o.Err() != nil {
		return View{}, o.Err()
	}
	like := v.Sample(nil)
	if err := like.Validate(); err != nil {
		o.Fail("phase", cards.CodeState, strings.TrimPrefix(err.Error(), "core7: invalid state: "))
		return View{}, o.Err()
	}
	v = like.View(v.seat)
	o.Agree(wire.Marshal(v, View.write), "lock", "winner", "discarded", "result")
	return v, o.Err()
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
	t := Transcript{
		Tags: o.Tags(NumSeats), Rules: wire.Member(o, "rules", readRules), View: wire.Member(o, "view", readView),
	}
	if t.Rules != t.View.Rules() {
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
		hidden := seen.Hand != (Hand{}) || seen.Kind == Locked && seen.Color != 0
		switch {
		case hidden && seen.Seat != t.View.seat:
			o.FailAt(v, cards.CodeState, "the observation contains information hidden from this seat")
		case seen.Kind == Revealed && seen.Round.Winner != t.Rules.winner(seen.Round.Played),
			seen.Kind == Ended && seen.Result != result:
			o.FailAt(v, cards.CodeState, "the observation is impossible in this match")
		}
		t.Observations = append(t.Observations, seen)
	}
	return t, o.Err()
}

// players are the seats of a match.
const players cards.Seats = 1<<NumSeats - 1

func readPlayer(o *wire.Object, name string) cards.Seat {
	return cards.Seat(o.Int(name, 0, NumSeats-1))
}

// Enumerations are written and read by name, in JSON, logs and flags. A number without a name is an error; an unknown
// name is a *[ParseError].

// MarshalText returns the name, as in red; none for the zero Color.
func (c Color) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, Gray) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Color) UnmarshalText(text []byte) error { return notation.UnmarshalName(c, text, 0, Gray) }

// MarshalText returns the name, as in red-green-blue.
func (c Cycle) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, numCycles-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Cycle) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(c, text, 0, numCycles-1)
}

// MarshalText returns the name, as in choosing.
func (p Phase) MarshalText() ([]byte, error) { return notation.MarshalName(p, 0, Over) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Phase) UnmarshalText(text []byte) error { return notation.UnmarshalName(p, text, 0, Over) }

// MarshalText returns the name, as in lock.
func (k Kind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, KindDiscard) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *Kind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, KindDiscard)
}

// MarshalText returns the name, as in revealed.
func (k EventKind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, Ended) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *EventKind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, Ended)
}

// MarshalText returns the name, as in C7; - for none.
func (c Clause) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, C19) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Clause) UnmarshalText(text []byte) error { return notation.UnmarshalName(c, text, 0, C19) }
