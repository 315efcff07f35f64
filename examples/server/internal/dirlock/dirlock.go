// Package dirlock keeps two processes from using one data directory, which would corrupt it.
//
// If the platform or the file system has no locks, Lock and Share log a warning to the default logger and succeed.
package dirlock

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/gofrs/flock"
)

// File is the name of the lock file.
const File = "lock"

// Lock creates a directory if necessary, and locks it until unlock is called or the process exits.
func Lock(dir string) (unlock func(), err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	return lock(dir, os.O_CREATE|os.O_RDWR, (*flock.Flock).TryLock)
}

// Share locks an existing directory for reading, which excludes Lock but not other readers. It writes nothing.
func Share(dir string) (unlock func(), err error) {
	if _, err := os.Stat(dir); err != nil {
		return nil, err
	}
	return lock(dir, os.O_RDONLY, (*flock.Flock).TryRLock)
}

// IsFree reports whether it is certain that no process holds a directory with Lock. Without locks, that is never certain.
func IsFree(dir string) bool {
	path := filepath.Join(dir, File)
	if _, err := os.Stat(path); err != nil { // a copied directory may lack the lock file
		path = dir
	}
	probe := flock.New(path, flock.SetFlag(os.O_RDONLY))
	defer probe.Unlock()
	free, _ := probe.TryRLock()
	return free
}

// lock locks the lock file, as every release does. A reader cannot create that file, so lock also locks the directory
// itself where that is possible, which excludes Windows.
func lock(dir string, flag int, try func(*flock.Flock) (bool, error)) (unlock func(), err error) {
	self, file := flock.New(dir, flock.SetFlag(os.O_RDONLY)), flock.New(filepath.Join(dir, File), flock.SetFlag(flag))
	unlock = func() { _, _ = file.Unlock(), self.Unlock() }
	locked, err := try(self)
	// Unless another process holds the directory, the lock file decides. An error only means that the directory itself
	// cannot be locked here.
	if locked || err != nil {
		locked, err = try(file)
	}
	switch pathErr, _ := errors.AsType[*fs.PathError](err); {
	case locked, flag == os.O_RDONLY && errors.Is(err, fs.ErrNotExist):
		return unlock, nil
	case err == nil:
		err = fmt.Errorf("data directory %s is in use by another server or command", dir)
	case pathErr != nil && pathErr.Op == "open":
		err = fmt.Errorf("lock data directory: %w", err)
	default:
		slog.Warn("cannot lock the data directory; make sure that no other server uses it", "directory", dir, "error", err)
		return unlock, nil
	}
	unlock()
	return nil, err
}
