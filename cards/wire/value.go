package wire

import (
	"iter"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Value is a well-formed JSON value and its offset in the enclosing document.
type Value struct {
	offset int
	raw    []byte
}

// Text decodes the value as a string. It rejects unpaired surrogates such as
// \ud800, on which JSON parsers disagree.
func (v Value) Text() (string, error) {
	if jsontext.Kind(v.raw) != '"' {
		return "", fault(v.offset, cards.CodeType, "a string is expected")
	}
	text, half := jsontext.Text(v.raw)
	if half >= 0 {
		return "", fault(v.offset+half, cards.CodeSyntax, "unpaired UTF-16 surrogate in a string escape")
	}
	return text, nil
}

// Object reads the value as an object.
func (v Value) Object() *Object {
	o := &Object{}
	o.read(v)
	return o
}

// Offset returns the value's offset in the document.
func (v Value) Offset() int { return v.offset }

// Raw returns the value's bytes. The slice aliases the document.
func (v Value) Raw() []byte { return v.raw }

// parts yields the elements of a well-formed array.
func (v Value) parts() iter.Seq[Value] {
	return func(yield func(Value) bool) {
		for at, raw := range jsontext.Items(v.raw) {
			if !yield(Value{v.offset + at, raw}) {
				return
			}
		}
	}
}
