package journal

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/minio/highwayhash"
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
// since a clean shutdown or that contain a partial or corrupt message.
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
		} else if fault := checkBlock(name, data); fault != "" && (e.dir.Cluster == "" || !e.joining()) { // or it gets the log again
			finding += name + " " + fault + "\n"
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

// checkBlock returns what is wrong with a block file, or "". A message consists of its length in 31 bits and a flag for
// headers, its sequence and time, the length of its subject, the subject, any length of headers, the data and a hash.
func checkBlock(name string, block []byte) string {
	const subjectAt, hashSize, hasHeaders = 22, 8, 1 << 31
	key := sha256.Sum256([]byte(path.Base(path.Dir(path.Dir(name))) + "-" + strings.TrimSuffix(path.Base(name), ".blk")))
	hash, _ := highwayhash.New64(key[:]) // fails only for another key length
	for len(block) >= subjectAt {
		first := binary.LittleEndian.Uint32(block)
		length, subjectEnd := int(first&^hasHeaders), subjectAt+int(binary.LittleEndian.Uint16(block[subjectAt-2:]))
		dataAt := subjectEnd + 4*int(first/hasHeaders)
		if length > len(block) || length < dataAt+hashSize {
			break
		}
		hash.Reset()
		for _, part := range [][]byte{block[4 : subjectAt-2], block[subjectAt:subjectEnd], block[dataAt : length-hashSize]} {
			hash.Write(part)
		}
		if hash.Sum64() != binary.LittleEndian.Uint64(block[length-hashSize:]) {
			return "is corrupt"
		}
		block = block[length:]
	}
	if len(block) > 0 {
		return "is truncated"
	}
	return ""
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
