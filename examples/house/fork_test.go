package house_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
)

// TestFork applies the README's patch to the current sources and runs the package's tests with the new rule. If it
// fails, make the change by hand in a clone, as the README describes, and replace the patch with the output of `git diff
// -U1`, omitting the files that -update writes.
func TestFork(t *testing.T) {
	fulltest.Only(t)
	const root = "../.."
	for _, program := range []string{"go", "git"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("it needs the program %s: %v", program, err)
		}
	}
	if _, err := os.Stat(filepath.Join(root, "go.mod")); err != nil || testing.Short() {
		t.Skip("compiling a fork needs the module's sources, and is too slow for -short")
	}
	fork := t.TempDir()
	for _, file := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(root, file))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(fork, file), text, 0o600))
	}
	for _, dir := range []string{"ai", "cards", "president"} {
		require.NoError(t, os.CopyFS(filepath.Join(fork, dir), os.DirFS(filepath.Join(root, dir))))
	}
	patch, err := filepath.Abs("testdata/fives.patch")
	require.NoError(t, err)
	run := func(name string, args ...string) string {
		c := exec.CommandContext(t.Context(), name, args...)
		c.Dir = fork
		c.Env = append(os.Environ(), "GOWORK=off", "GIT_CEILING_DIRECTORIES="+filepath.Dir(fork))
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%v:\n%s", c, out)
		return string(out)
	}
	run("git", "-c", "core.autocrlf=false", "apply", patch)
	run("go", "test", "-vet=off", "./president", "-run", "Conformance", "-update")
	output := run("go", "test", "-vet=off", "-v", "./president")
	require.Contains(t, output, "--- PASS: TestFives")
	require.Contains(t, output, "--- PASS: TestProperty_TurnOrder/Match", "the property tests must run with the new option")
}
