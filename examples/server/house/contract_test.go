package house

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/freeport"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/uptime"
	"github.com/cardverse/rules/examples/server/journal"
)

// TestLogContract checks what the commit loop relies on, against the simulated log and real NATS.
func TestLogContract(t *testing.T) {
	for name, open := range map[string]func(*testing.T) Log{
		"simulated":    func(*testing.T) Log { return newSimLog().connect() },
		"NATS":         func(t *testing.T) Log { return newJournal(t, journal.Options{}) },
		"NATS cluster": newClusterJournal,
	} {
		t.Run(name, func(t *testing.T) {
			log := open(t)
			t.Run("entries", func(t *testing.T) { checkEntries(t, log) })
			t.Run("races", func(t *testing.T) { checkRaces(t, log) })
			t.Run("documents", func(t *testing.T) { checkDocuments(t, log) })
			t.Run("broadcast", func(t *testing.T) {
				received := make(chan string, 1)
				defer must(log.Hear(func(message []byte) { received <- string(message) }))()
				require.NoError(t, log.Tell([]byte("hello")))
				require.Equal(t, "hello", <-received, "the sender receives its own message")
			})
		})
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func readAll(t *testing.T, log Log, id string, after uint64) (all []journal.Entry) {
	require.NoError(t, log.Read(t.Context(), id, after, func(e journal.Entry) { all = append(all, e) }))
	return all
}

func checkEntries(t *testing.T, log Log) {
	ctx, id := t.Context(), log.NewTable()
	var notified sync.Map
	defer must(log.Follow(func(_ string, e journal.Entry) { notified.Store(string(e.Text), e) }))()
	require.True(t, journal.IsTable(id))
	require.False(t, must(log.Exists(ctx, id)))
	require.Zero(t, must(log.Newest(ctx, id)))
	require.NoError(t, log.Confirm(ctx, id, 0))

	var want []journal.Entry
	var last uint64
	for i := range 3 {
		e := journal.Entry{Last: last, Text: fmt.Append(nil, i)}
		e.Seq = must(log.Append(ctx, id, last, e.Text))
		require.Greater(t, e.Seq, last)
		for _, wrong := range []uint64{last, e.Seq + 1} { // a resent entry conflicts with itself
			_, err := log.Append(ctx, id, wrong, e.Text)
			require.ErrorIs(t, err, journal.ErrMoved)
			require.ErrorIs(t, log.Confirm(ctx, id, wrong), journal.ErrMoved)
		}
		require.NoError(t, log.Confirm(ctx, id, e.Seq))
		require.EventuallyWithT(t, func(t *assert.CollectT) {
			got, _ := notified.Load(string(e.Text))
			assert.Equal(t, e, got)
		}, time.Minute, time.Millisecond)
		want, last = append(want, e), e.Seq
	}
	require.Equal(t, want, readAll(t, log, id, 0))
	require.Equal(t, want[1:], readAll(t, log, id, want[0].Seq))
	require.Equal(t, journal.Entry{Seq: last, Text: want[2].Text}, must(log.Newest(ctx, id)))
	require.True(t, must(log.Exists(ctx, id)))
	require.Equal(t, []string{id}, must(log.Tables(ctx)))

	canceled, cancel := context.WithCancel(ctx)
	cancel()
	require.ErrorIs(t, log.Confirm(canceled, id, last), journal.ErrAway)

	require.NoError(t, log.Forget(ctx, id))
	require.False(t, must(log.Exists(ctx, id)))
	require.ErrorIs(t, log.Confirm(ctx, id, last), journal.ErrMoved)
	require.Greater(t, must(log.Append(ctx, id, 0, []byte("again"))), last, "sequences are never reused")
}

// checkRaces checks that ErrMoved means a stored entry, and never a write that is merely in flight.
func checkRaces(t *testing.T, log Log) {
	ctx, id := t.Context(), log.NewTable()
	for range 10 {
		last := must(log.Newest(ctx, id)).Seq
		var racers sync.WaitGroup
		for range 3 {
			racers.Go(func() { assert.NoError(t, log.Confirm(ctx, id, last)) })
		}
		racers.Wait()
		var winners atomic.Int32
		for range 3 {
			racers.Go(func() {
				if _, err := log.Append(ctx, id, last, []byte("entry")); err == nil {
					winners.Add(1)
				} else {
					assert.ErrorIs(t, err, journal.ErrMoved)
				}
				assert.Len(t, readAll(t, log, id, last), 1)
			})
		}
		racers.Wait()
		require.LessOrEqual(t, winners.Load(), int32(1)) // the winner may have conflicted with its own resend
	}
}

func checkDocuments(t *testing.T, log Log) {
	ctx, id := t.Context(), log.NewTable()
	snapshot, record := "snapshot."+id, node.RecordName(id, 1)
	for _, name := range []string{snapshot, record, uptime.Document} {
		require.Nil(t, must(log.Kept(ctx, name)))
		for _, text := range []string{"old", "new"} {
			require.NoError(t, log.Keep(ctx, name, []byte(text)))
			require.Equal(t, text, string(must(log.Kept(ctx, name))))
		}
	}
	require.NoError(t, log.Forget(ctx, id))
	require.Nil(t, must(log.Kept(ctx, snapshot)))
	require.NotNil(t, must(log.Kept(ctx, record)))
}

// newClusterJournal returns a journal on three replicas. Its client has no node's name, so it moves no leaders.
func newClusterJournal(t *testing.T) Log {
	var peers []string
	var ports []int
	for range 3 {
		addr := must(freeport.Next())
		peers, ports = append(peers, addr.String()), append(ports, addr.Port)
	}
	var ns *server.Server
	for i, port := range ports {
		ns = must(server.NewServer(&server.Options{
			ServerName: fmt.Sprint("node", i), Host: "127.0.0.1", Port: server.RANDOM_PORT, JetStream: true, StoreDir: t.TempDir(),
			Cluster: server.ClusterOpts{Name: "contract", Host: "127.0.0.1", Port: port},
			Routes:  server.RoutesFromStr("nats://" + strings.Join(peers, ",nats://")), NoSigs: true, NoLog: true,
		}))
		ns.Start()
		t.Cleanup(ns.Shutdown)
		require.True(t, ns.ReadyForConnections(time.Minute))
	}
	nc := must(nats.Connect(ns.ClientURL()))
	t.Cleanup(nc.Close)
	var j *journal.Journal
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		var err error
		j, err = journal.Open(t.Context(), nc, journal.Options{})
		require.NoError(c, err)
		require.NoError(c, j.Healthy(t.Context()))
	}, 2*time.Minute, 50*time.Millisecond)
	return j
}
