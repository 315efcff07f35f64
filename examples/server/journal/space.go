package journal

import (
	"fmt"

	"github.com/cardverse/rules/examples/server/internal/diskspace"
)

// minFreeSpace is the free space below which the disk of an embedded log counts as full.
const minFreeSpace = 1 << 20

// errLowSpace is not ErrFull, which would tell callers that the log has compared their sequence.
var errLowSpace = fmt.Errorf("%w: less than 1 MiB of disk space is free", ErrAway)

// checkTombstoneSpace returns errLowSpace if a rollup or a purge could fill the disk of the embedded log. It returns nil
// if the free space is unknown.
//
// This works around a deadlock in NATS 2.15.3 and 2.15.4. Both operations reach fileStore.PurgeEx, which writes a 30-byte
// tombstone and calls flushPendingMsgs while it holds the store's lock. If only part of the tombstone fits on the disk,
// flushPendingMsgs calls rebuildState, which takes that lock again. Healthz and Shutdown then block forever, and so does
// recovery. Remove this guard and package diskspace once PurgeEx no longer does that.
//
// The disk can still fill between the check and the write, or on another node, so the server also limits its shutdown time.
func (j *Journal) checkTombstoneSpace() error {
	e := nodeOf(j.js.Conn())
	if e == nil {
		return nil
	}
	if free, known := diskspace.Free(e.Dir); known && free < minFreeSpace {
		return errLowSpace
	}
	return nil
}
