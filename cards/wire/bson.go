package wire

import (
	"bytes"
	"strconv"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// The element types of BSON (https://bsonspec.org) that are converted or skipped.
const (
	bsonDouble    = 0x01
	bsonString    = 0x02
	bsonDocument  = 0x03
	bsonArray     = 0x04
	bsonBinary    = 0x05
	bsonObjectID  = 0x07
	bsonBool      = 0x08
	bsonTime      = 0x09
	bsonNull      = 0x0a
	bsonInt32     = 0x10
	bsonTimestamp = 0x11
	bsonInt64     = 0x12
	bsonDecimal   = 0x13
)

// maxBSONDepth is MongoDB's limit on nesting.
const maxBSONDepth = 100

// MarshalBSON returns the BSON document {"text": text}, or err if it is not nil. Its arguments are the results of a
// MarshalText method.
func MarshalBSON(text []byte, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	const head = "\x02text\x00"
	size := 4 + len(head) + 4 + len(text) + 2
	doc := append(appendInt32(make([]byte, 0, size), size), head...)
	return append(append(appendInt32(doc, len(text)+1), text...), 0, 0), nil
}

// UnmarshalBSON decodes the output of [MarshalBSON] with f.Text, ignoring other fields such as _id.
//
// It also accepts what a BSON library wrote before the type had a MarshalBSON method: an empty document is the zero
// value, and any other document without text is passed to f.Read, if set, as JSON. A BSON null, which libraries pass as
// no data, is the zero value too. On error v is unchanged.
func (f Form[T]) UnmarshalBSON(v *T, data []byte) (err error) {
	converted, ok := bsonToJSON(nil, data, bsonDocument, 0)
	if !ok && len(data) > 0 {
		return parseError(0, cards.CodeSyntax, "expected a BSON document for "+f.Name)
	}
	var value T
	switch o := Document(converted); {
	case len(data) == 0, string(converted) == "{}":
	case o.Has("text") && f.Text != nil:
		text := o.String("text")
		if err = o.Err(); err == nil {
			err = f.Text(&value, []byte(text))
		}
	case f.Read != nil:
		value, err = f.Read(o)
	default:
		err = parseError(0, cards.CodeMissing, "the BSON document for "+f.Name+" has no text field")
	}
	if err == nil {
		*v = value
	}
	return err
}

// bsonToJSON appends a BSON document or array as JSON. Values other than strings, integers, booleans and containers
// become null.
func bsonToJSON(dst, doc []byte, container byte, depth int) (_ []byte, ok bool) {
	if len(doc) < 5 || littleEndian(doc[:4]) != int64(len(doc)) || doc[len(doc)-1] != 0 || depth > maxBSONDepth {
		return nil, false
	}
	brackets := "{}"
	if container == bsonArray {
		brackets = "[]"
	}
	dst = append(dst, brackets[0])
	for rest := doc[4 : len(doc)-1]; len(rest) > 0; {
		kind := rest[0]
		name, value, found := bytes.Cut(rest[1:], []byte{0})
		size := bsonSize(kind, value)
		if !found || size < 0 || size > int64(len(value)) {
			return nil, false
		}
		if container == bsonDocument {
			dst = append(jsontext.AppendText(dst, string(name)), ':')
		}
		if dst, ok = bsonValueToJSON(dst, value[:size], kind, depth); !ok {
			return nil, false
		}
		rest = value[size:]
		if len(rest) > 0 {
			dst = append(dst, ',')
		}
	}
	return append(dst, brackets[1]), true
}

func bsonValueToJSON(dst, value []byte, kind byte, depth int) (_ []byte, ok bool) {
	switch kind {
	case bsonDocument, bsonArray:
		return bsonToJSON(dst, value, kind, depth+1)
	case bsonString:
		text, terminated := bytes.CutSuffix(value[4:], []byte{0})
		return jsontext.AppendText(dst, string(text)), terminated && utf8.Valid(text)
	case bsonBool:
		return strconv.AppendBool(dst, value[0] != 0), true
	case bsonInt32, bsonInt64:
		return strconv.AppendInt(dst, littleEndian(value), 10), true
	}
	return append(dst, "null"...), true
}

// bsonSize returns the size of the value that starts data, or -1 if it is malformed or of an unsupported type.
func bsonSize(kind byte, data []byte) int64 {
	var header int64 // the bytes that a length prefix does not count
	switch kind {
	case bsonNull:
		return 0
	case bsonBool:
		return 1
	case bsonInt32:
		return 4
	case bsonDouble, bsonTime, bsonTimestamp, bsonInt64:
		return 8
	case bsonObjectID:
		return 12
	case bsonDecimal:
		return 16
	case bsonString:
		header = 4
	case bsonBinary:
		header = 5
	case bsonDocument, bsonArray:
	default:
		return -1
	}
	if len(data) < 4 || littleEndian(data[:4]) < 0 {
		return -1
	}
	return header + littleEndian(data[:4])
}

// littleEndian decodes a signed integer.
func littleEndian(data []byte) int64 {
	n := int64(int8(data[len(data)-1]))
	for i := len(data) - 2; i >= 0; i-- {
		n = n<<8 | int64(data[i])
	}
	return n
}

func appendInt32(dst []byte, n int) []byte {
	return append(dst, byte(n), byte(n>>8), byte(n>>16), byte(n>>24))
}
