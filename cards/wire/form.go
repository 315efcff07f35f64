package wire

import (
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Form describes how to decode a type from JSON. Only Read is required.
type Form[T any] struct {
	// Name describes the type in error messages, such as "an action".
	Name string
	// Read decodes a document. For client input it should end with [Object.Close],
	// which rejects unknown fields. For engine output, which may gain fields in
	// later releases, it should end with [Object.Err].
	Read func(*Object) (T, error)
	// List indicates that the JSON value is not an object. Read then receives a
	// wrapper object with the value in the field "".
	List bool
	// Write encodes a value. If set, the encoding of the zero value is accepted
	// even when Read rejects it.
	Write func(T, *Writer)
	// Text is the type's UnmarshalText method. If set, a JSON string in text
	// notation is also accepted. This supports map keys, which encoding/json writes
	// as text but passes to UnmarshalJSON.
	Text func(*T, []byte) error
}

// Unmarshal decodes data into v. On error v is unchanged, and a
// *[cards.ParseError] is given its position by [Locate].
func (f Form[T]) Unmarshal(v *T, data []byte) error {
	value, err := f.Read(document(data, f.List))
	if err == nil {
		*v = value
		return nil
	}
	r, other := reject(data, err), new(T) // try the zero-value and text encodings
	switch {
	case r.kind == '{' && f.Write != nil:
		w := new(Writer)
		f.Write(*other, w)
		r.acceptEqual(w)
	case r.kind == '"' && f.Text != nil:
		if text := r.text(); r.err == nil {
			r.setTextError(f.Text(other, text))
		}
	}
	if r.err == nil {
		*v = *other
	}
	return r.result(f.Name)
}

// Unmarshal decodes data into v, like a [Form] with only Read set.
func Unmarshal[T any](v *T, data []byte, read func(*Object) (T, error)) error {
	return Form[T]{Read: read}.Unmarshal(v, data)
}

// The functions below are not generic, so that a program contains them once instead of once for each Form.

// document starts decoding data. If list is true, it wraps the value in an object with the field "".
func document(data []byte, list bool) *Object {
	if !list {
		return Document(data)
	}
	v, err := parseValue(data)
	return &Object{fields: []field{{value: v}}, buckets: [numBuckets]uint8{0: 1}, err: err}
}

// rejected is a document that Form.Read has rejected.
type rejected struct {
	data  []byte
	value Value
	kind  byte // the jsontext.Kind of value, or 0 if data is malformed
	err   error
}

func reject(data []byte, err error) *rejected {
	v, malformed := parseValue(data)
	r := &rejected{data: data, value: v, err: err}
	if malformed == nil {
		r.kind = jsontext.Kind(v.raw)
	}
	return r
}

// acceptEqual clears the error if the document equals the output of w.
func (r *rejected) acceptEqual(w *Writer) {
	if r.value.Object().equals(w.data) {
		r.err = nil
	}
}

// text returns a copy of the document's string, and replaces the error with that of decoding it.
func (r *rejected) text() []byte {
	text, err := r.value.Text()
	r.err = err
	return []byte(text)
}

// setTextError records the result of parsing the string as text notation. Errors are reported at the start of the
// string, because escapes shift the offsets within it.
func (r *rejected) setTextError(err error) {
	r.err = err
	var p *cards.ParseError
	if errors.As(err, &p) {
		r.err = parseError(r.value.offset, p.Code, p.Msg)
	}
}

// result returns the remaining error, if any, with its root cause and position.
func (r *rejected) result(name string) error {
	if r.err == nil {
		return nil
	}
	return Locate(rootCause(r.err, r.data, name), r.data)
}
