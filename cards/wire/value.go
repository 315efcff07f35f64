package wire

import (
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
	text, err := v.bytes()
	return string(text), err
}

// bytes is like Text, but its result may alias the document.
func (v Value) bytes() ([]byte, error) {
	if len(v.raw) == 0 || v.raw[0] != '"' {
		return nil, parseError(v.offset, cards.CodeType, "a string is expected")
	}
	text, half := jsontext.Bytes(v.raw)
	if half >= 0 {
		return nil, parseError(v.offset+half, cards.CodeSyntax, "unpaired UTF-16 surrogate in a string escape")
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

// cursor iterates over the elements of a well-formed array. Unlike nested iterator functions, it does not allocate in
// builds without inlining.
type cursor struct {
	scanner jsontext.Scanner
	offset  int   // the offset of the array in the document
	item    Value // the current element
}

// elements returns a cursor before the first element of v.
func (v Value) elements() cursor {
	return cursor{scanner: jsontext.Scanner{Data: v.raw}, offset: v.offset}
}

// next advances to the next element and reports whether there is one.
func (c *cursor) next() bool {
	start, end, ok := c.scanner.Item()
	c.item = Value{c.offset + start, c.scanner.Data[start:end:end]}
	return ok
}
