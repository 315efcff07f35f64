package core7

// This file contains the methods that gob and third-party libraries look for. Without them, a type with no exported
// fields is written as an empty object. The module examples/storage tests them against the libraries.
//
// Two constraints keep stored data readable. MessagePack prefers UnmarshalBinary to UnmarshalText, so the former must
// accept the text. Types that gob encodes field by field, such as Rules, must not gain a MarshalBinary method.

import (
	"encoding/xml"
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
)

// IsZero reports whether a is the zero Action. Encoders call it for omitempty.
func (a Action) IsZero() bool { return a == Action{} }

// Equal reports whether a == other. Package go-cmp calls it.
func (a Action) Equal(other Action) bool { return a == other }

// MarshalBinary returns the notation of a, for gob, CBOR and MessagePack. The zero Action is empty.
func (a Action) MarshalBinary() ([]byte, error) {
	if a.IsZero() {
		return []byte{}, nil
	}
	return a.MarshalText()
}

// UnmarshalBinary decodes the output of MarshalBinary.
func (a *Action) UnmarshalBinary(data []byte) error {
	if len(data) == 0 {
		*a = Action{}
		return nil
	}
	return a.UnmarshalText(data)
}

// MarshalBSON returns a document with the notation of a in the field "text".
func (a Action) MarshalBSON() ([]byte, error) { return wire.MarshalBSON(a.MarshalBinary()) }

// UnmarshalBSON decodes the output of MarshalBSON.
func (a *Action) UnmarshalBSON(data []byte) error {
	return wire.Form[Action]{Name: "an action", Text: (*Action).UnmarshalBinary}.UnmarshalBSON(a, data)
}

// UnmarshalYAML decodes a scalar with UnmarshalText. A mapping or a sequence is an error.
func (a *Action) UnmarshalYAML(decode func(any) error) error {
	return wire.UnmarshalYAML(decode, a.UnmarshalText)
}

// IsZero reports whether h is the zero Hand. Encoders call it for omitempty.
func (h Hand) IsZero() bool { return h == Hand{} }

// Equal reports whether h == other. Package go-cmp calls it.
func (h Hand) Equal(other Hand) bool { return h == other }

// MarshalBinary returns the notation of h, for gob, CBOR and MessagePack.
func (h Hand) MarshalBinary() ([]byte, error) { return h.MarshalText() }

// UnmarshalBinary decodes the output of MarshalBinary.
func (h *Hand) UnmarshalBinary(data []byte) error { return h.UnmarshalText(data) }

// MarshalBSON returns a document with the notation of h in the field "text".
func (h Hand) MarshalBSON() ([]byte, error) { return wire.MarshalBSON(h.MarshalBinary()) }

// UnmarshalBSON decodes the output of MarshalBSON.
func (h *Hand) UnmarshalBSON(data []byte) error {
	return wire.Form[Hand]{Name: "a hand", Text: (*Hand).UnmarshalBinary}.UnmarshalBSON(h, data)
}

// UnmarshalYAML decodes a scalar with UnmarshalText. A mapping or a sequence is an error.
func (h *Hand) UnmarshalYAML(decode func(any) error) error {
	return wire.UnmarshalYAML(decode, h.UnmarshalText)
}

// IsZero reports whether v is the zero View. Encoders call it for omitempty.
func (v View) IsZero() bool { return v == View{} }

// Equal reports whether v == other. Package go-cmp calls it.
func (v View) Equal(other View) bool { return v == other }

// MarshalBinary returns the JSON of v, for gob, CBOR and MessagePack.
func (v View) MarshalBinary() ([]byte, error) { return v.MarshalJSON() }

// UnmarshalBinary decodes the output of MarshalBinary.
func (v *View) UnmarshalBinary(data []byte) error { return v.UnmarshalJSON(data) }

// MarshalBSON returns a document with the JSON of v in the field "text".
func (v View) MarshalBSON() ([]byte, error) { return wire.MarshalBSON(v.MarshalBinary()) }

// UnmarshalBSON decodes the output of MarshalBSON.
func (v *View) UnmarshalBSON(data []byte) error {
	return wire.Form[View]{Name: "a view", Text: (*View).UnmarshalBinary}.UnmarshalBSON(v, data)
}

// MarshalYAML returns the JSON of v as a string, because the output of MarshalText cannot be read back.
func (v View) MarshalYAML() (any, error) {
	data, err := v.MarshalJSON()
	return string(data), err
}

// UnmarshalYAML decodes a scalar with UnmarshalJSON. A mapping or a sequence is an error.
func (v *View) UnmarshalYAML(decode func(any) error) error {
	return wire.UnmarshalYAML(decode, v.UnmarshalJSON)
}

// IsZero reports whether s is the zero State. Encoders call it for omitempty.
func (s State) IsZero() bool { return s == State{} }

// Equal reports whether s == other. Package go-cmp calls it.
func (s State) Equal(other State) bool { return s == other }

// MarshalText returns an error, so that YAML, TOML and MessagePack encoders fail as MarshalJSON does.
func (s State) MarshalText() ([]byte, error) { return nil, errHiddenCards }

