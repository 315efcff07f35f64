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
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Journal is the log. Goroutines may share it.
type Journal struct {
	js      jetstream.JetStream
	log     *slog.Logger
	options Options
	sharded atomic.Bool // new tables spread over several streams

	mutex    sync.Mutex
	standing map[string]*standstill // streams that take no entries
}

// Entry is an entry of a table, as the log has it.
type Entry struct {
	Seq  uint64 // its place in the log
	Last uint64 // that of the entry before it at the same table, 0 for the first one
	Late bool   // whoever appended it did not know that one; see [Journal.Append]
	Text []byte
}

// entry finds out whether an entry is late. Each carries what Append had expected, since the first release.
func entry(seq, last uint64, header nats.Header, text []byte) Entry {
	known := header.Get(jetstream.ExpectedLastSubjSeqHeader)
	return Entry{seq, last, known != "" && known != strconv.FormatUint(last, 10), text}
}

var (
	// ErrMoved is returned by Append if the table has another entry by now.
	ErrMoved = errors.New("write conflict; retry the request")
	// ErrAway is returned if the log does not answer, or is full. Whether an entry was appended is not known then.
	ErrAway = errors.New("event log unavailable")
	// ErrFull comes with ErrAway if the log is full. It compares sequences first, so the one that it was given is right.
	ErrFull = errors.New("event log is full")
)

// patience is how long the log may take for an answer.
const timeout = 3 * time.Second

// insist tries something until the log answers, or patience ends. Where the leadership of a stream has just changed, what is sent
// to the one before is lost, so it is sent again soon. It fails at once while there is no connection: nothing is sent later.
func (j *Journal) retry(ctx context.Context, try func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for wait := timeout / 6; ; wait *= 2 {
		if !j.js.Conn().IsConnected() {
			return ErrAway
		}
		once, cancel := context.WithTimeout(ctx, wait)
		err := try(once)
		cancel()
		if ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, nats.ErrTimeout) {
			return err
		}
	}
}

// Append appends an entry to a table whose newest one has the sequence last, and returns its own. Of two that append at
// the same time, one gets ErrMoved. So does, rarely, one whose entry is there, because the first answer was lost. Should a cluster
// ever take both, the second one is told as Late.
func (j *Journal) Append(ctx context.Context, table string, last uint64, entry []byte) (uint64, error) {
	at := locate(table)
	return j.publish(ctx, at, nats.NewMsg(at.subject), entry, jetstream.WithExpectLastSequencePerSubject(last))
}

// Confirm returns nil if the newest entry of a table still has the sequence last, and ErrMoved if there is another one.
// Reading alone does not tell: in a cluster, the leader of a moment ago may answer. So this asks for an append, of a message
// that replaces the one before it.
func (j *Journal) Confirm(ctx context.Context, table string, last uint64) error {
	return j.confirm(ctx, locate(table), last, nil)
}

func (j *Journal) confirm(ctx context.Context, at location, last uint64, text []byte) error {
	msg := nats.NewMsg(at.confirm)
	msg.Header.Set(jetstream.MsgRollup, jetstream.MsgRollupSubject)
	_, err := j.publish(ctx, at, msg, text, jetstream.WithExpectLastSequenceForSubject(last, at.subject))
	return err
}

func (j *Journal) publish(ctx context.Context, at location, msg *nats.Msg, text []byte, expect jetstream.PublishOpt) (seq uint64, err error) {
	begun := time.Now()
	msg.Data = text
	err = j.retry(ctx, func(ctx context.Context) error {
		ack, err := j.js.PublishMsg(ctx, msg, expect)
		if err == nil {
			seq = ack.Sequence
		}
		return err
	})
	if err == nil {
		appended.Observe(time.Since(begun).Seconds())
		return seq, nil
	}
	if err = reason(err); !errors.Is(err, ErrMoved) && ctx.Err() == nil {
		j.stand(at, err)
	}
	return 0, err
}

