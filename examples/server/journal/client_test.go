package journal

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// v1.4 leaves an empty file on a full disk.
func TestClient_EmptyFile(t *testing.T) {
	for _, text := range []string{"", " \n"} {
		dir := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(dir, clientFile), []byte(text), 0o600))
		_, err := Client(dir)
		require.ErrorContains(t, err, "is empty")
	}
}
