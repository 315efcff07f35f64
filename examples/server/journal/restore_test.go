package journal

import (
	"bytes"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// A backup that is truncated anywhere is refused before a single request. A corrupt one leaves no stream behind.
func TestRestore_Incomplete(t *testing.T) {
	file, err := os.ReadFile("../testdata/released/v1.1/backup")
	require.NoError(t, err)
	nc := connect(t, newNATS(t, 1<<40))
	for length := 0; length < len(file); length += 256 { // includes every tar block boundary
		require.Error(t, Restore(t.Context(), nc, bytes.NewReader(file[:length])), "%d bytes", length)
	}
	require.Zero(t, nc.Stats().OutMsgs)

	corrupt := bytes.Clone(file)
	corrupt[bytes.LastIndex(file, []byte("TABLES-3/000001"))+512+40] ^= 1
	require.ErrorContains(t, Restore(t.Context(), nc, bytes.NewReader(corrupt)), "TABLES-3")
	require.NoError(t, Restore(t.Context(), nc, bytes.NewBuffer(file)))
	require.ErrorContains(t, Restore(t.Context(), nc, bytes.NewReader(file)), "already exists")
	j, err := Open(t.Context(), nc, Options{})
	require.NoError(t, err)
	tables, err := j.Tables(t.Context())
	require.NoError(t, err)
	require.NotEmpty(t, tables)
}