func reason(err error) error {
	var refused *jetstream.APIError
	if errors.As(err, &refused) && (refused.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequence ||
		refused.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequenceConstant) {
		return ErrMoved
	}
	if refused != nil && refused.ErrorCode == 10077 { // maximum bytes exceeded
		return errors.Join(ErrAway, ErrFull)
	}
	return errors.Join(ErrAway, err)
}

// Read calls f for the entries of a table after the one at a sequence, in order; after 0, for all. It misses nothing that was
// appended before the call.
func (j *Journal) Read(ctx context.Context, table string, after uint64, f func(Entry)) error {
	at := locate(table)
	return j.scan(ctx, at.stream, at.subject, after, func(_ string, seq uint64, header nats.Header, text []byte) {
		f(entry(seq, after, header, text))
		after = seq
	})
}

// scan calls f for the messages of a stream after a sequence, in order.
func (j *Journal) scan(ctx context.Context, stream, subject string, after uint64, f func(subject string, seq uint64, header nats.Header, text []byte)) error {
	counted := func(subject string, seq uint64, header nats.Header, text []byte) {
		after = seq
		f(subject, seq, header, text)
	}
	// Any server that has the stream can tell many messages at a time. The newest ones only its leader knows for sure.
	if after == 0 && stream != legacyStream {
		if err := j.many(ctx, stream, subject, after, counted); err != nil {
			return errors.Join(ErrAway, err)
		}
	}
	for n := 1; ; n++ {
		if n%20 == 0 && stream != legacyStream { // there are more than a few
			if err := j.many(ctx, stream, subject, after, counted); err != nil {
				return errors.Join(ErrAway, err)
			}
		}
		there, err := j.next(ctx, stream, subject, after, counted)
		if !there || err != nil {
			return err
		}
	}
}

// next calls f for the next message of a stream after a sequence, if there is one. It asks the leader of the stream.
func (j *Journal) next(ctx context.Context, stream, subject string, after uint64, f func(subject string, seq uint64, header nats.Header, text []byte)) (there bool, err error) {
	return j.get(ctx, stream, map[string]any{"seq": after + 1, "next_by_subj": subject}, f)
}

// Newest returns the newest entry of a table, one with the sequence 0 if there is none. Its Last is not known.
func (j *Journal) Newest(ctx context.Context, table string) (newest Entry, err error) {
	at := locate(table)
	_, err = j.get(ctx, at.stream, map[string]any{"last_by_subj": at.subject}, func(_ string, seq uint64, _ nats.Header, text []byte) {
		newest = Entry{Seq: seq, Text: text}
	})
	return newest, err
}

// get calls f for the message that is asked for, if there is one.
func (j *Journal) get(ctx context.Context, stream string, which map[string]any, f func(subject string, seq uint64, header nats.Header, text []byte)) (there bool, err error) {
	var answer struct {
		Message struct {
			Subject string `json:"subject"`
			Seq     uint64 `json:"seq"`
			Header  []byte `json:"hdrs"`
			Data    []byte `json:"data"`
		} `json:"message"`
	}
	err = j.request(ctx, "STREAM.MSG.GET."+stream, which, &answer)
	var refused *jetstream.APIError
	if errors.As(err, &refused) && (refused.ErrorCode == jetstream.JSErrCodeMessageNotFound || refused.ErrorCode == jetstream.JSErrCodeStreamNotFound) {
		return false, nil
	}
	if err != nil {
		return false, errors.Join(ErrAway, err)
	}
	header := nats.Header{}
	if len(answer.Message.Header) > 0 {
		if header, err = nats.DecodeHeadersMsg(answer.Message.Header); err != nil {
			return false, err
		}
	}
	f(answer.Message.Subject, answer.Message.Seq, header, answer.Message.Data)
	return true, nil
}

