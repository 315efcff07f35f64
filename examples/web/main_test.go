package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/internal/clientdir"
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

	// Another site's file is safe under every name that the client uses.
	written, err := os.ReadDir(dir)
	require.NoError(t, err)
	hashed := regexp.MustCompile(`\.[0-9a-f]{12}\.`)
	for _, file := range written {
		if hashed.MatchString(file.Name()) {
			continue
		}
		site := t.TempDir()
		path := filepath.Join(site, file.Name())
		require.NoError(t, os.WriteFile(path, []byte(`import "cardverse-rules"`), 0o644))
		require.ErrorContains(t, run("", site), path+" belongs to another site")
		left, err := os.ReadDir(site)
		require.NoError(t, err)
		require.Len(t, left, 1)
	}

	without := func(patterns ...string) string {
		partial := t.TempDir()
		require.NoError(t, os.CopyFS(partial, os.DirFS(dir)))
		for _, pattern := range patterns {
			names, err := fs.Glob(os.DirFS(partial), pattern)
			require.NoError(t, err)
			require.NotEmpty(t, names)
			for _, name := range names {
				require.NoError(t, os.Remove(filepath.Join(partial, name)))
			}
		}
		return partial
	}
	// Our output is recognized without its page: after an interrupted build, and without source maps.
	require.NoError(t, clientdir.Check(without("*.html", "engine*")))
	require.NoError(t, clientdir.Check(without("*.html", "*.map")))

	// Our manifest and icon may be replaced on their own, but vouch for no other file.
	for _, name := range []string{"style.css", "manifest.json", "icon.svg", "worker.js"} {
		cleaned := without("*.html", "*.js", "*.css", "*.map", "*.bin")
		require.NoError(t, clientdir.Check(cleaned))
		path := filepath.Join(cleaned, name)
		require.NoError(t, os.WriteFile(path, []byte("mine"), 0o644))
		require.ErrorContains(t, clientdir.Check(cleaned), path+" belongs to another site")
	}

	unrelated := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(unrelated, "robots.txt"), nil, 0o644))
	require.NoError(t, clientdir.Check(unrelated))
}
