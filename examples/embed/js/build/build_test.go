package build

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCopyFiles_PathIsNotAPattern(t *testing.T) {
	from, to := filepath.Join(t.TempDir(), "[x]"), t.TempDir()
	require.NoError(t, os.Mkdir(from, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(from, "README.md"), nil, 0o644))
	require.NoError(t, copyFiles(to, from, "*.md"))
	require.FileExists(t, filepath.Join(to, "README.md"))
	require.ErrorContains(t, copyFiles(to, from, "*.json"), "contains no *.json")
}

func TestTestedGo(t *testing.T) {
	for version, want := range map[string]bool{"go1.26.8": true, "go1.27.0 X:jsonv2": true, "go1.28.0": false, "go1.260.0": false, "devel go1.28": false} {
		require.Equal(t, want, testedGo.MatchString(version), version)
	}
}
