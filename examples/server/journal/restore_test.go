package journal

import (
	"archive/tar"
	"bytes"
	"crypto/rand"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
)

// A backup that is truncated anywhere, is corrupt or lacks a part is refused before a single request.
func TestRestore_Incomplete(t *testing.T) {
	file, err := os.ReadFile("../testdata/released/v1.1/backup")
	require.NoError(t, err)
	nc := connect(t, newNATS(t, 1<<40))
	for length := 0; length < len(file); length += 256 { // includes every tar block boundary
		require.Error(t, Restore(t.Context(), nc, bytes.NewReader(file[:length])), "%d bytes", length)
	}
	corrupt := bytes.Clone(file)
	corrupt[bytes.LastIndex(file, []byte("TABLES-3/000001"))+512+40] ^= 1
	require.ErrorContains(t, Restore(t.Context(), nc, bytes.NewReader(corrupt)), "TABLES-3")
	for _, prefix := range []string{"KEPT/", "TABLES/", "TABLES-2/", "TABLES-", "TABLES-1/000001"} {
		require.ErrorContains(t, Restore(t.Context(), nc, withoutEntries(t, file, prefix)), strings.Split(prefix, "/")[0], prefix)
	}
	require.Zero(t, nc.Stats().OutMsgs)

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
	ns := newNATS(t, 1<<40)
	nc := connect(t, ns)
	js, err := jetstream.New(nc)
	require.NoError(t, err)
	backup, err := backupfile.Read(io.NewSectionReader(bytes.NewReader(file), 0, int64(len(file))))
	require.NoError(t, err)
	j := &Journal{js: js}
	require.NoError(t, j.createMarker(t.Context(), "crashed"))
	require.NoError(t, j.restoreVerified(t.Context(), backup[:2], "")) // these two streams look like a whole log of v1

	_, err = Open(t.Context(), nc, Options{})
	require.ErrorIs(t, err, errRestoring)
	require.ErrorIs(t, Backup(t.Context(), nc, io.Discard), errRestoring)
	require.ErrorIs(t, Restore(t.Context(), nc, bytes.NewReader(file)), errRestoring)
	require.NoError(t, ns.GlobalAccount().AddMapping("$JS.API.STREAM.INFO."+restoreMarker, "nowhere"))
	require.ErrorIs(t, Backup(t.Context(), nc, io.Discard), nats.ErrNoResponders, "the marker cannot be read")
}

// withoutEntries returns a backup without the entries that have a prefix.
func withoutEntries(t *testing.T, file []byte, prefix string) io.Reader {
	var out bytes.Buffer
	from, to := tar.NewReader(bytes.NewReader(file)), tar.NewWriter(&out)
	for header, err := from.Next(); err == nil; header, err = from.Next() {
		if !strings.HasPrefix(header.Name, prefix) {
			require.NoError(t, to.WriteHeader(header))
			_, err := io.Copy(to, from)
			require.NoError(t, err)
		}
	}
	require.NoError(t, to.Close())
	return &out
}

// hookedFile calls a function whenever it is read at an offset.
type hookedFile struct {
	*bytes.Reader
	at   int
	hook func()
}

func (f hookedFile) ReadAt(p []byte, at int64) (int, error) {
	if int(at) == f.at {
		f.hook()
	}
	return f.Reader.ReadAt(p, at)
}

