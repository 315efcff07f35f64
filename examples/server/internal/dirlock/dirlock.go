// Package dirlock keeps two processes from using one data directory, which would corrupt it.
package dirlock

import (
	"fmt"
	"os"
	"path/filepath"
)

// File is the name of the lock file.
const File = "lock"

// Lock creates a directory if necessary, and locks it until unlock is called or the process exits.
func Lock(dir string) (unlock func(), err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	if unlock, err = lock(filepath.Join(dir, File)); err != nil {
		return nil, fmt.Errorf("data directory %s is in use by another server: %w", dir, err)
	}
	return unlock, nil
}
