package gametest_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
)

// Executing a template calls methods by name, so the linker would keep every exported method and double a program's size.
func TestImportDoesNotLinkTemplates(t *testing.T) {
	fulltest.Only(t)
	const program = `package main

import (
	_ "github.com/cardverse/rules/core7/core7test"
	_ "github.com/cardverse/rules/president/presidenttest"
)

func main() {}
`
	dir := t.TempDir()
	source, executable := filepath.Join(dir, "main.go"), filepath.Join(dir, "main.exe")
	require.NoError(t, os.WriteFile(source, []byte(program), 0o600))
	output, err := exec.Command("go", "build", "-o", executable, source).CombinedOutput()
	require.NoError(t, err, "%s", output)
	linked, err := os.ReadFile(executable)
	require.NoError(t, err)
	require.True(t, bytes.Contains(linked, []byte("gametest.init")), "the program has no function names")
	require.False(t, bytes.Contains(linked, []byte("text/template.(*Template).execute")))
}
