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
	"github.com/stretchr/testify/assert"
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
		"stalled": func(_ *server.Server, j *Journal) error { // blocks until NATS abandons the snapshot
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
	for removal, remove := range map[string]func(*Journal) error{
		"replaced": func(j *Journal) error { return j.Keep(ctx, name, []byte("new")) },
		"purged":   func(j *Journal) error { return j.Forget(ctx, "a") },
		"expired": func(j *Journal) error {
			time.Sleep(time.Second)
			return j.reconfigure(ctx, documentStream, func(c *jetstream.StreamConfig) { c.MaxAge, c.Duplicates = 100*time.Millisecond, 0 })
		},
	} {
		t.Run(removal, func(t *testing.T) {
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

// A node that has recovered from a write failure sends each snapshot once. Two would arrive interleaved.
func TestBackup_AfterRecovery(t *testing.T) {
	for name, start := range map[string]func(*testing.T) *Journal{
		"cluster": func(t *testing.T) *Journal { return newCluster(t, 3).nodes[0] },
		"single node": func(t *testing.T) *Journal {
			nc, stop, err := Start(Node{Dir: t.TempDir()})
			require.NoError(t, err)
			t.Cleanup(stop)
			j, err := Open(t.Context(), nc, Options{})
			require.NoError(t, err)
			return j
		},
	} {
		t.Run(name, func(t *testing.T) {
			j, ctx := start(t), t.Context()
			e := nodeOf(j.js.Conn())
			until := func(check func(*assert.CollectT)) {
				require.EventuallyWithT(t, check, time.Minute, 50*time.Millisecond)
			}
			snapshotHandlers := func() int {
				found, err := e.server.Load().Subsz(&server.SubszOptions{
					Subscriptions: true, Account: server.DEFAULT_SYSTEM_ACCOUNT, Test: "$JS.API.STREAM.SNAPSHOT.KEPT",
				})
				require.NoError(t, err)
				return len(found.Subs)
			}
			until(func(c *assert.CollectT) { require.NoError(c, j.Keep(ctx, "record.a.1", []byte("record"))) })
			require.Equal(t, 1, snapshotHandlers())

			require.NoError(t, e.server.Load().ShutdownJetStream()) // as NATS does on a full disk
			until(func(c *assert.CollectT) {
				require.True(c, e.server.Load().JetStreamEnabled())
				require.NoError(c, j.Healthy(ctx))
			})
			require.Equal(t, 1, snapshotHandlers())

			address, err := Client(e.Dir)
			require.NoError(t, err)
			nc, err := nats.Connect(address)
			require.NoError(t, err)
			defer nc.Close()
			var file bytes.Buffer
			require.NoError(t, Backup(ctx, nc, &file))
			require.Equal(t, "record", string(kept(t, restoreLog(t, &file), "record.a.1")))
		})
	}
}

// Records expire and arrive during the backup of a busy server. Neither makes lacksRecords report a loss, which would
// list all records, and neither hides a real loss.
func TestLacksRecords(t *testing.T) {
	ctx := t.Context()
	j, err := Open(ctx, connect(t, newNATS(t, 1<<40)), Options{})
	require.NoError(t, err)
	const snapshotEnd = 5
	names := []string{"record.a.1", "record.a.2", "snapshot.a", "record.a.3", "record.a.4", "record.a.5", "snapshot.b", "record.a.4"}
	for _, name := range names {
		require.NoError(t, j.Keep(ctx, name, []byte("text")))
	}
	stream, err := j.js.Stream(ctx, documentStream)
	require.NoError(t, err)
	require.NoError(t, stream.Purge(ctx, jetstream.WithPurgeSequence(3))) // the first two expire

	for name, c := range map[string]struct {
		read  []uint64
		lacks bool
	}{
		"expired after they were read":  {read: []uint64{1, 2, 3, 4, 5}},
		"expired before they were read": {read: []uint64{3, 4, 5}},
		"replaced before it was read":   {read: []uint64{3, 4}},
		"unreadable":                    {read: []uint64{1, 2, 3, 5}, lacks: true},
	} {
		seen := tally{}
		for _, seq := range c.read {
			seen.add(names[seq-1], seq)
		}
		lacks, err := j.lacksRecords(ctx, stream.CachedInfo(), seen, snapshotEnd)
		require.NoError(t, err)
		require.Equal(t, c.lacks, lacks, name)
	}
}

// A table's snapshot can expire during a backup, and be stored again while the backup looks for it.
func TestWasRemoved_StoredAgain(t *testing.T) {
	const name = "snapshot.a"
	ctx := t.Context()
	j, err := Open(ctx, connect(t, newNATS(t, 1<<40)), Options{})
	require.NoError(t, err)
	require.NoError(t, j.Keep(ctx, name, []byte("old")))
	listed, err := j.stream(ctx, documentStream, jetstream.WithSubjectFilter(name))
	require.NoError(t, err)
	require.NoError(t, j.Forget(ctx, "a"))

	storeBeforeCount := func(string, []byte) { require.NoError(t, j.Keep(ctx, name, []byte("new"))) }
	traced, err := jetstream.New(j.js.Conn(), jetstream.WithClientTrace(&jetstream.ClientTrace{RequestSent: storeBeforeCount}))
	require.NoError(t, err)
	removed, err := (&Journal{js: traced}).wasRemoved(ctx, listed, &snapshot{state: listed.State, leader: leaderOf(listed)}, name)
	require.NoError(t, err)
	require.True(t, removed)
}
