package journal

import (
	"context"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// follower hears of all entries. What gets lost on the way shows by a gap between the sequences of a stream, and is looked up.
type follower struct {
	*Journal
	f func(table string, e Entry)

	mutex   sync.Mutex
	heard   map[string]uint64 // by stream: the newest entry that was told
	lost    map[string]uint64 // after which one some may be missing
	pending map[string]uint64 // the first one that was not told yet when somebody looked
	wake    chan struct{}
}

// Follow calls f for each entry of any table from now on. An entry that got lost on the way comes late and without its text, and
// seems to follow upon itself: so whoever hears of it has to read the table.
func (j *Journal) Follow(f func(table string, e Entry)) (stop func() error, err error) {
	w := &follower{Journal: j, f: f, heard: map[string]uint64{}, lost: map[string]uint64{}, pending: map[string]uint64{}, wake: make(chan struct{}, 1)}
	sub, err := j.js.Conn().Subscribe("told.>", w.told)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	go w.look(ctx)
	return func() error {
		cancel()
		return sub.Unsubscribe()
	}, sub.SetPendingLimits(1<<18, 1<<28)
}

func (w *follower) told(msg *nats.Msg) {
	stream := msg.Header.Get(jetstream.StreamHeader)
	if stream == "" { // not by the log; see [Journal.released]
		return
	}
	seq, _ := strconv.ParseUint(msg.Header.Get(jetstream.SequenceHeader), 10, 64)
	last, _ := strconv.ParseUint(msg.Header.Get(jetstream.LastSequenceHeader), 10, 64)
	w.mutex.Lock()
	before, known := w.heard[stream]
	w.heard[stream] = max(before, seq)
	if known && seq > before+1 { // most often, somebody has confirmed something there
		w.miss(stream, before)
	}
	w.mutex.Unlock()
	w.f(msg.Subject[strings.LastIndexByte(msg.Subject, '.')+1:], entry(seq, last, msg.Header, msg.Data))
}

// miss notes that entries after one may be lost. The caller holds the lock.
func (w *follower) miss(stream string, after uint64) {
	if at, ok := w.lost[stream]; ok {
		after = min(after, at)
	}
	w.lost[stream] = after
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// look looks up what was lost, until ctx ends. If that was the newest of a stream, no gap shows it; so it looks there now and
// then, and when the connection was away.
func (w *follower) look(ctx context.Context) {
	back := w.js.Conn().StatusChanged(nats.CONNECTED)
	defer w.js.Conn().RemoveStatusListener(back)
	now := time.NewTicker(watchInterval / 2)
	defer now.Stop()
	for {
		w.tails(ctx)
		for again := true; again; {
			again = false
			select {
			case <-ctx.Done():
				return
			case <-w.wake:
				w.find(ctx)
				again = true
			case _, open := <-back:
				if !open {
					return
				}
				w.mutex.Lock()
				for stream, seq := range w.heard {
					w.miss(stream, seq)
				}
				w.mutex.Unlock()
				again = true
			case <-now.C:
			}
		}
	}
}

// tails looks for entries behind the newest one that was told. They may be on their way, so it believes that they are lost only
// when it finds the same ones again.
func (w *follower) tails(ctx context.Context) {
	for _, at := range locations("*") {
		w.mutex.Lock()
		seq, known := w.heard[at.stream]
		if first := w.pending[at.stream]; known && first > seq {
			w.miss(at.stream, seq)
		}
		w.mutex.Unlock()
		if !known {
			if info, err := w.stream(ctx, at.stream); info != nil && err == nil {
				w.mutex.Lock()
				w.heard[at.stream] = max(w.heard[at.stream], info.State.LastSeq)
				w.mutex.Unlock()
			}
			continue
		}
		first := uint64(0)
		_, _ = w.next(ctx, at.stream, at.subject, seq, func(_ string, seq uint64, _ nats.Header, _ []byte) { first = seq })
		w.mutex.Lock()
		w.pending[at.stream] = first
		w.mutex.Unlock()
	}
}

// find tells what was lost.
func (w *follower) find(ctx context.Context) {
	for _, at := range locations("*") {
		w.mutex.Lock()
		after, ok := w.lost[at.stream]
		delete(w.lost, at.stream)
		w.mutex.Unlock()
		if !ok {
			continue
		}
		err := w.scan(ctx, at.stream, at.subject, after, func(subject string, seq uint64, _ nats.Header, _ []byte) {
			after = seq
			w.mutex.Lock()
			w.heard[at.stream] = max(w.heard[at.stream], seq)
			w.mutex.Unlock()
			w.f(subject[strings.LastIndexByte(subject, '.')+1:], Entry{Seq: seq, Last: seq})
		})
		if err != nil && ctx.Err() == nil {
			time.AfterFunc(time.Second, func() {
				w.mutex.Lock()
				defer w.mutex.Unlock()
				w.miss(at.stream, after)
			})
		}
	}
}

// Back returns how often the connection was away and came back. What somebody had read before may be old then.
func (j *Journal) Back() uint64 { return j.js.Conn().Stats().Reconnects }