// MarshalCBOR returns an error, as MarshalJSON does.
func (s State) MarshalCBOR() ([]byte, error) { return nil, errHiddenCards }

// MarshalBSON returns an error, as MarshalJSON does.
func (s State) MarshalBSON() ([]byte, error) { return nil, errHiddenCards }

// UnmarshalYAML returns an error, as UnmarshalJSON does.
func (s *State) UnmarshalYAML(func(any) error) error { return errNoUnmarshal }

// IsZero reports whether e is the zero Event. Encoders call it for omitempty.
func (e Event) IsZero() bool { return e == Event{} }

// Equal reports whether e == other. Package go-cmp calls it.
func (e Event) Equal(other Event) bool { return e == other }

// MarshalText returns an error, so that YAML, TOML and MessagePack encoders fail as MarshalJSON does.
func (e Event) MarshalText() ([]byte, error) { return nil, errHiddenCards }

// MarshalCBOR returns an error, as MarshalJSON does.
func (e Event) MarshalCBOR() ([]byte, error) { return nil, errHiddenCards }

// MarshalBSON returns an error, as MarshalJSON does.
func (e Event) MarshalBSON() ([]byte, error) { return nil, errHiddenCards }

// UnmarshalYAML returns an error, as UnmarshalJSON does.
func (e *Event) UnmarshalYAML(func(any) error) error { return errNoUnmarshal }

// MarshalBSON returns a document with the notation of r, including every hidden card, in the field "text".
func (r Record) MarshalBSON() ([]byte, error) { return wire.MarshalBSON(r.MarshalText()) }

// UnmarshalBSON decodes the output of MarshalBSON.
func (r *Record) UnmarshalBSON(data []byte) error {
	return wire.Form[Record]{Name: "a record", Text: (*Record).UnmarshalText, Read: readLegacyRecord}.UnmarshalBSON(r, data)
}

// MarshalXML returns an error: encoding/xml would panic on an array of colors.
func (r Round) MarshalXML(*xml.Encoder, xml.StartElement) error {
	return errors.New("core7: cannot marshal a Round as XML; use JSON")
}

// MarshalXML writes the notation of r, including every hidden card.
func (r Record) MarshalXML(e *xml.Encoder, start xml.StartElement) error {
	attr, err := r.MarshalXMLAttr(start.Name)
	if err != nil {
		return err
	}
	if e == nil {
		return errors.New("core7: MarshalXML needs an encoder")
	}
	return e.EncodeElement(attr.Value, start)
}

// MarshalXMLAttr is MarshalXML for an attribute. It escapes the two characters that notation allows in a tag or comment
// but XML does not, which encoding/xml would replace.
func (r Record) MarshalXMLAttr(name xml.Name) (xml.Attr, error) {
	text, err := r.MarshalText()
	escaper := strings.NewReplacer("\ufffe", `\xef\xbf\xbe`, "\uffff", `\xef\xbf\xbf`)
	return xml.Attr{Name: name, Value: escaper.Replace(string(text))}, err
}

// readLegacyRecord reads a record that was stored as BSON field by field, which preserved only the tags and rules.
func readLegacyRecord(o *wire.Object) (Record, error) {
	rules := wire.Member(o, "rules", readLegacyRules)
	r := Record{Rules: rules, Tags: o.Tags(NumSeats)}
	if o.Has("actions") && string(o.Value("actions").Raw()) != "[]" {
		o.Fail("actions", cards.CodeVersion, "the record was written by a release that did not preserve actions in BSON")
	}
	return r, o.Err()
}

func readLegacyRules(o *wire.Object) (Rules, error) {
	return Rules{Cycle: Cycle(o.Int("cycle", 0, int(numCycles)-1))}, o.Err()
}

// UnmarshalYAML returns an error if the data has a cause, since Err is an interface and cannot be restored.
func (e *ReplayError) UnmarshalYAML(decode func(any) error) error {
	var fields struct {
		Index int
		Err   *string
	}
	if err := decode(&fields); err != nil {
		return err
	}
	if fields.Err != nil {
		return errors.New("core7: cannot unmarshal the cause of a ReplayError; use JSON")
	}
	*e = ReplayError{Index: fields.Index}
	return nil
}

// UnmarshalXML is like UnmarshalYAML.
func (e *ReplayError) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	return e.UnmarshalYAML(func(v any) error { return d.DecodeElement(v, &start) })
}

// MarshalMsgpack returns the fields of r as a MessagePack map. Package vmihailenco/msgpack writes and reads the same
// map, but panics on an array of colors that is not addressable.
func (r Round) MarshalMsgpack() ([]byte, error) {
	discarded, err := r.Discarded.MarshalText()
	if err != nil {
		return nil, err
	}
	// 0x80+n starts a map of n fields, 0xa0+n a string of n bytes, 0xc4 bytes with their length, and 0xd0 an int8.
	data := append([]byte("\x83\xa6Played\xc4"), NumSeats, byte(r.Played[0]), byte(r.Played[1]))
	data = append(append(data, "\xa6Winner\xd0"...), byte(r.Winner))
	data = append(append(data, "\xa9Discarded\xc4"...), byte(len(discarded)))
	return append(data, discarded...), nil
}
