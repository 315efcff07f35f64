// Package archive reads a stream of many records in linear time, holding one record in memory at a time. For a single
// game, use its ReadRecords function. For an archive of several games, use [Split], [Entry.Game] and [Decode].
//
// An archive is UTF-8 and contains text records, JSON records (one per line, concatenated or indented), JSON arrays of
// records, or any mix of these. To write one, append each record's text or JSON and a newline.
//
// A damaged record decodes to an error, and reading continues with the next one. So does text between records, such as
// a title. Put an empty line before such text, or it is taken for part of the preceding record.
//
// A text record has no end marker: it ends where the next one begins. One that was cut off between two actions therefore
// reads as a shorter match. Its final newline is optional, so one that was cut off inside its last action can even end
// with a move that nobody made: 3:play=3c3h becomes 3:play=3c. Record.Validate detects both if the record is tagged
// finished. JSON detects every truncation.
package archive

import (
	"bytes"
	"errors"
	"io"
	"iter"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/split"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
)

// MaxRecordBytes limits the size of one record in an archive. A larger one is reported and skipped.
const MaxRecordBytes = 64 << 20

// Entry is an unparsed record, or other text that was found in place of one.
type Entry struct {
	Data []byte // the caller may keep it
	Line int    // the line of the archive on which Data begins, from 1

	offset int // bytes before Data
	indent int // characters before Data on its line
}

// Game returns the game that the entry names, such as "core7", or "" if there is none.
func (e Entry) Game() string {
	if e.isJSON() {
		return wire.Document(e.Data).String("game")
	}
	return notation.GameOf(string(e.Data))
}

func (e Entry) isJSON() bool { return bytes.HasPrefix(e.Data, []byte("{")) }

// Unmarshaler is a pointer to a game's Record.
type Unmarshaler[R any] interface {
	*R
	UnmarshalText([]byte) error
	UnmarshalJSON([]byte) error
}

// Decode parses an entry as a record of type R. The position of a *[cards.ParseError] refers to the whole archive.
func Decode[R any, P Unmarshaler[R]](e Entry) (record R, err error) {
	if e.isJSON() {
		err = P(&record).UnmarshalJSON(e.Data)
	} else {
		err = P(&record).UnmarshalText(e.Data)
	}
	if p, ok := errors.AsType[*cards.ParseError](err); ok {
		err = split.Entry{Data: e.Data, Line: e.Line, Offset: e.offset, Indent: e.indent}.Locate(*p)
	}
	return record, err
}

// Read yields the result of [Decode] for each entry of [Split], and the errors of Split.
func Read[R any, P Unmarshaler[R]](r io.Reader) iter.Seq2[R, error] {
	return func(yield func(R, error) bool) {
		for entry, err := range Split(r) {
			var record R
			if err == nil {
				record, err = Decode[R, P](entry)
			}
			if !yield(record, err) {
				return
			}
		}
	}
}

// Split yields the entries of an archive. It skips only whitespace, commas, the brackets of arrays and a Ctrl-Z that
// ends a file. An oversized record or an unclosed array is a *[cards.ParseError], and reading continues. An error from r
// is yielded unchanged, in place of the record that it interrupts, and ends the sequence.
//
// The sequence is single-use and reads ahead in r.
func Split(r io.Reader) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		for e, err := range split.Entries(r, MaxRecordBytes) {
			if !yield(Entry{Data: e.Data, Line: e.Line, offset: e.Offset, indent: e.Indent}, err) {
				return
			}
		}
	}
}
