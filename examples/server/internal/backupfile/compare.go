package backupfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// ErrDifferent means that a copy differs from its backup.
var ErrDifferent = errors.New("the copy differs from its source")

// Comparison compares a stream in a backup with one copy, which may lack expired messages. Block files are compared only
// by the state that was recorded with them. A difference is reported as [ErrDifferent].
type Comparison struct {
	stream Stream
	first  uint64 // the copy's first sequence
	source snapshot
	want   message // the source's next message
}

// StartComparison skips the expired messages before the copy's first sequence. Call it before requesting the copy's
// snapshot: there may be millions, and NATS abandons a snapshot that is not read for five seconds.
func (s Stream) StartComparison(first uint64) (c *Comparison, err error) {
	c = &Comparison{stream: s, first: first}
	if c.source, err = openSnapshot(s.Open(), s.State); err != nil || c.source.blocks != nil {
		return c, err
	}
	if c.want, err = c.source.next(); err != nil {
		return c, err
	}
	return c, c.skipExpired(first)
}

// Finish compares the rest of the stream with the snapshot of the copy, which is in that state.
func (c *Comparison) Finish(copied io.Reader, state jetstream.StreamState) error {
	if want := c.stream.State; !c.matchesState(state) {
		return fmt.Errorf("%w: it has %d messages up to %d, want %d up to %d", ErrDifferent, state.Msgs, state.LastSeq, want.Msgs, want.LastSeq)
	}
	target, err := openSnapshot(copied, state)
	if err != nil || c.source.blocks != nil || target.blocks != nil {
		return err
	}
	for {
		switch got, err := target.next(); {
		case err != nil:
			return err
		case got.Sequence == 0:
			return c.skipExpired(math.MaxUint64)
		case got.Sequence >= c.first: // a new leader may not have deleted the earlier messages yet
			if err := c.match(got); err != nil {
				return err
			}
		}
	}
}

// matchesState reports whether a copy of the stream can be in that state.
func (c *Comparison) matchesState(got jetstream.StreamState) bool {
	switch want := c.stream.State; {
	case c.source.blocks == nil:
		return got.LastSeq == want.LastSeq
	case got.LastSeq != want.LastSeq: // block files were read after the state, so they may contain later messages
		return got.LastSeq > want.LastSeq
	default:
		return got.Msgs == want.Msgs || c.stream.Config.MaxAge != 0
	}
}

// match advances the source past a message of the copy.
func (c *Comparison) match(got message) (err error) {
	if err := c.skipExpired(got.Sequence); err != nil {
		return err
	}
	if c.want.Header != got.Header || !bytes.Equal(c.want.data, got.data) {
		return fmt.Errorf("%w in message %d", ErrDifferent, got.Sequence)
	}
	c.want, err = c.source.next()
	return err
}

// skipExpired advances the source to a sequence. The copy lacks the messages on the way, so they must have expired.
func (c *Comparison) skipExpired(until uint64) (err error) {
	for err == nil && c.want.Sequence != 0 && c.want.Sequence < until {
		if !c.hasExpired(c.want) {
			return fmt.Errorf("%w: it lacks message %d", ErrDifferent, c.want.Sequence)
		}
		c.want, err = c.source.next()
	}
	return err
}

func (c *Comparison) hasExpired(m message) bool {
	const clockSkew = time.Minute // between this machine and NATS
	maxAge := c.stream.Config.MaxAge
	return maxAge != 0 && time.Since(time.Unix(0, m.Timestamp)) >= maxAge-min(clockSkew, maxAge/10)
}
