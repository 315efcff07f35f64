package house

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// Export returns the record of a match that is over: a [table.Export] in JSON. It is kept for longer than the table.
func (h *House) Export(ctx context.Context, id string, number int) (json.RawMessage, error) {
	if !journal.IsTable(id) {
		return nil, ErrNoTable
	}
	if text, err := h.journal.Kept(ctx, recordOf(id, number)); text != nil || err != nil {
		return text, err
	}
	// Whether there is one is known without reading it all.
	if err := h.change(ctx, id, func(r *room) (table.Entry, error) {
		t := r.table
		if !t.Options.Publish || number < 1 || number > t.Number || number == t.Number && (!t.Over() || t.Frozen != nil) {
			return table.Entry{}, ErrNoRecord
		}
		return table.Entry{}, errDone
	}); !errors.Is(err, errDone) {
		return nil, err
	}
	t := table.Whole()
	var text []byte
	err := h.journal.Read(ctx, id, 0, func(e journal.Entry) {
		if text != nil || t.Add(e.Seq, table.Read(e.Text, e.Late)) != nil || !t.Over() || t.Number != number {
			return
		}
		text, _ = t.Export(id)
	})
	if err == nil && text == nil {
		err = ErrNoRecord
	}
	if err == nil {
		err = h.journal.Keep(ctx, recordOf(id, number), text)
	}
	return text, err
}

// recordOf returns where the record of a match is kept.
func recordOf(id string, number int) string { return fmt.Sprintf("record.%s.%d", id, number) }

// ErrNoRecord is returned for a match that is not over, or whose table does not publish records.
var ErrNoRecord = errors.New("no such record")

// keep keeps the record of a match that has ended, and a snapshot of a long one where it is time for it.
func (h *House) keep(r *room) {
	t := r.table
	name, number := "snapshot."+r.id, t.Number
	text, ok := t.Snapshot()
	switch {
	case t.Over() && t.Options.Publish:
		name = recordOf(r.id, number)
		text, _ = t.Export(r.id)
	case ok:
		t.Entries = 0
	default:
		return
	}
	go func() {
		var err error
		if text != nil {
			err = h.journal.Keep(h.ctx, name, text)
		} else {
			_, err = h.Export(h.ctx, r.id, number) // which reads the whole match
		}
		if err != nil {
			h.warn("cannot store record or snapshot", r, err)
		}
	}()
}
