package journal

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/internal/freeport"
	"github.com/cardverse/rules/examples/server/internal/redundancy"
)

// cluster is a few nodes in this process.
type cluster struct {
	*testing.T
	dir   string
	peers []string
	nodes []*Journal
	stops []func()
}

func newCluster(t *testing.T, n int) *cluster { return newClusterIn(t, t.TempDir(), n) }

// newClusterIn starts nodes in the subdirectories node0, node1 and so on.
func newClusterIn(t *testing.T, dir string, n int) *cluster {
	c := &cluster{T: t, dir: dir}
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
	addr, err := freeport.Next()
	require.NoError(c, err)
	c.peers = append(c.peers, addr.String())
	c.nodes = append(c.nodes, nil)
	c.stops = append(c.stops, nil)
}

// start starts a node, and waits until it has the whole log.
func (c *cluster) start(i int) {
	nc, stop, err := Start(Node{
		Name: fmt.Sprint("node", i), Dir: filepath.Join(c.dir, fmt.Sprint("node", i)), Listen: c.peers[i],
		Routes: slices.Delete(slices.Clone(c.peers), i, i+1),
	})
	require.NoError(c, err)
	c.stops[i] = stop
	c.until(func(ctx context.Context) error {
		c.nodes[i], err = Open(ctx, nc, Options{})
		return err
	})
	c.until(c.nodes[i].Healthy)
}

// until waits until try succeeds. After a timeout, the test fails with its last error.
func (c *cluster) until(try func(context.Context) error) {
	c.Helper()
	for end := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(c.Context(), time.Second)
		err := try(ctx)
		cancel()
		if err == nil {
			return
		}
		require.True(c, time.Now().Before(end), "timeout: %v", err)
	}
}

// errorUnless returns nil if ok is true, and otherwise an error that shows the values found.
func errorUnless(ok bool, found ...any) error {
	if ok {
		return nil
	}
	return fmt.Errorf("found %+v", found)
}

// retryWhileUnavailable calls try again while it reports that the event log is unavailable (ErrAway), and returns its
// first other result.
func (c *cluster) retryWhileUnavailable(try func(context.Context) error) (err error) {
	c.Helper()
	c.until(func(ctx context.Context) error {
		err = try(ctx)
		return errorUnless(!errors.Is(err, ErrAway), err)
	})
	return err
}

// appendOnce appends an entry, checks that it is stored once, and returns its sequence.
func (c *cluster) appendOnce(j *Journal, table string, last uint64, text string) uint64 {
	c.Helper()
	err := c.retryWhileUnavailable(func(ctx context.Context) error {
		_, err := j.Append(ctx, table, last, []byte(text))
		return err
	})
	if err != nil {
		require.ErrorIs(c, err, ErrMoved) // an attempt without a response may have succeeded
	}
	var stored []Entry
	c.until(func(ctx context.Context) error {
		stored = nil
		err := j.Read(ctx, table, last, func(e Entry) { stored = append(stored, e) })
		return errorUnless(err == nil && len(stored) > 0, stored, err)
	})
	require.Len(c, stored, 1)
	require.Equal(c, text, string(stored[0].Text))
	return stored[0].Seq
}

func (c *cluster) stop(i int) {
	if c.stops[i] != nil {
		c.stops[i]()
	}
	c.stops[i] = nil
}

// leaders asks node i for the leader of each shard. A name is "" if no leader responds, so callers must poll. That
// happens in these cases:
//   - A failed handover leaves a stream without a leader for longer than the retries last. For the first ten seconds,
//     NATS ignores requests for such a stream instead of refusing them.
//   - On an overloaded machine, the shard's leader misses the timeout, or another node responds first with the error
//     that the cluster is electing its own leader.
func (c *cluster) leaders(i int) (names []string) {
	for _, at := range locations("*")[1:] { // skip the legacy stream
		info, err := c.nodes[i].stream(c.Context(), at.stream)
		if errors.Is(err, context.DeadlineExceeded) || errorCode(err) == codeNoLeader {
			names = append(names, "")
			continue
		}
		require.NoError(c, err)
		names = append(names, info.Cluster.Leader)
	}
	return names
}

