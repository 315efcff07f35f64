package game

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
)

var errSecret = errors.New("game: cannot marshal or unmarshal a Host; use its View, its Observations or its record")

// Format prints a spectator's View, for all verbs and flags.
func (h Host[S, V, A, E, O]) Format(f fmt.State, _ rune) { fmt.Fprint(f, h.View(cards.Spectator)) }

// MarshalJSON returns an error: write the View of a seat, its Observations, or the record.
func (h Host[S, V, A, E, O]) MarshalJSON() ([]byte, error) { return nil, errSecret }

// MarshalXML returns an error, as MarshalJSON does.
func (h Host[S, V, A, E, O]) MarshalXML(*xml.Encoder, xml.StartElement) error { return errSecret }

// UnmarshalJSON returns an error: resume a match from its record.
func (h *Host[S, V, A, E, O]) UnmarshalJSON([]byte) error { return errSecret }

// MarshalJSON writes the refusal for the sender of the action:
//
//	{"v":1,"type":"refused","reason":"stale","message":"the sequence number was already used"}
func (r Refusal) MarshalJSON() ([]byte, error) { return wire.Marshal(r, Refusal.write), nil }

func (r Refusal) write(w *wire.Writer) {
	w.Open()
	w.Version(1)
	w.Name("type").String("refused")
	w.Name("reason").String(string(r))
	w.Name("message").String(refusalMessages[r])
	w.Close()
}

// UnmarshalJSON decodes a refusal, ignoring its message. On error it returns a
// *[cards.ParseError] and leaves r unchanged.
func (r *Refusal) UnmarshalJSON(data []byte) error {
	return wire.Form[Refusal]{Name: "a refusal", Read: readRefusal, Write: Refusal.write}.Unmarshal(r, data)
}

func readRefusal(o *wire.Object) (Refusal, error) {
	o.Version(1)
	if o.String("type") != "refused" {
		o.Fail("type", cards.CodeUnknown, "not a refusal")
	}
	o.String("message") // its words may change
	r := Refusal(o.String("reason"))
	if refusalMessages[r] == "" {
		o.Fail("reason", cards.CodeUnknown, "unknown refusal reason")
	}
	return r, o.Err()
}

// MarshalJSON encodes the update, omitting the observations, view and termination if there are none:
//
//	{"v":1,"from":"1~4.3fQ0x_b0","cursor":"2~5.1k8E2rT0","made":0,"observations":[{"v":1,"type":"passed","seat":1}]}
//
// It fails if V or O has no MarshalJSON method.
func (u Update[V, O]) MarshalJSON() (data []byte, err error) {
	data = wire.Marshal(u, func(u Update[V, O], w *wire.Writer) {
		nested := func(value any) {
			raw, nestedErr := marshalJSON(value)
			w.Raw(raw)
			err = cmp.Or(err, nestedErr)
		}
		w.Open()
		w.Version(1)
		w.Name("from").String(u.From)
		w.Name("cursor").String(u.Cursor)
		w.Name("made").Int(u.Made)
		w.Termination(u.Termination)
		if len(u.Observations) > 0 {
			w.Name("observations").List(len(u.Observations), func(i int) { nested(u.Observations[i]) })
		}
		if u.View != nil {
			w.Name("view")
			nested(*u.View)
		}
		w.Close()
	})
	if err != nil {
		return nil, err
	}
	return data, nil
}

// UnmarshalJSON decodes an update, ignoring unknown fields. On error it leaves u unchanged. For CORE7 and President
// the error is a *[cards.ParseError].
func (u *Update[V, O]) UnmarshalJSON(data []byte) error {
	return wire.Unmarshal(u, data, readUpdate[V, O])
}

func readUpdate[V, O any](o *wire.Object) (Update[V, O], error) {
	o.Version(1)
	u := Update[V, O]{From: o.String("from"), Cursor: o.String("cursor"), Made: o.Int("made", 0, (1<<31)-1)}
	u.Termination = o.Termination()
	if err := (cards.Tags{Termination: u.Termination}).Validate(int(cards.MaxSeat) + 1); err != nil && o.Err() == nil {
		o.Join(notation.ShiftOffset(err, o.Value("termination").Offset()))
	}
	if o.Has("observations") {
		for item := range o.List("observations") {
			u.Observations = append(u.Observations, readNested[O](o, item))
		}
	}
	if o.Has("view") {
		u.View = new(readNested[V](o, o.Value("view")))
	}
	return u, o.Err()
}

var errNoJSON = errors.New("game: the game's view and observation types need MarshalJSON and UnmarshalJSON methods")

func marshalJSON(value any) ([]byte, error) {
	if m, ok := value.(interface{ MarshalJSON() ([]byte, error) }); ok {
		return m.MarshalJSON()
	}
	return nil, errNoJSON
}

// readNested decodes a value within o with T's UnmarshalJSON method, and records any error in o.
func readNested[T any](o *wire.Object, v wire.Value) (value T) {
	if u, ok := any(&value).(interface{ UnmarshalJSON([]byte) error }); !ok {
		o.Join(errNoJSON)
	} else if o.Err() == nil {
		o.Join(notation.ShiftOffset(u.UnmarshalJSON(v.Raw()), v.Offset()))
	}
	return value
}
