package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExportReplacesOnlyItsOwnPage(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	index := filepath.Join(dir, "index.html")
	require.NoError(t, os.WriteFile(index, []byte("<h1>A blog</h1>"), 0o644))
	require.ErrorContains(t, run("", dir), "belongs to another site")
	require.NoFileExists(t, filepath.Join(dir, "style.css"))

	own, err := os.ReadFile("page/static/index.html")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(index, own, 0o644))
	require.NoError(t, run("", dir))
	require.FileExists(t, filepath.Join(dir, "style.css"))
}
