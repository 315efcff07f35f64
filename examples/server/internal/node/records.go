package node

import (
	"cmp"
	"context"
	"fmt"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/internal/shard"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// RecordName returns the name under which the record of a match is stored.
func RecordName(id string, match int) string { return fmt.Sprintf("record.%s.%d", id, match) }

// flushOutbox stores a table's outbox in the background. A failure loses nothing: snapshots only save time, and a missing
// record is rebuilt on request and before its table expires.
func (n *Node) flushOutbox(t *Table) {
	seq := t.Seq
	for _, d := range t.Outbox {
		if d.Match == 0 {
			name := "snapshot." + t.ID
			n.background(name, func() { n.warn("cannot store snapshot", t.ID, n.Log.Keep(n.ctx, name, d.Text)) })
		} else if !n.Cluster.Alive(d.Author) {
			// Alive is false for this node too, so the author stores the record, or any node once the author is gone.
			n.background(RecordName(t.ID, d.Match), func() {
				_, err := n.Publish(n.ctx, t.ID, seq, d)
				n.warn("cannot store record", t.ID, err)
			})
		}
	}
	t.Outbox = nil
}

// Publish stores the record of a match that had ended by seq, unless it is stored already. It returns the record even
// if storing fails.
func (n *Node) Publish(ctx context.Context, id string, seq uint64, d replica.Document) ([]byte, error) {
	name := RecordName(id, d.Match)
	if text, err := n.Log.Kept(ctx, name); text != nil || err != nil {
		return text, err
	}
	if d.Text == nil {
		t, err := n.Replay(ctx, id, seq, d.Match)
		if err == nil {
			d.Text, err = t.Export(id)
		}
		if err != nil {
			return nil, err
		}
	}
	return d.Text, n.Log.Keep(ctx, name, d.Text)
}

// Replay returns a table with the full history of one match, at the end of that match or at seq, whichever is first.
func (n *Node) Replay(ctx context.Context, id string, seq uint64, match int) (*table.Table, error) {
	defer n.throttle("replay "+shard.Of(id), 1)() // any client can ask for this work
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	t, done := table.Whole(), false
	err := n.Log.Read(ctx, id, 0, func(e journal.Entry) {
		if !done {
			_ = t.Add(e.Seq, table.Read(e.Text, e.Late)) // the replica reports bad entries
		}
		done = t.Seq >= seq || t.Number == match && t.Over()
		if done {
			stop()
		}
	})
	if !done {
		return nil, cmp.Or(err, journal.ErrAway)
	}
	if t.Frozen != nil { // the entry that cannot be applied precedes the snapshot from which the replica started
		return nil, command.ErrFrozen
	}
	return t, nil
}
