package node

import (
	"runtime"
	"slices"
	"time"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/gossip"
	"github.com/cardverse/rules/examples/server/internal/shard"
	"github.com/cardverse/rules/examples/server/internal/uptime"
	"github.com/cardverse/rules/examples/server/table"
)

const (
	// backoff, plus as much jitter, delays a task at another node's table, so that the nodes do not all act at once.
	backoff = 400 * time.Millisecond
	// overdueAfter is how late a task may be before a node ignores the lease.
	overdueAfter = 3 * gossip.Lease
	// maxTasks bounds the concurrent tasks, and so the unpacked matches. The limit is per shard, so that an unavailable shard
	// cannot block the others.
	maxTasks = 32
)

func hasActivePlayer(s table.Seat) bool { return s.Person() && !s.Away }

// schedule sets the timer for a table's next task, at least wait from now.
func (n *Node) schedule(t *Table, wait time.Duration) {
	if t.timer != nil {
		t.timer.Stop()
	}
	task, ok := command.Next(t.Table)
	t.timer, t.taskImminent = nil, false
	t.hasTurnTimer.Store(ok && t.Options.Limit > 0)
	t.BotsOnly.Store(ok && !slices.ContainsFunc(t.Seats, func(s table.Seat) bool { return s.Key != "" }))
	if !ok || t.evicted || n.ctx.Err() != nil {
		return
	}
	wait = max(wait, t.Until(task))
	if t.Holder != n.Name {
		wait = max(wait, n.Cluster.LeaseLeft(t.Holder)) + backoff + n.jitter(t.ID, backoff)
	} else if !slices.ContainsFunc(t.Seats, hasActivePlayer) {
		wait = max(wait, n.Pace.Reserve().Delay())
	}
	seq, expert := t.Seq, task.Seat != cards.Chance && t.Level(task.Seat) == ai.Expert
	t.taskImminent = wait < 100*time.Millisecond
	t.timer = time.AfterFunc(wait, func() {
		run := func(t *Table) { n.runTask(t, task, seq) }
		if expert { // Expert bypasses the shard's queue; runBot limits it to one search per processor
			n.visit(t.ID, run)
		} else {
			n.enqueue(t.ID, run)
		}
	})
}

// enqueue has one of a shard's workers visit a table. Unlike new goroutines, workers need not grow their stacks.
func (n *Node) enqueue(id string, f func(*Table)) {
	value, running := n.queues.LoadOrStore(shard.Of(id), make(chan func()))
	queue := value.(chan func())
	for i := 0; !running && i < maxTasks; i++ {
		go func() {
			for {
				select {
				case job := <-queue:
					job()
				case <-n.ctx.Done():
					return
				}
			}
		}()
	}
	select {
	case queue <- func() { n.visit(id, f) }:
	case <-n.ctx.Done():
	}
}

// runTask runs a task unless the table has advanced past seq, in which case the newer entry schedules the next task.
func (n *Node) runTask(t *Table, task command.Task, seq uint64) {
	err := n.catchUp(n.ctx, t)
	if t.Seq != seq || n.ctx.Err() != nil {
		return
	}
	if err == nil && n.mayRun(t, task) {
		err = n.perform(t, task)
	}
	n.warn("cannot advance table", t.ID, err)
	if t.Seq == t.followedUpSeq { // no new entry will schedule a task, so retry
		n.schedule(t, time.Second)
	}
}

// mayRun reports whether this node may run a task now. This is the failover policy: a due task is left to the node that
// holds the table's lease, until that lease expires or the task is overdue.
func (n *Node) mayRun(t *Table, task command.Task) bool {
	lateness := -t.Until(task)
	if lateness < 0 {
		return false
	}
	leasedElsewhere := n.Cluster.LeaseLeft(t.Holder) > 0
	return !leasedElsewhere || lateness >= overdueAfter
}

// perform logs a timeout, a deal or a bot's action.
func (n *Node) perform(t *Table, task command.Task) error {
	switch {
	case task.Timeout:
		err := n.propose(t, table.Entry{Type: "away", Seat: int(task.Seat)})
		if err == nil {
			n.Logger.Info("turn timed out", "table", t.ID, "seat", task.Seat)
		}
		return err
	case task.Seat == cards.Chance:
		return n.proposeActions(t, n.Random(t.ID), t.Match.Deal(n.rand(t.ID).IntN)...)
	}
	return n.runBot(t, task.Seat)
}

// runBot lets a bot act. Expert is slow, so it releases the table while it chooses.
func (n *Node) runBot(t *Table, seat cards.Seat) error {
	if t.expertChoosing {
		return nil
	}
	level := t.Level(seat)
	number := t.Number
	look := t.Match.Look(seat)
	pick := n.rand(t.ID).IntN
	var release func()
	t.expertChoosing = level == ai.Expert
	if t.expertChoosing {
		n.unlock(t)
		release = n.throttle("expert", runtime.GOMAXPROCS(0))
	}
	action, err := look.Choose(n.ctx, level, pick)
	if release != nil {
		release()
		t.acquire(nil)
		t.expertChoosing = false
		t.Wake() // unpack the current round
	}
	// The choice survives unrelated entries; otherwise a player could starve the bot by leaving and returning.
	if err != nil || t.evicted || t.Number != number || !t.Match.Pending().Has(seat) || t.Level(seat) == 0 ||
		t.Match.Look(seat).Made() != look.Made() { // the seat has acted in the meantime
		return err
	}
	return n.proposeActions(t, "", action)
}

func (n *Node) proposeActions(t *Table, salt string, actions ...match.Action) error {
	e, err := table.EntryOf(actions...)
	e.Salt = salt
	if err != nil {
		return err
	}
	return n.propose(t, e)
}

func (n *Node) propose(t *Table, e table.Entry) error {
	_, err := t.Commit(n.ctx, command.Request{ID: n.Random(t.ID)[:command.IDLength], Command: command.Propose{Seq: t.Seq, Entry: e}})
	return err
}

// trackUptime probes each shard in which turn timers run, and shares the results. Clients count down on their own, so
// it also wakes the watchers of timers that an outage has stopped, until just after it ends.
func (n *Node) trackUptime() {
	shards := map[string]bool{}
	for _, t := range n.Tables() {
		if t.hasTurnTimer.Load() {
			shards[shard.Of(t.ID)] = true
			if time.Since(n.Uptime.Resumed(shard.Of(t.ID))) < 2*time.Second {
				n.background("timers "+t.ID, func() { n.visit(t.ID, n.notify) })
			}
		}
	}
	for number := range shards {
		n.background("probe "+number, func() {
			unusedID := number + n.Name + n.Name // has the form of a table ID in this shard
			if n.Log.Confirm(n.ctx, unusedID, 0) != nil {
				return
			}
			n.Uptime.Mark(number, time.Now())
			n.background("uptime", func() {
				if text, err := n.Log.Kept(n.ctx, uptime.Document); err == nil { // load the stored document
					n.Uptime.Merge(text)
					_ = n.Log.Keep(n.ctx, uptime.Document, n.Uptime.Encode()) // the next probe retries
				}
			})
		})
	}
}
