package node

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/metrics"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// Table is a cached replica. Its lock guards all fields except ID and the atomic ones.
type Table struct {
	*replica.Replica
	BotsOnly atomic.Bool // a match is running, and no player ever took a seat

	lock         chan struct{} // unlike a mutex, it can be waited for with a context and in virtual time
	waiters      atomic.Int32
	changed      chan struct{} // closed at the next change
	timer        *time.Timer   // for the next task, nil if there is none
	hasTurnTimer atomic.Bool   // a match with a turn limit is running
	listing      atomic.Pointer[listing]

	followedUpSeq            uint64 // the sequence for which follow-up work was started
	epoch                    uint64 // the node's number of reconnections and suspensions when catchUp last read the log
	usedAt, refreshedAt      time.Time
	taskImminent             bool // a task is imminent, so the match stays unpacked
	expertChoosing           bool // an Expert bot is choosing, without the lock
	countedAsFrozen, evicted bool
}

func (t *Table) tryAcquire() bool {
	select {
	case t.lock <- struct{}{}:
		return true
	default:
		return false
	}
}

func (t *Table) acquire(cancel <-chan struct{}) bool {
	t.waiters.Add(1)
	defer t.waiters.Add(-1)
	select {
	case t.lock <- struct{}{}:
		return true
	case <-cancel:
		return false
	}
}

// Tables returns the cached tables, unlocked.
func (n *Node) Tables() []*Table {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return slices.Collect(maps.Values(n.tables))
}

// Len returns the number of cached tables.
func (n *Node) Len() int {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return len(n.tables)
}

// lookup returns a cached table. If there is none, it returns nil or creates an empty one.
func (n *Node) lookup(id string, create bool) *Table {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	if n.tables[id] == nil && create {
		n.tables[id] = &Table{Replica: replica.New(&n.Env, id), lock: make(chan struct{}, 1), changed: make(chan struct{})}
		metrics.Tables.Inc()
	}
	return n.tables[id]
}

// lock returns a table, possibly empty, for exclusive use until unlock.
func (n *Node) lock(ctx context.Context, id string) (*Table, error) {
	if !journal.IsTable(id) {
		return nil, command.ErrNoTable
	}
	for {
		t := n.lookup(id, true)
		if !t.tryAcquire() && !t.acquire(ctx.Done()) { // a free lock must win, because only unlock evicts an empty table
			return nil, errors.Join(journal.ErrAway, ctx.Err())
		}
		if !t.evicted {
			return t, nil
		}
		<-t.lock
	}
}

func (n *Node) unlock(t *Table) {
	n.followUp(t)
	if !t.taskImminent && t.waiters.Load() == 0 {
		t.Rest()
	}
	<-t.lock
}

// followUp starts the work that follows from new entries, however they arrived.
func (n *Node) followUp(t *Table) {
	if !t.Exists() {
		n.evict(t)
	}
	if t.evicted || t.followedUpSeq == t.Seq {
		return
	}
	t.followedUpSeq = t.Seq
	if t.Frozen != nil && !t.countedAsFrozen {
		t.countedAsFrozen = true
		n.Frozen.Add(1)
		metrics.Frozen.Inc()
	}
	n.notify(t)
	n.schedule(t, 0)
	n.flushOutbox(t)
}

// evict removes a table from the cache, and wakes its watchers so that they look it up again.
func (n *Node) evict(t *Table) {
	if t.evicted {
		return
	}
	t.evicted = true
	if t.timer != nil {
		t.timer.Stop()
	}
	close(t.changed)
	if t.countedAsFrozen {
		n.Frozen.Add(-1)
		metrics.Frozen.Dec()
	}
	n.mutex.Lock()
	defer n.mutex.Unlock()
	delete(n.tables, t.ID)
	metrics.Tables.Dec()
}

// visit calls f with a locked table, if it is cached.
func (n *Node) visit(id string, f func(*Table)) {
	if t := n.lookup(id, false); t != nil {
		t.acquire(nil)
		defer n.unlock(t)
		if !t.evicted && t.Exists() {
			f(t)
		}
	}
}

// Use calls f with a locked table, which it loads if necessary. The table may lag behind the log.
func (n *Node) Use(ctx context.Context, id string, f func(*Table) error) error {
	t, err := n.lock(ctx, id)
	if err != nil {
		return err
	}
	defer n.unlock(t)
	if err := n.catchUp(ctx, t); !t.Exists() {
		return cmp.Or(err, command.ErrNoTable)
	}
	t.usedAt = time.Now()
	return f(t)
}

// catchUp reads a table that is empty, or whose notifications a reconnection or suspension may have lost.
func (n *Node) catchUp(ctx context.Context, t *Table) (err error) {
	if epoch := n.Log.Back() + n.suspensions.Load(); t.Seq == 0 || t.epoch != epoch {
		if err = t.Sync(ctx); err == nil {
			t.epoch = epoch
		}
	}
	t.Wake()
	return err
}

// MaxAge is the minimum time between two reads by Refresh.
const MaxAge = 5 * time.Second

// Refresh reads a locked table in case a notification was lost.
func (t *Table) Refresh(ctx context.Context) error {
	if time.Since(t.refreshedAt) <= MaxAge {
		return nil
	}
	defer func() { t.refreshedAt = time.Now() }()
	return t.Sync(ctx)
}

// Watch returns a channel that is closed when a locked table next changes.
func (n *Node) Watch(t *Table) <-chan struct{} {
	n.followUp(t)
	return t.changed
}

// Open commits a request to a table that need not exist.
func (n *Node) Open(ctx context.Context, id string, r command.Request) error {
	t, err := n.lock(ctx, id)
	if err != nil {
		return err
	}
	defer n.unlock(t)
	t.usedAt = time.Now()
	_, err = t.Commit(ctx, r)
	return err
}

// deliver handles the notification of an entry without blocking.
func (n *Node) deliver(id string, e journal.Entry) {
	n.observe(id, e.Seq)
	// A new table is adopted if its node sends no heartbeats, which v1 nodes never do.
	t := n.lookup(id, e.Last == 0 && !n.Cluster.Alive(table.Read(e.Text, e.Late).Holder()))
	if t == nil {
		return
	}
	if t.tryAcquire() {
		applied := t.evicted || t.Offer(e)
		n.unlock(t)
		if applied {
			return
		}
	}
	go func() {
		t.acquire(nil)
		defer n.unlock(t)
		if t.evicted || n.ctx.Err() != nil || t.Offer(e) {
			return
		}
		n.warn("cannot read event log", id, t.Sync(n.ctx))
		if t.Seq < e.Seq && replica.Unknown(t.Barrier(n.ctx)) {
			time.AfterFunc(time.Second, func() { n.deliver(id, e) })
		}
	}()
}
