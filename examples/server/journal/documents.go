package journal

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
)

// A document that exceeds the message size is stored in parts named NAME-1, NAME-2 and so on, each with the number of
// parts in this header. The first part is written last, so if it exists, all parts do.
const partsHeader = "Cardverse-Parts"

// Keep stores or replaces a document named "snapshot.X" or "record.X.Y". A full store returns [ErrFull] and drops nothing.
func (j *Journal) Keep(ctx context.Context, name string, document []byte) (err error) {
	defer func() {
		if errors.Is(err, ErrFull) {
			j.refusedSize.Store(int64(len(document)))
		}
	}()
	limit := int(min(j.js.Conn().MaxPayload(), 1<<20)) - 1<<10 // room for headers
	if len(document) <= limit {
		return j.keep(ctx, nats.NewMsg(name), document)
	}
	n := (len(document) + limit - 1) / limit
	for i := n; i > 0; i-- {
		msg := nats.NewMsg(fmt.Sprint(name, "-", i))
		msg.Header.Set(partsHeader, strconv.Itoa(n))
		if err := j.keep(ctx, msg, document[(i-1)*limit:min(i*limit, len(document))]); err != nil {
			return err
		}
	}
	return j.purge(ctx, documentStream, name) // delete any earlier version that was stored as a single message
}

func (j *Journal) keep(ctx context.Context, msg *nats.Msg, text []byte) error {
	msg.Data = text
	return classify(j.retry(ctx, func(ctx context.Context) error {
		_, err := j.js.PublishMsg(ctx, msg)
		return err
	}))
}

// Kept returns a stored document, or nil.
func (j *Journal) Kept(ctx context.Context, name string) ([]byte, error) {
	text, _, err := j.part(ctx, name)
	if text != nil || err != nil {
		return text, err
	}
	for i, n := 1, 1; i <= n; i++ {
		part, header, err := j.part(ctx, fmt.Sprint(name, "-", i))
		if part == nil || err != nil {
			return nil, err
		}
		n, _ = strconv.Atoi(header.Get(partsHeader))
		text = append(text, part...)
	}
	return text, nil
}

func (j *Journal) part(ctx context.Context, name string) ([]byte, nats.Header, error) {
	var text []byte
	var partHeader nats.Header
	_, err := j.next(ctx, documentStream, name, 0, func(_ string, _ uint64, header nats.Header, data []byte) { text, partHeader = data, header })
	return text, partHeader, err
}
