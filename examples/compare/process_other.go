//go:build !unix

package main

import "os/exec"

// isolate does nothing. The processes that the engine starts see their standard input close.
func isolate(*exec.Cmd) {}
