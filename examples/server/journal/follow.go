package journal

import (
	"context"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// follower delivers notifications, and detects lost ones by gaps in the sequences.
type follower struct {
	*Journal
	deliver func(table string, e Entry)

	mutex           sync.Mutex
	notifiedSeq     map[string]uint64 // by stream: the newest entry that was notified or precedes Follow
	gapAfter        map[string]uint64 // the sequence after which notifications may be missing
	firstUnnotified map[string]uint64 // the first unnotified entry at the previous check
	wake            chan struct{}
}

// Follow calls deliver for each later entry of any table, possibly more than once. If a notification was lost, the entry
// arrives late, without Text and with Last equal to Seq; the caller must then read the table. Earlier entries may
// arrive in that form too.
func (j *Journal) Follow(deliver func(table string, e Entry)) (stop func() error, err error) {
	f := &follower{Journal: j, deliver: deliver, notifiedSeq: map[string]uint64{}, gapAfter: map[string]uint64{}, firstUnnotified: map[string]uint64{}, wake: make(chan struct{}, 1)}
	f.readTails()
	sub, err := j.js.Conn().Subscribe("told.>", f.receiveEntry)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	go f.run(ctx, j.js.Conn().StatusChanged(nats.CONNECTED))
	return func() error {
		cancel()
		return sub.Unsubscribe()
	}, sub.SetPendingLimits(1<<18, 1<<28)
}

// readTails finds where each stream ends. It must finish before the caller reads a table: a later response could include
// entries whose notifications were lost. A stream that is missing or unavailable is followed from its beginning.
func (f *follower) readTails() {
	var reads sync.WaitGroup
	for _, at := range locations("*") {
		reads.Go(func() {
			if info, _ := f.stream(context.Background(), at.stream); info != nil {
				f.mutex.Lock()
				defer f.mutex.Unlock()
				f.notifiedSeq[at.stream] = info.State.LastSeq
			}
		})
	}
	reads.Wait()
}

func (f *follower) receiveEntry(msg *nats.Msg) {
	stream := msg.Header.Get(jetstream.StreamHeader)
	if stream == "" { // sent by hasV1Server
		return
	}
	seq, _ := strconv.ParseUint(msg.Header.Get(jetstream.SequenceHeader), 10, 64)
	last, _ := strconv.ParseUint(msg.Header.Get(jetstream.LastSequenceHeader), 10, 64)
	f.mutex.Lock()
	before := f.notifiedSeq[stream]
	f.notifiedSeq[stream] = max(before, seq)
	if seq > before+1 { // usually the gap is a message from Confirm, which causes no notification
		f.recordGap(stream, before)
	}
	f.mutex.Unlock()
	f.deliver(tableOf(msg.Subject), entry(seq, last, msg.Header, msg.Data))
}

// recordGap records a gap. The caller holds the mutex.
func (f *follower) recordGap(stream string, after uint64) {
	if at, ok := f.gapAfter[stream]; ok {
		after = min(after, at)
	}
	f.gapAfter[stream] = after
	select {
	case f.wake <- struct{}{}:
	default:
	}
}

// run fills gaps until ctx ends. No gap reveals the loss of the last notification, so it also checks periodically and
// after a reconnection.
func (f *follower) run(ctx context.Context, reconnected chan nats.Status) {
	defer f.js.Conn().RemoveStatusListener(reconnected)
	ticker := time.NewTicker(watchInterval / 2)
	defer ticker.Stop()
	f.checkTails(ctx)
	for {
		select {
		case <-ctx.Done():
			return
		case <-f.wake:
			f.fillGaps(ctx)
		case _, open := <-reconnected:
			if !open {
				return
			}
			f.mutex.Lock()
			for _, at := range locations("*") {
				f.recordGap(at.stream, f.notifiedSeq[at.stream])
			}
			f.mutex.Unlock()
		case <-ticker.C:
			f.checkTails(ctx)
		}
	}
}

// checkTails looks for unnotified entries. They may be in flight, so they count as lost only at the second check.
func (f *follower) checkTails(ctx context.Context) {
	for _, at := range locations("*") {
		f.mutex.Lock()
		seq := f.notifiedSeq[at.stream]
		if f.firstUnnotified[at.stream] > seq {
			f.recordGap(at.stream, seq)
		}
		f.mutex.Unlock()
		first := uint64(0)
		_, _ = f.next(ctx, at.stream, at.subject, seq, func(_ string, seq uint64, _ nats.Header, _ []byte) { first = seq })
		f.mutex.Lock()
		f.firstUnnotified[at.stream] = first
		f.mutex.Unlock()
	}
}

func (f *follower) fillGaps(ctx context.Context) {
	for _, at := range locations("*") {
		f.mutex.Lock()
		after, ok := f.gapAfter[at.stream]
		delete(f.gapAfter, at.stream)
		f.mutex.Unlock()
		if !ok {
			continue
		}
		err := f.scan(ctx, at.stream, at.subject, after, func(subject string, seq uint64, _ nats.Header, _ []byte) {
			after = seq
			f.mutex.Lock()
			f.notifiedSeq[at.stream] = max(f.notifiedSeq[at.stream], seq)
			f.mutex.Unlock()
			f.deliver(tableOf(subject), Entry{Seq: seq, Last: seq})
		})
		if err != nil && ctx.Err() == nil {
			time.AfterFunc(time.Second, func() {
				f.mutex.Lock()
				defer f.mutex.Unlock()
				f.recordGap(at.stream, after)
			})
		}
	}
}

// Back returns the number of reconnections. Notifications may have been lost before each.
func (j *Journal) Back() uint64 { return j.js.Conn().Stats().Reconnects }
