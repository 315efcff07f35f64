// Package fsync flushes files and directories to disk.
package fsync

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
)

// Observe, if set, is called after each flush. It is for tests, which cannot cut the power.
var Observe func(path string)

// Tree flushes a file, or a directory and everything in it. It ignores files that are deleted meanwhile.
func Tree(root string) error {
	return filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			err = Dir(path)
		} else if err == nil {
			err = flush(path, os.O_WRONLY) // Windows flushes only writable files
		}
		if path != root && errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
}

// Dir flushes the names in a directory, which makes a creation or a rename durable. It does nothing where the platform,
// the file system or the directory's permissions rule that out.
func Dir(path string) error {
	err := flush(path, os.O_RDONLY)
	if runtime.GOOS == "windows" || errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.EINVAL) || errors.Is(err, fs.ErrPermission) {
		return nil
	}
	return err
}

func flush(path string, flag int) error {
	file, err := os.OpenFile(path, flag, 0)
	if err != nil {
		return err
	}
	if err = errors.Join(file.Sync(), file.Close()); err == nil && Observe != nil {
		Observe(path)
	}
	return err
}
