package journal

import (
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
)

// A lost notification is detected by the next one, or else by the periodic check.
func TestFollow_Lost(t *testing.T) {
	j, err := Open(t.Context(), connect(t, newNATS(t, 1<<40)), Options{})
	require.NoError(t, err)
	setNotifications := func(enabled bool) {
		info, err := j.stream(t.Context(), "TABLES-1")
		require.NoError(t, err)
		info.Config.RePublish = nil
		if enabled {
			info.Config.RePublish = j.entryStreamConfig(locateIn("1", "*"), "told.1.{{wildcard(1)}}").RePublish
		}
		_, err = j.js.UpdateStream(t.Context(), info.Config)
		require.NoError(t, err)
	}
	notifications := make(chan string, 10)
	stop, err := j.Follow(func(table string, e Entry) { notifications <- table[:2] + string(e.Text) })
	require.NoError(t, err)
	defer func() { require.NoError(t, stop()) }()
	appendEntry := func(digit, text string) {
		_, err := j.Append(t.Context(), "1"+digit+"0000000000000000000000000000000", 0, []byte(text))
		require.NoError(t, err)
	}
	awaitNotification := func(want string) {
		for got := ""; got != want; { // skip duplicates
			select {
			case got = <-notifications:
			case <-time.After(10 * time.Second):
				require.Fail(t, "no notification", want)
			}
		}
	}
	appendEntry("a", "notified")
	awaitNotification("1anotified")
	setNotifications(false)
	appendEntry("b", "lost")
	setNotifications(true)
	appendEntry("c", "notified")
	awaitNotification("1b")
	setNotifications(false)
	appendEntry("d", "lost")
	awaitNotification("1d")
}

// failingDialer makes connections that break after a number of writes, and refuses to dial until the test allows more writes.
type failingDialer struct{ writes atomic.Int64 }

type failingConn struct {
	net.Conn
	*failingDialer
}

func (d *failingDialer) Dial(network, address string) (net.Conn, error) {
	if d.writes.Load() < 0 {
		return nil, net.ErrClosed
	}
	conn, err := net.Dial(network, address)
	return failingConn{conn, d}, err
}

func (c failingConn) Write(p []byte) (int, error) {
	if c.writes.Add(-1) < 0 {
		c.Close()
	}
	return c.Conn.Write(p)
}

// Every entry that is appended after Follow has returned is delivered, whenever the connection breaks.
func TestFollow_Disconnected(t *testing.T) {
	const unlimited, timeout = 1 << 60, 20 * time.Second
	ns := newNATS(t, 1<<40)
	writer, err := Open(t.Context(), connect(t, ns), Options{})
	require.NoError(t, err)
	for writes := range int64(len(streams()) + 2) {
		t.Run(fmt.Sprint(writes), func(t *testing.T) {
			dialer := &failingDialer{}
			dialer.writes.Store(unlimited)
			nc := connect(t, ns, nats.SetCustomDialer(dialer), nats.ReconnectWait(10*time.Millisecond), nats.MaxReconnects(-1))
			j, err := Open(t.Context(), nc, Options{})
			require.NoError(t, err)

			dialer.writes.Store(writes)
			var delivered sync.Map
			stop, err := j.Follow(func(table string, _ Entry) { delivered.Store(table, true) })
			require.NoError(t, err)
			defer func() { require.NoError(t, stop()) }()
			require.Eventually(t, func() bool { return !nc.IsConnected() }, timeout, time.Millisecond)
			var tables []string
			for n := 1; n <= shards; n++ {
				tables = append(tables, fmt.Sprintf("%d%032x", n, writes))
				_, err := writer.Append(t.Context(), tables[n-1], 0, []byte("entry"))
				require.NoError(t, err)
			}
			dialer.writes.Store(unlimited)
			for _, table := range tables {
				require.Eventually(t, func() bool { _, ok := delivered.Load(table); return ok }, timeout, time.Millisecond, table)
			}
		})
	}
}
