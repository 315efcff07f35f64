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
	value, err := f.Read(f.document(data))
	if err != nil {
		value, err = f.other(data, err)
	}
	if err == nil {
		*v = value
	}
	return err
}

// Unmarshal decodes data into v, like a [Form] with only Read set.
func Unmarshal[T any](v *T, data []byte, read func(*Object) (T, error)) error {
	return Form[T]{Read: read}.Unmarshal(v, data)
}

func (f Form[T]) document(data []byte) *Object {
	if !f.List {
		return Document(data)
	}
	v, err := whole(data)
	return &Object{members: []member{{value: v}}, err: err}
}

// other tries the zero-value and text encodings after Read has failed.
func (f Form[T]) other(data []byte, err error) (value T, _ error) {
	v, broken := whole(data)
	switch kind := jsontext.Kind(v.raw); {
	case broken != nil:
	case kind == '{' && f.Write != nil && v.Object().is(Marshal(value, f.Write)):
		return value, nil
	case kind == '"' && f.Text != nil:
		if err = f.text(&value, v); err == nil {
			return value, nil
		}
	}
	return value, Locate(cause(err, data, f.Name), data)
}

// text decodes a JSON string that contains text notation. Errors are reported at the start of the string, because
// escapes shift the offsets within it.
func (f Form[T]) text(value *T, v Value) error {
	text, err := v.Text()
	if err != nil {
		return err
	}
	err = f.Text(value, []byte(text))
	var p *cards.ParseError
	if errors.As(err, &p) {
		return fault(v.offset, p.Code, p.Msg)
	}
	return err
}
