package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Control characters in a file or its name do not reach the terminal.
func TestVerify_Printable(t *testing.T) {
	file := filepath.Join(t.TempDir(), "\x1b[2J.json")
	require.NoError(t, os.WriteFile(file, []byte(`{"v":1,"record":{"v":1,"game":"\u001b[2J"},"deals":[]}`), 0o600))
	text, err := command(t, "verify", file).CombinedOutput()
	require.Error(t, err)
	require.Regexp(t, `^server: [[:print:]]*\[2J\.json: [[:print:]]+\n$`, string(text))
}
