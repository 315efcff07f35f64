// Package split finds the records of an archive, for package archive.
//
// It is separate so that the tests of archive can lower the size limit. A test file inside archive would make Go compile
// both games and their kits again.
package split

import (
	"bytes"
	"errors"
	"io"
	"iter"

	"github.com/cardverse/rules/cards"
)

// Entry is an unparsed record, or other text, with its position in the archive.
type Entry struct {
	Data   []byte
	Line   int // the line on which Data begins, from 1
	Offset int // bytes before Data
	Indent int // characters before Data on its line
}

// Locate converts a position in the entry to one in the archive.
func (e Entry) Locate(p cards.ParseError) error {
	// An unexpected end would otherwise be reported on the first line of the next record.
	p.Offset = min(p.Offset, len(bytes.TrimSpace(e.Data)))
	moved := p.In(string(e.Data))
	if moved.Line == 1 {
		moved.Column += e.Indent
	}
	moved.Line += max(e.Line-1, 0)
	moved.Offset += e.Offset
	return moved
}

// Entries implements archive.Split, for records of at most limit bytes.
func Entries(r io.Reader, limit int) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		if r == nil {
			yield(Entry{}, errors.New("archive: nil reader"))
			return
		}
		s := scanner{read: r.Read, errStuck: io.ErrNoProgress, limit: limit, start: Entry{Line: 1}}
		for {
			entry, err := s.next()
			if s.exhausted && s.err != io.EOF {
				yield(Entry{Line: entry.Line}, s.err)
				return
			}
			if entry.Data == nil && err == nil || !yield(entry, err) {
				return
			}
		}
	}
}
