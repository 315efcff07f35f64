package house

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/natstest"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/shard"
	"github.com/cardverse/rules/examples/server/journal"
)

// During an outage, requests fail and change nothing. Afterward, matches resume.
func TestOutage(t *testing.T) {
	ns := natstest.New(t)
	nc, err := nats.Connect(ns.URL, nats.MaxReconnects(-1), nats.ReconnectWait(50*time.Millisecond))
	require.NoError(t, err)
	defer nc.Close()
	j, err := journal.Open(t.Context(), nc, journal.Options{Replicas: 1, Most: -1})
	require.NoError(t, err)
	h := newHouse(t, j)

	ann, err := h.Open(t.Context(), core7Options, "Ann")
	require.NoError(t, err)
	slow := president(3)
	slow.Pause = 10
	bots, err := h.Open(t.Context(), slow, "")
	require.NoError(t, err)

	ns.Stop()
	require.Eventually(t, func() bool { return !nc.IsConnected() }, 5*time.Second, time.Millisecond)
	for range 100 {
		require.ErrorIs(t, h.Start(t.Context(), ann.Table, ann.Token), journal.ErrAway)
		_, err := h.Open(t.Context(), core7Options, "Ben")
		require.ErrorIs(t, err, journal.ErrAway)
	}
	l, _, err := h.Look(t.Context(), ann.Table, Place{})
	require.NoError(t, err)
	require.Equal(t, "waiting", l.State)

	ns.Start()
	awaitEnd(t, h, bots.Table)
	require.NoError(t, h.Start(t.Context(), ann.Table, ann.Token))
	for _, id := range []string{ann.Table, bots.Table} {
		replayTable(t, j, id)
	}
}

// A full disk loses no acknowledged entry, and the log recovers once there is space.
func TestDiskFull(t *testing.T) {
	dir := t.TempDir()
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=3m", "tmpfs", dir).CombinedOutput(); err != nil {
		t.Skipf("cannot mount a small disk on %s: %s", runtime.GOOS, out)
	}
	t.Cleanup(func() { require.NoError(t, exec.Command("umount", dir).Run()) })
	nc, stop, err := journal.Start(journal.Node{Name: t.Name(), Dir: dir})
	require.NoError(t, err)
	defer stop()
	j, err := journal.Open(t.Context(), nc, journal.Options{})
	require.NoError(t, err)
	acknowledged := map[string]uint64{}
	add := func(id string) error {
		seq, err := j.Append(t.Context(), id, 0, make([]byte, 1000))
		if err == nil {
			acknowledged[id] = seq
		}
		return err
	}
	var refused string
	for err == nil {
		refused = j.NewTable()
		err = add(refused)
	}
	require.ErrorIs(t, err, journal.ErrAway)
	require.Greater(t, len(acknowledged), 100)

	require.NoError(t, exec.Command("mount", "-o", "remount,size=20m", dir).Run())
	// Only the failed shard shows that NATS has restarted. Until then, another shard satisfies Healthy and takes new tables.
	attempt := 0
	require.EventuallyWithT(t, func(t *assert.CollectT) {
		attempt++ // a new table each time, because a write that failed may have been stored
		require.NoError(t, add(fmt.Sprintf("%s%032x", shard.Of(refused), attempt)))
	}, 30*time.Second, 10*time.Millisecond, "the shard that failed does not recover")
	require.NoError(t, j.Healthy(t.Context()))
	for id, want := range acknowledged {
		found := uint64(0)
		require.NoError(t, j.Read(t.Context(), id, want-1, func(e journal.Entry) { found = e.Seq }))
		require.Equal(t, want, found)
	}
}

// dialer makes connections that a test can cut.
type dialer struct {
	mutex sync.Mutex
	cut   bool
	conns []net.Conn
}

func (d *dialer) Dial(network, address string) (net.Conn, error) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	if d.cut {
		return nil, errors.New("disconnected")
	}
	conn, err := net.Dial(network, address)
	d.conns = append(d.conns, conn)
	return conn, err
}

func (d *dialer) setCut(cut bool) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	d.cut = cut
	if cut {
		for _, conn := range d.conns {
			conn.Close()
		}
		d.conns = nil
	}
}

