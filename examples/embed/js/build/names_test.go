package build

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Stack growth, garbage collection, stack traces and recover must work without the tables that small drops.
func TestSmall_Unwinding(t *testing.T) {
	run := func(name string, args ...string) string {
		cmd := exec.Command(name, args...)
		cmd.Env = []string{} // Go limits the size of the environment in WebAssembly
		if name == "go" {
			cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
		}
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		return strings.TrimSpace(string(out))
	}
	path := filepath.Join(t.TempDir(), "unwind.wasm")
	run("go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", path, "./testdata/unwind")
	program, err := os.ReadFile(path)
	require.NoError(t, err)
	require.True(t, strings.Contains(string(program), "main.inlined"))
	program = small(program)
	require.False(t, strings.Contains(string(program), "main.inlined"), "layout.go may not support this Go version")
	require.NoError(t, os.WriteFile(path, program, 0o644))
	require.Equal(t, "true false true", run("node", filepath.Join(run("go", "env", "GOROOT"), "lib/wasm/wasm_exec_node.js"), path))
}
