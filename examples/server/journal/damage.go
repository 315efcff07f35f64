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

// manifest describes the files at a clean shutdown. While the node starts or runs, it has no indexes and blocks.
type manifest struct {
	inventory
	Indexes map[string]uint32 // checksums of NATS's own indexes by directory; they change if another version runs
	Blocks  map[string]int64  // sizes by path
	Empty   []string          `json:",omitempty"` // during a start, the streams that were never written to
}

// startManifest returns the manifest for the time until Open has finished. Its block numbers are 0, because NATS may number
// the blocks from 1 again if all messages have expired.
func startManifest(dir fs.FS) manifest {
	m := manifest{inventory: takeInventory(dir)}
	for stream := range m.Newest {
		m.Newest[stream] = 0
		if _, used := scanBlocks(dir, stream); !used {
			m.Empty = append(m.Empty, stream)
		}
	}
	return m
}

// isUnfinishedStart reports whether m is a startManifest, so that the node was killed while it started.
func (m manifest) isUnfinishedStart() bool {
	for _, newest := range m.Newest {
		if newest != 0 {
			return false
		}
	}
	return m.Newest != nil && m.Blocks == nil
}

// readManifest returns the manifest of the previous run, which is empty if that left none.
func readManifest(dir fs.FS) (m manifest) {
	if text, _ := fs.ReadFile(dir, manifestFile); json.Unmarshal(text, &m) != nil {
		return manifest{}
	}
	return m
}

func scanFiles(dir fs.FS) manifest {
	m := manifest{inventory: takeInventory(dir), Indexes: map[string]uint32{}, Blocks: map[string]int64{}}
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
	err := replaceFile(name, text)
	if err != nil {
		_ = os.Remove(name)
	}
	return err
}

// replaceFile writes a file so that no reader sees a part of it.
func replaceFile(name string, data []byte) error {
	if err := os.WriteFile(name+".part", data, 0o600); err != nil {
		return err
	}
	return os.Rename(name+".part", name)
}

// checkFiles refuses a stream that lacks a part. It records streams that are missing, and block files that have shrunk or
// appeared since a clean shutdown or that contain a partial or corrupt message.
func (e *embeddedNode) checkFiles() error {
	dir := os.DirFS(e.Dir)
	before, now := readManifest(dir), scanFiles(dir)
	e.wasStopped.Store(before.Blocks != nil)
	if before.isUnfinishedStart() && e.dir.Cluster == "" { // a cluster node gets such a stream from the others
		if err := e.finishMetaWrites(dir); err != nil {
			return err
		}
	}
	missing, err := e.checkStreams(dir, before)
	if err != nil {
		return err
	}
	shrunk, err := e.shrunkBlocks(dir, before, now)
	if err != nil {
		return err
	}
	corrupt, err := e.corruptBlocks(dir, now)
	if err != nil {
		return err
	}
	if finding := missing + shrunk + extraBlocks(before, now) + corrupt; finding != "" {
		if err := replaceFile(filepath.Join(e.Dir, damageFile), []byte(finding)); err != nil {
			return err
		}
	}
	e.mutex.Lock()
	defer e.mutex.Unlock()
	if start := startManifest(dir); e.writeManifest(start) == nil {
		e.inventory = start.inventory
	}
	return nil
}

// isRewritten reports whether the index beside a block has changed since the manifest before. A release that keeps no
// manifest has then run, so the list of blocks is outdated.
func isRewritten(block string, before, now manifest) bool {
	index, indexed := now.Indexes[path.Dir(block)]
	return indexed && index != before.Indexes[path.Dir(block)]
}

// shrunkBlocks describes the blocks that are smaller than at the last clean shutdown. A single missing one is an error.
func (e *embeddedNode) shrunkBlocks(dir fs.FS, before, now manifest) (finding string, err error) {
	for name, size := range before.Blocks {
		if isRewritten(name, before, now) || now.Blocks[name] >= size {
			continue
		}
		if !exists(dir, name) && exists(dir, path.Dir(name)) {
			return "", e.incomplete(name)
		}
		finding += fmt.Sprintf("%s has %d of %d bytes\n", name, now.Blocks[name], size)
	}
	return finding, nil
}

