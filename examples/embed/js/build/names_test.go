package build

import (
	"bytes"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Stack growth, garbage collection, stack traces and recover must work without the tables that shrinkModule drops.
func TestShrinkModule_Unwinding(t *testing.T) {
	program := buildUnwind(t)
	require.True(t, strings.Contains(string(program), "main.inlined"))
	program = shrinkModule(program)
	require.False(t, strings.Contains(string(program), "main.inlined"), "layout.go may not support this Go version")
	path := filepath.Join(t.TempDir(), "small.wasm")
	require.NoError(t, os.WriteFile(path, program, 0o644))
	runner := filepath.Join(runForWasm(t, "go", "env", "GOROOT"), "lib/wasm/wasm_exec_node.js")
	require.Equal(t, "true false true", runForWasm(t, "node", runner, path))
}

// If one record does not match layout.go, no record of its kind is edited.
func TestShrinkModule_UnknownLayout(t *testing.T) {
	kinds, sections := sectionsOf(buildUnwind(t))
	// memoryWith returns the program's memory after an edit of the last function that has an inline tree.
	memoryWith := func(edit func(*function)) []byte {
		memory := memoryOf(sections[bytes.IndexByte(kinds, dataSection)])
		table, ok := findSymbolTable(memory)
		require.True(t, ok)
		for _, fn := range slices.Backward(table.functions) {
			if len(table.inlinedCalls(fn)) > 0 {
				edit(fn)
				break
			}
		}
		table.storeFunctions()
		return memory
	}
	for name, memory := range map[string][]byte{
		"signature": bytes.Replace(memoryWith(func(*function) {}), encode(wasmSignature), encode(pcSignature{}), 1),
		"entry":     memoryWith(func(fn *function) { fn.EntryOff++ }),
		"name":      memoryWith(func(fn *function) { fn.NameOff++ }),
		"lines":     memoryWith(func(fn *function) { fn.Pcln = noTable }),
		"pcdata":    memoryWith(func(fn *function) { fn.Npcdata = math.MaxUint32 }),
	} {
		before := bytes.Clone(memory)
		require.Zero(t, len(dropTraceDetails(memory)), name)
		require.True(t, bytes.Equal(before, memory), name)
	}

	memory := memoryWith(func(fn *function) { fn.funcdata[inlineTree] += 2 })
	require.NotEmpty(t, dropTraceDetails(memory))
	require.True(t, bytes.Contains(memory, []byte("main.inlined")), "the inline trees still refer to their names")
}

// buildUnwind returns the unedited module of testdata/unwind.
func buildUnwind(t *testing.T) []byte {
	path := filepath.Join(t.TempDir(), "unwind.wasm")
	runForWasm(t, "go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", path, "./testdata/unwind")
	program, err := os.ReadFile(path)
	require.NoError(t, err)
	return program
}

// runForWasm returns the output of a command that builds or runs a WebAssembly module.
func runForWasm(t *testing.T, name string, args ...string) string {
	cmd := exec.Command(name, args...)
	cmd.Env = []string{} // Go limits the size of the environment in WebAssembly
	if name == "go" {
		cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	}
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return strings.TrimSpace(string(out))
}
