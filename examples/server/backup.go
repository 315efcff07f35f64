package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/server/internal/backupfile"
	"github.com/cardverse/rules/examples/server/internal/dirlock"
	"github.com/cardverse/rules/examples/server/internal/fsync"
)

// backup runs the backup or restore command.
func backup(ctx context.Context, args []string, restore bool) (err error) {
	flags := newFlags("backup [flags] FILE", "Copy the event log of a running server, or of a stopped one's data directory, to FILE.\nThe backup contains every hand.")
	if restore {
		flags = newFlags("restore [flags] FILE", "Restore the backup in FILE into a new data directory or an external NATS cluster.")
	}
	var o options
	flags.StringVar(&o.data, "data", "data", "`directory` of the event log; restore needs a new one")
	flags.StringVar(&o.nats, "nats", "", "`URL` of an external NATS JetStream cluster")
	path := ""
	if n := len(args) - 1; n >= 0 && !strings.HasPrefix(args[n], "-") {
		path, args = args[n], args[:n]
	}
	if err := o.read(flags, args); err != nil {
		return err
	}
	if path == "" {
		return fmt.Errorf("missing file name (usage: %s)", flags.Name())
	}
	if strings.Contains(path, "://") {
		// The error omits the URL, which may contain a password.
		return fmt.Errorf("got a URL in place of the file name; put it after -nats (usage: %s)", flags.Name())
	}
	if restore {
		if err := restoreFile(ctx, o, path); err != nil {
			return fmt.Errorf("restore %s: %w", path, err)
		}
		return nil
	}
	if err := backupFile(ctx, o, path); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return nil
}

// backupFile writes a backup in a scratch directory and then renames it, so that path always refers to a whole one.
func backupFile(ctx context.Context, o options, path string) error {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s is not a regular file", path)
	}
	scratch, remove, err := newScratch(path)
	if err != nil {
		return err
	}
	defer remove()
	source, err := openSource(o, filepath.Join(scratch, "data"))
	if err != nil {
		return err
	}
	defer source.close()
	part := filepath.Join(scratch, partFile)
	if err := source.backUp(ctx, part); err != nil {
		return err
	}
	if source.damage != "" {
		if _, err := os.Stat(path); err == nil {
			return fmt.Errorf("the event log is damaged (%s), and %s may be the last good copy; choose another file", source.damage, path)
		}
		warn("the event log is damaged (%s), so this backup may lack data", source.damage)
	}
	return replaceBackup(part, path, source.lastDrop)
}

// replaceBackup renames a finished backup to path. A file there that must be kept gets another name.
func replaceBackup(part, path string, lastDrop time.Time) error {
	if mustKeep(path, part, lastDrop) {
		kept := path + ".kept-" + rand.Text()[:6]
		if err := os.Rename(path, kept); err == nil {
			warn("%s was not a backup, or was a backup of another log or of a later state of this one; it is now %s", path, kept)
		} else if !errors.Is(err, fs.ErrNotExist) { // a concurrent backup may have renamed the file
			return err
		}
	}
	if err := os.Rename(part, path); err != nil {
		return err
	}
	return fsync.Dir(filepath.Dir(path))
}

// mustKeep reports whether the file old may contain data that a new backup lacks, such as after typing backup for
// restore. It warns if the only reason is that the log has dropped a partial entry.
func mustKeep(old, backup string, lastDrop time.Time) bool {
	info, err := os.Stat(old)
	switch {
	case err != nil:
		return !errors.Is(err, fs.ErrNotExist)
	case info.Size() == 0:
		return false
	case !supersedes(backup, old):
		return true
	case predatesDrop(old, lastDrop):
		warn("the event log dropped a partial entry at %s, so an earlier backup may contain data that this one lacks", lastDrop.Format(time.RFC3339))
		return true
	}
	return false
}

// partFile is the unfinished backup in a scratch directory. It is created once the directory is locked.
const partFile = "backup.part"

// newScratch creates a directory next to a backup, where there is room for the log. It deletes those that killed
// backups have left, which contain every hand.
func newScratch(path string) (scratch string, remove func(), err error) {
	dir, prefix := filepath.Dir(path), filepath.Base(path)+".part-"
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		old := filepath.Join(dir, entry.Name())
		if _, err := os.Stat(filepath.Join(old, partFile)); err == nil && strings.HasPrefix(entry.Name(), prefix) {
			if unlock, err := dirlock.Share(old); err == nil {
				unlock()
				_ = os.RemoveAll(old) // the next backup tries again
			}
		}
	}
	scratch = filepath.Join(dir, prefix+rand.Text())
	if err := os.Mkdir(scratch, 0o700); err != nil {
		return "", nil, err
	}
	unlock, err := dirlock.Lock(scratch)
	if err != nil {
		return "", nil, errors.Join(err, os.RemoveAll(scratch))
	}
	remove = func() {
		unlock()
		_ = os.RemoveAll(scratch)
	}
	if err := os.WriteFile(filepath.Join(scratch, partFile), nil, 0o600); err != nil {
		remove()
		return "", nil, err
	}
	return scratch, remove, nil
}

func warn(format string, args ...any) {
	fmt.Fprintln(os.Stderr, "server: warning:", narrate.Printable(fmt.Sprintf(format, args...)))
}

// supersedes reports whether a backup can replace the file old without losing a stream's later messages, another log, or
// the content of a file that is not a backup.
func supersedes(backup, old string) bool {
	newStates, oldStates := streamStates(backup), streamStates(old)
	if len(oldStates) == 0 {
		return false
	}
	for stream, oldState := range oldStates {
		if !continues(newStates[stream], oldState) {
			return false
		}
	}
	return true
}

// predatesDrop reports whether a backup may be from before the log dropped a partial entry. The states of
// the streams cannot show such a loss, because their sequence numbers continue.
func predatesDrop(backup string, drop time.Time) bool {
	if drop.IsZero() {
		return false
	}
	file, err := os.Open(backup)
	if err != nil {
		return true
	}
	defer file.Close()
	return !backupfile.StartedAfter(file, drop)
}

// continues reports whether later can be a later state of the same stream. A log has no ID, so it checks that the first
// message of later has a time that fits its sequence number in earlier.
func continues(later, earlier jetstream.StreamState) bool {
	const clockSkew = time.Minute // between the nodes that have led the stream
	switch {
	case later.LastSeq < earlier.LastSeq:
		return false
	case later.Msgs == 0 || earlier.Msgs == 0:
		return true
	case later.FirstSeq == earlier.FirstSeq:
		return later.FirstTime.Equal(earlier.FirstTime)
	case later.FirstSeq <= earlier.LastSeq:
		return later.FirstTime.Before(earlier.LastTime.Add(clockSkew))
	}
	return later.FirstTime.After(earlier.LastTime.Add(-clockSkew))
}

// streamStates returns the state of each stream in a backup, as far as the file can be read.
func streamStates(backup string) map[string]jetstream.StreamState {
	states := map[string]jetstream.StreamState{}
	file, err := os.Open(backup)
	if err != nil {
		return states
	}
	defer file.Close()
	streams, _ := backupfile.List(io.NewSectionReader(file, 0, math.MaxInt64))
	for _, s := range streams {
		states[s.Config.Name] = s.State
	}
	return states
}
