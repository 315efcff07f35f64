package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/wire"
)

// The exports of all releases verify. Those without seats get a warning that they do not say who played.
func TestVerify_Released(t *testing.T) {
	responseFiles, err := filepath.Glob("testdata/released/*/answers.json")
	require.NoError(t, err)
	require.NotEmpty(t, responseFiles)
	for _, name := range responseFiles {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		var export json.RawMessage
		for lines := json.NewDecoder(bytes.NewReader(text)); !bytes.Contains(export, []byte(`"record"`)); {
			var line struct{ Answer json.RawMessage }
			require.NoError(t, lines.Decode(&line), "%s contains no export", name)
			export = line.Answer
		}
		file := filepath.Join(t.TempDir(), "export.json")
		require.NoError(t, os.WriteFile(file, export, 0o600))
		output, err := command(t, "verify", file).CombinedOutput()
		require.NoError(t, err, "%s: %s", name, output)
		warned := bytes.Contains(output, []byte("a bot may have played for any name"))
		require.Equal(t, !wire.Document(export).Has("seats"), warned, "%s: %s", name, output)
	}
}

// An export of v1.3 reports who played each seat.
func TestVerify_ReleasedSeats(t *testing.T) {
	output, err := command(t, "verify", "testdata/released/v1.3/export.json").CombinedOutput()
	require.NoError(t, err, "%s", output)
	require.Contains(t, string(output), "Ann made 1 of the seat's 8 actions, and a bot made the rest; Ann left, which counts as a loss.")
}

// Control characters in a file or its name do not reach the terminal.
func TestVerify_Printable(t *testing.T) {
	file := filepath.Join(t.TempDir(), "\x1b[2J.json")
	if runtime.GOOS == "windows" { // forbids ASCII control characters in names
		file = strings.ReplaceAll(file, "\x1b", "\u009b")
	}
	require.NoError(t, os.WriteFile(file, []byte(`{"v":1,"record":{"v":1,"game":"\u001b[2J"},"deals":[]}`), 0o600))
	text, err := command(t, "verify", file).CombinedOutput()
	require.Error(t, err)
	require.Regexp(t, `^server: [[:print:]]*\[2J\.json: [[:print:]]+\n$`, string(text))
}
