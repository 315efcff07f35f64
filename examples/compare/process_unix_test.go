//go:build unix

package main

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// An engine that never responds is a mistake in the setup, and neither it nor its child is left running.
func TestCompare_NoChildLeft(t *testing.T) {
	fifo := filepath.Join(t.TempDir(), "fifo")
	require.NoError(t, syscall.Mkfifo(fifo, 0o600))
	status := make(chan int)
	go func() {
		status <- run(t.Context(), []string{"-timeout", "2s", "--", "sh", "-c", `sleep 3600 >"$0" & wait`, fifo}, io.Discard, io.Discard)
	}()
	_, err := os.ReadFile(fifo) // returns when the child has ended
	require.NoError(t, err)
	require.Equal(t, 2, <-status)
}
