package source

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// If Go is not installed, the error must explain how to install it.
func TestGo_Missing(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := Go(nil, "version")
	require.ErrorContains(t, err, "install Go from https://go.dev/dl/")
}
