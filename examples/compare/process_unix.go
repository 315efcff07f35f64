//go:build unix

package main

import (
	"os/exec"
	"syscall"
)

// isolate gives a command its own process group, so that canceling it also ends what a launcher such as npx has started.
func isolate(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
