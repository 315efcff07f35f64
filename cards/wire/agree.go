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
		o.agree(Value{raw: written}.Object(), kinds{names: optional})
	}
}

// is reports whether the object equals written, ignoring formatting.
func (o *Object) is(written []byte) bool {
	o.agree(Value{raw: written}.Object(), kinds{all: true})
	return o.err == nil
}

// kinds lists the fields whose presence must match.
type kinds struct {
	names []string
	all   bool
}

func (k kinds) has(name string) bool { return k.all || slices.Contains(k.names, name) }

func (o *Object) agree(want *Object, optional kinds) {
	for _, m := range want.members {
		switch must := optional.has(m.name); {
		case must && !o.Has(m.name):
			o.Fail(m.name, cards.CodeMissing, "the field "+m.name+" is missing")
		case o.find(m.name) != nil:
			o.same(o.find(m.name).value, m.value, optional)
		}
	}
	for _, m := range o.members {
		if optional.has(m.name) && o.Has(m.name) && !want.Has(m.name) {
			o.Join(fault(m.at, cards.CodeMember, "unexpected field"))
		}
	}
}

// same compares two values and records an error at the innermost difference.
func (o *Object) same(have, want Value, optional kinds) {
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
		list, n := slices.Collect(want.parts()), 0
		for item := range have.parts() {
			if n++; n > len(list) {
				break
			}
			o.same(item, list[n-1], optional)
		}
		equal = n == len(list)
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
