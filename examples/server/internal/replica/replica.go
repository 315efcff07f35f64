// Package replica keeps one node's copy of a table in step with the event log. [Replica.Commit] is the only code that
// appends entries.
package replica

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/metrics"
	"github.com/cardverse/rules/examples/server/internal/shard"
	"github.com/cardverse/rules/examples/server/internal/uptime"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// Log is the event log; see [journal.Journal]. It mirrors the released interface house.Log.
type Log interface {
	Append(ctx context.Context, table string, last uint64, entry []byte) (uint64, error)
	Confirm(ctx context.Context, table string, last uint64) error
	Read(ctx context.Context, table string, after uint64, f func(journal.Entry)) error
	Exists(ctx context.Context, table string) (bool, error)
	Newest(ctx context.Context, table string) (journal.Entry, error)
	Tables(ctx context.Context) ([]string, error)
	NewTable() string
	Forget(ctx context.Context, table string) error
	Follow(f func(table string, e journal.Entry)) (stop func() error, err error)
	Keep(ctx context.Context, name string, document []byte) error
	Kept(ctx context.Context, name string) ([]byte, error)
	Tell(message []byte) error
	Hear(f func(message []byte)) (stop func() error, err error)
	Healthy(ctx context.Context) error
	Back() uint64
}

// Env is what the replicas of a node share.
type Env struct {
	Name   string // of the node
	Log    Log
	Logger *slog.Logger
	Wall   func() time.Time // the wall clock, which may jump
	Uptime *uptime.Record
}

// Replica is a table after a prefix of its log. It is not safe for concurrent use.
type Replica struct {
	command.State
	ID       string
	Received time.Time  // when the newest entry reached this node
	Outbox   []Document // filled as entries are applied; the caller stores and removes them

	env        *Env
	appendedAt time.Time // an estimate of when the newest entry was appended
	credit     int64     // milliseconds since appendedAt that do not count against the players
}

// Document is the record of a match or, if Match is 0, a snapshot.
type Document struct {
	Match  int
	Author string // the node whose entry ended the match
	Text   []byte // nil if the match has to be replayed
}

// New returns an empty replica.
func New(env *Env, id string) *Replica { return &Replica{State: command.NewState(), ID: id, env: env} }

// Offer applies a notified entry if it is the next one, and reports whether the replica now includes it.
func (r *Replica) Offer(e journal.Entry) bool {
	if e.Seq > r.Seq && e.Last == r.Seq {
		r.apply(e)
		if r.Options.Limit > 0 {
			r.env.Uptime.Mark(shard.Of(r.ID), r.appendedAt)
		}
	}
	return e.Seq <= r.Seq
}

// Sync reads the missing entries. Unlike a committed [command.Barrier], it may miss the newest ones during a failover.
func (r *Replica) Sync(ctx context.Context) error {
	if r.Seq > 0 {
		_, err := r.read(ctx)
		return err
	}
	if exists, err := r.env.Log.Exists(ctx, r.ID); !exists {
		return err
	}
	text, _ := r.env.Log.Kept(ctx, "snapshot."+r.ID) // without the snapshot, reading only takes longer
	if s, err := command.Restore(text); err == nil {
		r.State = s
		r.backdate(ctx)
	}
	_, err := r.read(ctx)
	if err != nil || r.Seq == 0 {
		r.State = command.NewState()
		return cmp.Or(err, journal.ErrAway)
	}
	return nil
}

// read applies the entries after Seq, and returns the ID of the first.
func (r *Replica) read(ctx context.Context) (first string, err error) {
	before := r.Seq
	err = r.env.Log.Read(ctx, r.ID, before, func(logged journal.Entry) {
		if e := r.apply(logged); logged.Last == before {
			first = e.ID
		}
	})
	if r.Seq != before {
		r.backdate(ctx)
	}
	return first, err
}

// apply is the one path by which entries arrive, so a lost acknowledgement cannot skip the documents that they cause.
func (r *Replica) apply(logged journal.Entry) table.Entry {
	e, finished := table.Read(logged.Text, logged.Late), r.Finished()
	if err := r.Apply(logged.Seq, e); err != nil {
		message := "cannot apply log entry"
		if r.Frozen != nil {
			message = "table frozen: its log cannot be replayed under this version's rules"
		}
		r.env.Logger.Error(message, "table", r.ID, "seq", logged.Seq, "type", e.Type, "error", err)
	}
	metrics.Entries.WithLabelValues(e.Type).Inc()
	r.Received = time.Now()
	r.appendedAt = time.Now()
	r.credit = 0
	own := r.Holder == r.env.Name
	if r.Finished() > finished && r.Options.Publish {
		record := Document{Match: r.Number, Author: r.Holder}
		if own {
			record.Text, _ = r.Export(r.ID)
		}
		r.Outbox = append(r.Outbox, record)
	} else if own {
		if text, due := r.Snapshot(); due {
			r.Entries, r.Outbox = 0, append(r.Outbox, Document{Text: text})
		}
	}
	return e
}

// backdate sets the clock for an entry that was read some time after it was appended.
func (r *Replica) backdate(ctx context.Context) {
	const reconnectMillis = 3000 // the least time that a player has left afterward
	age := table.Between(r.At, r.env.Wall().UnixMilli())
	r.Received, r.appendedAt = time.Now(), time.Now().Add(-time.Duration(age)*time.Millisecond)
	if r.Options.Limit == 0 {
		return
	}
	r.env.Uptime.Mark(shard.Of(r.ID), r.appendedAt)
	if age > 1000 {
		text, _ := r.env.Log.Kept(ctx, uptime.Document)
		r.env.Uptime.Merge(text)
	}
	for seat := range cards.Seat(len(r.Seats)) {
		if left, timed := r.Left(seat); timed {
			// Set the clock back by the shortfall, but never to before the newest entry.
			shortfall := reconnectMillis - left
			elapsed := r.Now() - r.Time
			r.credit += max(0, min(shortfall, elapsed))
		}
	}
}

// Now returns the table's clock in milliseconds. It stands still during outages, and runs only at tables with a turn limit.
func (r *Replica) Now() int64 {
	return r.Time + max(0, r.env.Uptime.Since(shard.Of(r.ID), r.appendedAt).Milliseconds()-r.credit)
}

// Left returns the milliseconds until a player's deadline, or false if the seat has none.
func (r *Replica) Left(seat cards.Seat) (millis int64, timed bool) {
	deadline, timed := r.Limit(seat)
	if !timed || r.Frozen != nil || r.Level(seat) != 0 {
		return 0, false
	}
	return deadline - r.Now(), true
}

// Until returns the time until a task is due. Outages delay only timeouts.
func (r *Replica) Until(task command.Task) time.Duration {
	if task.Timeout {
		return time.Duration(task.At-r.Now()) * time.Millisecond
	}
	return time.Duration(task.At-r.Time)*time.Millisecond - time.Since(r.appendedAt)
}
