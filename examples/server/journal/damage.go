package journal

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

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

var damagedGauge = promauto.NewGauge(prometheus.GaugeOpts{Name: "cardverse_log_damaged", Help: "1 if stored data may have been lost."})

// checkFiles returns an error if a stream lacks a file. It records streams that are missing, and block files that have
// shrunk or appeared since a clean shutdown or that contain a partial or corrupt message.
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
	corrupt, err := e.corruptBlocks(dir, before, now)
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

// shrunkBlocks describes the blocks that are smaller than at the last clean shutdown. It returns an error if a block
// is missing from a directory that still exists.
func (e *embeddedNode) shrunkBlocks(dir fs.FS, before, now manifest) (finding string, err error) {
	for name, size := range before.Blocks {
		if isRewritten(name, before, now) || now.Blocks[name] >= size {
			continue
		}
		if !exists(dir, name) && exists(dir, path.Dir(name)) {
			return "", e.missingFileError(name)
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

// corruptBlocks describes the blocks that contain a partial or corrupt message. An unreadable one is an error.
//
// It accepts what looks like a write that SIGKILL has torn. Such a write was never acknowledged, and NATS removes it.
func (e *embeddedNode) corruptBlocks(dir fs.FS, before, now manifest) (finding string, err error) {
	getsLogAgain, wasKilled := e.dir.Cluster != "" && e.isJoining(), before.wasKilled(bootID())
	for name := range now.Blocks {
		data, err := fs.ReadFile(dir, name)
		if err != nil {
			return "", e.missingFileError(name)
		}
		problem := checkBlock(name, data)
		if problem == "" || getsLogAgain {
			continue
		}
		if torn := tornBytes(name, data); torn > 0 && wasKilled && now.isNewest(name) {
			if err := e.acceptTornWrite(name, torn); err != nil {
				return "", err
			}
			continue
		}
		finding += name + " " + problem + "\n"
	}
	return finding, nil
}

// acceptTornWrite logs a partial entry that NATS will drop. A single node has no other replica, so it also protects its
// earlier backups, in case the block was cut in another way.
func (e *embeddedNode) acceptTornWrite(block string, size int) error {
	if e.dir.Cluster == "" {
		if err := datadir.MarkDropped(e.Dir); err != nil {
			return fmt.Errorf("record the partial entry in %s: %w", block, err)
		}
	}
	e.Log.Warn("dropping a partial entry, probably an unacknowledged write that was torn when the process was killed; see "+recoveryGuide,
		"block", block, "bytes", size)
	return nil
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
	case strings.Contains(warning, "corrupt record state"): // NATS truncates the block at that record
		return true
	case strings.Contains(warning, "could not locate msg block"): // after a crash, the index may list expired blocks
		return e.wasStopped.Load()
	case strings.Contains(warning, "block data missing"): // a snapshot or write failed; a mere read may have raced with expiry
		return !strings.Contains(warning, "loadBlock error")
	case strings.Contains(warning, "skew in subject-based total"): // NATS resets the counts on which backups rely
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
	if err != nil && !errors.Is(err, fs.ErrPermission) { // a backup may have written the file as another user
		damagedGauge.Set(0)
		j.damageLogged.Store(false)
		return nil
	}
	damagedGauge.Set(1)
	if !j.damageLogged.Swap(true) {
		j.log.Error("event log storage is damaged, and data may be lost: first run server backup with a new file name, and see what is lost. "+
			"Then restore an earlier backup only if that loses less, or else delete the marker. See "+recoveryGuide,
			"marker", path, "finding", string(finding))
	}
	return ErrDamaged
}

// recoveryGuide is where messages about damage send the operator.
const recoveryGuide = "OPERATIONS.md#recovering-from-damage"
