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

// follower delivers notifications, and detects lost ones by gaps in the sequences.
type follower struct {
	*Journal
	f func(table string, e Entry)

	mutex   sync.Mutex
	heard   map[string]uint64 // by stream: the newest entry notified
	lost    map[string]uint64 // the sequence after which notifications may be missing
	pending map[string]uint64 // the first unnotified entry at the previous check
	wake    chan struct{}
}

// Follow calls f for each later entry of any table, possibly more than once. If a notification was lost, the entry
// arrives late, without Text and with Last equal to Seq; the caller must then read the table.
func (j *Journal) Follow(f func(table string, e Entry)) (stop func() error, err error) {
	w := &follower{Journal: j, f: f, heard: map[string]uint64{}, lost: map[string]uint64{}, pending: map[string]uint64{}, wake: make(chan struct{}, 1)}
	sub, err := j.js.Conn().Subscribe("told.>", w.receiveEntry)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	go w.run(ctx)
	return func() error {
		cancel()
		return sub.Unsubscribe()
	}, sub.SetPendingLimits(1<<18, 1<<28)
}

func (w *follower) receiveEntry(msg *nats.Msg) {
	stream := msg.Header.Get(jetstream.StreamHeader)
	if stream == "" { // sent by hasV1Server
		return
	}
	seq, _ := strconv.ParseUint(msg.Header.Get(jetstream.SequenceHeader), 10, 64)
	last, _ := strconv.ParseUint(msg.Header.Get(jetstream.LastSequenceHeader), 10, 64)
	w.mutex.Lock()
	before, known := w.heard[stream]
	w.heard[stream] = max(before, seq)
	if known && seq > before+1 { // usually just a confirmation
		w.miss(stream, before)
	}
	w.mutex.Unlock()
	w.f(msg.Subject[strings.LastIndexByte(msg.Subject, '.')+1:], entry(seq, last, msg.Header, msg.Data))
}

// miss records a gap. The caller holds the mutex.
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

// run fills gaps until ctx ends. No gap reveals the loss of the last notification, so it also checks periodically and
// after a reconnection.
func (w *follower) run(ctx context.Context) {
	back := w.js.Conn().StatusChanged(nats.CONNECTED)
	defer w.js.Conn().RemoveStatusListener(back)
	now := time.NewTicker(watchInterval / 2)
	defer now.Stop()
	for {
		w.checkTails(ctx)
		for again := true; again; {
			again = false
			select {
			case <-ctx.Done():
				return
			case <-w.wake:
				w.fillGaps(ctx)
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

// checkTails looks for unnotified entries. They may be in flight, so they count as lost only at the second check.
func (w *follower) checkTails(ctx context.Context) {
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

func (w *follower) fillGaps(ctx context.Context) {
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

// Back returns the number of reconnections. Notifications may have been lost before each.
func (j *Journal) Back() uint64 { return j.js.Conn().Stats().Reconnects }
