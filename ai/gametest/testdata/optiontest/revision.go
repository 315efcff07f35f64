package optiontest

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"encoding/json"
	"errors"
	"hash/crc32"
	"slices"
	"testing"

	"github.com/cardverse/rules/cards"
)

// CheckRevision checks that each form of a record or transcript names the revision want, and that the reader accepts no
// other of the game's revisions in its place.
func CheckRevision[T any](t *testing.T, document T, want string, revisions []string) {
	t.Helper()
	for name, f := range formsOf(&document, new(T)) {
		data, err := f.write()
		if err == nil {
			err = f.read(data)
		}
		if err != nil {
			t.Fatalf("%T as %s: %v", document, name, err)
		}
		for _, other := range slices.Concat(revisions, []string{"99.0.0"}) {
			if other == want {
				continue
			}
			relabeled := f.relabel(data, want, other)
			if bytes.Equal(relabeled, data) {
				t.Fatalf("%T as %s does not name revision %s: %q", document, name, want, data)
			}
			err := f.read(relabeled)
			if p, ok := errors.AsType[*cards.ParseError](err); !ok || p.Code != cards.CodeVersion {
				t.Errorf("%T as %s with revision %s instead of %s: got error %v, want %s", document, name, other, want, err, cards.CodeVersion)
			}
		}
	}
}

// form is one encoding of a document.
type form struct {
	write   func() ([]byte, error)
	read    func([]byte) error
	relabel func(data []byte, from, to string) []byte
}

// formsOf returns the forms in which source can be written and read into target.
func formsOf(source, target any) map[string]form {
	forms := map[string]form{"JSON": {source.(json.Marshaler).MarshalJSON, target.(json.Unmarshaler).UnmarshalJSON, relabelText}}
	if m, ok := source.(encoding.TextMarshaler); ok {
		forms["text"] = form{m.MarshalText, target.(encoding.TextUnmarshaler).UnmarshalText, relabelText}
	}
	if m, ok := source.(encoding.BinaryMarshaler); ok {
		forms["binary"] = form{m.MarshalBinary, target.(encoding.BinaryUnmarshaler).UnmarshalBinary, relabelBinary}
	}
	return forms
}

func relabelText(data []byte, from, to string) []byte {
	return bytes.Replace(data, []byte(`"`+from+`"`), []byte(`"`+to+`"`), 1)
}

// relabelBinary follows the layout in the documentation of package compact.
func relabelBinary(data []byte, from, to string) []byte {
	const revisionOffset = 3 // after the marker, the game and the version
	rest, ok := bytes.CutPrefix(data[revisionOffset:len(data)-crc32.Size], binaryRevision(from))
	if !ok {
		return data
	}
	body := slices.Concat(data[:revisionOffset], binaryRevision(to), rest)
	return binary.LittleEndian.AppendUint32(body, crc32.ChecksumIEEE(body))
}

func binaryRevision(revision string) []byte {
	const numCommonStrings = 16
	if index, ok := map[string]byte{"1.0.0": 3, "1.1.0": 4}[revision]; ok {
		return []byte{index}
	}
	return append([]byte{numCommonStrings + byte(len(revision))}, revision...)
}
