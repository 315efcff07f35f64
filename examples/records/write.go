package records

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cardverse/rules/examples/match"
)

// Writable returns an error if a record cannot be written to path. It does not change the file. Because writing
// replaces the file, Writable rejects directories, devices and the process's standard streams.
func Writable(path string) error {
	if info, err := os.Stat(path); err == nil {
		switch {
		case info.IsDir():
			return &fs.PathError{Op: "write", Path: path, Err: errors.New("is a directory")}
		case !info.Mode().IsRegular():
			return &fs.PathError{Op: "write", Path: path, Err: errors.New("not a regular file")}
		}
		for _, stream := range []*os.File{os.Stdin, os.Stdout, os.Stderr} {
			if streamInfo, err := stream.Stat(); err == nil && os.SameFile(info, streamInfo) {
				return &fs.PathError{Op: "write", Path: path, Err: errors.New("is this program's standard input, output or error")}
			}
		}
	}
	file, err := os.CreateTemp(filepath.Dir(path), tempPattern)
	if err != nil {
		return pathError(path, err)
	}
	file.Close()
	return os.Remove(file.Name())
}

// Write atomically writes a record: as JSON if path ends in .json, otherwise in text notation. An existing file is
// kept as path + "~". A symbolic link is replaced, not followed.
func Write(path string, r match.Record) error {
	data, err := encode(path, r)
	if err != nil {
		return err
	}
	if err := backUp(path); err != nil {
		return pathError(path, err)
	}
	return replace(path, data)
}

// encode marshals r in the format selected by the file extension.
func encode(path string, r match.Record) ([]byte, error) {
	if r == nil {
		return nil, errors.New("cannot save the match: its game has no record format")
	}
	if filepath.Ext(path) != ".json" {
		return r.MarshalText()
	}
	data, err := r.MarshalJSON()
	return append(data, '\n'), err
}

// backUp backs up an existing file as path + "~".
func backUp(path string) error {
	backup := path + "~"
	if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := os.Remove(backup); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	// On macOS, Link would follow a symbolic link, and fail if its target is missing.
	if target, err := os.Readlink(path); err == nil && os.Symlink(target, backup) == nil {
		return nil
	}
	if os.Link(path, backup) == nil {
		return nil
	}
	from, err := os.Open(path) // on a disk without hard links
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := os.OpenFile(backup, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}

// tempPattern is the name pattern of temporary files.
const tempPattern = ".record-*"

// replace atomically replaces a file. On failure the old file is unchanged.
func replace(path string, data []byte) error {
	file, err := os.CreateTemp(filepath.Dir(path), tempPattern) // mode 0600
	if err != nil {
		return pathError(path, err)
	}
	defer os.Remove(file.Name()) // no effect after the rename
	_, err = file.Write(data)
	if err == nil {
		err = file.Sync()
	}
	if closeErr := file.Close(); err == nil {
		err = closeErr
	}
	if err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		return pathError(path, err)
	}
	return nil
}

// pathError rewrites an error to name path instead of a temporary file.
func pathError(path string, err error) error {
	var pathErr *fs.PathError
	var linkErr *os.LinkError
	switch {
	case errors.As(err, &pathErr):
		err = pathErr.Err
	case errors.As(err, &linkErr):
		err = linkErr.Err
	}
	return &fs.PathError{Op: "write", Path: path, Err: err}
}
