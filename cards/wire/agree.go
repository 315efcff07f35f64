package wire

import (
	"bytes"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Agree checks the object for consistency with written, the re-encoding of the
// value decoded from it, and records an error if a shared field differs. For
// compatibility between releases, fields present on only one side are ignored,
// except that those named in optional, at any depth, must be in both or
// neither.
func (o *Object) Agree(written []byte, optional ...string) {
	if o.err == nil && !bytes.Equal(o.raw, written) {
		o.agree(Value{raw: written}.Object(), fieldSet{names: optional})
	}
}

// equals reports whether the object equals written, ignoring formatting.
func (o *Object) equals(written []byte) bool {
	o.agree(Value{raw: written}.Object(), fieldSet{all: true})
	return o.err == nil
}

// fieldSet lists the fields whose presence must match.
type fieldSet struct {
	names []string
	all   bool
}

func (k fieldSet) has(name string) bool { return k.all || slices.Contains(k.names, name) }

// agree compares o with want field by field, and records the first difference.
func (o *Object) agree(want *Object, optional fieldSet) {
	for _, m := range want.fields {
		name := string(m.name)
		switch must := optional.has(name); {
		case must && !o.Has(name):
			o.Fail(name, cards.CodeMissing, "the field "+name+" is missing")
		case o.find(name) != nil:
			o.compare(o.find(name).value, m.value, optional)
		}
	}
	for _, m := range o.fields {
		name := string(m.name)
		if optional.has(name) && o.Has(name) && !want.Has(name) {
			o.Join(parseError(m.at, cards.CodeMember, "unexpected field"))
		}
	}
}

// compare compares two values and records an error at the innermost difference.
func (o *Object) compare(have, want Value, optional fieldSet) {
	if jsontext.Kind(have.raw) != jsontext.Kind(want.raw) {
		o.FailAt(have, cards.CodeType, "wrong JSON type for this field")
		return
	}
	equal := bytes.Equal(have.raw, want.raw)
	switch {
	case equal:
	case jsontext.Kind(have.raw) == '{':
		inner := have.Object()
		if inner.err == nil {
			inner.agree(want.Object(), optional)
		}
		o.Join(inner.err)
		return
	case jsontext.Kind(have.raw) == '[':
		for haves, wants := have.elements(), want.elements(); ; {
			if h, w := haves.next(), wants.next(); !h || !w {
				equal = h == w
				break
			}
			o.compare(haves.item, wants.item, optional)
		}
	case jsontext.Kind(have.raw) == '"':
		text, err := have.Text()
		o.Join(err)
		wanted, _ := want.Text()
		equal = text == wanted
	case jsontext.Kind(have.raw) == '0':
		n, whole := jsontext.Int(have.raw)
		wanted, _ := jsontext.Int(want.raw)
		equal = whole && n == wanted
	}
	if !equal {
		o.FailAt(have, cards.CodeState, "the value is inconsistent with the other fields")
	}
}