// After a reconnection, readers and watchers see what the node missed.
func TestReconnect(t *testing.T) {
	ns := natstest.New(t)
	link := &dialer{}
	var houses []*House
	for _, o := range [][]nats.Option{nil, {nats.SetCustomDialer(link), nats.ReconnectWait(10 * time.Millisecond), nats.MaxReconnects(-1)}} {
		nc, err := nats.Connect(ns.URL, o...)
		require.NoError(t, err)
		t.Cleanup(nc.Close)
		j, err := journal.Open(t.Context(), nc, journal.Options{})
		require.NoError(t, err)
		houses = append(houses, newHouse(t, j))
	}
	one, two := houses[0], houses[1]
	var tables []*Opened
	for range 2 {
		ann, err := one.Open(t.Context(), core7Options, "Ann")
		require.NoError(t, err)
		tables = append(tables, ann)
	}
	_, changed, err := two.Look(t.Context(), tables[0].Table, Place{})
	require.NoError(t, err)
	_, _, err = two.Look(t.Context(), tables[1].Table, Place{})
	require.NoError(t, err)

	link.setCut(true)
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		require.ErrorIs(c, two.Healthy(t.Context()), journal.ErrAway)
	}, 10*time.Second, time.Millisecond)
	for _, ann := range tables {
		_, err := one.Sit(t.Context(), ann.Table, "Ben", 1)
		require.NoError(t, err)
	}
	reconnects := two.node.Log.Back()
	link.setCut(false)
	require.Eventually(t, func() bool { return two.node.Log.Back() > reconnects }, 10*time.Second, time.Millisecond)
	l, _, err := two.Look(t.Context(), tables[1].Table, Place{})
	require.NoError(t, err)
	require.Equal(t, "Ben", l.Seats[1].Name)
	require.True(t, l.Seats[1].Person)
	select {
	case <-changed:
	case <-time.After(10 * time.Second):
		require.Fail(t, "watchers were not woken")
	}
}

// A full log refuses entries and loses none. Expiring tables make room again.
func TestFull(t *testing.T) {
	j := newJournal(t, journal.Options{Most: 40_000})
	h := newHouse(t, j)
	acknowledged := map[string]int{}
	var err error
	for err == nil {
		var ann, ben *Opened
		if ann, err = h.Open(t.Context(), core7Options, "Ann"); err != nil {
			break
		}
		acknowledged[ann.Table] = 1
		if ben, err = h.Sit(t.Context(), ann.Table, "Ben", 1); err != nil {
			break
		}
		acknowledged[ann.Table]++
		if err = h.Start(t.Context(), ann.Table, ben.Token); err == nil {
			acknowledged[ann.Table]++
		}
	}
	require.ErrorIs(t, err, journal.ErrAway)
	require.ErrorIs(t, err, journal.ErrFull)
	require.ErrorIs(t, h.Healthy(t.Context()), journal.ErrFull)
	require.Greater(t, len(acknowledged), 3)
	for id, n := range acknowledged {
		_, entries := replayTable(t, j, id)
		require.Equal(t, n, entries)
		_, _, err := h.Look(t.Context(), id, Place{Token: "unknown"})
		require.NoError(t, err, "reads do not need room")
		require.NoError(t, h.node.Use(t.Context(), id, func(cached *node.Table) error {
			cached.Received = cached.Received.Add(-expiry)
			return nil
		}))
	}
	newHouse(t, j).Close() // a failover starts a sweep
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		require.Zero(c, h.node.Len())
		require.NoError(c, h.Healthy(t.Context()))
	}, 2*time.Minute, 10*time.Millisecond)
	_, err = h.Open(t.Context(), core7Options, "Ann")
	require.NoError(t, err)
}

// A node is healthy once it has loaded its tables. It does not log an outage for each of them.
func TestHealthy(t *testing.T) {
	withCluster(t, 0, func(c *cluster) {
		h, warnings := c.startLogged()
		require.ErrorIs(c, h.Healthy(c.Context()), ErrLoading)
		c.advance(time.Second)
		require.NoError(c, h.Healthy(c.Context()))
		_, err := h.Open(c.Context(), slowBotOptions(), "")
		require.NoError(c, err)
		c.conn(h).down.Store(true)
		c.advance(time.Minute)
		require.ErrorIs(c, h.Healthy(c.Context()), journal.ErrAway)
		require.Empty(c, warnings())
	})
}

func (c *cluster) startLogged() (h *House, warnings func() string) {
	file, err := os.Create(filepath.Join(c.TempDir(), "log"))
	require.NoError(c, err)
	c.Cleanup(func() { file.Close() })
	h, err = Open(c.Context(), c.connect(), slog.New(slog.NewTextHandler(file, &slog.HandlerOptions{Level: slog.LevelWarn})))
	require.NoError(c, err)
	c.houses = append(c.houses, h)
	return h, func() string {
		text, err := os.ReadFile(file.Name())
		require.NoError(c, err)
		return string(text)
	}
}
