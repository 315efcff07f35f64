package journal

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// newNATS starts an external NATS server.
func newNATS(t *testing.T, maxBytes int64) *server.Server {
	ns, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: server.RANDOM_PORT, JetStream: true, StoreDir: t.TempDir(), JetStreamMaxStore: maxBytes, NoSigs: true, NoLog: true,
	})
	require.NoError(t, err)
	ns.Start()
	require.True(t, ns.ReadyForConnections(20*time.Second))
	t.Cleanup(ns.Shutdown)
	return ns
}

func connect(t *testing.T, ns *server.Server, o ...nats.Option) *nats.Conn {
	nc, err := nats.Connect(ns.ClientURL(), o...)
	require.NoError(t, err)
	t.Cleanup(nc.Close)
	return nc
}

// startV1Server imitates a v1 server: it configures the streams, and creates a consumer when notified of a table.
func startV1Server(t *testing.T, nc *nats.Conn) jetstream.Stream {
	js, err := jetstream.New(nc)
	require.NoError(t, err)
	tables, err := js.CreateOrUpdateStream(t.Context(), jetstream.StreamConfig{
		Name: "TABLES", Subjects: []string{"table.*", "confirm"}, AllowRollup: true, Replicas: 1, MaxBytes: -1, Discard: jetstream.DiscardNew,
		RePublish: &jetstream.RePublish{Source: "table.*", Destination: "told.{{wildcard(1)}}"},
	})
	require.NoError(t, err)
	_, err = js.CreateOrUpdateStream(t.Context(), jetstream.StreamConfig{
		Name: "KEPT", Subjects: []string{"snapshot.*", "record.*.*"}, Replicas: 1, MaxBytes: -1, MaxMsgsPerSubject: 1, MaxAge: time.Hour,
	})
	require.NoError(t, err)
	_, err = nc.Subscribe("told.*", func(msg *nats.Msg) {
		if msg.Header.Get("Nats-Last-Sequence") != "0" {
			ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
			defer cancel()
			_, _ = tables.OrderedConsumer(ctx, jetstream.OrderedConsumerConfig{
				FilterSubjects: []string{"table." + strings.TrimPrefix(msg.Subject, "told.")}, InactiveThreshold: 5 * time.Second,
			})
		}
	})
	require.NoError(t, err)
	return tables
}

// During a rolling upgrade from v1, sharding waits for the last v1 server. Existing tables keep their sequences.
func TestSharding_Upgrade(t *testing.T) {
	ns := newNATS(t, 1<<40)
	firstV1, secondV1 := connect(t, ns), connect(t, ns)
	startV1Server(t, firstV1)
	startV1Server(t, secondV1)
	table := strings.Repeat("0", 32)

	one, err := Open(t.Context(), connect(t, ns), Options{Most: 1 << 30})
	require.NoError(t, err)
	last, err := one.Append(t.Context(), table, 0, []byte("first"))
	require.NoError(t, err)
	firstV1.Close()
	two, err := Open(t.Context(), connect(t, ns), Options{Most: 1 << 30})
	require.NoError(t, err)
	for _, j := range []*Journal{one, two} {
		j.trySharding(t.Context())
		require.Len(t, j.NewTable(), 32, "a v1 server would not find it")
	}
	secondV1.Close()
	for _, j := range []*Journal{one, two} {
		require.Eventually(t, func() bool { return len(j.NewTable()) == 33 }, 20*time.Second, 10*time.Millisecond)
	}
	for range 20 {
		_, err := two.Append(t.Context(), two.NewTable(), 0, []byte("first"))
		require.NoError(t, err)
	}
	next, err := two.Append(t.Context(), table, last, []byte("second"))
	require.NoError(t, err)
	require.Equal(t, last+1, next)

	tables := startV1Server(t, connect(t, ns))
	all, err := one.Tables(t.Context())
	require.NoError(t, err)
	require.Len(t, all, 21)
	info, err := tables.Info(t.Context())
	require.NoError(t, err)
	require.Equal(t, next, info.State.LastSeq)
}

// Sharding leaves the tables of v1 room to continue. Once that is used up, the health check fails.
func TestSharding_Limit(t *testing.T) {
	ns := newNATS(t, 1<<40)
	v1 := connect(t, ns)
	startV1Server(t, v1)
	o := Options{Most: 1 << 20, Change: Change{Most: true}}
	j, err := Open(t.Context(), connect(t, ns), o)
	require.NoError(t, err)
	tables := 0
	add := func() error {
		tables++
		_, err := j.Append(t.Context(), fmt.Sprintf("%032d", tables), 0, make([]byte, 500))
		return err
	}
	for range 500 { // more than a fifth of the limit
		require.NoError(t, add())
	}
	v1.Close()
	require.Eventually(t, j.sharded.Load, time.Minute, 10*time.Millisecond)
	for range 200 {
		require.NoError(t, add())
	}
	require.NoError(t, j.Healthy(t.Context()))
	for err == nil {
		err = add()
	}
	require.ErrorIs(t, err, ErrFull)
	j, err = Open(t.Context(), connect(t, ns), o) // a restart does not raise the limit
	require.NoError(t, err)
	require.ErrorIs(t, j.Healthy(t.Context()), ErrFull)
}

// The size limit covers all streams. Only the selected options change an existing log.
func TestOpen_Settings(t *testing.T) {
	ns := newNATS(t, 12<<30)
	nc := connect(t, ns)
	j, err := Open(t.Context(), nc, Options{Most: 10 << 30, Keep: time.Hour})
	require.NoError(t, err)
	settings := func() (maxBytes int64, retention time.Duration) {
		for _, at := range append(locations("*"), location{stream: documentStream}) {
			info, err := j.stream(t.Context(), at.stream)
			require.NoError(t, err)
			maxBytes, retention = maxBytes+info.Config.MaxBytes, info.Config.MaxAge
		}
		return maxBytes, retention
	}
	for _, c := range []struct {
		o         Options
		maxBytes  int64
		retention time.Duration
	}{
		{Options{Most: 5 << 30, Keep: time.Minute}, 10 << 30, time.Hour},
		{Options{Most: 5 << 30, Keep: time.Minute, Change: Change{Most: true}}, 5 << 30, time.Hour},
		{Options{Change: Change{Keep: true}}, 5 << 30, 0},
		{Options{Keep: time.Second, Change: Change{Keep: true}}, 5 << 30, time.Second},
		{Options{Change: Change{Replicas: true, Keep: true, Most: true}}, -5, 0},
	} {
		_, err := Open(t.Context(), nc, c.o)
		require.NoError(t, err)
		maxBytes, retention := settings()
		require.Equal(t, c.maxBytes, maxBytes)
		require.Equal(t, c.retention, retention)
	}
}

// A document may be longer than a message.
func TestKeep_Long(t *testing.T) {
	j, err := Open(t.Context(), connect(t, newNATS(t, 1<<40)), Options{})
	require.NoError(t, err)
	for _, n := range []int{10, 1 << 20, 5 << 20} {
		long := []byte(strings.Repeat("0123456789", n/10))
		require.NoError(t, j.Keep(t.Context(), "record.a.1", long))
		got, err := j.Kept(t.Context(), "record.a.1")
		require.NoError(t, err)
		require.True(t, bytes.Equal(long, got), "%d bytes, not %d", len(got), len(long))
	}
}