// Whatever happens to a stream after NATS has acknowledged it, the restore repeats that stream.
func TestRestore_Verified(t *testing.T) {
	const stream = "TABLES-1"
	ctx := t.Context()
	file, err := os.ReadFile("../testdata/released/v1.2/backup")
	require.NoError(t, err)
	recreate := func(js jetstream.JetStream, s jetstream.Stream, first uint64) error {
		config := s.CachedInfo().Config
		config.FirstSeq = first
		require.NoError(t, js.DeleteStream(ctx, stream))
		_, err := js.CreateStream(ctx, config)
		return err
	}
	for name, fault := range map[string]func(jetstream.JetStream, jetstream.Stream) error{
		"deleted":   func(js jetstream.JetStream, _ jetstream.Stream) error { return js.DeleteStream(ctx, stream) },
		"empty":     func(js jetstream.JetStream, s jetstream.Stream) error { return recreate(js, s, 0) },
		"purged":    func(_ jetstream.JetStream, s jetstream.Stream) error { return s.Purge(ctx) },
		"one entry": func(_ jetstream.JetStream, s jetstream.Stream) error { return s.DeleteMsg(ctx, 100) },
		"other entries": func(js jetstream.JetStream, s jetstream.Stream) error {
			err := recreate(js, s, s.CachedInfo().State.FirstSeq)
			for seq := s.CachedInfo().State.FirstSeq; err == nil && seq <= s.CachedInfo().State.LastSeq; seq++ {
				_, err = js.Publish(ctx, "table.1.a", nil)
			}
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			nc := connect(t, newNATS(t, 1<<40))
			js, _ := jetstream.New(nc)
			var want jetstream.StreamState
			inject := func() { // runs when the last stream is sent
				if s, err := js.Stream(ctx, stream); err == nil && want.Msgs == 0 {
					want = s.CachedInfo().State
					require.NoError(t, fault(js, s))
				}
			}
			require.NoError(t, Restore(ctx, nc, hookedFile{bytes.NewReader(file), bytes.Index(file, []byte("TABLES-3/000001")) + 512, inject}))
			s, err := js.Stream(ctx, stream)
			require.NoError(t, err)
			require.Equal(t, want, s.CachedInfo().State)
		})
	}
}

// A restore that NATS cannot complete leaves nothing behind.
func TestRestore_Failed(t *testing.T) {
	file, err := os.ReadFile("../testdata/released/v1.2/backup")
	require.NoError(t, err)
	ns := newNATS(t, 1<<40)
	require.NoError(t, ns.GlobalAccount().AddMapping("$JS.API.STREAM.RESTORE.TABLES-3", "nowhere"))
	require.ErrorContains(t, Restore(t.Context(), connect(t, ns), bytes.NewReader(file)), "TABLES-3")
	require.Zero(t, ns.GlobalAccount().JetStreamUsage().Streams)
}

// A restore outlasts the removal of an earlier copy, during which NATS refuses the stream's name.
func TestRestore_NameInUse(t *testing.T) {
	const request = "$JS.API.STREAM.RESTORE.TABLES-3"
	file, err := os.ReadFile("../testdata/released/v1.2/backup")
	require.NoError(t, err)
	ns := newNATS(t, 1<<40)
	nc := connect(t, ns)
	require.NoError(t, ns.GlobalAccount().AddMapping(request, "refused"))
	var refusals atomic.Int32
	_, err = nc.Subscribe("refused", func(msg *nats.Msg) {
		refusals.Add(1)
		time.AfterFunc(2*time.Second, func() { ns.GlobalAccount().RemoveMapping(request) })
		_ = msg.Respond([]byte(`{"error":{"code":400,"err_code":10130,"description":"stream name already in use, cannot restore"}}`))
	})
	require.NoError(t, err)
	require.NoError(t, Restore(t.Context(), nc, bytes.NewReader(file)))
	require.Positive(t, refusals.Load())
	requireRestored(t, nc, file)
}

// A chunk that arrives before its receiver has subscribed is sent again, without starting over.
func TestRestore_NoResponders(t *testing.T) {
	const chunks = "$JS.SNAPSHOT.RESTORE.>"
	file, err := os.ReadFile("../testdata/released/v1.2/backup")
	require.NoError(t, err)
	ns := newNATS(t, 1<<40)
	nc := connect(t, ns)
	require.NoError(t, ns.GlobalAccount().AddMapping(chunks, "nowhere.>"))
	var restores atomic.Int32
	_, err = nc.Subscribe("$JS.API.STREAM.RESTORE.*", func(*nats.Msg) {
		restores.Add(1)
		time.AfterFunc(300*time.Millisecond, func() { ns.GlobalAccount().RemoveMapping(chunks) })
	})
	require.NoError(t, err)
	require.NoError(t, Restore(t.Context(), nc, bytes.NewReader(file)))
	require.EqualValues(t, len(streams()), restores.Load())
	requireRestored(t, nc, file)
}

