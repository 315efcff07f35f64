package records

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"github.com/cardverse/rules/examples/match"
)

// Play is the save file of a match in progress. It holds an advisory lock until Close is called or the process exits.
// Locking works on Windows and on Unix systems other than Solaris, illumos and AIX.
type Play struct {
	path   string
	unlock func()
}

// ErrTaken is returned by [Open] if another [Play], in any process, has locked the file.
var ErrTaken = errors.New("match file is already in use")

// Open locks path without creating or changing the file. It returns [ErrTaken] or a file system error.
func Open(path string) (*Play, error) {
	unlock, err := lock(filepath.Join(filepath.Dir(path), "."+filepath.Base(path)+".lock"))
	if err != nil {
		return nil, err
	}
	return &Play{path, sync.OnceFunc(unlock)}, nil
}

// OpenFree is like [Open], but selects a file that is unlocked and does not exist yet: path itself, or the first free
// numbered name, such as match-1.txt. [Play.Path] returns the name selected.
func OpenFree(path string) (*Play, error) {
	ext := filepath.Ext(path)
	for n := 0; ; n++ {
		free := path
		if n > 0 {
			free = path[:len(path)-len(ext)] + "-" + strconv.Itoa(n) + ext
		}
		p, err := Open(free)
		if errors.Is(err, ErrTaken) {
			continue
		}
		if err != nil {
			return nil, err
		}
		if _, err := os.Lstat(free); errors.Is(err, fs.ErrNotExist) {
			return p, nil
		}
		p.Close()
	}
}

// Path returns the name of the file.
func (p *Play) Path() string { return p.path }

// Save atomically replaces the file with r, in the same format as [Write] but without a backup. Call it after each
// action. It syncs the data to disk, which takes some milliseconds.
func (p *Play) Save(r match.Record) error {
	data, err := encode(p.path, r)
	if err != nil {
		return err
	}
	return replace(p.path, data)
}

// Close releases the lock. Later calls do nothing.
func (p *Play) Close() { p.unlock() }
