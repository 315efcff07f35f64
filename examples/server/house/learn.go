package house

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// This file is about a server that starts, and one whose log does not answer.

// ErrLoading is returned by Healthy while a server that has started does not know all tables yet. It serves any of them.
var ErrLoading = errors.New("server is still loading its tables; retry shortly")

// survey looks at all tables of the log that this server does not know. It takes up those whose server has died, so that matches go
// on where nobody asks for them, and deletes old ones. Where the log does not answer, it looks again soon.
func (h *House) survey() {
	begun, old := time.Now(), h.ages.idle()
	tables, err := h.journal.Tables(h.ctx)
	rand.Shuffle(len(tables), func(i, j int) { tables[i], tables[j] = tables[j], tables[i] }) // others take up some first
	next := make(chan string)
	var missed atomic.Bool
	var readers sync.WaitGroup
	for range 8 {
		readers.Go(func() {
			for id := range next {
				if h.visit(id, old[streamOf(id)]) != nil {
					missed.Store(true)
				}
			}
		})
	}
	for _, id := range tables {
		next <- id
	}
	close(next)
	readers.Wait()
	switch {
	case h.ctx.Err() != nil:
	case err != nil || missed.Load():
		time.AfterFunc(500*time.Millisecond, h.call)
	case h.loaded.CompareAndSwap(false, true):
		h.log.Info("tables loaded", "tables", len(tables), "after", time.Since(begun).Round(time.Millisecond))
	}
}

// visit looks at a table for survey. It is old if its newest entry is not newer than one. The error is that of a log which is away.
func (h *House) visit(id string, old uint64) error {
	if h.known(id) {
		return nil
	}
	e, err := h.journal.Newest(h.ctx, id)
	if err != nil || e.Seq == 0 {
		return err
	}
	h.ages.saw(id, e.Seq)
	newest := table.Read(e.Text, false)
	if h.ago(newest.At) > 0 { // the clocks say so, too: somebody may have made the log anew
		old = 0
	}
	if e.Seq > old && h.servers.live(newest.Holder()) {
		return nil
	}
	r, err := h.enter(h.ctx, id)
	switch {
	case errors.Is(err, journal.ErrAway):
		return err
	case errors.Is(err, ErrNoTable): // it was forgotten meanwhile, or is of another version
		return nil
	case err != nil:
		h.log.Warn("cannot load table", "table", id, "error", err)
		return nil
	}
	defer r.unlock()
	if r.table.Seq <= old {
		h.end(r)
		return nil
	}
	if !h.servers.live(r.table.Holder) {
		h.expect(r)
		h.inherit(r)
	}
	if !h.needs(r) {
		h.forget(r)
	}
	return nil
}

// refresh reads a table anew if the log was away since that was done: nobody has told what happened meanwhile. The caller holds
// the lock.
func (h *House) refresh(ctx context.Context, r *room) {
	if back := h.journal.Back(); r.back != back {
		if _, err := h.read(ctx, r, ""); err == nil {
			r.back = back
		}
	}
}

// warn logs what has failed at a table, unless the log is away: there is a line about that for all tables.
func (h *House) warn(what string, r *room, err error) {
	if !errors.Is(err, journal.ErrAway) && h.ctx.Err() == nil {
		h.log.Warn(what, "table", r.id, "error", err)
	}
}

// Healthy returns nil if the log takes entries and this server knows its tables, or else why not.
func (h *House) Healthy(ctx context.Context) error {
	if err := h.journal.Healthy(ctx); err != nil {
		return err
	}
	if !h.loaded.Load() {
		return ErrLoading
	}
	return nil
}
