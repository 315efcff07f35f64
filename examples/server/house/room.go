package house

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// room is a table and what this server knows around it.
type room struct {
	id string

	mutex   sync.Mutex
	table   *table.Table
	since   time.Time     // when the newest entry came here; its own time is that of another clock
	before  int64         // how many milliseconds it had been in the log then
	sleeps  int           // of this server, when it last read the table: see hold
	mine    bool          // this server holds the table: see lease.go
	changed chan struct{} // closed at the next change
	timer   *time.Timer   // for what happens next by itself
	thinks  bool          // a bot does, while the table is open
	busy    bool          // something happens here by itself
	soon    bool          // within a moment
	gone    bool          // the house has forgotten the room, and may have another one for the table
	asked   time.Time     // when somebody has wanted to know something of it
	waiting atomic.Int32  // how many want the lock

	refreshed time.Time // see Refresh
	back      uint64    // see refresh

	lobby atomic.Pointer[notice] // what the lobby shows of it, without a lock
	bots  atomic.Bool            // they play here by themselves, as nobody has ever taken a seat
}

// lock locks a room for somebody who needs its match.
func (r *room) lock() {
	r.waiting.Add(1)
	r.mutex.Lock()
	r.waiting.Add(-1)
	r.table.Wake()
}

// unlock lets the match rest, unless it is needed again at once.
func (r *room) unlock() {
	if !r.soon && r.waiting.Load() == 0 {
		r.table.Rest()
	}
	r.mutex.Unlock()
}

// room returns the room of a table, a new one if it has none.
func (h *House) room(id string) *room {
	sleeps := h.slept()
	h.mutex.Lock()
	defer h.mutex.Unlock()
	r := h.rooms[id]
	if r == nil {
		r = &room{id: id, table: &table.Table{}, since: time.Now(), changed: make(chan struct{}), timer: time.AfterFunc(time.Hour, func() {}), sleeps: sleeps}
		r.timer.Stop()
		h.rooms[id] = r
		known.Inc()
	}
	return r
}

// forget empties a room. Who waits for a change there learns that the table is gone, or finds it in its next room.
func (h *House) forget(r *room) {
	if r.gone {
		return
	}
	r.gone = true
	if r.table.Frozen != nil {
		h.freeze(-1)
	}
	r.timer.Stop()
	close(r.changed)
	r.changed = make(chan struct{})
	h.mutex.Lock()
	defer h.mutex.Unlock()
	delete(h.rooms, r.id)
	known.Dec()
}

// enter returns the room of a table that exists, locked, with the table as it is now or was a moment ago.
func (h *House) enter(ctx context.Context, id string) (*room, error) {
	if !journal.IsTable(id) {
		return nil, ErrNoTable
	}
	for {
		r := h.room(id)
		r.lock()
		if r.gone {
			r.unlock()
			continue
		}
		r.asked = time.Now()
		if r.table.Seats == nil {
			if err := h.load(ctx, r); err != nil {
				h.forget(r) // it may have a part of the table
				r.unlock()
				return nil, err
			}
		}
		h.refresh(ctx, r)
		return r, nil
	}
}

// load reads a table, from its snapshot on if it has one.
func (h *House) load(ctx context.Context, r *room) error {
	for r.table.Seats == nil {
		if there, err := h.journal.Exists(ctx, r.id); !there {
			return cmp.Or(err, ErrNoTable)
		}
		if text, _ := h.journal.Kept(ctx, "snapshot."+r.id); text != nil { // without one, it only takes longer
			if t, err := table.Restore(text); err == nil {
				r.table, r.since, r.mine = t, time.Now(), t.Holder == h.name
				r.resume(h.ago(t.At))
				h.plan(r) // there may be no entry after it
			}
		}
		if _, err := h.read(ctx, r, ""); err != nil {
			return err
		}
		if r.table.Seq > 0 && r.table.Seats == nil {
			return ErrNoTable // its entries are of another version
		}
	}
	return nil
}