// extraBlocks describes the blocks that a stream has gained since the last clean shutdown. They are left when a directory
// is copied over another, and NATS would mix their messages and deletions with the right ones.
func extraBlocks(before, now manifest) (finding string) {
	if before.Blocks == nil {
		return ""
	}
	for name, size := range now.Blocks {
		_, listed := before.Blocks[name]
		_, streamListed := before.Newest[streamOf(name)]
		if streamListed && !listed && size > 0 && !isRewritten(name, before, now) {
			finding += name + " was not there at the last shutdown; copy a log only into an empty directory\n"
		}
	}
	return finding
}

// streamOf returns the stream to which a block file belongs.
func streamOf(block string) string { return path.Base(path.Dir(path.Dir(block))) }

// corruptBlocks describes the blocks that contain a partial or corrupt message. An unreadable one is an error.
func (e *embeddedNode) corruptBlocks(dir fs.FS, now manifest) (finding string, err error) {
	getsLogAgain := e.dir.Cluster != "" && e.joining()
	for name := range now.Blocks {
		data, err := fs.ReadFile(dir, name)
		if err != nil {
			return "", e.incomplete(name)
		}
		if fault := checkBlock(name, data); fault != "" && !getsLogAgain {
			finding += name + " " + fault + "\n"
		}
	}
	return finding, nil
}

// checkBlock returns what is wrong with a block file, or "". A message consists of its length in 31 bits and a flag for
// headers, its sequence and time, the length of its subject, the subject, any length of headers, the data and a hash.
func checkBlock(name string, block []byte) string {
	const subjectAt, hashSize, hasHeaders = 22, 8, 1 << 31
	key := sha256.Sum256([]byte(streamOf(name) + "-" + strings.TrimSuffix(path.Base(name), ".blk")))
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

// markLoggedLoss writes the damage file if a warning shows that a single node's NATS has dropped messages. NATS then
// repairs its files and, at a restart, its counts, so the warning may be the only evidence.
func (e *embeddedNode) markLoggedLoss(warning string) {
	if e.Listen != "" || !e.reportsLoss(warning) {
		return
	}
	if err := datadir.MarkDamaged(e.Dir, "NATS dropped entries: "+warning); err != nil {
		e.Log.Error("cannot mark the data directory as damaged", "error", err)
	}
}

// reportsLoss reports whether a warning means a new loss. NATS has no other interface for this, so
// TestBackup_DamageBeforeRestart and TestBackup_DeletedBlock check the texts against the embedded version.
func (e *embeddedNode) reportsLoss(warning string) bool {
	switch {
	case strings.Contains(warning, "corrupt record state"): // it truncates the block there
		return true
	case strings.Contains(warning, "could not locate msg block"): // after a crash, the index may list expired blocks
		return e.wasStopped.Load()
	case strings.Contains(warning, "block data missing"): // a snapshot or write failed; a mere read may have raced with expiry
		return !strings.Contains(warning, "loadBlock error")
	case strings.Contains(warning, "skew in subject-based total"): // it resets the counts on which backups rely
		return !datadir.HasReportedLoss(e.Dir) // a loss that the operator has accepted causes this too
	}
	return false
}

// checkDamage returns ErrDamaged while an embedded log has a damage file.
func (j *Journal) checkDamage() error {
	e := nodeOf(j.js.Conn())
	if e == nil {
		return nil
	}
	path := filepath.Join(e.Dir, damageFile)
	finding, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrPermission) { // a backup may have written it as another user
		damaged.Set(0)
		j.damageLogged.Store(false)
		return nil
	}
	if damaged.Set(1); !j.damageLogged.Swap(true) {
		j.log.Error("event log storage is damaged, and data may be lost: first run server backup with a new file name, and see what is lost. "+
			"Then restore an earlier backup only if that loses less, or else delete the marker. See "+recoveryGuide,
			"marker", path, "finding", string(finding))
	}
	return ErrDamaged
}

// recoveryGuide is where messages about damage send the operator.
const recoveryGuide = "OPERATIONS.md#recovering-from-damage"
