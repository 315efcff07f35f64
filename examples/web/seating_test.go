package main

import (
	"bytes"
	"os/exec"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
	"github.com/stretchr/testify/require"
)

// TestSeating checks the invariants of the seating policy on all its inputs. The server's TestPage checks their effects.
func TestSeating(t *testing.T) {
	t.Parallel()
	requireProgram(t, "node")
	script := api.Build(api.BuildOptions{EntryPoints: []string{"test/seating.ts"}, Bundle: true, Platform: api.PlatformNode})
	require.Empty(t, script.Errors)
	node := exec.Command("node")
	node.Stdin = bytes.NewReader(script.OutputFiles[0].Contents)
	output, err := node.CombinedOutput()
	require.NoError(t, err, "%s", output)
}
