package datadir

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/minio/highwayhash"

	"github.com/cardverse/rules/examples/server/internal/membership"
	"github.com/cardverse/rules/examples/server/internal/shard"
)

const (
	streamsDir = Store + "/$G/streams"
	raftDir    = Store + "/$SYS/_js_" // a directory per Raft group: _meta_ for the cluster, and one per replicated stream
)

func (d *Dir) glob(pattern string) []string {
	names, _ := fs.Glob(os.DirFS(d.Path), pattern)
	return names
}

// hasStreams ignores names that start with a dot, which NATS gives to streams that it is deleting.
func (d *Dir) hasStreams() bool { return len(d.glob(streamsDir+"/[^.]*")) > 0 }

// RemoveDeletedStreams finishes the removal of deleted streams, which NATS continues in the background even after it has
// stopped.
func RemoveDeletedStreams(path string) (err error) {
	d := &Dir{Path: path}
	for _, name := range d.glob(streamsDir + "/.*") {
		err = errors.Join(err, os.RemoveAll(d.file(name)))
	}
	return err
}

// HasRaftLog reports whether the node has received anything from a cluster. Merely starting with peers leaves no entry.
func (d *Dir) HasRaftLog() bool {
	return slices.ContainsFunc(append(d.glob(raftDir+"/_meta_/msgs/*.blk"), d.glob(raftDir+"/_meta_/snapshots/*")...), func(name string) bool {
		info, err := os.Stat(d.file(name))
		return err == nil && info.Size() > 0
	})
}

// hasPeer reports whether every Raft group in the directory has a member of that name.
func (d *Dir) hasPeer(name string) bool {
	return !slices.ContainsFunc(d.glob(raftDir+"/*/peers.idx"), func(file string) bool {
		peers, _ := os.ReadFile(d.file(file))
		return !bytes.Contains(peers, []byte(membership.PeerID(name)))
	})
}

// missingStreams returns the streams that a whole log has and the directory lacks.
func (d *Dir) missingStreams(sharded bool) []string {
	names := d.glob(streamsDir + "/*")
	for i, name := range names {
		names[i] = path.Base(name)
	}
	return shard.MissingStreams(names, sharded)
}

// HasStream reports whether the directory has files of a stream.
func (d *Dir) HasStream(name string) bool { return d.has(streamsDir, name) }

// unreplicate configures every stream for one replica, because a NATS server without a cluster opens no others.
func (d *Dir) unreplicate() error {
	for _, name := range d.glob(streamsDir + "/*/meta.inf") {
		var config map[string]json.RawMessage
		text, err := os.ReadFile(d.file(name))
		if err != nil || json.Unmarshal(text, &config) != nil || config["num_replicas"] == nil || string(config["num_replicas"]) == "1" {
			continue // NATS reports what it cannot read
		}
		config["num_replicas"] = json.RawMessage("1")
		text, _ = json.Marshal(config)
		dir := path.Dir(name)
		if err := errors.Join(os.WriteFile(d.file(name), text, 0o600),
			os.WriteFile(d.file(dir, "meta.sum"), MetaSum(path.Base(dir), text), 0o600)); err != nil {
			return err
		}
	}
	return nil
}

// MetaSum returns the content of a stream's meta.sum, given that of its meta.inf.
func MetaSum(stream string, config []byte) []byte {
	key := sha256.Sum256([]byte(stream))
	sum, _ := highwayhash.New64(key[:]) // fails only if the key is not 32 bytes long
	sum.Write(config)
	return hex.AppendEncode(nil, sum.Sum(nil))
}

// Digest returns a hash of the stored messages, which is equal for copies of one log, or "" if there is no log.
func (d *Dir) Digest() (string, error) {
	if !d.hasStreams() {
		return "", nil
	}
	if missing := d.missingStreams(false); len(missing) > 0 {
		return "", fmt.Errorf("the log in %s lacks %s: copy it again, or start it once without -peers to accept that", d.Path, strings.Join(missing, ", "))
	}
	hash := sha256.New()
	for _, name := range d.glob(streamsDir + "/*/msgs/*.blk") {
		block, err := os.ReadFile(d.file(name))
		if err != nil {
			return "", err
		}
		fmt.Fprintln(hash, name, len(block))
		hash.Write(block)
	}
	return hex.EncodeToString(hash.Sum(nil)[:8]), nil
}

// Modified returns the time of the last write to a stream.
func (d *Dir) Modified() (last time.Time) {
	for _, name := range d.glob(streamsDir + "/*/msgs/*.blk") {
		if info, err := os.Stat(d.file(name)); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
		}
	}
	return last
}

// CopyAlone copies the log to a new directory, as that of a single node. NATS changes the files that it opens, so
// reading a stopped node's log takes a copy. It refuses a cluster node that holds only part of the log.
func (d *Dir) CopyAlone(to string) error {
	// A cluster node with an identity file was written by a release that has shards.
	expectShards := d.stored != nil && d.Cluster != ""
	missing := d.missingStreams(expectShards)
	switch {
	case d.Cluster != "" && d.Nonce != "" && d.has(Original):
		return fmt.Errorf("%s never caught up with its cluster: back up another node, or the log that it brought along, in %s", d.Path, d.file(Original))
	case d.Cluster != "" && d.Nonce != "":
		return fmt.Errorf("%s never caught up with its cluster: back up another node", d.Path)
	case !d.hasStreams() && d.has("node1", Store):
		return fmt.Errorf("%s was written with -nodes: back up one of its nodes, such as %s", d.Path, d.file("node1"))
	case !d.hasStreams():
		return fmt.Errorf("no server is running with data directory %s, and it contains no event log", d.Path)
	case d.Cluster != "" && len(missing) > 0:
		return fmt.Errorf("%s has no replica of %s: back up a running cluster or, in a copy of this directory, "+
			"add those subdirectories of %s from other stopped nodes", d.Path, strings.Join(missing, ", "), streamsDir)
	}
	if err := os.Mkdir(to, 0o700); err != nil { // private, because the log contains every hand
		return err
	}
	target := &Dir{Path: to}
	err := os.CopyFS(target.file(streamsDir), os.DirFS(d.file(streamsDir)))
	for _, name := range []string{Manifest, Damaged, lostFile} {
		if text, readErr := os.ReadFile(d.file(name)); readErr == nil {
			err = errors.Join(err, os.WriteFile(target.file(name), text, 0o600))
		}
	}
	if at := LastDrop(d.Path); !at.IsZero() { // a plain copy would lose the time of an empty file
		err = errors.Join(err, writeDrop(to, at))
	}
	return err
}
