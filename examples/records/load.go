package records

import (
	"fmt"
	"io"
	"os"

	"github.com/cardverse/rules/examples/match"
)

// maxSize is the file size limit in bytes, far more than any match needs.
const maxSize = 1 << 25

// Load reads a record of at most 32 MiB and resumes its match, as [match.Read] does. If only a prefix of the record is
// valid, it returns the match up to that point and a *[match.Fault]. Errors include the file name and, where known,
// the line and column.
func Load(path string, games ...match.Game) (match.Match, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, maxSize+1))
	switch {
	case err != nil:
		return nil, err
	case len(data) > maxSize:
		return nil, fmt.Errorf("%s: file too large for a match record (limit %d bytes)", path, maxSize)
	}
	m, err := match.Read(data, games...)
	if err != nil {
		err = fmt.Errorf("%s: %w", path, err)
	}
	return m, err
}