// requireRestored checks that the log opens, and that every table has as many entries as in the backup.
func requireRestored(t *testing.T, nc *nats.Conn, file []byte) {
	backup, err := backupfile.Read(io.NewSectionReader(bytes.NewReader(file), 0, int64(len(file))))
	require.NoError(t, err)
	want, got := map[string]int{}, map[string]int{}
	for _, s := range backup {
		_, err := backupfile.Scan(s.Open(), s.State, func(subject string, _ uint64) {
			if strings.HasPrefix(subject, "table.") {
				want[subject]++
			}
		})
		require.NoError(t, err)
	}
	j, err := Open(t.Context(), nc, Options{})
	require.NoError(t, err)
	tables, err := j.Tables(t.Context())
	require.NoError(t, err)
	require.NotEmpty(t, tables)
	for _, table := range tables {
		require.NoError(t, j.Read(t.Context(), table, 0, func(Entry) { got[locate(table).subject]++ }))
	}
	require.Equal(t, want, got)
}

// The first update of a restored stream deletes its expired records, and no update is answered until that is done.
func TestRestore_SlowUpdate(t *testing.T) {
	const update = "$JS.API.STREAM.UPDATE." + documentStream
	file, err := os.ReadFile("../testdata/released/v1.2/backup")
	require.NoError(t, err)
	ns := newNATS(t, 1<<40)
	nc := connect(t, ns)
	require.NoError(t, ns.GlobalAccount().AddMapping(update, "busy"))
	_, err = nc.Subscribe("busy", func(*nats.Msg) {
		time.AfterFunc(timeout, func() { ns.GlobalAccount().RemoveMapping(update) })
	})
	require.NoError(t, err)
	var restores atomic.Int32
	_, err = nc.Subscribe("$JS.API.STREAM.RESTORE."+documentStream, func(*nats.Msg) { restores.Add(1) })
	require.NoError(t, err)

	require.NoError(t, Restore(t.Context(), nc, bytes.NewReader(file)))
	require.EqualValues(t, 1, restores.Load(), "another attempt would have the same records to delete")
	requireRestored(t, nc, file)
}

// Records that expire after the backup do not count as missing, and a snapshot that loses a chunk fails the backup.
func TestBackup_Verified(t *testing.T) {
	nc := connect(t, newNATS(t, 1<<40))
	j, err := Open(t.Context(), nc, Options{Keep: time.Second})
	require.NoError(t, err)
	record := make([]byte, 500<<10)
	_, _ = rand.Read(record)
	_, err = j.Append(t.Context(), j.NewTable(), 0, record)
	require.NoError(t, err)
	require.NoError(t, j.Keep(t.Context(), "record.a.1", record))
	var file bytes.Buffer
	require.NoError(t, Backup(t.Context(), nc, &file))
	time.Sleep(time.Second)
	restored := restoreLog(t, &file)
	tables, err := j.Tables(t.Context())
	require.NoError(t, err)
	newest, err := restored.Newest(t.Context(), tables[0])
	require.NoError(t, err)
	require.True(t, bytes.Equal(record, newest.Text))
	require.Eventually(t, func() bool { return kept(t, restored, "record.a.1") == nil }, time.Minute, 10*time.Millisecond)

	s, err := j.snapshot(t.Context(), locate(tables[0]).stream)
	require.NoError(t, err)
	s.unread, s.err = s.receive()
	_, err = s.receive()
	require.NoError(t, err)
	_, err = writeSnapshot(tar.NewWriter(io.Discard), "TABLES", s, func(string, uint64) {})
	require.Error(t, err)
}
