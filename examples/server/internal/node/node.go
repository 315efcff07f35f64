// Package node caches the replicas that one server uses, and does the work that follows from their logs: deals, bots,
// timeouts, records, failover and expiry.
//
// A table is leased to the node that appended its newest entry, for as long as that node sends heartbeats. Leases only
// prevent duplicate work: if two nodes act, the conditional append decides.
package node

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/gossip"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/internal/uptime"
	"github.com/cardverse/rules/examples/server/table"
)

// Config contains a node's dependencies. Start sets Name and Uptime.
type Config struct {
	replica.Env
	// Seed returns new random bytes. A simulation keeps one stream per scope, so that goroutine order does not matter.
	Seed func(scope string) [32]byte
	// Render returns the lobby entry of a locked table.
	Render func(*Node, *Table) json.RawMessage
}

// Node is a running server.
type Node struct {
	Config
	Cluster *gossip.Cluster
	Pace    *rate.Limiter // limits the actions of bots at tables without players
	Loaded  atomic.Bool   // the log has been scanned once
	Frozen  atomic.Int64  // the number of frozen tables

	ctx         context.Context // ends with Close
	stop        func()
	needsRescan atomic.Bool   // there may be tables to take over
	suspensions atomic.Uint64 // how often the process or its machine was suspended
	jobs        sync.Map      // the keys of running background jobs
	semaphores  sync.Map      // the channels of throttle, by key
	queues      sync.Map      // the task queue of each shard

	// Only maintain uses these.
	sweptAt, scannedAt time.Time
	marks              []mark

	mutex  sync.Mutex // never held while waiting for a table
	tables map[string]*Table
	newest map[string]uint64 // the highest sequence seen in each shard
}

// Start starts a node, which resumes the matches that it finds in the log.
func Start(c Config) (*Node, error) {
	n := &Node{Config: c, Pace: rate.NewLimiter(1000, 1000), tables: map[string]*Table{}, newest: map[string]uint64{}}
	n.Name, n.Uptime = n.Random("name")[:table.LongestHolder], new(uptime.Record)
	n.Cluster = gossip.New(n.Name, n.Log.Tell)
	n.ctx, n.stop = context.WithCancel(context.Background())
	unsubscribe, err := n.Log.Hear(func(message []byte) {
		for _, p := range n.Cluster.Receive(message) {
			go n.visit(p.Table, n.notify)
		}
	})
	if err != nil {
		return nil, err
	}
	unfollow, err := n.Log.Follow(n.deliver)
	if err != nil {
		return nil, errors.Join(err, unsubscribe())
	}
	context.AfterFunc(n.ctx, func() { _, _ = unsubscribe(), unfollow() })
	go n.run()
	return n, nil
}

// Close stops all background work and hands the node's tables to the others.
func (n *Node) Close() {
	n.stop()
	n.Cluster.Leave()
	var evictions sync.WaitGroup
	for _, t := range n.Tables() {
		evictions.Go(func() { n.visit(t.ID, n.evict) })
	}
	evictions.Wait()
}

// run starts the periodic work.
func (n *Node) run() {
	const suspensionThreshold = 3 * time.Second // a tick is this late only if the process or the machine was stopped
	var heartbeat time.Time
	for last, lastWall := time.Now(), n.Wall(); n.ctx.Err() == nil; {
		wall := n.Wall() // the monotonic clock stands still while the machine sleeps
		if time.Since(last) > suspensionThreshold || wall.Sub(lastWall).Abs() > suspensionThreshold {
			n.Logger.Warn("server was suspended; reloading each table before resuming it")
			n.suspensions.Add(1)
			n.Cluster.Extend()
		}
		last, lastWall = time.Now(), wall
		if time.Since(heartbeat) >= gossip.Interval {
			heartbeat = last
			n.Cluster.Heartbeat()
			n.Cluster.Announce(n.listings()...)
		}
		failover, disconnected := n.Cluster.Expire()
		if failover {
			n.needsRescan.Store(true)
		}
		for _, p := range disconnected {
			n.background("disconnect "+p.Table+p.Key, func() { n.visit(p.Table, func(t *Table) { n.disconnect(t, p) }) })
		}
		n.background("maintain", n.maintain)
		n.trackUptime()
		select {
		case <-n.ctx.Done():
		case <-time.After(time.Second):
		}
	}
}

// background runs a job unless one with the same key is running. The jitter lets a simulation's seed order the jobs.
func (n *Node) background(key string, job func()) {
	if _, running := n.jobs.LoadOrStore(key, true); !running {
		time.AfterFunc(n.jitter(key, time.Millisecond), func() {
			defer n.jobs.Delete(key)
			if n.ctx.Err() == nil {
				job()
			}
		})
	}
}

// throttle waits until fewer than limit callers hold the key.
func (n *Node) throttle(key string, limit int) (release func()) {
	value, _ := n.semaphores.LoadOrStore(key, make(chan struct{}, limit))
	slots := value.(chan struct{})
	slots <- struct{}{}
	return func() { <-slots }
}

// Random returns 32 random hexadecimal digits.
func (n *Node) Random(scope string) string {
	seed := n.Seed(scope)
	return hex.EncodeToString(seed[:16])
}

func (n *Node) rand(scope string) *rand.Rand { return rand.New(rand.NewChaCha8(n.Seed(scope))) }

func (n *Node) jitter(scope string, limit time.Duration) time.Duration {
	return time.Duration(n.rand(scope).Int64N(int64(limit)))
}

// warn logs an unexpected failure. The journal logs an outage once for all tables.
func (n *Node) warn(message, id string, err error) {
	if err != nil && !replica.Unknown(err) && err != command.ErrObsolete && err != command.ErrNoTable && n.ctx.Err() == nil {
		n.Logger.Warn(message, "table", id, "error", err)
	}
}
