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

	mutex    sync.Mutex
	notified map[string]uint64 // by stream: the newest entry that was notified or precedes Follow
	lost     map[string]uint64 // the sequence after which notifications may be missing
	pending  map[string]uint64 // the first unnotified entry at the previous check
	wake     chan struct{}
}

// Follow calls f for each later entry of any table, possibly more than once. If a notification was lost, the entry
// arrives late, without Text and with Last equal to Seq; the caller must then read the table. Earlier entries may
// arrive in that form too.
func (j *Journal) Follow(f func(table string, e Entry)) (stop func() error, err error) {
	w := &follower{Journal: j, f: f, notified: map[string]uint64{}, lost: map[string]uint64{}, pending: map[string]uint64{}, wake: make(chan struct{}, 1)}
	w.readTails()
	sub, err := j.js.Conn().Subscribe("told.>", w.receiveEntry)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	go w.run(ctx, j.js.Conn().StatusChanged(nats.CONNECTED))
	return func() error {
		cancel()
		return sub.Unsubscribe()
	}, sub.SetPendingLimits(1<<18, 1<<28)
}

// readTails finds where each stream ends. It must finish before the caller reads a table: a later response could include
// entries whose notifications were lost. A stream that is missing or unavailable is followed from its beginning.
func (w *follower) readTails() {
	var reads sync.WaitGroup
	for _, at := range locations("*") {
		reads.Go(func() {
			if info, _ := w.stream(context.Background(), at.stream); info != nil {
				w.mutex.Lock()
				defer w.mutex.Unlock()
				w.notified[at.stream] = info.State.LastSeq
			}
		})
	}
	reads.Wait()
}

func (w *follower) receiveEntry(msg *nats.Msg) {
	stream := msg.Header.Get(jetstream.StreamHeader)
	if stream == "" { // sent by hasV1Server
		return
	}
	seq, _ := strconv.ParseUint(msg.Header.Get(jetstream.SequenceHeader), 10, 64)
	last, _ := strconv.ParseUint(msg.Header.Get(jetstream.LastSequenceHeader), 10, 64)
	w.mutex.Lock()
	before := w.notified[stream]
	w.notified[stream] = max(before, seq)
	if seq > before+1 { // usually just a confirmation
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
func (w *follower) run(ctx context.Context, reconnected chan nats.Status) {
	defer w.js.Conn().RemoveStatusListener(reconnected)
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
			case _, open := <-reconnected:
				if !open {
					return
				}
				w.mutex.Lock()
				for _, at := range locations("*") {
					w.miss(at.stream, w.notified[at.stream])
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
		seq := w.notified[at.stream]
		if w.pending[at.stream] > seq {
			w.miss(at.stream, seq)
		}
		w.mutex.Unlock()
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
			w.notified[at.stream] = max(w.notified[at.stream], seq)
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
