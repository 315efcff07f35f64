// Package journal stores the event log of all tables in NATS JetStream, either embedded in the process or on an
// external cluster. Appends use optimistic concurrency control: they fail with [ErrMoved] if the table has a newer
// entry.
package journal

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Journal is the event log. It is safe for concurrent use.
type Journal struct {
	js              jetstream.JetStream
	log             *slog.Logger
	options         Options
	sharded         atomic.Bool  // new tables are sharded
	refusedSize     atomic.Int64 // the size of the latest document that did not fit
	documentsFull   atomic.Bool
	damageLogged    atomic.Bool
	pendingReplicas sync.Map // by stream: a default number of replicas for which there were too few servers

	mutex    sync.Mutex
	outages  map[string]*outage        // by stream
	replicas map[string]*replicaStatus // by stream
}

// Entry is a stored entry of a table.
type Entry struct {
	Seq  uint64 // its sequence in its shard
	Last uint64 // the sequence of the table's previous entry, or 0
	Late bool   // its writer expected a different previous entry; see [Journal.Append]
	Text []byte
}

// entry converts a stored message to an Entry. It is Late if the sequence that its writer expected, which NATS keeps
// in the header, differs from last.
func entry(seq, last uint64, header nats.Header, text []byte) Entry {
	expected := header.Get(jetstream.ExpectedLastSubjSeqHeader)
	return Entry{seq, last, expected != "" && expected != strconv.FormatUint(last, 10), text}
}

var (
	// ErrMoved reports a write conflict: the table's newest entry is not the expected one.
	ErrMoved = errors.New("write conflict; retry the request")
	// ErrAway means that the log is unavailable or full. A write may have been stored, or may still be.
	ErrAway = errors.New("event log unavailable")
	// ErrFull accompanies ErrAway if the log is full. The log checks the expected sequence before its size limit, so
	// ErrFull also rules out a write conflict.
	ErrFull = errors.New("event log is full")
)

const (
	timeout = 3 * time.Second // for one operation, including retries

	codeNoPeers     jetstream.ErrorCode = 10005 // too few servers for that many replicas
	codeNoLeader    jetstream.ErrorCode = 10008
	codeStoreFailed jetstream.ErrorCode = 10077
	// codeInFlight means that another write to the table, possibly an earlier copy of this one, awaits a quorum.
	codeInFlight = jetstream.JSErrCodeStreamWrongLastSequenceConstant
)

func errorCode(err error) jetstream.ErrorCode {
	if e, ok := errors.AsType[*jetstream.APIError](err); ok {
		return e.ErrorCode
	}
	return 0
}

// retry repeats an operation until it has a definite result or times out. It resends early, because a request to a
// deposed leader gets no response. Without a connection it fails at once, so that the client buffers nothing.
func (j *Journal) retry(ctx context.Context, try func(context.Context) error) error {
	return j.retryWithin(ctx, timeout, timeout/6, try)
}

// retryLong is like retry, for an operation that may process every message of a stream in that state.
func (j *Journal) retryLong(ctx context.Context, state jetstream.StreamState, try func(context.Context) error) error {
	return j.retryWithin(ctx, twoElections+workTime(state), timeout/6+workTime(state)/6, try)
}

// workTime returns ample time for NATS to process every message of a stream, even on a slow disk.
func workTime(state jetstream.StreamState) time.Duration {
	const perMessage, perMegabyte = 500 * time.Microsecond, 200 * time.Millisecond
	return time.Duration(state.Msgs)*perMessage + time.Duration(state.Bytes>>20)*perMegabyte
}

// retryWithin implements retry with a total timeout, and a timeout for the first attempt that then doubles.
func (j *Journal) retryWithin(ctx context.Context, total, first time.Duration, try func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, total)
	defer cancel()
	for wait, backoff := first, time.Millisecond; j.js.Conn().IsConnected(); {
		attempt, cancel := context.WithTimeout(ctx, wait)
		err := try(attempt)
		cancel()
		switch {
		case ctx.Err() != nil:
			return err
		case errorCode(err) == codeInFlight:
			time.Sleep(backoff)
			backoff = min(2*backoff, 50*time.Millisecond)
		case errors.Is(err, context.DeadlineExceeded) || errors.Is(err, nats.ErrTimeout):
			wait *= 2
		default:
			return err
		}
	}
	return ErrAway
}

