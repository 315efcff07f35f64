package journal

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"runtime"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// largeLog returns a log with more records than NATS sends ahead of a snapshot's reader.
func largeLog(t *testing.T) (*server.Server, *Journal) {
	ns := newNATS(t, 1<<40)
	j, err := Open(t.Context(), connect(t, ns, nats.NoReconnect()), Options{})
	require.NoError(t, err)
	record := make([]byte, 500<<10)
	for i := range 48 + 4*runtime.GOMAXPROCS(0) { // NATS compresses ahead on every core
		_, _ = rand.Read(record)
		require.NoError(t, j.Keep(t.Context(), fmt.Sprint("record.a.", i), record))
	}
	return ns, j
}

// hookedWriter calls a function once, in the middle of a large log's first snapshot.
type hookedWriter struct {
	bytes.Buffer
	hook func() error
}

func (w *hookedWriter) Write(p []byte) (int, error) {
	if hook := w.hook; hook != nil && w.Len() > 2<<20 {
		w.hook = nil
		if err := hook(); err != nil {
			return 0, err
		}
	}
	return w.Buffer.Write(p)
}

func TestBackup_NamesTheCause(t *testing.T) {
	for cause, interrupt := range map[string]func(*server.Server, *Journal) error{
		"no space left": func(*server.Server, *Journal) error { return errors.New("no space left") },
		"the server stopped": func(ns *server.Server, _ *Journal) error {
			ns.Shutdown()
			return nil
		},
		"stalled": func(_ *server.Server, j *Journal) error { // until NATS gives up
			ended, err := j.js.Conn().SubscribeSync(server.JSAdvisoryStreamSnapshotCompletePre + ".>")
			if err == nil {
				_, err = ended.NextMsg(time.Minute)
			}
			return err
		},
	} {
		t.Run(cause, func(t *testing.T) {
			ns, j := largeLog(t)
			err := Backup(t.Context(), j.js.Conn(), &hookedWriter{hook: func() error { return interrupt(ns, j) }})
			require.ErrorContains(t, err, cause)
			require.NotContains(t, err.Error(), "invalid archive")
		})
	}
}

// A document that leaves the log during a backup is absent from it, but is not lost.
func TestBackup_RemovalIsNoLoss(t *testing.T) {
	const name = "snapshot.a"
	ctx := t.Context()
	for how, remove := range map[string]func(*Journal) error{
		"replaced": func(j *Journal) error { return j.Keep(ctx, name, []byte("new")) },
		"purged":   func(j *Journal) error { return j.Forget(ctx, "a") },
		"expired": func(j *Journal) error {
			time.Sleep(time.Second)
			return j.reconfigure(ctx, documentStream, func(c *jetstream.StreamConfig) { c.MaxAge, c.Duplicates = 100*time.Millisecond, 0 })
		},
	} {
		t.Run(how, func(t *testing.T) {
			_, j := largeLog(t)
			require.NoError(t, j.Keep(ctx, name, []byte("old")))
			file := hookedWriter{hook: func() error { return remove(j) }}
			require.NoError(t, Backup(ctx, j.js.Conn(), &file))
			restored := restoreLog(t, &file)
			require.Empty(t, kept(t, restored, name), "NATS had read it before its removal")
			require.NotEmpty(t, kept(t, restored, "record.a.0"))
		})
	}
}

// restoreLog restores a backup into a new server, and opens the log.
func restoreLog(t *testing.T, file io.Reader) *Journal {
	nc := connect(t, newNATS(t, 1<<40))
	require.NoError(t, Restore(t.Context(), nc, file))
	j, err := Open(t.Context(), nc, Options{})
	require.NoError(t, err)
	return j
}

func kept(t *testing.T, j *Journal, name string) []byte {
	text, err := j.Kept(t.Context(), name)
	require.NoError(t, err)
	return text
}
