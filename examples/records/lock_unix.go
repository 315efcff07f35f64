//go:build unix && !solaris && !illumos && !aix

package records

import (
	"errors"
	"os"
	"syscall"
)

// lock acquires an exclusive lock file. The operating system releases the lock when the process exits.
func lock(path string) (unlock func(), err error) {
	for {
		file, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
		if err != nil {
			return nil, err
		}
		if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
			file.Close()
			if errors.Is(err, syscall.EWOULDBLOCK) {
				err = ErrTaken
			}
			return nil, err
		}
		locked, err := file.Stat()
		if err != nil {
			file.Close()
			return nil, err
		}
		if current, err := os.Stat(path); err == nil && os.SameFile(locked, current) {
			return func() {
				os.Remove(path)
				file.Close()
			}, nil
		}
		file.Close() // its owner has just removed it
	}
}
