package backupfile

import (
	"archive/tar"
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/s2"
	"github.com/nats-io/nats-server/v2/server/archive"
	"github.com/nats-io/nats.go/jetstream"
)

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
		return snapshot{}, unexpectedEOF(err)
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
	return m, unexpectedEOF(err)
}

// unexpectedEOF converts io.EOF, because a whole snapshot ends with a marker.
func unexpectedEOF(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}

// IsCorrupt reports whether an error means that the bytes of a snapshot could not be decoded.
func IsCorrupt(err error) bool {
	return errors.Is(err, archive.ErrInvalidArchive) || errors.Is(err, s2.ErrCorrupt) || errors.Is(err, s2.ErrCRC)
}

// IsArchive reports whether the stream's snapshot has the format of NATS 2.15 and newer.
func (s Stream) IsArchive() bool {
	opened, _ := openSnapshot(s.Open(), s.State)
	return opened.messages != nil
}

// Scan checks that a snapshot of a stream in that state is whole. It calls visit for each message, unless
// the snapshot is opaque. It does not count messages, because those that were replaced or deleted during the snapshot are
// absent.
func Scan(from io.Reader, state jetstream.StreamState, visit func(subject string, seq uint64)) (opaque bool, err error) {
	s, err := openSnapshot(from, state)
	if err != nil {
		return false, err
	}
	if s.blocks != nil {
		return true, s.scanBlocks()
	}
	for {
		m, err := s.next()
		if err != nil || m.Name == "" {
			return false, err
		}
		visit(m.Name, m.Sequence)
	}
}

// scanBlocks checks that an opaque snapshot is whole.
func (s snapshot) scanBlocks() error {
	for {
		switch header, err := s.blocks.Next(); {
		case err == io.EOF:
			return nil
		case err != nil:
			return err
		case header.Name == "errors.txt":
			text, _ := io.ReadAll(s.blocks)
			return fmt.Errorf("NATS could not finish the snapshot: %s", text)
		}
	}
}
