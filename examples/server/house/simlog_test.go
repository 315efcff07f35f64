package house

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/examples/server/journal"
)

// simLog is an event log in memory, for use in virtual time. TestLogContract keeps it in line with the journal.
//
// With latency, a run is deterministic. Delays have nanosecond resolution, so goroutines wake one at a time, and each
// random choice is a hash of the seed, the time and the call, so it does not depend on the order of simultaneous calls.
type simLog struct {
	seed      int
	latency   bool
	faultRate atomic.Int32 // percent of calls and notifications
	full      atomic.Bool  // refuse records

	mutex     sync.Mutex
	entries   map[string][]journal.Entry
	documents map[string][]byte
	writes    []write // every entry ever stored
	conns     []*simConn
	injected  map[fault]int
}

type write struct {
	journal.Entry
	table string
	at    time.Time
	ctx   context.Context // identifies the request
}

func newSimLog() *simLog {
	return &simLog{entries: map[string][]journal.Entry{}, documents: map[string][]byte{}, injected: map[fault]int{}}
}

func (l *simLog) locked(f func()) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	f()
}

func (l *simLog) rand(labels ...any) *rand.Rand {
	return rand.New(rand.NewChaCha8(sha256.Sum256(fmt.Appendln(nil, l.seed, time.Now().UnixNano(), labels))))
}

func upTo(r *rand.Rand, limit time.Duration) time.Duration {
	return time.Duration(1 + r.Int64N(int64(limit)))
}

type fault string

const (
	dropped        fault = "request dropped"
	unacknowledged fault = "stored but unacknowledged"
	storedLate     fault = "stored late"
	resent         fault = "resent by the client library"
	staleRead      fault = "read from a deposed leader"
	lost           fault = "notification lost"
	delayed        fault = "notification delayed"
)

// draw returns one of the faults, or usually none.
func (l *simLog) draw(r *rand.Rand, faults ...fault) (f fault) {
	if r.Int32N(100) < l.faultRate.Load() {
		f = faults[r.IntN(len(faults))]
		l.locked(func() { l.injected[f]++ })
	}
	return f
}

// simConn is one node's connection to the log.
type simConn struct {
	*simLog
	index        int
	down         atomic.Bool  // all calls fail
	dropsEntries atomic.Bool  // notifications of entries are lost
	isolated     atomic.Bool  // broadcasts vanish without an error
	pausedUntil  atomic.Int64 // Unix nanoseconds
	reads        atomic.Int32 // calls of Read
	skew         atomic.Int64 // the offset of the node's wall clock, in nanoseconds

	// The log's mutex guards these.
	follow    func(string, journal.Entry)
	onMessage func([]byte)
	draws     map[string]int
	script    []func(store func() error) error // replaces the next appends
}

func (l *simLog) connect() *simConn {
	c := &simConn{simLog: l, draws: map[string]int{}}
	l.locked(func() { c.index, l.conns = len(l.conns), append(l.conns, c) })
	return c
}

// pause stops each goroutine of the node at its next use of the log or the wall clock.
func (c *simConn) pause(d time.Duration) { c.pausedUntil.Store(time.Now().Add(d).UnixNano()) }

func (c *simConn) awaitResume(label any) {
	if left := time.Duration(c.pausedUntil.Load() - time.Now().UnixNano()); left > 0 {
		time.Sleep(left + upTo(c.rand(c.index, label), 10*time.Millisecond))
	}
}

func (c *simConn) wall() time.Time {
	c.awaitResume("clock")
	return time.Now().Add(time.Duration(c.skew.Load())).Round(0)
}

func (c *simConn) nextSeed(scope string) (seed [32]byte) {
	c.locked(func() {
		c.draws[scope]++
		seed = sha256.Sum256(fmt.Appendln(nil, c.seed, c.index, scope, c.draws[scope]))
	})
	return seed
}

func (c *simConn) travel(r *rand.Rand, limit time.Duration) {
	if c.latency {
		time.Sleep(upTo(r, limit))
	}
	c.awaitResume(r.Uint64())
}

// call runs an effect on the locked log, across a faulty network.
func call[T any](ctx context.Context, c *simConn, label string, effect func() (T, error)) (none T, err error) {
	r := c.rand(c.index, label)
	run := func() (result T, err error) {
		c.locked(func() { result, err = effect() })
		return result, err
	}
	c.travel(r, 10*time.Millisecond)
	if c.down.Load() || ctx.Err() != nil {
		return none, journal.ErrAway
	}
	switch c.draw(r, dropped, unacknowledged, storedLate, resent) {
	case unacknowledged:
		_, _ = run()
	case storedLate:
		time.AfterFunc(upTo(r, 4*time.Second), func() { _, _ = run() })
	case resent:
		_, _ = run()
		c.travel(r, time.Second)
		fallthrough
	case "":
		defer c.travel(r, 10*time.Millisecond)
		return run()
	}
	c.travel(r, time.Second)
	return none, journal.ErrAway
}

