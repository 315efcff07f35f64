package house

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/journal"
)

// Look returns a table, and a channel that is closed when it changes. The table may lag behind writes on other servers,
// but not behind the token and cursor in p.
func (h *House) Look(ctx context.Context, id string, p Place) (l *Look, changed <-chan struct{}, err error) {
	err = h.node.Use(ctx, id, func(t *node.Table) error {
		if p.isAheadOf(t) {
			if err := t.Barrier(ctx); err != nil {
				return err
			}
		} else if time.Since(t.Received) > node.MaxAge {
			_ = t.Refresh(ctx) // reads stay available during an outage
		}
		l, changed = render(h.node, id, t.Table, p), h.node.Watch(t)
		l.setTimers(t)
		return nil
	})
	return l, changed, err
}

// isAheadOf reports whether p has a token, a match or observations that t does not contain.
func (p Place) isAheadOf(t *node.Table) bool {
	if p.Token != "" && t.Person(p.Token) < 0 {
		return true
	}
	if p.Match != t.Number {
		return p.Match > t.Number
	}
	return t.Match != nil && p.From > t.Match.Look(cards.Spectator).Observed()
}

// Refresh reads a table from the log in case a notification was lost. Watchers call it periodically, and share the reads.
func (h *House) Refresh(ctx context.Context, id string) error {
	return h.node.Use(ctx, id, func(t *node.Table) error { return t.Refresh(ctx) })
}

// Ending returns a table as it was when match p.Match ended, or [ErrNoRecord] if it has not. It replays the table's log.
func (h *House) Ending(ctx context.Context, id string, p Place) (*Look, error) {
	seq, err := h.seqAfterMatch(ctx, id, p.Match, false)
	if err != nil {
		return nil, err
	}
	t, err := h.node.Replay(ctx, id, seq, p.Match)
	if err != nil {
		return nil, err
	}
	return render(h.node, id, t, p), nil
}

// Export returns the record of a finished match, a table.Export in JSON. It never changes, and outlives the table.
func (h *House) Export(ctx context.Context, id string, number int) (json.RawMessage, error) {
	if !journal.IsTable(id) {
		return nil, ErrNoTable
	}
	text, err := h.node.Log.Kept(ctx, node.RecordName(id, number))
	if text != nil || err != nil {
		return text, err
	}
	seq, err := h.seqAfterMatch(ctx, id, number, true)
	if err != nil {
		return nil, err
	}
	text, err = h.node.Publish(ctx, id, seq, replica.Document{Match: number})
	if text == nil {
		return nil, err
	}
	return text, nil
}

// seqAfterMatch returns a sequence by which a match had ended.
func (h *House) seqAfterMatch(ctx context.Context, id string, number int, published bool) (seq uint64, err error) {
	err = h.node.Use(ctx, id, func(t *node.Table) (err error) {
		if number > t.Finished() {
			err = t.Barrier(ctx)
		}
		seq = t.Seq
		if number < 1 || number > t.Finished() || published && !t.Options.Publish {
			return cmp.Or(err, ErrNoRecord)
		}
		return nil
	})
	return seq, err
}

// Lobby returns the public tables that are waiting for players, newest first.
func (h *House) Lobby() []*Look {
	list := []*Look{}
	for _, listing := range h.node.Lobby() {
		if l := new(Look); json.Unmarshal(*listing.Look, l) == nil {
			list = append(list, l)
		}
	}
	slices.SortFunc(list, func(a, b *Look) int { return cmp.Compare(b.At, a.At) })
	return list[:min(len(list), node.MaxListings)]
}
