package core7

// The json*.go files implement the JSON formats. This one contains the shared definitions, rules and actions.
//
// The parsers return a *[ParseError]. For a malformed document json.Unmarshal does not call them, and returns an error
// of its own. For a value nested in another document, offsets count from the start of the value; wire.Locate converts
// them to offsets in the whole document.

import (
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

// bothSeats is the set of the two players.
const bothSeats cards.Seats = 1<<NumSeats - 1

func readPlayer(o *wire.Object, name string) cards.Seat {
	return cards.Seat(o.Int(name, 0, NumSeats-1))
}
