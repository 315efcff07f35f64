package backupfile

import (
	"archive/tar"
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/klauspost/compress/s2"
	"github.com/nats-io/nats-server/v2/server/archive"
	"github.com/nats-io/nats.go/jetstream"
)

// ErrDifferent means that a copy differs from its backup.
var ErrDifferent = errors.New("the copy differs from its source")

// snapshot reads the messages of a stream snapshot. Before 2.15, NATS sent its block files instead, which are opaque.
// Both formats are compressed in frames with checksums.
type snapshot struct {
	messages *archive.Reader // nil for block files
	blocks   *tar.Reader
}

// message is a stored message, or the zero value after the last one.
type message struct {
	archive.Header
	data []byte
}

// openSnapshot starts to read a snapshot, and checks that it is of a stream in that state.
func openSnapshot(from io.Reader, want jetstream.StreamState) (snapshot, error) {
	plain := bufio.NewReader(s2.NewReader(from))
	magic, err := plain.Peek(len(archive.MagicBytes))
	if err != nil {
		return snapshot{}, unexpected(err)
	}
	if string(magic) != archive.MagicBytes {
		return snapshot{blocks: tar.NewReader(plain)}, nil
	}
	s := snapshot{messages: archive.NewReader(plain)}
	var state jetstream.StreamState
	first, err := s.next()
	if err == nil {
		err = json.Unmarshal(first.data, &state)
	}
	if err == nil && (state.LastSeq != want.LastSeq || state.Msgs != want.Msgs) {
		err = fmt.Errorf("the snapshot has %d messages up to %d, want %d up to %d", state.Msgs, state.LastSeq, want.Msgs, want.LastSeq)
	}
	return s, err
}

func (s snapshot) next() (m message, err error) {
	header, err := s.messages.Next()
	if err == nil {
		m.Header = *header
		m.data, err = io.ReadAll(s.messages)
	}
	return m, unexpected(err)
}

// unexpected converts io.EOF, because a whole snapshot ends with a marker.
func unexpected(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}

// Scan checks that a snapshot of a stream in that state is whole, and calls visit with each subject that it can read.
// It does not count messages, because those that were replaced or deleted during the snapshot are absent.
func Scan(from io.Reader, state jetstream.StreamState, visit func(subject string)) error {
	s, err := openSnapshot(from, state)
	for err == nil && s.blocks != nil {
		var header *tar.Header
		if header, err = s.blocks.Next(); err == io.EOF {
			return nil
		} else if err == nil && header.Name == "errors.txt" {
			text, _ := io.ReadAll(s.blocks)
			err = fmt.Errorf("NATS could not finish the snapshot: %s", text)
		}
	}
	for err == nil {
		var m message
		if m, err = s.next(); m.Name == "" {
			break
		}
		visit(m.Name)
	}
	return err
}

// Compare compares the stream with the snapshot of a copy in that state, which may lack expired messages. Block files
// are compared only by the state that was recorded with them. A difference is reported as [ErrDifferent].
func (s Stream) Compare(copied io.Reader, state jetstream.StreamState) error {
	const clockSkew = time.Minute // between this machine and NATS
	source, err := openSnapshot(s.Open(), s.State)
	if err != nil {
		return err
	}
	// Block files were read after the state, so they may contain later messages.
	later := source.blocks != nil && state.LastSeq > s.State.LastSeq
	if !later && (state.LastSeq != s.State.LastSeq || source.blocks != nil && s.Config.MaxAge == 0 && state.Msgs != s.State.Msgs) {
		return fmt.Errorf("%w: it has %d messages up to %d, want %d up to %d", ErrDifferent, state.Msgs, state.LastSeq, s.State.Msgs, s.State.LastSeq)
	}
	target, err := openSnapshot(copied, state)
	if err != nil || source.blocks != nil || target.blocks != nil {
		return err
	}
	got, err := target.next()
	for err == nil {
		var want message
		switch want, err = source.next(); {
		case err != nil:
		case want.Sequence == 0 && got.Sequence == 0:
			return nil
		case want.Header == got.Header && bytes.Equal(want.data, got.data):
			got, err = target.next()
		case want.Sequence == 0 || got.Sequence != 0 && got.Sequence <= want.Sequence:
			return fmt.Errorf("%w in message %d", ErrDifferent, got.Sequence)
		case s.Config.MaxAge == 0 || time.Since(time.Unix(0, want.Timestamp)) < s.Config.MaxAge-min(clockSkew, s.Config.MaxAge/10):
			return fmt.Errorf("%w: it lacks message %d", ErrDifferent, want.Sequence)
		}
	}
	return err
}
