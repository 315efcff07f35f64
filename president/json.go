package president

// The json*.go files implement the JSON formats. This one contains the shared definitions, rules and actions.
//
// The parsers return a *[ParseError]. For a malformed document json.Unmarshal does not call them, and returns an error
// of its own. For a value nested in another document, offsets count from the start of the value; wire.Locate converts
// them to offsets in the whole document.

import (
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

func readPlayer(o *wire.Object, name string, players int) cards.Seat {
	return cards.Seat(o.Int(name, 0, players-1))
}