// notify delivers a message to the node.
func (c *simConn) notify(r *rand.Rand, deliver func()) {
	switch c.draw(r, lost, delayed) {
	case delayed:
		c.travel(r, 5*time.Second)
		fallthrough
	case "":
		c.travel(r, 20*time.Millisecond)
		if !c.down.Load() {
			deliver()
		}
	}
}

func (l *simLog) newest(id string) (e journal.Entry) {
	if all := l.entries[id]; len(all) > 0 {
		e = all[len(all)-1]
	}
	return e
}

func (l *simLog) expect(id string, last uint64) error {
	if l.newest(id).Seq != last {
		return journal.ErrMoved
	}
	return nil
}

func (c *simConn) Append(ctx context.Context, id string, last uint64, text []byte) (uint64, error) {
	store := func() (uint64, error) {
		if err := c.expect(id, last); err != nil {
			return 0, err
		}
		e := journal.Entry{Seq: uint64(len(c.writes) + 1), Last: last, Text: text}
		c.entries[id], c.writes = append(c.entries[id], e), append(c.writes, write{e, id, time.Now(), ctx})
		for _, to := range c.conns {
			if follow := to.follow; follow != nil && !to.dropsEntries.Load() {
				go to.notify(c.rand(to.index, e.Seq), func() { follow(id, e) })
			}
		}
		return e.Seq, nil
	}
	var script []func(func() error) error
	c.locked(func() { script, c.script = c.script, c.script[min(1, len(c.script)):] })
	if len(script) > 0 {
		return 0, script[0](func() error { _, err := call(ctx, c, "", store); return err })
	}
	return call(ctx, c, "append"+id, store)
}

func (c *simConn) Confirm(ctx context.Context, id string, last uint64) error {
	_, err := call(ctx, c, "confirm"+id, func() (any, error) { return nil, c.expect(id, last) })
	return err
}

func (c *simConn) Read(ctx context.Context, id string, after uint64, f func(journal.Entry)) error {
	c.reads.Add(1)
	all, err := call(ctx, c, fmt.Sprint("read", id, after), func() ([]journal.Entry, error) { return c.entries[id], nil })
	r := c.rand(c.index, id)
	switch c.draw(r, staleRead, dropped) {
	case staleRead:
		all = all[:max(0, len(all)-1-r.IntN(3))]
	case dropped:
		all, err = all[:r.IntN(len(all)+1)], journal.ErrAway
	}
	for _, e := range all {
		if e.Seq > after {
			f(e)
		}
	}
	return err
}

func (c *simConn) Exists(ctx context.Context, id string) (bool, error) {
	return call(ctx, c, "exists"+id, func() (bool, error) { return len(c.entries[id]) > 0, nil })
}

func (c *simConn) Newest(ctx context.Context, id string) (journal.Entry, error) {
	e, err := call(ctx, c, "newest"+id, func() (journal.Entry, error) { return c.newest(id), nil })
	return journal.Entry{Seq: e.Seq, Text: e.Text}, err
}

func (c *simConn) Tables(ctx context.Context) ([]string, error) {
	return call(ctx, c, "tables", func() ([]string, error) { return slices.Sorted(maps.Keys(c.entries)), nil })
}

func (c *simConn) NewTable() string {
	seed := c.nextSeed("table")
	return fmt.Sprintf("%d%x", 1+seed[16]%3, seed[:16])
}

func (c *simConn) Forget(ctx context.Context, id string) error {
	_, err := call(ctx, c, "forget"+id, func() (any, error) {
		delete(c.entries, id)
		delete(c.documents, "snapshot."+id)
		return nil, nil
	})
	return err
}

func (c *simConn) Keep(ctx context.Context, name string, document []byte) error {
	if c.full.Load() {
		return fmt.Errorf("%w: %w", journal.ErrAway, journal.ErrFull)
	}
	_, err := call(ctx, c, "keep"+name, func() (any, error) { c.documents[name] = document; return nil, nil })
	return err
}

func (c *simConn) Kept(ctx context.Context, name string) ([]byte, error) {
	return call(ctx, c, "kept"+name, func() ([]byte, error) { return c.documents[name], nil })
}

func (c *simConn) Follow(f func(string, journal.Entry)) (func() error, error) {
	c.locked(func() { c.follow = f })
	return func() error { c.locked(func() { c.follow = nil }); return nil }, nil
}

func (c *simConn) Hear(f func([]byte)) (func() error, error) {
	c.locked(func() { c.onMessage = f })
	return func() error { c.locked(func() { c.onMessage = nil }); return nil }, nil
}

func (c *simConn) Tell(message []byte) error {
	if c.down.Load() {
		return journal.ErrAway
	}
	c.locked(func() {
		for _, to := range c.conns {
			if onMessage := to.onMessage; onMessage != nil && !c.isolated.Load() && !to.isolated.Load() {
				go to.notify(c.rand(c.index, to.index, len(message)), func() { onMessage(message) })
			}
		}
	})
	return nil
}

func (c *simConn) Healthy(ctx context.Context) error { return c.Confirm(ctx, "", 0) }
func (c *simConn) Back() uint64                      { return 0 }
