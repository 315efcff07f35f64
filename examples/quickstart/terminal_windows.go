package main

import (
	"os"
	"syscall"
)

// interpretsEscapes reports whether a file is a console with virtual terminal processing. Any other console would show
// escape sequences as text.
func interpretsEscapes(file *os.File) bool {
	const enableVirtualTerminalProcessing = 0x4
	var mode uint32
	err := syscall.GetConsoleMode(syscall.Handle(file.Fd()), &mode)
	return err == nil && mode&enableVirtualTerminalProcessing != 0
}