// told hears of an entry that the log has stored.
func (h *House) told(id string, e journal.Entry) {
	h.ages.saw(id, e.Seq)
	if !h.known(id) && (e.Last > 0 || h.servers.live(table.Read(e.Text, e.Late).Holder())) {
		return // but tables that a server of the first release has opened are everybody's: it does not tell whether it lives
	}
	r := h.room(id)
	if !r.mutex.TryLock() { // it is appending or reading itself
		go h.catchUp(r, e.Seq)
		return
	}
	defer r.unlock()
	switch {
	case r.gone || e.Seq <= r.table.Seq:
	case e.Last == r.table.Seq:
		h.add(r, e, false)
	default:
		go h.catchUp(r, e.Seq)
	}
}

// catchUp reads a table up to an entry at least. If the log is away, it tries again: nobody may hear of that entry twice.
func (h *House) catchUp(r *room, seq uint64) {
	r.lock()
	defer r.unlock()
	if r.gone || seq <= r.table.Seq || h.ctx.Err() != nil {
		return
	}
	err := error(nil)
	if r.table.Seats == nil { // it was idle
		err = h.load(h.ctx, r)
	} else {
		_, err = h.read(h.ctx, r, "")
	}
	switch {
	case errors.Is(err, ErrNoTable):
		h.forget(r)
	case err != nil:
		h.warn("cannot read event log", r, err)
		time.AfterFunc(time.Second, func() { h.catchUp(r, seq) })
	}
}

// read adds what the log has after the newest entry that is known, and reports whether an entry with that ID is among it.
// The caller holds the lock, here and in all methods below that take a room.
func (h *House) read(ctx context.Context, r *room, id string) (found bool, err error) {
	err = h.journal.Read(ctx, r.id, r.table.Seq, func(e journal.Entry) {
		if h.add(r, e, true).ID == id {
			found = true
		}
	})
	return found && id != "", err
}

// add adds an entry from the log, which may have been there for a while.
func (h *House) add(r *room, logged journal.Entry, late bool) table.Entry {
	e := table.Read(logged.Text, logged.Late)
	if err := r.table.Add(logged.Seq, e); err != nil {
		what := "cannot apply log entry"
		if r.table.Frozen != nil {
			what = "table frozen: its log cannot be replayed under this version's rules"
			h.freeze(1)
		}
		h.log.Error(what, "table", r.id, "seq", logged.Seq, "type", e.Type, "error", err)
	}
	r.since, r.before, r.mine = time.Now(), 0, r.table.Holder == h.name
	if late {
		r.resume(h.ago(e.At))
	}
	h.news(r)
	entries.WithLabelValues(e.Type).Inc()
	h.plan(r)
	return e
}

// news tells those who watch a table that something is new there.
func (h *House) news(r *room) {
	close(r.changed)
	r.changed = make(chan struct{})
	var shown *Look
	if t := r.table; t.Options.Public && t.Match == nil && t.Frozen == nil && slices.ContainsFunc(t.Seats, table.Seat.Person) {
		shown = h.look(r, Place{})
	}
	h.post(r, shown)
}

// append appends an entry. If somebody was faster, the table is up to date again, and the error is [journal.ErrMoved].
func (h *House) append(ctx context.Context, r *room, e table.Entry) error {
	if err := r.table.Complete(&e); err != nil {
		return err
	}
	e.ID, e.At = h.name+NewToken()[len(h.name):], h.clocks.wall().UnixMilli()
	if r.table.Options.Limit > 0 {
		e.After = max(1, r.now()-r.table.Time)
	}
	text, err := json.Marshal(e)
	if err != nil {
		return err
	}
	before := r.table.Seq
	seq, err := h.journal.Append(ctx, r.id, before, text)
	if err == nil {
		h.add(r, journal.Entry{Seq: seq, Last: before, Text: text}, false)
		h.keep(r)
		return nil
	}
	found, fault := h.read(ctx, r, e.ID)
	if found { // only the answer was lost
		return nil
	}
	if errors.Is(err, journal.ErrMoved) {
		conflicts.Inc()
		if fault == nil {
			err = h.missed(ctx, r, before)
		}
	}
	return err
}

// missed returns [journal.ErrMoved] for a table that has moved on since before, and ErrNoTable for one that is gone.
func (h *House) missed(ctx context.Context, r *room, before uint64) error {
	if r.table.Seq == before && before > 0 {
		if there, err := h.journal.Exists(ctx, r.id); !there && err == nil {
			h.forget(r)
			return ErrNoTable
		}
		time.Sleep(5 * time.Millisecond) // the newest entry is on its way
	}
	return journal.ErrMoved
}
