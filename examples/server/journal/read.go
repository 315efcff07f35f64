package journal

import (
	"context"
	"encoding/json"
	"errors"
	"strconv"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Read calls f for each entry of a table after a sequence, in order. During a failover it may miss the newest entries.
func (j *Journal) Read(ctx context.Context, table string, after uint64, f func(Entry)) error {
	at := locate(table)
	return j.scan(ctx, at.stream, at.subject, after, func(_ string, seq uint64, header nats.Header, text []byte) {
		f(entry(seq, after, header, text))
		after = seq
	})
}

// scan calls f for the messages of a stream after a sequence, in order.
func (j *Journal) scan(ctx context.Context, stream, subject string, after uint64, f func(subject string, seq uint64, header nats.Header, text []byte)) error {
	visit := func(subject string, seq uint64, header nats.Header, text []byte) {
		after = seq
		f(subject, seq, header, text)
	}
	// Any replica can return a batch, but only the leader is sure to have the newest messages.
	if after == 0 && stream != legacyStream {
		if err := j.batch(ctx, stream, subject, after, visit); err != nil {
			return errors.Join(ErrAway, err)
		}
	}
	for n := 1; ; n++ {
		if n%20 == 0 && stream != legacyStream { // the reader is far behind, so fetch a batch
			if err := j.batch(ctx, stream, subject, after, visit); err != nil {
				return errors.Join(ErrAway, err)
			}
		}
		found, err := j.next(ctx, stream, subject, after, visit)
		if !found || err != nil {
			return err
		}
	}
}

// next asks a stream's leader for the first message after a sequence.
func (j *Journal) next(ctx context.Context, stream, subject string, after uint64, f func(subject string, seq uint64, header nats.Header, text []byte)) (found bool, err error) {
	return j.get(ctx, stream, map[string]any{"seq": after + 1, "next_by_subj": subject}, f)
}

// Newest returns a table's newest entry without Last, or the zero Entry.
func (j *Journal) Newest(ctx context.Context, table string) (newest Entry, err error) {
	at := locate(table)
	_, err = j.get(ctx, at.stream, map[string]any{"last_by_subj": at.subject}, func(_ string, seq uint64, _ nats.Header, text []byte) {
		newest = Entry{Seq: seq, Text: text}
	})
	return newest, err
}

// get calls f for the selected message, if it exists.
func (j *Journal) get(ctx context.Context, stream string, selector map[string]any, f func(subject string, seq uint64, header nats.Header, text []byte)) (found bool, err error) {
	var response struct {
		Message struct {
			Subject string `json:"subject"`
			Seq     uint64 `json:"seq"`
			Header  []byte `json:"hdrs"`
			Data    []byte `json:"data"`
		} `json:"message"`
	}
	err = j.request(ctx, "STREAM.MSG.GET."+stream, selector, &response)
	if code := errorCode(err); code == jetstream.JSErrCodeMessageNotFound || code == jetstream.JSErrCodeStreamNotFound {
		return false, nil
	}
	if err != nil {
		return false, errors.Join(ErrAway, err)
	}
	header := nats.Header{}
	if len(response.Message.Header) > 0 {
		if header, err = nats.DecodeHeadersMsg(response.Message.Header); err != nil {
			return false, err
		}
	}
	f(response.Message.Subject, response.Message.Seq, header, response.Message.Data)
	return true, nil
}

// batch is like scan, but may miss the newest messages. It avoids consumers, whose creation takes a round of consensus.
func (j *Journal) batch(ctx context.Context, stream, subject string, after uint64, f func(subject string, seq uint64, header nats.Header, text []byte)) error {
	nc := j.js.Conn()
	responses, err := nc.SubscribeSync(nc.NewInbox())
	if err != nil {
		return err
	}
	defer func() { _ = responses.Unsubscribe() }()
	for {
		text, err := json.Marshal(map[string]any{"seq": after + 1, "next_by_subj": subject, "batch": 500})
		if err != nil {
			return err
		}
		if err := nc.PublishRequest("$JS.API.DIRECT.GET."+stream, responses.Subject, text); err != nil {
			return err
		}
		for more := true; more; {
			msg, err := j.receive(ctx, responses)
			if errors.Is(err, nats.ErrNoResponders) {
				return nil
			}
			if err != nil {
				return err
			}
			pending := msg.Header.Get("Nats-Num-Pending")
			if msg.Header.Get("Status") != "" { // a status message ends the batch
				if pending == "" || pending == "0" {
					return nil
				}
				more = false
				continue
			}
			if after, err = strconv.ParseUint(msg.Header.Get(jetstream.SequenceHeader), 10, 64); err != nil {
				return err
			}
			f(msg.Header.Get(jetstream.SubjectHeader), after, msg.Header, msg.Data)
			if pending == "" { // this NATS version has no batches
				return nil
			}
		}
	}
}

// Exists reports whether a table has entries. A negative result is confirmed by a quorum.
func (j *Journal) Exists(ctx context.Context, table string) (bool, error) {
	at := locate(table)
	if newest, err := j.Newest(ctx, table); newest.Seq > 0 || err != nil || !clustered(j.js.Conn()) {
		return newest.Seq > 0, err
	}
	if info, err := j.stream(ctx, at.stream); info == nil {
		return false, classify(err)
	}
	err := j.Confirm(ctx, table, 0)
	if errors.Is(err, ErrMoved) || errors.Is(err, ErrFull) {
		return errors.Is(err, ErrMoved), nil
	}
	return false, err
}

// Tables returns the IDs of all tables.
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
			tables = append(tables, tableOf(subject))
		}
	}
	return tables, nil
}