// longestStall appends to a table of each shard through a node while f runs, and returns the longest time between two entries.
func (c *cluster) longestStall(i int, f func()) time.Duration {
	var done atomic.Bool
	var all sync.WaitGroup
	longest := make([]time.Duration, shards)
	for n := range shards {
		all.Go(func() {
			table := fmt.Sprintf("%d%032d", n+1, time.Now().UnixNano()) // a table ID in shard n+1
			last := uint64(0)
			lastSuccess := time.Now()
			for final := false; !final; {
				wasDone := done.Load()
				seq, err := c.nodes[i].Append(c.Context(), table, last, []byte("entry"))
				longest[n] = max(longest[n], time.Since(lastSuccess))
				if err == nil {
					last = seq
					lastSuccess = time.Now()
					final = wasDone
				} else { // the entry may have been stored despite the error
					_ = c.nodes[i].Read(c.Context(), table, last, func(e Entry) { last = e.Seq })
					final = longest[n] > time.Minute
				}
			}
		})
	}
	f()
	done.Store(true)
	all.Wait()
	return slices.Max(longest)
}

// Each node leads a shard. Nodes can stop, return with an empty directory or be added, and a backup restores elsewhere.
func TestCluster(t *testing.T) {
	c := newCluster(t, 3)
	balanced := func(context.Context) error {
		leaders := slices.Compact(slices.Sorted(slices.Values(c.leaders(0))))
		return errorUnless(len(leaders) == 3 && leaders[0] != "", leaders)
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

	// A stopping node hands its shard over. Without that, an election would start after four seconds at the earliest.
	require.Less(t, c.longestStall(0, func() { c.stop(1) }), 2*time.Second)
	require.NoError(t, os.RemoveAll(filepath.Join(c.dir, "node1")))
	c.start(1)
	c.until(balanced)

	var tables []string
	for range 200 {
		tables = append(tables, c.nodes[0].NewTable())
		c.appendOnce(c.nodes[0], tables[len(tables)-1], 0, "first")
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
	seq := c.appendOnce(c.nodes[0], table, 0, "first")
	require.NoError(t, c.retryWhileUnavailable(func(ctx context.Context) error {
		return c.nodes[0].Keep(ctx, "snapshot."+table, []byte("snapshot"))
	}))
	c.stop(2)
	c.appendOnce(c.nodes[3], table, seq, "second")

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

// A shard has no leader for a moment whenever it is handed over, which a reader must not notice.
func TestCluster_ReadDuringHandover(t *testing.T) {
	c := newCluster(t, 3)
	j, table := c.nodes[0], fmt.Sprintf("1%032d", 0)
	c.appendOnce(j, table, 0, "first")
	time.Sleep(10 * time.Second) // for its first ten seconds, NATS ignores requests for a leaderless stream instead of refusing them
	var done atomic.Bool
	var readers sync.WaitGroup
	defer readers.Wait()
	defer done.Store(true)
	for _, j := range c.nodes {
		readers.Go(func() {
			for !done.Load() {
				var texts []string
				err := j.Read(t.Context(), table, 0, func(e Entry) { texts = append(texts, string(e.Text)) })
				if !assert.NoError(t, err) || !assert.Equal(t, []string{"first"}, texts) {
					return
				}
				time.Sleep(time.Millisecond)
			}
		})
	}
	for range 5 {
		time.Sleep(600 * time.Millisecond) // long enough for a reader to resend a lost request
		c.until(func(ctx context.Context) error {
			info, err := j.stream(ctx, locate(table).stream)
			if info == nil || countReplicas(info).Current != 3 {
				return fmt.Errorf("the stream lacks replicas: %+v, error %v", info, err)
			}
			return j.transferLeadership(ctx, info.Config.Name, followers(info)[0].Name)
		})
	}
}

// A node that has lost its data must rejoin under a new server name. If it crashes before storing anything, it must reuse
// that name: otherwise the cluster would list two dead members for it and lose its quorum.
func TestCluster_ServerName(t *testing.T) {
	c := newCluster(t, 3)
	c.stop(2)
	dir := filepath.Join(c.dir, "node2")
	startEmpty := func() string {
		require.NoError(t, errors.Join(os.RemoveAll(filepath.Join(dir, datadir.Store)), os.Remove(filepath.Join(dir, datadir.Manifest))))
		nc, stop, err := Start(Node{Name: "node2", Dir: dir, Listen: c.peers[2], Routes: c.peers[:2]})
		require.NoError(t, err)
		defer stop()
		c.until(func(context.Context) error { return errorUnless(nc.IsConnected(), nc.Status(), nc.LastError()) })
		return nc.ConnectedServerName()
	}
	name := startEmpty()
	require.NotEqual(t, "node2", name)
	require.Equal(t, name, startEmpty())
	c.start(2)
}

// A stream does not count as fully replicated while NATS changes its members: if one replica fails during the change, the
// other may lack writes.
func TestCountReplicas_Reconfiguring(t *testing.T) {
	info := &jetstream.StreamInfo{
		Config:  jetstream.StreamConfig{Replicas: 2},
		Cluster: &jetstream.ClusterInfo{Leader: "node0", Replicas: []*jetstream.PeerInfo{{Name: "node1", Current: true}}},
	}
	require.Equal(t, redundancy.Count{Current: 2, Wanted: 2}, countReplicas(info))
	info.Cluster.Desired = new(jetstream.DesiredClusterInfo)
	require.Equal(t, redundancy.Count{Current: 1, Wanted: 2}, countReplicas(info))
}

// The number of replicas can be changed on an existing log, and a node that does not ask for a change keeps it.
func TestCluster_Replicas(t *testing.T) {
	c := newCluster(t, 3)
	j, table := c.nodes[0], c.nodes[0].NewTable()
	c.appendOnce(j, table, 0, "first")
	for _, step := range []struct {
		options Options
		want    int
	}{{Options{Replicas: 2, Change: Change{Replicas: true}}, 2}, {Options{Replicas: 3}, 2}, {Options{Replicas: 3, Change: Change{Replicas: true}}, 3}} {
		c.until(func(ctx context.Context) error {
			_, err := Open(ctx, j.js.Conn(), step.options)
			return err
		})
		for _, at := range append(locations("*"), location{stream: documentStream}) {
			c.until(func(ctx context.Context) error {
				info, err := j.stream(ctx, at.stream)
				if info == nil {
					return fmt.Errorf("no stream %s, error %v", at.stream, err)
				}
				return errorUnless(info.Config.Replicas == step.want, info.Config)
			})
		}
	}
	c.until(func(ctx context.Context) error {
		newest, err := j.Newest(ctx, table)
		return errorUnless(string(newest.Text) == "first", newest, err)
	})
}

// A single node's log keeps its settings when it is copied to a new cluster, which has to create its streams again.
func TestCluster_Grow(t *testing.T) {
	single, dir := t.TempDir(), t.TempDir()
	nc, stop, err := Start(Node{Dir: single})
	require.NoError(t, err)
	j, err := Open(t.Context(), nc, Options{Keep: 1000 * time.Hour, Most: 5 << 30}) // a size limit of 1 GiB for each of five streams
	require.NoError(t, err)
	require.NoError(t, j.Keep(t.Context(), "record.a.1", []byte("record")))
	stop()
	require.NoError(t, os.Remove(filepath.Join(single, "alone"))) // remove the single-node marker, as an operator would
	for i := range 3 {
		require.NoError(t, os.CopyFS(filepath.Join(dir, fmt.Sprint("node", i)), os.DirFS(single)))
	}

	c := newClusterIn(t, dir, 3)
	c.until(func(ctx context.Context) error {
		text, err := c.nodes[0].Kept(ctx, "record.a.1")
		return errorUnless(string(text) == "record", string(text), err)
	})
	for _, at := range append(locations("*"), location{stream: documentStream}) {
		info, err := c.nodes[0].stream(t.Context(), at.stream)
		require.NoError(t, err)
		require.EqualValues(t, 1<<30, info.Config.MaxBytes, at.stream)
		require.Equal(t, 3, info.Config.Replicas, at.stream)
		if at.stream == documentStream {
			require.Equal(t, 1000*time.Hour, info.Config.MaxAge)
		}
	}
}

// When several servers create a log at once, the options that one of them selects apply to every stream.
func TestCluster_ConcurrentCreation(t *testing.T) {
	c := newCluster(t, 2)
	for range 10 {
		c.until(func(ctx context.Context) error { return c.nodes[0].deleteStreams(ctx, streams()...) })
		var opens sync.WaitGroup
		for i, o := range []Options{{Replicas: 2, Change: Change{Replicas: true}}, {}} {
			opens.Go(func() {
				c.until(func(ctx context.Context) error { _, err := Open(ctx, c.nodes[i].js.Conn(), o); return err })
			})
		}
		opens.Wait()
		for _, name := range streams() {
			var info *jetstream.StreamInfo
			c.until(func(ctx context.Context) (err error) {
				info, err = c.nodes[0].stream(ctx, name)
				return errorUnless(info != nil && hasLeader(info), "no leader", err)
			})
			require.Equal(t, "2", info.Config.Metadata[replicasKey], name)
		}
	}
}
