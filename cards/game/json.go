package game

import (
	"encoding/xml"
	"errors"
	"fmt"

	"github.com/cardverse/rules/cards"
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
	w.Name("message").String(sentences[r])
	w.Close()
}

// UnmarshalJSON decodes a refusal, ignoring its message. On error it returns a
// *[cards.ParseError] and leaves r unchanged.
func (r *Refusal) UnmarshalJSON(data []byte) error {
	return wire.Form[Refusal]{Name: "a refusal", Read: readRefusal, Write: Refusal.write}.Unmarshal(r, data)
}

func readRefusal(o *wire.Object) (Refusal, error) {
	if o.Version(1); o.String("type") != "refused" {
		o.Fail("type", cards.CodeUnknown, "not a refusal")
	}
	o.String("message") // its words may change
	r := Refusal(o.String("reason"))
	if sentences[r] == "" {
		o.Fail("reason", cards.CodeUnknown, "unknown refusal reason")
	}
	return r, o.Err()
}
