package journal

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
)

// A restore first creates the stream's directory. Restarting JetStream at that point would abort the restore.
func TestStorageFailed_StreamInRestore(t *testing.T) {
	n := Node{Dir: t.TempDir()}
	o, err := n.options()
	require.NoError(t, err)
	ns, err := server.NewServer(o)
	require.NoError(t, err)
	ns.Start()
	defer ns.WaitForShutdown()
	defer ns.Shutdown()
	require.True(t, ns.ReadyForConnections(time.Minute))
	require.NoError(t, os.MkdirAll(filepath.Join(n.Dir, "jetstream", "$G", "streams", "TABLES"), 0o700))
	require.NotEmpty(t, ns.Healthz(nil).Error)
	require.False(t, n.storageFailed(ns, false))
	require.True(t, n.storageFailed(ns, true), "a stream that did not come back from a restart")
}

// A full log drops nothing and stays full across restarts and under a lower limit, until the limit is raised.
func TestFull(t *testing.T) {
	ctx, text := t.Context(), make([]byte, 30_000)
	table := func(n int) string { return fmt.Sprintf("1%032d", n) }
	for stream, write := range map[string]func(*Journal, int) error{
		documentStream: func(j *Journal, n int) error { return j.Keep(ctx, fmt.Sprint("record.a.", n), text) },
		"TABLES-1":     func(j *Journal, n int) error { _, err := j.Append(ctx, table(n), 0, text[:500]); return err },
	} {
		t.Run(stream, func(t *testing.T) {
			dir, stop := t.TempDir(), func() {}
			log, err := os.Create(filepath.Join(dir, "log"))
			require.NoError(t, err)
			defer func() { stop(); log.Close() }()
			restart := func(limit int64) *Journal {
				stop()
				nc, next, err := Start(Node{Dir: dir})
				require.NoError(t, err)
				stop = next
				j, err := Open(ctx, nc, Options{Most: limit, Change: Change{Most: true}, Log: slog.New(slog.NewTextHandler(log, nil))})
				require.NoError(t, err)
				return j
			}
			j := restart(1 << 20)
			info, err := j.stream(ctx, documentStream)
			require.NoError(t, err)
			info.Config.Discard = jetstream.DiscardOld // earlier releases created the stream with this policy
			_, err = j.js.UpdateStream(ctx, info.Config)
			require.NoError(t, err)

			j = restart(1 << 20)
			stored := 0
			for ; write(j, stored) == nil; stored++ {
				require.Less(t, stored, 1000)
			}
			require.ErrorIs(t, j.Healthy(ctx), ErrFull)
			registry := prometheus.NewRegistry()
			registry.MustRegister(streamUnavailable.WithLabelValues(stream))
			metrics, err := registry.Gather()
			require.NoError(t, err)
			require.EqualValues(t, 1, metrics[0].Metric[0].Gauge.GetValue())
			lines, err := os.ReadFile(log.Name())
			require.NoError(t, err)
			require.Regexp(t, "WARN.*stream="+stream, string(lines))

			for _, limit := range []int64{1 << 20, 1 << 18, 1 << 18} {
				j = restart(limit)
				require.ErrorIs(t, write(j, stored), ErrFull)
				require.ErrorIs(t, j.Healthy(ctx), ErrFull)
				info, err := j.stream(ctx, stream)
				require.NoError(t, err)
				require.Equal(t, limit/5, info.Config.MaxBytes)
				require.EqualValues(t, stored, info.State.Msgs)
			}
			_, err = Open(ctx, j.js.Conn(), Options{Most: 1 << 21, Change: Change{Most: true}})
			require.NoError(t, err)
			require.NoError(t, j.Healthy(ctx))
			require.NoError(t, write(j, stored))
		})
	}
}
