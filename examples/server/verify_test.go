package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The exports of all releases verify, with a warning that they do not say who played.
func TestVerify_Released(t *testing.T) {
	answers, err := filepath.Glob("testdata/released/*/answers.json")
	require.NoError(t, err)
	require.NotEmpty(t, answers)
	for _, name := range answers {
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
		require.Contains(t, string(output), "a bot may have played for any name")
	}
}

// Control characters in a file or its name do not reach the terminal.
func TestVerify_Printable(t *testing.T) {
	file := filepath.Join(t.TempDir(), "\x1b[2J.json")
	require.NoError(t, os.WriteFile(file, []byte(`{"v":1,"record":{"v":1,"game":"\u001b[2J"},"deals":[]}`), 0o600))
	text, err := command(t, "verify", file).CombinedOutput()
	require.Error(t, err)
	require.Regexp(t, `^server: [[:print:]]*\[2J\.json: [[:print:]]+\n$`, string(text))
}
