package dirlock

import (
	"errors"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/gofrs/flock"
	"github.com/stretchr/testify/require"
)

// Only readers share a directory, whether or not it has a lock file.
func TestExclusion(t *testing.T) {
	kinds := map[string]func(string) (func(), error){"Lock": Lock, "Share": Share}
	for first := range kinds {
		for second := range kinds {
			for _, hasFile := range []bool{true, false} {
				dir := t.TempDir()
				if hasFile || runtime.GOOS == "windows" {
					require.NoError(t, os.WriteFile(filepath.Join(dir, File), nil, 0o600))
				}
				unlock, err := kinds[first](dir)
				require.NoError(t, err)
				if unlockSecond, err := kinds[second](dir); first == "Share" && second == "Share" {
					require.NoError(t, err)
					unlockSecond()
				} else {
					require.ErrorContains(t, err, "in use by another server", "%s, then %s", first, second)
				}
				unlock()
				unlock, err = Lock(dir)
				require.NoError(t, err)
				unlock()
			}
		}
	}
}

// Earlier releases lock only the file, with flock(2).
func TestReleasedLock(t *testing.T) {
	dir := t.TempDir()
	released := flock.New(filepath.Join(dir, "lock"))
	require.NoError(t, released.Lock())
	for _, f := range []func(string) (func(), error){Lock, Share} {
		_, err := f(dir)
		require.ErrorContains(t, err, "in use by another server")
	}
	require.NoError(t, released.Unlock())
	unlock, err := Lock(dir)
	require.NoError(t, err)
	defer unlock()
	locked, err := released.TryLock()
	require.NoError(t, err)
	require.False(t, locked)
}

func TestIsFree(t *testing.T) {
	dir := t.TempDir()
	unlock, err := Lock(dir)
	require.NoError(t, err)
	require.False(t, IsFree(dir))
	unlock()
	unlock, err = Share(dir)
	require.NoError(t, err)
	defer unlock()
	require.True(t, IsFree(dir), "a backup is not a server")
	require.False(t, IsFree(filepath.Join(dir, "missing")), "a failure to lock proves nothing")
}

func TestShareWritesNothing(t *testing.T) {
	dir := t.TempDir()
	_, err := Share(filepath.Join(dir, "missing"))
	require.ErrorIs(t, err, fs.ErrNotExist)
	for _, mode := range []fs.FileMode{0o500, 0o700} {
		require.NoError(t, os.Chmod(dir, mode))
		unlock, err := Share(dir)
		require.NoError(t, err)
		unlock()
	}
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Empty(t, entries)
}

func TestFailureIsNoConflict(t *testing.T) {
	var logged strings.Builder
	defer log.SetOutput(log.Writer())
	log.SetOutput(&logged)
	dir := t.TempDir()
	for _, cause := range []error{syscall.ENOLCK, &fs.PathError{Op: "Lock", Err: errors.ErrUnsupported}} {
		logged.Reset()
		unlock, err := lock(dir, os.O_CREATE|os.O_RDWR, func(*flock.Flock) (bool, error) { return false, cause })
		require.NoError(t, err)
		unlock()
		require.Contains(t, logged.String(), "WARN cannot lock the data directory")
	}
	require.NoError(t, os.Mkdir(filepath.Join(dir, File), 0o700))
	_, err := Lock(dir)
	require.ErrorContains(t, err, "lock data directory: open")
}
