package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/cardverse/rules/examples/server/internal/fsync"
)

// droppedFile contains the time at which a single node last dropped a partial entry. An incomplete copy looks like a
// torn write, so an earlier backup may have entries that the log has lost. The time is not in the manifest, because
// v1.8 would rewrite that without it.
const droppedFile = "dropped"

// MarkDropped records on disk that a partial entry is about to be dropped.
func MarkDropped(path string) error { return writeDrop(path, time.Now()) }

func writeDrop(path string, at time.Time) error {
	file, err := os.OpenFile(filepath.Join(path, droppedFile), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	// A full disk must not prevent the start. LastDrop then uses the time of the empty file.
	_, _ = file.WriteString(at.UTC().Format(time.RFC3339Nano) + "\n")
	return errors.Join(file.Sync(), file.Close(), fsync.Dir(path))
}

// LastDrop returns the time of the last MarkDropped, a later time if in doubt, or the zero time if there was none.
func LastDrop(path string) time.Time {
	name := filepath.Join(path, droppedFile)
	info, err := os.Stat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return time.Time{}
	} else if err != nil {
		return time.Now()
	}
	text, _ := os.ReadFile(name) // an unreadable file counts as an empty one
	if at, err := time.Parse(time.RFC3339Nano, strings.TrimSpace(string(text))); err == nil {
		return at
	}
	const resolution = 2 * time.Second // of the coarsest file systems
	return info.ModTime().Add(resolution)
}
