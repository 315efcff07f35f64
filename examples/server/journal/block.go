package journal

import (
	"crypto/sha256"
	"encoding/binary"
	"hash"
	"path"
	"strings"

	"github.com/minio/highwayhash"
)

// A block file is a sequence of messages. A message consists of its length in 31 bits and a flag for headers, its
// sequence and time, the length of its subject, the subject, any length of headers, the data and a hash.
const (
	sequenceAt      = 4
	subjectLengthAt = 20
	subjectAt       = 22
	hashSize        = 8
	hasHeaders      = 1 << 31
	maxMessageSize  = 32 << 20 // NATS takes a greater length for corruption
)

// pageSize is the unit in which Linux copies a write to a file, or a divisor of it. SIGKILL can end a write between two pages.
const pageSize = 4096

// streamOf returns the stream to which a block file belongs.
func streamOf(block string) string { return path.Base(path.Dir(path.Dir(block))) }

// checkBlock returns what is wrong with a block file, or "".
func checkBlock(name string, block []byte) string {
	rest := newBlockReader(name).skipIntact(block)
	if len(rest) == 0 {
		return ""
	}
	if m, ok := parseLayout(rest); ok && m.length <= len(rest) {
		return "is corrupt"
	}
	return "is truncated"
}

// tornBytes returns the size of the partial message at the end of a block, if an interrupted write explains everything
// that is wrong with the block. Otherwise it returns 0.
func tornBytes(name string, block []byte) int {
	r := newBlockReader(name)
	rest := r.skipIntact(block)
	if len(block)%pageSize != 0 || !isPartialMessage(rest) || r.containsMessage(rest) {
		return 0
	}
	return len(rest)
}

// isPartialMessage reports whether data can be the beginning of a message.
func isPartialMessage(data []byte) bool {
	m, ok := parseLayout(data)
	return len(data) < subjectAt || ok && m.length > len(data)
}

// layout contains the offsets within a message.
type layout struct{ subjectEnd, dataAt, length int }

// parseLayout reads the header at the beginning of data. It reports false if that is incomplete or impossible.
func parseLayout(data []byte) (m layout, ok bool) {
	if len(data) < subjectAt {
		return m, false
	}
	first := binary.LittleEndian.Uint32(data)
	m.length = int(first &^ hasHeaders)
	m.subjectEnd = subjectAt + int(binary.LittleEndian.Uint16(data[subjectLengthAt:]))
	m.dataAt = m.subjectEnd
	if first&hasHeaders != 0 {
		m.dataAt += 4 // skip the length of the headers
	}
	return m, m.dataAt+hashSize <= m.length && m.length <= maxMessageSize
}

// blockReader verifies messages with the hash of one block, whose key depends on the block's name.
type blockReader struct{ hash hash.Hash64 }

func newBlockReader(name string) blockReader {
	key := sha256.Sum256([]byte(streamOf(name) + "-" + strings.TrimSuffix(path.Base(name), ".blk")))
	h, _ := highwayhash.New64(key[:]) // fails only if the key is not 32 bytes long
	return blockReader{h}
}

// startHash resets the hash to that of a message up to its data.
func (r blockReader) startHash(message []byte, m layout) {
	r.hash.Reset()
	r.hash.Write(message[sequenceAt:subjectLengthAt])
	r.hash.Write(message[subjectAt:m.subjectEnd])
}

// isIntact reports whether data begins with a complete message of that layout, with the right hash.
func (r blockReader) isIntact(data []byte, m layout) bool {
	if m.length > len(data) {
		return false
	}
	hashAt := m.length - hashSize
	r.startHash(data, m)
	r.hash.Write(data[m.dataAt:hashAt])
	return r.hash.Sum64() == binary.LittleEndian.Uint64(data[hashAt:])
}

// skipIntact returns the rest of a block, from its first message that is not intact.
func (r blockReader) skipIntact(block []byte) []byte {
	for {
		m, ok := parseLayout(block)
		if !ok || !r.isIntact(block, m) {
			return block
		}
		block = block[m.length:]
	}
}

// containsMessage reports whether data that looks like a partial message contains a complete one. The hash does not
// cover a message's length, so a corrupt length looks like a truncation, and hides that message and all later ones.
func (r blockReader) containsMessage(data []byte) bool {
	if r.hasWrongLength(data) {
		return true
	}
	for at := range data {
		if m, ok := parseLayout(data[at:]); ok && r.isIntact(data[at:], m) {
			return true
		}
	}
	return false
}

// hasWrongLength reports whether data begins with a message that has the right hash at any length.
func (r blockReader) hasWrongLength(data []byte) bool {
	m, ok := parseLayout(data)
	if !ok || m.dataAt > len(data) {
		return false
	}
	r.startHash(data, m)
	for rest := data[m.dataAt:]; len(rest) >= hashSize; rest = rest[1:] {
		if r.hash.Sum64() == binary.LittleEndian.Uint64(rest) {
			return true
		}
		r.hash.Write(rest[:1])
	}
	return false
}
