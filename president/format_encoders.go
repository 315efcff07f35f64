package president

// This file contains the methods that gob and third-party libraries look for. Without them, a type with no exported
// fields is written as an empty object. The module examples/storage tests them against the libraries.
//
// Two constraints keep stored data readable. MessagePack prefers UnmarshalBinary to UnmarshalText, so the former must
// accept the text. Types that gob encodes field by field, such as Rules, must not gain a MarshalBinary method.

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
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

// IsZero reports whether p is the zero Places. Encoders call it for omitempty.
func (p Places) IsZero() bool { return p == Places{} }

// Equal reports whether p == other. Package go-cmp calls it.
func (p Places) Equal(other Places) bool { return p == other }

// MarshalBinary returns the notation of p, for gob, CBOR and MessagePack.
func (p Places) MarshalBinary() ([]byte, error) { return p.MarshalText() }

// UnmarshalBinary decodes the output of MarshalBinary.
func (p *Places) UnmarshalBinary(data []byte) error { return p.UnmarshalText(data) }

// MarshalBSON returns a document with the notation of p in the field "text".
func (p Places) MarshalBSON() ([]byte, error) { return wire.MarshalBSON(p.MarshalBinary()) }

// UnmarshalBSON decodes the output of MarshalBSON.
func (p *Places) UnmarshalBSON(data []byte) error {
	return wire.Form[Places]{Name: "places", Text: (*Places).UnmarshalBinary}.UnmarshalBSON(p, data)
}

// UnmarshalYAML decodes a scalar with UnmarshalText. A mapping or a sequence is an error.
func (p *Places) UnmarshalYAML(decode func(any) error) error {
	return wire.UnmarshalYAML(decode, p.UnmarshalText)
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

// MarshalXML writes the notation of r, including every hidden card.
func (r Record) MarshalXML(e *xml.Encoder, start xml.StartElement) error {
	attr, err := r.MarshalXMLAttr(start.Name)
	if err != nil {
		return err
	}
	if e == nil {
		return errors.New("president: MarshalXML needs an encoder")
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
	r := Record{Rules: rules, Tags: o.Tags(rules.Players)}
	if o.Has("actions") && string(o.Value("actions").Raw()) != "[]" {
		o.Fail("actions", cards.CodeVersion, "the record was written by a release that did not preserve actions in BSON")
	}
	return r, o.Err()
}

func readLegacyRules(o *wire.Object) (Rules, error) {
	r := Rules{
		Players:    o.Int("players", 0, MaxPlayers),
		Rounds:     o.Int("rounds", 0, MaxRounds),
		Revolution: o.Bool("revolution"),
		Leader:     Leader(o.Int("leader", 0, int(numLeaders)-1)),
	}
	var h house
	for _, option := range options {
		switch {
		case !o.Has(option.name):
		case option.hasValue():
			largest := option.bits.value(option.bits) // the field's value with all its bits set
			h |= packField(option.bits, o.Int(option.name, 0, largest))
		case o.Bool(option.name):
			h |= option.bits
		}
	}
	h.unpack(&r)
	return r, o.Err()
}

// UnmarshalYAML decodes rules in notation, or a mapping with the field names of the JSON form. Omitted fields keep their
// values, except that uninitialized rules (Rounds is 0) get the rounds and revolution of [Default]. An unknown field is
// an error. On error r is unchanged. A mapping may be partial, so call [Rules.Validate] afterward.
//
//	{players: 4, reenter: true, enders: [8, 2]}
func (r *Rules) UnmarshalYAML(decode func(any) error) error {
	var text string
	if decode(&text) == nil {
		return r.UnmarshalText([]byte(text))
	}
	type rules Rules // without this method
	parsed := rules(*r)
	if r.Rounds == 0 {
		defaults := Default(r.Players)
		parsed.Rounds, parsed.Revolution = defaults.Rounds, defaults.Revolution
	}
	var unknown map[string]ignored
	if err := cmp.Or(decode(&parsed), decode(&unknown)); err != nil {
		return err
	}
	for _, name := range []string{"players", "rounds", "revolution", "leader"} {
		delete(unknown, name)
	}
	for _, option := range options {
		delete(unknown, option.name)
	}
	if len(unknown) > 0 {
		return parseError(0, cards.CodeMember, "unknown fields in the rules: "+quotedKeys(unknown))
	}
	*r = Rules(parsed)
	return nil
}

// quotedKeys lists the keys of a map, as in ["a" "b"]. It edits the output of fmt, map["a":{} "b":{}], in which they are
// sorted and cut to 24 characters.
func quotedKeys(fields map[string]ignored) string {
	return strings.NewReplacer("map[", "[", ":{}", "").Replace(fmt.Sprintf("%.24q", fields))
}

// ignored discards a YAML value, which keeps unrelated settings out of error messages. It rejects a fraction, which the
// library would truncate.
type ignored struct{}

func (*ignored) UnmarshalYAML(decode func(any) error) error {
	var number any
	var whole int
	if decode(&whole) == nil && decode(&number) == nil && number != nil && fmt.Sprint(number) != fmt.Sprint(whole) {
		return parseError(0, cards.CodeRange, fmt.Sprint("expected a whole number in the rules, found ", number))
	}
	return nil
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
		return errors.New("president: cannot unmarshal the cause of a ReplayError; use JSON")
	}
	*e = ReplayError{Index: fields.Index}
	return nil
}

// UnmarshalXML is like UnmarshalYAML.
func (e *ReplayError) UnmarshalXML(d *xml.Decoder, start xml.StartElement) error {
	return e.UnmarshalYAML(func(v any) error { return d.DecodeElement(v, &start) })
}
