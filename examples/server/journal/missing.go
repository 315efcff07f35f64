package journal

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/cardverse/rules/examples/server/internal/datadir"
)

const streamsDir = datadir.Store + "/$G/streams/"

// inventory contains the facts about a store that rarely change, so that a running node can keep them on disk in case it
// crashes. Older blocks are not among them, because NATS deletes those at any time and leaves no trace.
type inventory struct {
	Newest map[string]int // the number of each stream's newest block
	Groups []string       // the directories of the streams' Raft groups
}

func takeInventory(dir fs.FS) inventory {
	v := inventory{Newest: map[string]int{}}
	v.Groups, _ = fs.Glob(dir, datadir.Store+"/$SYS/_js_/S-*")
	for _, stream := range streams() {
		if exists(dir, streamsDir+stream+"/meta.sum") { // NATS creates this file last
			v.Newest[stream], _ = scanBlocks(dir, stream)
		}
	}
	return v
}

// lostGroup reports whether a Raft group is gone. NATS deletes a replica's group first, and then the replica.
func (v inventory) lostGroup(dir fs.FS) bool {
	return slices.ContainsFunc(v.Groups, func(group string) bool { return !exists(dir, group) })
}

// recordStreams updates the inventory in the manifest. If NATS may be deleting a replica, it leaves that to the next call.
func (e *embeddedNode) recordStreams() {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	dir := os.DirFS(e.Dir)
	before, now := e.inventory, takeInventory(dir)
	if !e.inCluster() { // only Raft truncates a stream, so a lower number means that a block was lost
		for stream, newest := range now.Newest {
			now.Newest[stream] = max(newest, before.Newest[stream])
		}
	}
	if before.lostGroup(dir) {
		e.inventory = inventory{}
	} else if !reflect.DeepEqual(before, now) && e.writeManifest(manifest{inventory: now}) == nil {
		e.inventory = now
	}
}

func exists(dir fs.FS, name string) bool {
	_, err := fs.Stat(dir, name)
	return err == nil
}

// scanBlocks returns the number of a stream's newest block, or 0, and reports whether any of its blocks contains data.
func scanBlocks(dir fs.FS, stream string) (newest int, used bool) {
	blocks, _ := fs.Glob(dir, streamsDir+stream+"/msgs/*.blk")
	for _, name := range blocks {
		var n int
		_, _ = fmt.Sscanf(path.Base(name), "%d.blk", &n)
		newest = max(newest, n)
		if !used {
			info, err := fs.Stat(dir, name)
			used = err == nil && info.Size() > 0
		}
	}
	return newest, used
}

// checkStreams returns an error if one of a stream's files is missing or unreadable, because NATS would delete or
// overwrite the others. For a stream whose whole directory is gone, it adds a line to finding instead.
func (e *embeddedNode) checkStreams(dir fs.FS, before manifest) (finding string, err error) {
	c := streamCheck{dir: dir, before: before, member: e.dir.Cluster != ""}
	receivingReplicas := c.member && (e.isJoining() || before.lostGroup(dir))
	restoring := exists(dir, streamsDir+restoreMarker+"/meta.inf")
	if receivingReplicas || restoring {
		return "", nil // NATS was creating or deleting streams; other nodes or the backup still have the data
	}
	for _, stream := range streams() {
		at := streamsDir + stream
		if exists(dir, at) {
			if file := c.missingFile(stream); file != "" {
				return "", e.missingFileError(at + "/" + file)
			}
		} else if c.existedBefore(stream) {
			finding += at + " is missing\n"
		}
	}
	return finding, nil
}

// streamCheck compares the streams in a data directory with the manifest of its previous run.
type streamCheck struct {
	dir    fs.FS
	before manifest
	member bool // the directory belongs to a cluster
}

// existedBefore reports whether a stream is known to have been complete. Either the manifest lists it, or the node is
// standalone and some stream has entries: such a node creates all streams before its first write. For a shard, only
// entries in a shard count, because a v1 log has no shards.
func (c streamCheck) existedBefore(stream string) bool {
	if _, listed := c.before.Newest[stream]; listed {
		return true
	}
	if c.before.isUnfinishedStart() { // the manifest lists every stream that existed at startup, so this one is new
		return false
	}
	return !c.member && slices.ContainsFunc(streams(), func(other string) bool {
		return c.hasEntries(other) && (isShard(other) || !isShard(stream))
	})
}

