package journal

import (
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// manifest describes the files at a clean shutdown. While the node starts or runs, it has no indexes and blocks.
type manifest struct {
	inventory
	Indexes map[string]uint32 // checksums of NATS's own indexes by directory; they change if another version runs
	Blocks  map[string]int64  // sizes by path
	Empty   []string          `json:",omitempty"` // during a start, the streams that were never written to
	Boot    string            `json:",omitempty"` // the machine's boot ID when the manifest was written
}

// bootID returns the identifier that Linux draws at each boot, or "" if there is none.
func bootID() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(id))
}

// wasKilled reports whether the run that left m ended without a clean shutdown, in the current boot of the machine. The
// kernel then still has all its completed writes. After a restart it may not, because the power may have failed.
func (m manifest) wasKilled(currentBoot string) bool {
	return m.Blocks == nil && m.Boot != "" && m.Boot == currentBoot
}

// isNewest reports whether a block is the one to which its stream appends.
func (m manifest) isNewest(block string) bool {
	return path.Base(block) == fmt.Sprintf("%d.blk", m.Newest[streamOf(block)])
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

// readManifest returns the manifest of the previous run, or an empty manifest if that run left none.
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

// writeManifest replaces the manifest. If that fails it deletes the old one, because the next start does not require a manifest.
func (n Node) writeManifest(m manifest) error {
	m.Boot = bootID()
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
