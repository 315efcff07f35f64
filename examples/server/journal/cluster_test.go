package journal

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
)

// cluster is a few nodes in this process.
type cluster struct {
	*testing.T
	dir   string
	peers []string
	nodes []*Journal
	stops []func()
}

func newCluster(t *testing.T, n int) *cluster {
	c := &cluster{T: t, dir: t.TempDir()}
	for range n {
		c.add()
	}
	t.Cleanup(func() {
		var all sync.WaitGroup
		for i := range c.nodes {
			all.Go(func() { c.stop(i) })
		}
		all.Wait()
	})
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() { c.start(i) })
	}
	all.Wait()
	return c
}

// add gives the cluster another node, which is not started yet.
func (c *cluster) add() {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(c, err)
	c.peers, c.nodes, c.stops = append(c.peers, l.Addr().String()), append(c.nodes, nil), append(c.stops, nil)
	require.NoError(c, l.Close())
}

// start starts a node, and waits until it has the whole log.
func (c *cluster) start(i int) {
	nc, stop, err := Start(Node{
		Name: fmt.Sprint("node", i), Dir: filepath.Join(c.dir, fmt.Sprint("node", i)), Listen: c.peers[i],
		Routes: slices.Delete(slices.Clone(c.peers), i, i+1),
	})
	require.NoError(c, err)
	c.stops[i] = stop
	c.until(func(ctx context.Context) bool {
		c.nodes[i], err = Open(ctx, nc, Options{})
		return err == nil
	})
	c.until(func(ctx context.Context) bool { return c.nodes[i].Healthy(ctx) == nil })
}

// until asks again and again for what may take a moment.
func (c *cluster) until(done func(context.Context) bool) {
	c.Helper()
	for end := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(c.Context(), time.Second)
		ok := done(ctx)
		if cancel(); ok {
			return
		}
		require.True(c, time.Now().Before(end))
	}
}

func (c *cluster) stop(i int) {
	if c.stops[i] != nil {
		c.stops[i]()
	}
	c.stops[i] = nil
}

// leaders returns who leads the streams for new tables.
func (c *cluster) leaders(i int) (names []string) {
	for _, at := range locations("*")[1:] {
		info, err := c.nodes[i].stream(c.Context(), at.stream)
		require.NoError(c, err)
		names = append(names, info.Cluster.Leader)
	}
	return names
}

// pause appends to a table of each stream while f runs, and returns for how long one of them stood still.
func (c *cluster) pause(i int, f func()) time.Duration {
	ctx, cancel := context.WithCancel(c.Context())
	var all sync.WaitGroup
	longest := make([]time.Duration, shards)
	for n := range shards {
		all.Go(func() {
			table, last, before := fmt.Sprintf("%d%032d", n+1, time.Now().UnixNano()), uint64(0), time.Now()
			for ctx.Err() == nil {
				if seq, err := c.nodes[i].Append(c.Context(), table, last, []byte("entry")); err == nil {
					last, longest[n], before = seq, max(longest[n], time.Since(before)), time.Now()
				} else { // it may be there
					_ = c.nodes[i].Read(c.Context(), table, last, func(e Entry) { last = e.Seq })
				}
			}
			longest[n] = max(longest[n], time.Since(before))
		})
	}
	f()
	time.Sleep(100 * time.Millisecond)
	cancel()
	all.Wait()
	return slices.Max(longest)
}

// Servers of a cluster lead a part of the tables each. One can stop, come back with an empty folder, or be added, while people
// play. All that it has can be copied meanwhile, and is there again elsewhere.
func TestCluster(t *testing.T) {
	c := newCluster(t, 3)
	balanced := func(context.Context) bool {
		return len(slices.Compact(slices.Sorted(slices.Values(c.leaders(0))))) == 3
	}
	c.until(balanced)
	require.Less(t, c.pause(0, func() { c.stop(1) }), 2*time.Second)
	require.NoError(t, os.RemoveAll(filepath.Join(c.dir, "node1")))
	c.start(1)
	c.until(balanced)

	var tables []string
	for range 200 {
		tables = append(tables, c.nodes[0].NewTable())
		_, err := c.nodes[0].Append(t.Context(), tables[len(tables)-1], 0, []byte("first"))
		require.NoError(t, err)
	}
	c.add()
	c.start(3)
	// A new server reads many tables at once, so a read must not create a consumer, which takes a round of consensus.
	conn := c.nodes[3].js.Conn()
	consumerRequests, err := conn.SubscribeSync("$JS.API.CONSUMER.>")
	require.NoError(t, err)
	sent := conn.Stats().OutMsgs
	for _, table := range tables {
		n := 0
		require.NoError(t, c.nodes[3].Read(t.Context(), table, 0, func(Entry) { n++ }))
		require.Equal(t, 1, n)
	}
	require.Less(t, int(conn.Stats().OutMsgs-sent), 3*len(tables), "a read takes two requests: a batch, and a check with the leader")
	require.NoError(t, conn.Flush())
	created, _, err := consumerRequests.Pending()
	require.NoError(t, errors.Join(err, consumerRequests.Unsubscribe()))
	require.Zero(t, created)

	// The new ones have everything: with them, one more can stop.
	table := c.nodes[0].NewTable()
	seq, err := c.nodes[0].Append(t.Context(), table, 0, []byte("first"))
	require.NoError(t, err)
	require.NoError(t, c.nodes[0].Keep(t.Context(), "snapshot."+table, []byte("snapshot")))
	c.stop(2)
	c.until(func(ctx context.Context) bool {
		_, err := c.nodes[3].Append(ctx, table, seq, []byte("second"))
		return err == nil || errors.Is(err, ErrMoved)
	})

	var file bytes.Buffer
	address, err := Client(filepath.Join(c.dir, "node1"))
	require.NoError(t, err)
	nc, err := nats.Connect(address)
	require.NoError(t, err)
	defer nc.Close()
	require.NoError(t, Backup(t.Context(), nc, &file))
	single, stop, err := Start(Node{Dir: t.TempDir()})
	require.NoError(t, err)
	defer stop()
	require.NoError(t, Restore(t.Context(), single, &file))
	j, err := Open(t.Context(), single, Options{})
	require.NoError(t, err)
	var texts []string
	require.NoError(t, j.Read(t.Context(), table, 0, func(e Entry) { texts = append(texts, string(e.Text)) }))
	require.Equal(t, []string{"first", "second"}, texts)
	text, err := j.Kept(t.Context(), "snapshot."+table)
	require.NoError(t, err)
	require.Equal(t, "snapshot", string(text))
}
