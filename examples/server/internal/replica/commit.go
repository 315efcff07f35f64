package replica

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/metrics"
	"github.com/cardverse/rules/examples/server/journal"
)

// maxStalls is how often Commit retries while the log reports a newer entry that it does not return.
const maxStalls = 8

// Commit runs a request against the log. There are three outcomes:
//
//   - committed: the error is nil, and the request took effect exactly once;
//   - rejected: the error is the command's, and the request will never take effect;
//   - unknown: see [Unknown]; the request may have taken effect, or may still.
//
// Every append is conditional on the version for which it was decided. While the table is at that version, a retry
// repeats the same decision under the same ID. Once the table has advanced, the next entry shows whether the append won, and a
// copy that is still in flight can only fail.
func (r *Replica) Commit(ctx context.Context, request command.Request) (command.Response, error) {
	for stalls := 0; ; {
		version := r.Seq
		d := command.Decide(r.State, request, command.Stamp{Node: r.env.Name, Wall: r.env.Wall().UnixMilli(), Table: r.Now()})
		err := r.write(ctx, d)
		switch {
		case err == nil && !d.More:
			return d.Response, d.Err
		case r.Seq != version: // the table has advanced, so decide again
		case !errors.Is(err, journal.ErrMoved):
			return command.Response{}, errors.Join(journal.ErrAway, err)
		case stalls == maxStalls: // the log may have lost entries that this replica has
			r.State = command.NewState()
			return command.Response{}, err
		default:
			if exists, err := r.env.Log.Exists(ctx, r.ID); !exists && err == nil { // the table expired
				r.State = command.NewState()
			}
			time.Sleep(5 * time.Millisecond << stalls)
			stalls++
		}
	}
}

// Barrier brings the replica up to date with every write that was acknowledged before the call.
func (r *Replica) Barrier(ctx context.Context) error {
	_, err := r.Commit(ctx, command.Request{Command: command.Barrier{}})
	if errors.Is(err, journal.ErrFull) { // the log had already compared the sequence
		return nil
	}
	return err
}

// Unknown reports whether an error from Commit leaves the outcome open.
func Unknown(err error) bool {
	return errors.Is(err, journal.ErrAway) || errors.Is(err, journal.ErrMoved)
}

// write tries once to commit a decision. If that fails, it reads the log's newer entries.
func (r *Replica) write(ctx context.Context, d command.Decision) (err error) {
	switch {
	case d.Err == command.ErrObsolete || d.Err == command.ErrNoTable: // these rejections do not depend on the newest version
	case d.Entry == nil:
		err = r.env.Log.Confirm(ctx, r.ID, r.Seq)
	default:
		e := journal.Entry{Last: r.Seq}
		if e.Text, err = json.Marshal(d.Entry); err != nil {
			return err
		}
		if e.Seq, err = r.env.Log.Append(ctx, r.ID, e.Last, e.Text); err == nil {
			r.Offer(e)
		}
	}
	if err == nil {
		return nil
	}
	next, readErr := r.read(ctx)
	switch {
	case d.Entry != nil && next == d.Entry.ID: // only the acknowledgement was lost
		return nil
	case readErr != nil:
		return readErr
	case d.Entry != nil && errors.Is(err, journal.ErrMoved):
		metrics.Conflicts.Inc()
	}
	return err
}
