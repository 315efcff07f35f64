package journal

import (
	"bytes"
	"io"
	"os"
	"testing"
	"testing/iotest"

	"github.com/nats-io/nats.go/jetstream"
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

// While a restore has written only some streams, as after a crash, the log does not open.
func TestRestore_Interrupted(t *testing.T) {
	file, err := os.ReadFile("../testdata/released/v1.1/backup")
	require.NoError(t, err)
	nc := connect(t, newNATS(t, 1<<40))
	js, err := jetstream.New(nc)
	require.NoError(t, err)
	part := io.MultiReader(bytes.NewReader(file[:bytes.Index(file, []byte("TABLES-2/about.json"))]), iotest.ErrReader(io.ErrClosedPipe))
	created, err := (&Journal{js: js}).restoreMarked(t.Context(), part, "crashed")
	require.ErrorIs(t, err, io.ErrClosedPipe)
	require.Contains(t, created, legacyStream)

	_, err = Open(t.Context(), nc, Options{})
	require.ErrorIs(t, err, errRestoring)
	require.ErrorIs(t, Backup(t.Context(), nc, io.Discard), errRestoring)
	require.ErrorIs(t, Restore(t.Context(), nc, bytes.NewReader(file)), errRestoring)
}
