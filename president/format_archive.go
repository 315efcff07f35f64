package president

import (
	"io"
	"iter"

	"github.com/cardverse/rules/cards/archive"
)

// ReadRecords yields the records of an archive: text, JSON Lines, concatenated JSON or a JSON array. It holds one record
// of at most [archive.MaxRecordBytes] at a time, and does not check whether the actions are legal: see [Record.Validate].
//
// A malformed record, or one of another game, yields a *[ParseError] with its line in the archive, and reading
// continues. An error from r is yielded last. The sequence is single-use.
func ReadRecords(r io.Reader) iter.Seq2[Record, error] { return archive.Read[Record](r) }
