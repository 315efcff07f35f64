package journal

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/internal/fsync"
	"github.com/cardverse/rules/examples/server/internal/membership"
)

var errImporting = errors.New("the cluster is importing its log from the node that brought it")

// importOriginal restores the node's original log into its new cluster, if that is this node's task and is
// not done yet. It retries until ctx ends. The original is only read.
func (e *embeddedNode) importOriginal(ctx context.Context, nc *nats.Conn) {
	if !membership.Importer(e.cluster, e.Name) || !e.isJoining() {
		return
	}
	js, _ := jetstream.New(nc) // fails only for invalid options
	j := &Journal{js: js, log: e.Log}
	// After a crash, the marker may still be visible although its deletion will commit, and other nodes will then write.
	// So the data directory, not the marker, determines whether the import is done.
	for wait := 100 * time.Millisecond; !e.dir.Imported(e.cluster); {
		if !sleep(ctx, wait) {
			return
		}
		legacy, err := j.stream(ctx, legacyStream)
		if err == nil {
			err = j.checkRestored(ctx, legacy != nil)
		}
		if err == nil { // an earlier release imported the log
			return
		}
		if err != errImporting { // no quorum yet
			continue
		}
		if err := e.restoreOriginal(ctx, j); err != nil && ctx.Err() == nil {
			e.Log.Warn("cannot import the log yet; retrying", "error", err)
			wait = min(4*wait, 10*time.Second)
		}
	}
	_ = j.deleteMarker(ctx) // fails only if ctx has ended
}

func (e *embeddedNode) restoreOriginal(ctx context.Context, j *Journal) error {
	original, err := datadir.Open(filepath.Join(e.Dir, datadir.Original))
	if err != nil {
		return err
	}
	e.Log.Info("importing the log into the cluster", "from", original.Path)
	scratch := filepath.Join(e.Dir, "import")
	defer os.RemoveAll(scratch)
	if err := errors.Join(os.RemoveAll(scratch), original.CopyAlone(scratch)); err != nil {
		return err
	}
	file, err := os.Create(filepath.Join(scratch, "backup"))
	if err != nil {
		return err
	}
	defer file.Close()
	source, stop, err := Start(Node{Dir: scratch, Log: e.Log})
	if err != nil {
		return err
	}
	err = Backup(ctx, source, file)
	stop()
	if loss, ok := errors.AsType[*backupfile.LossError](err); ok { // as with other damage, the node serves what is left
		_, err = datadir.ReportLoss(e.Dir, loss.Error(), loss.Lost)
	}
	if err != nil {
		return err
	}
	size, err := file.Seek(0, io.SeekCurrent)
	if err != nil {
		return err
	}
	backup, err := backupfile.Read(io.NewSectionReader(file, 0, size))
	if err == nil {
		err = j.createMarker(ctx, e.Name)
	}
	if err == nil {
		err = j.restoreVerified(ctx, backup, e.cluster)
	}
	if err == nil {
		err = e.flush()
	}
	if err == nil {
		err = e.dir.MarkImported(e.cluster)
	}
	return err
}

// flush writes the node's replicas to disk, which NATS does only every two minutes without -fsync.
func (e *embeddedNode) flush() error { return fsync.Tree(filepath.Join(e.Dir, datadir.Store)) }

// reportOriginal tells the operator what to do with the original, once no replica and no member is missing.
func (e *embeddedNode) reportOriginal(infos []*jetstream.StreamInfo) {
	original := filepath.Join(e.Dir, datadir.Original)
	if _, err := os.Stat(original); err != nil {
		return
	}
	_, statErr := os.Stat(filepath.Join(e.Dir, datadir.Damaged))
	switch documents := documentInfo(infos); {
	case documents == nil || documents.Config.Metadata[verifiedKey] != e.cluster:
		e.Log.Warn("an earlier release imported the log without verifying it; keep the original until you have checked its tables", "directory", original)
	case statErr != nil: // no damage is recorded
		e.Log.Info("the cluster holds the whole log that it started from; you may delete the original", "directory", original)
	}
}