// Append appends an entry if the table's newest one has the sequence last, and returns the new sequence. After
// [ErrMoved], the newer entry may be the caller's own, if its acknowledgement was lost. Should a cluster ever accept two
// appends after the same entry, the second is marked Late.
func (j *Journal) Append(ctx context.Context, table string, last uint64, entry []byte) (uint64, error) {
	at := locate(table)
	return j.publish(ctx, at, nats.NewMsg(at.subject), entry, jetstream.WithExpectLastSequencePerSubject(last))
}

// Confirm returns nil if the table's newest entry has the sequence last, and [ErrMoved] if not. It is a conditional
// write, because a deposed leader may still respond to reads.
func (j *Journal) Confirm(ctx context.Context, table string, last uint64) error {
	at := locate(table)
	return j.rollup(ctx, at, nil, jetstream.WithExpectLastSequenceForSubject(last, at.subject))
}

// rollup writes a message that replaces the stream's previous confirmation or probe.
func (j *Journal) rollup(ctx context.Context, at location, text []byte, expect ...jetstream.PublishOpt) error {
	if err := j.checkTombstoneSpace(); err != nil {
		j.recordOutage(at, err)
		return err
	}
	msg := nats.NewMsg(at.confirm)
	msg.Header.Set(jetstream.MsgRollup, jetstream.MsgRollupSubject)
	_, err := j.publish(ctx, at, msg, text, expect...)
	return err
}

func (j *Journal) publish(ctx context.Context, at location, msg *nats.Msg, text []byte, expect ...jetstream.PublishOpt) (seq uint64, err error) {
	begun := time.Now()
	msg.Data = text
	err = j.retry(ctx, func(ctx context.Context) error {
		ack, err := j.js.PublishMsg(ctx, msg, expect...)
		if err == nil {
			seq = ack.Sequence
		}
		return err
	})
	if err == nil {
		appendSeconds.Observe(time.Since(begun).Seconds())
		return seq, nil
	}
	if err = classify(err); !errors.Is(err, ErrMoved) && ctx.Err() == nil {
		j.recordOutage(at, err)
	}
	return 0, err
}

// classify maps an error from NATS to the errors of this package.
func classify(err error) error {
	switch {
	case err == nil:
		return nil
	case errorCode(err) == jetstream.JSErrCodeStreamWrongLastSequence:
		return ErrMoved
	case errorCode(err) == codeStoreFailed:
		return errors.Join(ErrAway, ErrFull)
	}
	return errors.Join(ErrAway, err)
}

// receive returns the next message of a subscription.
func (j *Journal) receive(ctx context.Context, from *nats.Subscription) (*nats.Msg, error) {
	if !j.js.Conn().IsConnected() {
		return nil, ErrAway
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return from.NextMsgWithContext(ctx)
}

// request calls the JetStream API, with retries. It waits for a leader long enough for a handover, but not for an election.
func (j *Journal) request(ctx context.Context, endpoint string, request, response any) error {
	return j.retry(ctx, func(ctx context.Context) error {
		err := j.requestOnce(ctx, endpoint, request, response)
		for errorCode(err) == codeNoLeader && sleep(ctx, 20*time.Millisecond) {
			err = j.requestOnce(ctx, endpoint, request, response)
		}
		return err
	})
}

func (j *Journal) requestOnce(ctx context.Context, endpoint string, request, response any) error {
	text, err := json.Marshal(request)
	if err != nil {
		return err
	}
	msg, err := j.js.Conn().RequestWithContext(ctx, "$JS.API."+endpoint, text)
	if err != nil {
		return err
	}
	var failure struct{ Error *jetstream.APIError }
	if err := json.Unmarshal(msg.Data, &failure); err != nil {
		return err
	}
	if failure.Error != nil {
		return failure.Error
	}
	return json.Unmarshal(msg.Data, response)
}

// Forget deletes a table's entries and snapshot. Its records remain.
func (j *Journal) Forget(ctx context.Context, table string) error {
	at := locate(table)
	return errors.Join(j.purge(ctx, at.stream, at.subject), j.purge(ctx, documentStream, "snapshot."+table))
}

func (j *Journal) purge(ctx context.Context, stream, subject string) error {
	if err := j.checkTombstoneSpace(); err != nil {
		return err
	}
	var response struct{}
	return classify(j.request(ctx, "STREAM.PURGE."+stream, map[string]string{"filter": subject}, &response))
}
