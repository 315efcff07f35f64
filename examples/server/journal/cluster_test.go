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
	"github.com/stretchr/testify/assert"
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

// until polls a condition.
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

// leaders returns the leader of each shard.
func (c *cluster) leaders(i int) (names []string) {
	for _, at := range locations("*")[1:] {
		info, err := c.nodes[i].stream(c.Context(), at.stream)
		require.NoError(c, err)
		names = append(names, info.Cluster.Leader)
	}
	return names
}

// Each node leads a shard. Nodes can stop, return with an empty directory or be added, and a backup restores elsewhere.
func TestCluster(t *testing.T) {
	c := newCluster(t, 3)
	balanced := func(context.Context) bool {
		return len(slices.Compact(slices.Sorted(slices.Values(c.leaders(0))))) == 3
	}
	c.until(balanced)
	var checks sync.WaitGroup
	for _, j := range slices.Repeat(c.nodes, 2) {
		checks.Go(func() {
			for range 20 {
				assert.NoError(t, j.Healthy(t.Context()), "simultaneous health checks")
			}
		})
	}
	checks.Wait()
	exists, err := c.nodes[0].Exists(t.Context(), fmt.Sprintf("9%032d", 0))
	require.NoError(t, err)
	require.False(t, exists, "no such shard")

	// A stopping node hands its shard over, so a write succeeds within its timeout. An election would start later.
	c.stop(1)
	for _, at := range locations("")[1:] {
		require.NoError(t, c.nodes[0].probe(t.Context(), at))
	}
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

	// The new replicas are complete, so another node can stop.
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
