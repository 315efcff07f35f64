package journal

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/datadir"
)

// killedLog is a copy of a running node's directory, as if its process had been killed. Its stream testStream has two
// blocks, each of which ends at a page boundary.
type killedLog struct {
	*testing.T
	dir string
}

// The blocks of a killedLog. Each message takes two pages.
const (
	olderBlock, newestBlock = testStream + "/msgs/1.blk", testStream + "/msgs/2.blk"
	messageSize             = 2 * pageSize
	messagesPerBlock        = 3
)

// newKilledLog returns a killedLog, and the same log after a clean shutdown.
func newKilledLog(t *testing.T) (killed, stopped string) {
	dir := t.TempDir()
	nc, stop, err := Start(Node{Dir: dir})
	require.NoError(t, err)
	defer stop()
	j, err := Open(t.Context(), nc, Options{Most: 500 << 10}) // a small limit makes blocks small
	require.NoError(t, err)
	for i := range 2 * messagesPerBlock {
		subject := locate(fmt.Sprintf("1%032d", i)).subject
		_, err := j.js.Publish(t.Context(), subject, bytes.Repeat([]byte("x"), messageSize-subjectAt-len(subject)-hashSize))
		require.NoError(t, err)
	}
	killed = copyDir(t, dir)
	files := readTree(killed)
	require.Len(t, files[olderBlock], messagesPerBlock*messageSize)
	require.Len(t, files[newestBlock], messagesPerBlock*messageSize)
	return killed, dir
}

func (l killedLog) edit(name string, change func([]byte) []byte) {
	path := filepath.Join(l.dir, name)
	data, err := os.ReadFile(path)
	require.NoError(l, err)
	require.NoError(l, os.WriteFile(path, change(data), 0o600))
}

// cut removes the last n bytes of a block.
func (l killedLog) cut(name string, n int) {
	l.edit(name, func(b []byte) []byte { return b[:len(b)-n] })
}

// setLength overwrites the length of a message in the newest block.
func (l killedLog) setLength(message int, length uint32) {
	l.edit(newestBlock, func(b []byte) []byte {
		binary.LittleEndian.PutUint32(b[message*messageSize:], length)
		return b
	})
}

func (l killedLog) editManifest(change func(*manifest)) {
	m := readManifest(os.DirFS(l.dir))
	change(&m)
	text, err := json.Marshal(m)
	require.NoError(l, err)
	require.NoError(l, os.WriteFile(filepath.Join(l.dir, manifestFile), text, 0o600))
}

func TestTornWrite(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has a boot ID")
	}
	killed, _ := newKilledLog(t)
	for name, complete := range map[string]int{"last message of a block": 2, "first message of a block": 0} {
		t.Run(name, func(t *testing.T) {
			l := killedLog{t, copyDir(t, killed)}
			l.cut(newestBlock, (messagesPerBlock-complete)*messageSize-pageSize)
			var log bytes.Buffer
			e := &embeddedNode{Node: Node{Dir: l.dir, Log: slog.New(slog.NewTextHandler(&log, nil))}, dir: &datadir.Dir{Path: l.dir}}
			require.NoError(t, e.checkFiles()) // a start that is killed before NATS has repaired the block
			require.Regexp(t, `WARN.*TABLES-1/msgs/2.blk.*bytes=4096`, log.String())
			for range 2 {
				entries, err := startOn(t, l.dir)
				require.NoError(t, err)
				require.Equal(t, messagesPerBlock+complete, entries)
			}
		})
	}
}

// A write can also be torn within the header of a message.
func TestTornBytes_PartialHeader(t *testing.T) {
	killed, _ := newKilledLog(t)
	block := []byte(readTree(killed)[newestBlock])
	for _, torn := range []int{1, subjectAt - 1, subjectAt} {
		// Shorten the first message, so that the page ends in the header of the second.
		size := messageSize - torn
		first := slices.Clone(block[:size])
		binary.LittleEndian.PutUint32(first, uint32(size))
		m, _ := parseLayout(first)
		r := newBlockReader(newestBlock)
		r.startHash(first, m)
		r.hash.Write(first[m.dataAt : size-hashSize])
		binary.LittleEndian.PutUint64(first[size-hashSize:], r.hash.Sum64())
		require.Equal(t, torn, tornBytes(newestBlock, append(first, block[messageSize:][:torn]...)))
	}
}

// Each case differs from a torn write in one respect, and may have lost an acknowledged one.
func TestTornWrite_PossibleLoss(t *testing.T) {
	killed, stopped := newKilledLog(t)
	for name, damage := range map[string]func(killedLog){
		"clean stop": func(l killedLog) {
			l.cut(newestBlock, pageSize)
			// Record the block's size after the cut, so that only the partial message reveals the damage.
			l.editManifest(func(m *manifest) {
				*m = readManifest(os.DirFS(stopped))
				m.Blocks[newestBlock] -= pageSize
			})
		},
		"another boot": func(l killedLog) {
			l.cut(newestBlock, pageSize)
			l.editManifest(func(m *manifest) { m.Boot = "another" })
		},
		"manifest of an earlier release": func(l killedLog) {
			l.cut(newestBlock, pageSize)
			l.editManifest(func(m *manifest) { m.Boot = "" })
		},
		"older block":   func(l killedLog) { l.cut(olderBlock, pageSize) },
		"within a page": func(l killedLog) { l.cut(newestBlock, pageSize/2) },
		"wrong hash": func(l killedLog) {
			l.cut(newestBlock, pageSize)
			l.edit(newestBlock, func(b []byte) []byte { return bytes.Replace(b, []byte("xxx"), []byte("xyx"), 1) })
		},
		"wrong length before an intact message": func(l killedLog) {
			l.cut(newestBlock, pageSize)
			l.setLength(0, 1<<20)
		},
		"wrong length before a torn write": func(l killedLog) {
			l.cut(newestBlock, pageSize)
			l.setLength(1, 1<<20)
		},
		"wrong length and hash before an intact message": func(l killedLog) {
			l.setLength(0, 1<<20)
			l.edit(newestBlock, func(b []byte) []byte { return bytes.Replace(b, []byte("xxx"), []byte("xyx"), 1) })
		},
		"wrong length of the last message": func(l killedLog) { l.setLength(2, 1<<20) },
		"last message overwritten with zeros": func(l killedLog) {
			l.edit(newestBlock, func(b []byte) []byte { return append(b[:2*messageSize], make([]byte, messageSize)...) })
		},
		"last message overwritten with text": func(l killedLog) {
			l.edit(newestBlock, func(b []byte) []byte { return append(b[:2*messageSize], bytes.Repeat([]byte("x"), messageSize)...) })
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := killedLog{t, copyDir(t, killed)}
			damage(l)
			_, err := startOn(t, l.dir)
			require.ErrorIs(t, err, ErrDamaged)
			require.Regexp(t, `TABLES-1/msgs/\d.blk is (truncated|corrupt)`, readTree(l.dir)[damageFile])
		})
	}
	require.False(t, manifest{}.wasKilled(""), "without a boot ID, a power failure looks the same")
}
