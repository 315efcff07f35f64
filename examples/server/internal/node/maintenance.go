package node

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/gossip"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/internal/shard"
	"github.com/cardverse/rules/examples/server/table"
)

const (
	cacheTTL     = time.Minute         // how long an unused table stays in memory
	tableTTL     = 2 * time.Hour       // how long a table stays in the log after its newest entry
	frozenTTL    = 30 * 24 * time.Hour // replaces tableTTL for a frozen table, which waits for a server that supports its rules
	scanInterval = 10 * time.Minute
	restartGrace = 20 * time.Second // how long players have to reconnect to a node that has just started
)

// mark is the highest sequence of each shard at some time. It dates entries without trusting another node's clock.
type mark struct {
	at     time.Time
	newest map[string]uint64
}

func (n *Node) observe(id string, seq uint64) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.newest[shard.Of(id)] = max(n.newest[shard.Of(id)], seq)
}

// expiredSequences adds a mark, and returns for each shard the sequence up to which entries are older than tableTTL.
func (n *Node) expiredSequences() map[string]uint64 {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.marks = append(n.marks, mark{time.Now(), maps.Clone(n.newest)})
	for len(n.marks) > 1 && time.Since(n.marks[1].at) >= tableTTL {
		n.marks = n.marks[1:]
	}
	if time.Since(n.marks[0].at) < tableTTL {
		return nil
	}
	return n.marks[0].newest
}

// maintain looks after the tables for which no request arrives.
func (n *Node) maintain() {
	failover := n.needsRescan.Swap(false)
	if failover || time.Since(n.sweptAt) >= cacheTTL {
		n.sweptAt = time.Now()
		for _, t := range n.Tables() {
			n.background("sweep "+t.ID, func() {
				n.enqueue(t.ID, func(t *Table) { n.sweep(t, time.Since(t.Received) > tableTTL) })
			})
		}
	}
	if failover || time.Since(n.scannedAt) >= scanInterval {
		n.scan()
		n.trackUptime() // resumes the turn timers without waiting for the next tick
	}
}

// scan finds the tables that are not cached but have expired or lost their node.
func (n *Node) scan() {
	const maxWorkers = 8
	start, expired := time.Now(), n.expiredSequences()
	ids, err := n.Log.Tables(n.ctx)
	n.rand("scan").Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] }) // spreads the tables over the nodes
	var incomplete atomic.Bool
	var workers sync.WaitGroup
	for chunk := range slices.Chunk(ids, len(ids)/maxWorkers+1) {
		workers.Go(func() {
			for _, id := range chunk {
				err := n.adopt(id, expired[shard.Of(id)])
				n.warn("cannot load table", id, err)
				if replica.Unknown(err) {
					incomplete.Store(true)
				}
			}
		})
	}
	workers.Wait()
	if err != nil || incomplete.Load() {
		n.scannedAt = time.Time{}
	} else {
		n.scannedAt = start
		if !n.Loaded.Swap(true) {
			n.Logger.Info("tables loaded", "tables", len(ids), "after", time.Since(start).Round(time.Millisecond))
		}
	}
}

// adopt loads and sweeps a table if its node is gone, or if it has no entry after the sequence expired.
func (n *Node) adopt(id string, expired uint64) error {
	if n.lookup(id, false) != nil {
		return nil
	}
	e, err := n.Log.Newest(n.ctx, id)
	if err != nil || e.Seq == 0 {
		return err
	}
	n.observe(id, e.Seq)
	newest := table.Read(e.Text, false)
	// An entry with a recent timestamp has not expired, whatever its sequence: the log may have been replaced.
	// Between returns 0 for a gap of more than two hours, which equals tableTTL, so a positive result means recent.
	if table.Between(newest.At, n.Wall().UnixMilli()) > 0 {
		expired = 0
	}
	if e.Seq > expired && n.Cluster.Alive(newest.Holder()) {
		return nil
	}
	return n.Use(n.ctx, id, func(t *Table) error {
		t.usedAt = time.Time{} // Use has just set this, but a scan is not a use: sweep may evict the table at once
		n.followUp(t)
		n.sweep(t, t.Seq <= expired)
		return nil
	})
}

// sweep deletes an expired table, takes over one whose node is gone, and evicts one that this node does not need.
func (n *Node) sweep(t *Table, expired bool) {
	if expired && (t.Frozen == nil || time.Since(t.Received) > frozenTTL) {
		n.warn("cannot delete expired table", t.ID, n.expire(t))
		return
	}
	if t.Frozen != nil { // a frozen table stays cached, so that Node.Frozen counts it
		return
	}
	if t.Holder != n.Name && !n.Cluster.Alive(t.Holder) {
		n.takeOver(t)
	}
	n.followUp(t)
	attended, served := n.attendance(t)
	responsible := !n.Cluster.Alive(t.Holder) // the holder is this node, or is gone
	busy := attended || t.timer != nil || t.listing.Load() != nil
	needed := served || responsible && busy
	if !needed && time.Since(t.usedAt) > cacheTTL {
		n.evict(t)
	}
}

// takeOver resumes a table whose node is gone.
func (n *Node) takeOver(t *Table) {
	grace := gossip.Reconnect
	if !n.Loaded.Load() {
		grace = restartGrace
	}
	for _, s := range t.Seats {
		if s.Stream && !s.Away {
			n.Cluster.Connect(gossip.PlayerOf(t.ID, s.Key), 0, grace)
		}
	}
	n.schedule(t, 0)
	// The old node may only be paused, and would then find its players disconnected. Appending an entry fences that node.
	// The entry has the type "back", which v1 nodes understand.
	if attended, _ := n.attendance(t); attended && n.Cluster.LeaseLeft(t.Holder) == 0 {
		seat := slices.IndexFunc(t.Seats, hasActivePlayer)
		err := n.propose(t, table.Entry{Type: "back", Seat: seat, Stream: t.Seats[seat].Stream})
		if replica.Unknown(err) {
			n.needsRescan.Store(true)
		}
	}
}

// expire deletes a table once its records are stored, unless it has a newer entry.
func (n *Node) expire(t *Table) error {
	seq := t.Seq
	for match := t.Finished(); match > 0 && t.Options.Publish; match-- {
		if _, err := n.Publish(n.ctx, t.ID, seq, replica.Document{Match: match}); err != nil && err != command.ErrFrozen {
			return err
		}
	}
	if err := t.Barrier(n.ctx); err != nil || t.Seq != seq {
		return err
	}
	err := n.Log.Forget(n.ctx, t.ID)
	if err == nil {
		n.evict(t)
	}
	return err
}
