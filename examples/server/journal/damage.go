package journal

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/cardverse/rules/examples/server/internal/datadir"
)

// NATS recovers from a damaged block file by discarding what it cannot read, which also destroys the evidence. So the
// files are checked before it starts, and the finding is stored until the operator deletes it.
const (
	damageFile   = datadir.Damaged
	manifestFile = datadir.Manifest
	messageDirs  = datadir.Store + "/*/streams/*/msgs/"
)

// ErrDamaged is returned by Healthy if stored data may have been lost. The log still serves what is left.
var ErrDamaged = errors.New("event log storage is damaged; see the server's log")

var damaged = promauto.NewGauge(prometheus.GaugeOpts{Name: "cardverse_log_damaged", Help: "1 if stored data may have been lost."})

// manifest describes the files at a clean shutdown. Until then it contains only the inventory.
type manifest struct {
	inventory
	Indexes map[string]uint32 // checksums of NATS's own indexes by directory; they change if another version runs
	Blocks  map[string]int64  // sizes by path
}

func scanFiles(dir fs.FS) manifest {
	m := manifest{takeInventory(dir), map[string]uint32{}, map[string]int64{}}
	indexes, _ := fs.Glob(dir, messageDirs+"index.db")
	for _, name := range indexes {
		data, _ := fs.ReadFile(dir, name)
		m.Indexes[path.Dir(name)] = crc32.ChecksumIEEE(data)
	}
	blocks, _ := fs.Glob(dir, messageDirs+"*.blk")
	for _, name := range blocks {
		if info, err := fs.Stat(dir, name); err == nil {
			m.Blocks[name] = info.Size()
		}
	}
	return m
}

// writeManifest replaces the manifest. If that fails it deletes the old one, because the next start can do without.
func (n Node) writeManifest(m manifest) error {
	text, _ := json.Marshal(m)
	name := filepath.Join(n.Dir, manifestFile)
	err := os.WriteFile(name+".part", text, 0o600)
	if err == nil {
		err = os.Rename(name+".part", name)
	}
	if err != nil {
		_ = os.Remove(name)
	}
	return err
}

// checkFiles refuses a stream that lacks a part. It records streams that are missing, and block files that have shrunk
// since a clean shutdown or that end within a message.
func (e *embeddedNode) checkFiles() error {
	var before manifest
	dir := os.DirFS(e.Dir)
	now := scanFiles(dir)
	if text, _ := fs.ReadFile(dir, manifestFile); json.Unmarshal(text, &before) != nil {
		before = manifest{}
	}
	finding, err := e.checkStreams(dir, before)
	if err != nil {
		return err
	}
	for name, size := range before.Blocks {
		index, indexed := now.Indexes[path.Dir(name)]
		if rewritten := indexed && index != before.Indexes[path.Dir(name)]; !rewritten && now.Blocks[name] < size {
			if !exists(dir, name) && exists(dir, path.Dir(name)) {
				return e.incomplete(name)
			}
			finding += fmt.Sprintf("%s has %d of %d bytes\n", name, now.Blocks[name], size)
		}
	}
	for name := range now.Blocks {
		if data, err := fs.ReadFile(dir, name); err != nil {
			return e.incomplete(name)
		} else if torn(data) {
			finding += name + " is truncated\n"
		}
	}
	if finding != "" {
		if err := os.WriteFile(filepath.Join(e.Dir, damageFile), []byte(finding), 0o600); err != nil {
			return err
		}
	}
	for stream := range now.Newest {
		now.Newest[stream] = 0 // NATS may number the blocks from 1 again if all messages have expired
	}
	if e.writeManifest(manifest{inventory: now.inventory}) == nil {
		e.inventory = now.inventory
	}
	return nil
}

// torn reports whether a block ends within a message. Each message starts with its length in 31 bits.
func torn(block []byte) bool {
	for len(block) >= 4 {
		length := int(binary.LittleEndian.Uint32(block) &^ (1 << 31))
		if length == 0 || length > len(block) {
			break
		}
		block = block[length:]
	}
	return len(block) > 0
}

// checkDamage returns ErrDamaged while an embedded log has a damage file.
func (j *Journal) checkDamage() error {
	e := nodeOf(j.js.Conn())
	if e == nil {
		return nil
	}
	path := filepath.Join(e.Dir, damageFile)
	finding, err := os.ReadFile(path)
	if err != nil {
		damaged.Set(0)
		j.damageLogged.Store(false)
		return nil
	}
	if damaged.Set(1); !j.damageLogged.Swap(true) {
		j.log.Error("event log storage is damaged, and data may be lost: restore a backup, or delete the marker to accept the loss",
			"marker", path, "finding", string(finding))
	}
	return ErrDamaged
}
