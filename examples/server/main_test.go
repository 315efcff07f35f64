package main

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

// runMain is the environment variable that makes the test binary act as the server.
const runMain = "CARDVERSE_TEST_MAIN"

func TestMain(m *testing.M) {
	if os.Getenv(runMain) != "" {
		main()
		return
	}
	m.Run()
}

// command returns a command that runs the server. It uses the test binary, so that -race also covers subprocesses.
func command(t *testing.T, args ...string) *exec.Cmd {
	program, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.Command(program, args...)
	cmd.Env = append(os.Environ(), runMain+"=1")
	return cmd
}