// many calls f for the messages of a stream after a sequence, without consumers: those take long to make in a cluster. It can
// miss the newest ones, and all in a log that cannot do this.
func (j *Journal) many(ctx context.Context, stream, subject string, after uint64, f func(subject string, seq uint64, header nats.Header, text []byte)) error {
	nc := j.js.Conn()
	answers, err := nc.SubscribeSync(nc.NewInbox())
	if err != nil {
		return err
	}
	defer func() { _ = answers.Unsubscribe() }()
	for {
		text, err := json.Marshal(map[string]any{"seq": after + 1, "next_by_subj": subject, "batch": 500})
		if err != nil {
			return err
		}
		if err := nc.PublishRequest("$JS.API.DIRECT.GET."+stream, answers.Subject, text); err != nil {
			return err
		}
		for more := true; more; {
			msg, err := j.receive(ctx, answers)
			if errors.Is(err, nats.ErrNoResponders) {
				return nil
			}
			if err != nil {
				return err
			}
			left := msg.Header.Get("Nats-Num-Pending")
			if msg.Header.Get("Status") != "" { // the end
				if left == "" || left == "0" {
					return nil
				}
				more = false
				continue
			}
			if after, err = strconv.ParseUint(msg.Header.Get(jetstream.SequenceHeader), 10, 64); err != nil {
				return err
			}
			f(msg.Header.Get(jetstream.SubjectHeader), after, msg.Header, msg.Data)
			if left == "" { // one at a time
				return nil
			}
		}
	}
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

// ask asks JetStream for something, again if there is no answer.
func (j *Journal) request(ctx context.Context, what string, request, answer any) error {
	return j.retry(ctx, func(ctx context.Context) error { return j.requestOnce(ctx, what, request, answer) })
}

// once asks JetStream for something once.
func (j *Journal) requestOnce(ctx context.Context, what string, request, answer any) error {
	text, err := json.Marshal(request)
	if err != nil {
		return err
	}
	msg, err := j.js.Conn().RequestWithContext(ctx, "$JS.API."+what, text)
	if err != nil {
		return err
	}
	var fault struct{ Error *jetstream.APIError }
	if err := json.Unmarshal(msg.Data, &fault); err != nil {
		return err
	}
	if fault.Error != nil {
		return fault.Error
	}
	return json.Unmarshal(msg.Data, answer)
}

// Exists reports whether the log has entries of a table. In a cluster, a leader that is new may not know the newest tables
// for a moment, so a no is asked for again.
func (j *Journal) Exists(ctx context.Context, table string) (bool, error) {
	at := locate(table)
	for _, wait := range []time.Duration{0, 50 * time.Millisecond, 500 * time.Millisecond} {
		if j.js.Conn().ConnectedClusterName() != "" {
			time.Sleep(wait)
		}
		there, err := j.next(ctx, at.stream, at.subject, 0, func(string, uint64, nats.Header, []byte) {})
		if there || err != nil {
			return there, err
		}
	}
	return false, nil
}

// Tables returns the tables that the log has.
func (j *Journal) Tables(ctx context.Context) ([]string, error) {
	var tables []string
	for _, at := range locations("*") {
		info, err := j.stream(ctx, at.stream, jetstream.WithSubjectFilter(at.subject))
		if err != nil {
			return nil, errors.Join(ErrAway, err)
		}
		if info == nil {
			continue
		}
		for subject := range info.State.Subjects {
			tables = append(tables, subject[strings.LastIndexByte(subject, '.')+1:])
		}
	}
	return tables, nil
}

// Forget deletes the entries of a table, and its snapshot.
func (j *Journal) Forget(ctx context.Context, table string) error {
	at := locate(table)
	return errors.Join(j.purge(ctx, at.stream, at.subject), j.purge(ctx, documentStream, "snapshot."+table))
}

func (j *Journal) purge(ctx context.Context, stream, subject string) error {
	var answer struct{}
	return j.request(ctx, "STREAM.PURGE."+stream, map[string]string{"filter": subject}, &answer)
}
