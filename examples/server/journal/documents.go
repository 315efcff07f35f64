package journal

import (
	"context"
	"fmt"
	"strconv"

	"github.com/nats-io/nats.go"
)

// A document that is too long for a message is kept in parts: NAME-1 and so on. NAME itself is where the first release looks.
// Each part says how many there are, and the first one comes last, so it is there only if all are.
const partsHeader = "Cardverse-Parts"

// Keep keeps a document, such as a snapshot, in the place of the one before it.
func (j *Journal) Keep(ctx context.Context, name string, document []byte) error {
	most := int(min(j.js.Conn().MaxPayload(), 1<<20)) - 1<<10 // there are headers, too
	if len(document) <= most {
		return j.keep(ctx, nats.NewMsg(name), document)
	}
	n := (len(document) + most - 1) / most
	for i := n; i > 0; i-- {
		msg := nats.NewMsg(fmt.Sprint(name, "-", i))
		msg.Header.Set(partsHeader, strconv.Itoa(n))
		if err := j.keep(ctx, msg, document[(i-1)*most:min(i*most, len(document))]); err != nil {
			return err
		}
	}
	return j.purge(ctx, documentStream, name) // a shorter one of before
}

func (j *Journal) keep(ctx context.Context, msg *nats.Msg, text []byte) error {
	msg.Data = text
	if err := j.retry(ctx, func(ctx context.Context) error {
		_, err := j.js.PublishMsg(ctx, msg)
		return err
	}); err != nil {
		return reason(err)
	}
	return nil
}

// Kept returns a document that Keep has kept, nil if there is none.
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
	var about nats.Header
	_, err := j.next(ctx, documentStream, name, 0, func(_ string, _ uint64, header nats.Header, data []byte) { text, about = data, header })
	return text, about, err
}
