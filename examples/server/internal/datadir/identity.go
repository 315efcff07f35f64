// Package datadir keeps the identity of a data directory, and knows how NATS lays out its files there.
//
// NATS deletes or overwrites streams that its cluster does not assign to its server name. So a directory is checked
// before NATS starts, and a clustered NATS is never started on data that did not come from its own cluster.
package datadir

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cardverse/rules/examples/server/internal/fsync"
)

// Names within a data directory.
const (
	Store    = "jetstream" // everything that NATS writes
	Original = "original"  // a data directory with the log that this node brought into its cluster
	Staging  = "restore-"  // the prefix of a directory that a restore is writing
	Damaged  = "damaged"   // describes damage found at startup or by a backup, until the operator deletes it
	Manifest = "manifest"  // describes the store at a clean shutdown

	identityFile = "identity"
	aloneFile    = "alone" // marks a single node; every release writes it, and operators delete it to grow the node into a cluster
)

// releasedCluster is the name of every cluster that formed before directories had an identity.
const releasedCluster = "cardverse"

// Identity is the content of the identity file.
type Identity struct {
	Name    string `json:"name,omitempty"`    // the node's name; empty for a single node, which may change its name
	Cluster string `json:"cluster,omitempty"` // empty for a single node
	Server  string `json:"server,omitempty"`  // its name in NATS, if that is not Name
	// Nonce identifies the directory from its first start with peers until it has caught up with its cluster.
	Nonce string `json:"nonce,omitempty"`
	// Restored is set until the first start after a restore, which may be as a single node or in a new cluster.
	Restored bool `json:"restored,omitempty"`
}

// Dir is a data directory, which the caller has locked.
type Dir struct {
	Path string
	Identity
	stored *Identity // nil without an identity file
}

// Open reads a directory's identity, or infers it if an earlier release wrote the directory. It changes nothing.
func Open(path string) (*Dir, error) {
	d := &Dir{Path: path}
	text, err := os.ReadFile(d.file(identityFile))
	if err == nil {
		err = json.Unmarshal(text, &d.Identity)
		d.stored = new(d.Identity)
	} else if errors.Is(err, fs.ErrNotExist) {
		err = nil
		if d.HasRaftLog() {
			d.Cluster = releasedCluster
		}
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w; start this node with an empty directory, or restore a backup", d.file(identityFile), err)
	}
	if d.has(aloneFile) { // an earlier release may have run a cluster node alone, after which its replicas have diverged
		d.Name = ""
		d.Cluster = ""
		d.Server = ""
	}
	return d, nil
}

// UseAlone claims the directory for a single node.
func (d *Dir) UseAlone() error {
	if d.Cluster != "" {
		return fmt.Errorf("%s belongs to a cluster node%s: start it with its -name and -peers. If the other nodes are lost, "+
			"run server backup on this directory and restore the file into a new one", d.Path, quoted(d.Name))
	}
	if err := d.checkInterrupted(); err != nil {
		return err
	}
	d.Identity = Identity{}
	if err := errors.Join(os.WriteFile(d.file(aloneFile), nil, 0o600), d.save()); err != nil {
		return err
	}
	return d.unreplicate()
}

// UseInCluster checks that a cluster node of that name may use the directory. Its data stays as it is until Join.
func (d *Dir) UseInCluster(name string) error {
	switch {
	case d.has(aloneFile) && !d.Restored:
		// Save the identity as a single node. Otherwise, deleting aloneFile would make the directory look like a cluster
		// member's again.
		if d.HasRaftLog() {
			_ = d.save()
		}
		return fmt.Errorf("%s contains a single-server log: to start a new cluster from it, delete the file %s; "+
			"to join a cluster that has a log, use an empty directory", d.Path, d.file(aloneFile))
	case d.Name != "" && d.Name != name:
		return fmt.Errorf("%s belongs to the node %q, not %q: start it with -name %s, or give %q an empty directory", d.Path, d.Name, name, d.Name, name)
	case d.Name == "" && d.Cluster != "" && !d.hasPeer(name):
		return fmt.Errorf("%s belongs to a cluster node that is not named %q: start it with its original -name, or give %q an empty directory", d.Path, name, name)
	case d.Cluster != "" && d.HasRaftLog():
		return nil
	}
	if err := d.checkInterrupted(); err != nil {
		return err
	}
	if d.hasStreams() && d.has(Original) {
		return fmt.Errorf("%s is left from an earlier cluster: move it out of the data directory", d.file(Original))
	}
	if d.Nonce == "" {
		d.Nonce = rand.Text()
	}
	return d.save()
}

// Join makes the directory that of a node in a cluster. Unless it is already a member, its data moves to Original.
func (d *Dir) Join(name, server, cluster string) (err error) {
	if d.Cluster != cluster || !d.HasRaftLog() {
		if !d.hasStreams() {
			err = os.RemoveAll(d.file(Store))
		} else if err = os.Mkdir(d.file(Original), 0o700); err == nil {
			err = os.Rename(d.file(Store), d.file(Original, Store))
		}
	}
	if err == nil {
		err = os.RemoveAll(d.file(aloneFile))
	}
	if err != nil {
		return err
	}
	d.Name = name
	d.Server = server
	d.Cluster = cluster
	d.Restored = false
	if server == name {
		d.Server = ""
	}
	return d.save()
}

// checkInterrupted refuses what an interrupted restore left, and takes back the data that an interrupted Join moved.
func (d *Dir) checkInterrupted() error {
	if staged := d.glob(Staging + "*"); len(staged) > 0 && !d.has(Store) {
		return fmt.Errorf("a restore into %s was interrupted: run it again, or delete %s to start with an empty log", d.Path, d.file(staged[0]))
	}
	if d.Cluster != "" {
		return nil
	}
	if !d.has(Store) && d.has(Original, Store) {
		if err := os.Rename(d.file(Original, Store), d.file(Store)); err != nil {
			return err
		}
	}
	_ = os.Remove(d.file(Original)) // succeeds only if the directory is empty
	return nil
}

// CaughtUp records that the node has received its replicas.
func (d *Dir) CaughtUp() error {
	d.Nonce = ""
	return d.save()
}

// MarkRestored records that a directory contains a restored backup.
func MarkRestored(path string) error {
	return (&Dir{Path: path, Identity: Identity{Restored: true}}).save()
}

// save replaces the identity file atomically, if the identity has changed.
func (d *Dir) save() error {
	if d.stored != nil && *d.stored == d.Identity {
		return nil
	}
	text, _ := json.Marshal(d.Identity)
	part, err := os.OpenFile(d.file(identityFile+".part"), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = part.Write(append(text, '\n'))
	if err = errors.Join(err, part.Sync(), part.Close()); err == nil {
		err = os.Rename(part.Name(), d.file(identityFile))
	}
	if err != nil {
		return err
	}
	_ = fsync.Dir(d.Path) // best effort: the file is already in place
	d.stored = new(d.Identity)
	return nil
}

func (d *Dir) file(names ...string) string { return filepath.Join(d.Path, filepath.Join(names...)) }

func (d *Dir) has(names ...string) bool {
	_, err := os.Stat(d.file(names...))
	return err == nil
}

// quoted returns a name for the end of a phrase, or "" if it is unknown.
func quoted(name string) string {
	if name == "" {
		return ""
	}
	return fmt.Sprintf(" named %q", name)
}
