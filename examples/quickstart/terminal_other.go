//go:build !windows

package main

import "os"

// interpretsEscapes reports whether a file is a terminal.
func interpretsEscapes(file *os.File) bool {
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
