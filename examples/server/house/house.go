// Package house is the server's transport-independent core. It rebuilds tables from the event log and runs deals, bots
// and turn timers. Any number of servers can share one log, each holding only the tables it serves. Leases decide which
// server runs a table; see lease.go.
package house

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// Log is what a house stands on: a [journal.Journal].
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

// House has the tables of a log that are in use.
type House struct {
	name    string // of its own, for the other servers
	journal Log
	log     *slog.Logger
	stop    func() error
	ctx     context.Context // ends when the house closes
	cancel  context.CancelFunc
	think   chan struct{} // room for so many bots that think at the same time
	alone   *rate.Limiter // for bots where nobody plays
	// grace is how much longer this server leaves a table to one that seems to have died, so that not all others act at once.
	grace time.Duration

	loaded   atomic.Bool  // see survey
	frozen   atomic.Int64 // see freeze
	presence presence
	clocks   clocks
	ages     ages
	servers  servers
	called   chan struct{} // see call
	lobby    lobby

	mutex sync.Mutex
	rooms map[string]*room
	turns map[string]chan struct{} // see turn
}

var (
	ErrNoTable = errors.New("no such table")
	ErrFull    = errors.New("table limit reached; retry later")
	ErrToken   = errors.New("token does not match a seat at this table")
)

const (
	mostTables = 100_000
	usualGrace = 400 * time.Millisecond
)

// Open opens the house on a log, and goes on with the matches that it finds there.
func Open(ctx context.Context, j Log, log *slog.Logger) (*House, error) {
	name := NewToken()[:table.LongestHolder]
	h := &House{
		name: name, journal: j, log: log, rooms: map[string]*room{}, turns: map[string]chan struct{}{}, think: make(chan struct{}, runtime.GOMAXPROCS(0)), grace: usualGrace,
		alone:    rate.NewLimiter(usualPace, usualPace),
		presence: presence{people: map[person]*sign{}},
		servers:  servers{own: name, lease: lease, begun: time.Now(), until: map[string]time.Time{}},
		called:   make(chan struct{}, 1),
		lobby:    lobby{tables: map[string]posted{}},
		ages:     ages{newest: map[string]uint64{}},
		clocks:   clocks{mutex: make(gate, 1), steady: time.Now, wall: func() time.Time { return time.Now().Round(0) }},
	}
	h.ctx, h.cancel = context.WithCancel(context.Background())
	deaf, err := j.Hear(h.heard)
	if err != nil {
		return nil, err
	}
	unfollow, err := j.Follow(h.told)
	if err != nil {
		return nil, err
	}
	h.stop = func() error { return errors.Join(deaf(), unfollow()) }
	go h.watch()
	go h.tend()
	return h, nil
}

// Close ends all that happens by itself. What is in the log goes on elsewhere, or when the house opens again.
func (h *House) Close() {
	h.cancel()
	_ = h.journal.Tell([]byte(h.name + farewell))
	_ = h.stop()
	for _, r := range h.all() {
		r.mutex.Lock()
		r.timer.Stop()
		r.mutex.Unlock()
	}
}

// all returns all rooms. Whoever has locked the house does not wait for a room: those in a room lock the house.
func (h *House) all() []*room {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return slices.Collect(maps.Values(h.rooms))
}

// end deletes a table, unless something has happened there that this server has not heard of.
func (h *House) end(r *room) {
	err := h.journal.Confirm(h.ctx, r.id, r.table.Seq)
	if err == nil || errors.Is(err, journal.ErrFull) { // which has room again only then
		if r.table.Frozen != nil && time.Since(r.since) < patience {
			return
		}
		if err = h.journal.Forget(h.ctx, r.id); err == nil {
			h.forget(r)
		}
	} else if errors.Is(err, journal.ErrMoved) {
		before := r.table.Seq
		if _, err = h.read(h.ctx, r, ""); err == nil {
			_ = h.missed(h.ctx, r, before)
		}
	}
	if err != nil {
		h.warn("cannot delete expired table", r, err)
	}
}