func isShard(stream string) bool { return strings.HasPrefix(stream, legacyStream+"-") }

func (c streamCheck) hasEntries(stream string) bool {
	_, used := scanBlocks(c.dir, stream)
	return used
}

// missingFile returns the name of a missing or unreadable file in a stream's directory, or "".
func (c streamCheck) missingFile(stream string) string {
	meta := badMeta(c.dir, stream, c.isCrashedReplica())
	switch {
	case meta == "":
		return c.missingBlock(stream)
	case c.existedBefore(stream) || c.hasEntries(stream):
		return meta
	}
	return "" // NATS was creating the stream
}

// isCrashedReplica reports whether the node did not stop cleanly, and other nodes have copies of its streams.
func (c streamCheck) isCrashedReplica() bool {
	return c.member && c.before.Blocks == nil && len(takeInventory(c.dir).Groups) > 0
}

// missingBlock returns the name of a stream's newest block if that is missing, and otherwise "".
func (c streamCheck) missingBlock(stream string) string {
	newest, _ := scanBlocks(c.dir, stream)
	recorded := c.before.Newest[stream]
	replicated := len(c.before.Groups) > 0 // Raft may truncate a replica, and fills it again
	switch {
	case exists(c.dir, streamsDir+stream+"/__new_msgs__"): // NATS was replacing msgs, and will finish that
		return ""
	case newest == 0 && c.wasReplacingLastBlock(stream):
		return ""
	case newest == 0 && recorded == 0:
		return "msgs/*.blk"
	case newest == 0, newest < recorded && !replicated:
		return fmt.Sprintf("msgs/%d.blk", recorded)
	}
	return ""
}

// wasReplacingLastBlock reports whether a stream may have no block because the node was killed during startup. NATS
// deletes the blocks that are empty or have expired, and only then creates a new one. Only documents expire.
func (c streamCheck) wasReplacingLastBlock(stream string) bool {
	mayDeleteAll := stream == documentStream || slices.Contains(c.before.Empty, stream)
	return c.before.isUnfinishedStart() && mayDeleteAll && exists(c.dir, streamsDir+stream+"/msgs")
}

// finishMetaWrites writes the checksum of each stream configuration that NATS created or changed just before the node
// was killed during startup. NATS replaces meta.inf and then meta.sum, each atomically.
func (n Node) finishMetaWrites(dir fs.FS) error {
	for _, stream := range streams() {
		var config struct{ Name string }
		text, _ := fs.ReadFile(dir, streamsDir+stream+"/meta.inf")
		if json.Unmarshal(text, &config) != nil || config.Name != stream || badMeta(dir, stream, false) == "" {
			continue
		}
		if err := replaceFile(filepath.Join(n.Dir, streamsDir, stream, "meta.sum"), datadir.MetaSum(stream, text)); err != nil {
			return err
		}
	}
	return nil
}

// badMeta returns the name of the file for which NATS would ignore a stream, or "". NATS updates the configuration and then
// its checksum, so after a crash they may differ; that is harmless if the stream can be copied from other nodes.
func badMeta(dir fs.FS, stream string, mayDiffer bool) string {
	config, err := fs.ReadFile(dir, streamsDir+stream+"/meta.inf")
	if err != nil || !json.Valid(config) {
		return "meta.inf"
	}
	want := string(datadir.MetaSum(stream, config))
	if sum, _ := fs.ReadFile(dir, streamsDir+stream+"/meta.sum"); len(sum) != len(want) || string(sum) != want && !mayDiffer {
		return "meta.sum"
	}
	return ""
}

// missingFileError returns the error for a file of a stream that is missing or unreadable.
func (n Node) missingFileError(name string) error {
	return fmt.Errorf("the event log is damaged: %s is missing or unreadable. Put it back, restore a backup or, in a cluster, start this "+
		"node with an empty directory. "+recoveryGuide+" shows how to replace the file. "+
		"To start without that stream's data, move its directory out of %s",
		filepath.Join(n.Dir, name), filepath.Join(n.Dir, streamsDir))
}
