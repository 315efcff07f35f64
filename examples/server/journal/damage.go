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

// manifest describes the files at a clean shutdown.
type manifest struct {
	Indexes map[string]uint32 // checksums of NATS's own indexes by directory; they change if another version runs
	Blocks  map[string]int64  // sizes by path
}

func scanFiles(dir fs.FS) manifest {
	m := manifest{Indexes: map[string]uint32{}, Blocks: map[string]int64{}}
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

func (n Node) writeManifest() {
	text, _ := json.Marshal(scanFiles(os.DirFS(n.Dir)))
	_ = os.WriteFile(filepath.Join(n.Dir, manifestFile), text, 0o600) // the next start can do without it
}

// checkFiles looks for block files that have shrunk since a clean shutdown or that end within a message.
func (n Node) checkFiles() error {
	var before manifest
	dir, finding := os.DirFS(n.Dir), ""
	now := scanFiles(dir)
	if text, _ := fs.ReadFile(dir, manifestFile); json.Unmarshal(text, &before) == nil {
		for name, size := range before.Blocks {
			index, exists := now.Indexes[path.Dir(name)]
			if rewritten := exists && index != before.Indexes[path.Dir(name)]; !rewritten && now.Blocks[name] < size {
				finding += fmt.Sprintf("%s has %d of %d bytes\n", name, now.Blocks[name], size)
			}
		}
	}
	for name := range now.Blocks {
		if data, err := fs.ReadFile(dir, name); err != nil || torn(data) {
			finding += name + " is truncated or unreadable\n"
		}
	}
	if finding != "" {
		if err := os.WriteFile(filepath.Join(n.Dir, damageFile), []byte(finding), 0o600); err != nil {
			return err
		}
	}
	return os.RemoveAll(filepath.Join(n.Dir, manifestFile))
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
