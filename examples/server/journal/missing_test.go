package journal

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/datadir"
)

const testStream = "jetstream/$G/streams/TABLES-1"

// storedLogs returns directories of one log, whose stream testStream has several blocks, by the way that it ended.
func storedLogs(t *testing.T) map[string]string {
	dir := t.TempDir()
	nc, stop, err := Start(Node{Dir: dir})
	require.NoError(t, err)
	o := Options{Most: 500 << 10} // a small limit makes blocks small
	j, err := Open(t.Context(), nc, o)
	require.NoError(t, err)
	for i := range 3 {
		_, err := j.Append(t.Context(), fmt.Sprintf("1%032d", i), 0, bytes.Repeat([]byte("x"), 20<<10))
		require.NoError(t, err)
	}
	_, err = j.Append(t.Context(), fmt.Sprintf("2%032d", 0), 0, []byte("entry")) // without a manifest, only other data shows that the log was whole
	require.NoError(t, err)
	_, err = Open(t.Context(), nc, o) // Open records the inventory at once, which saves waiting for the periodic update
	require.NoError(t, err)
	dirs := map[string]string{"shutdown": dir, "crash": copyDir(t, dir), "crash of an earlier release": copyDir(t, dir)}
	stop()
	require.NoError(t, os.RemoveAll(filepath.Join(dirs["crash of an earlier release"], manifestFile)))
	require.FileExists(t, filepath.Join(dir, testStream, "msgs/3.blk"))
	return dirs
}

func copyDir(t *testing.T, from string) string {
	to := t.TempDir()
	require.NoError(t, os.CopyFS(to, os.DirFS(from)))
	return to
}

func readTree(dir string) map[string]string {
	files := map[string]string{}
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, _ error) error {
		if data, err := os.ReadFile(filepath.Join(dir, name)); err == nil {
			files[name] = string(data)
		}
		return nil
	})
	return files
}

// startOn starts a single node, and returns the number of entries in testStream and the first error.
func startOn(t *testing.T, dir string) (entries int, err error) {
	nc, stop, err := Start(Node{Dir: dir})
	if err != nil {
		return 0, err
	}
	defer stop()
	j, err := Open(t.Context(), nc, Options{})
	require.NoError(t, err)
	info, err := j.stream(t.Context(), "TABLES-1")
	require.NoError(t, err)
	if info != nil {
		entries = int(info.State.Msgs)
	}
	return entries, j.checkDamage()
}

// Whichever files of a stream are missing, nothing is lost silently, and its other files stay as they are.
func TestMissingStreamFiles(t *testing.T) {
	for ending, source := range storedLogs(t) {
		messages := []string{"", "msgs", "msgs/index.db", "msgs/1.blk msgs/2.blk msgs/3.blk", "."}
		if ending != "crash of an earlier release" {
			messages = append(messages, "msgs/3.blk", "msgs/3.blk msgs/index.db")
		}
		if ending == "shutdown" { // NATS itself deletes older blocks, at any time
			messages = append(messages, "msgs/1.blk", "msgs/2.blk msgs/index.db")
		}
		for _, meta := range []string{"", "meta.inf", "meta.sum", "meta.inf meta.sum"} {
			for _, message := range messages {
				parts, dir := strings.Fields(meta+" "+message), copyDir(t, source)
				for _, part := range parts {
					require.NoError(t, os.RemoveAll(filepath.Join(dir, testStream, part)))
				}
				before := readTree(filepath.Join(dir, testStream))
				entries, err := startOn(t, dir)
				if len(parts) == 0 || slices.Equal(parts, []string{"msgs/index.db"}) {
					require.NoError(t, err, "%s, without %s", ending, parts)
					require.Equal(t, 3, entries)
					continue
				}
				require.Error(t, err, "%s, without %s: %d entries", ending, parts, entries)
				if len(before) > 0 || !errors.Is(err, ErrDamaged) {
					require.ErrorContains(t, err, "TABLES-1", "%s, without %s", ending, parts)
					require.True(t, fmt.Sprint(before) == fmt.Sprint(readTree(filepath.Join(dir, testStream))), "%s, without %s", ending, parts)
				}
			}
		}
	}
}

func TestUnreadableStreamFiles(t *testing.T) {
	for ending, source := range storedLogs(t) {
		for _, part := range []string{"meta.inf", "meta.sum", "msgs", "msgs/2.blk"} {
			dir := copyDir(t, source)
			path := filepath.Join(dir, testStream, part)
			require.NoError(t, os.RemoveAll(path))
			if part == "msgs/2.blk" {
				require.NoError(t, os.Mkdir(path, 0o700)) // permissions would not stop root
			} else {
				require.NoError(t, os.WriteFile(path, []byte("{}"), 0o600))
			}
			_, err := startOn(t, dir)
			require.ErrorContains(t, err, "TABLES-1", "%s, %s", ending, part)
		}
	}
}

// The remedies that OPERATIONS.md gives for a refused start work.
func TestMissingStreamFiles_Remedies(t *testing.T) {
	source, empty := storedLogs(t)["shutdown"], t.TempDir()
	_, err := startOn(t, empty)
	require.NoError(t, err)
	for _, c := range []struct {
		missing string
		remedy  func(stream string) error
		entries int
		err     error
	}{
		{"meta.inf", func(stream string) error {
			files := readTree(filepath.Join(empty, testStream))
			return errors.Join(os.WriteFile(stream+"/meta.inf", []byte(files["meta.inf"]), 0o600), os.WriteFile(stream+"/meta.sum", []byte(files["meta.sum"]), 0o600))
		}, 3, nil},
		{"msgs/2.blk", func(stream string) error { return os.WriteFile(stream+"/msgs/2.blk", nil, 0o600) }, 2, ErrDamaged},
		{"msgs/3.blk", func(stream string) error { return os.WriteFile(stream+"/msgs/3.blk", nil, 0o600) }, 2, ErrDamaged},
		{"msgs", os.RemoveAll, 0, ErrDamaged},
	} {
		dir := copyDir(t, source)
		require.NoError(t, os.RemoveAll(filepath.Join(dir, testStream, c.missing)))
		_, err := startOn(t, dir)
		require.ErrorContains(t, err, c.missing)
		require.NoError(t, c.remedy(filepath.Join(dir, testStream)))
		entries, err := startOn(t, dir)
		require.Equal(t, c.err, err, c.missing)
		require.Equal(t, c.entries, entries, c.missing)
		require.NoError(t, os.RemoveAll(filepath.Join(dir, damageFile)))
		_, err = startOn(t, dir)
		require.NoError(t, err, c.missing)
	}
}

// What NATS leaves when it is killed in the middle of its own work is not damage.
func TestInterruptedWork(t *testing.T) {
	const group = "jetstream/$SYS/_js_/S-R3F-test"
	source := storedLogs(t)["crash"]
	for name, c := range map[string]struct {
		isJoining, unrecorded bool
		remove, create        string // relative to testStream
		isDamage              bool
	}{
		"creating":               {unrecorded: true, remove: "meta.sum msgs", create: "msgs/1.blk"},
		"not yet created":        {unrecorded: true, remove: "."},
		"importing":              {isJoining: true, remove: "meta.inf"},
		"import starting again":  {isJoining: true, remove: "."},
		"restoring":              {remove: ".", create: "../RESTORING/meta.inf"},
		"purging":                {remove: "msgs", create: "__new_msgs__/4.blk"},
		"truncating":             {remove: "msgs/3.blk"},
		"moving away":            {remove: "../../../../" + group + " meta.inf"},
		"moved away":             {remove: "../../../../" + group + " ."},
		"lost":                   {remove: ".", isDamage: true},
		"lost its configuration": {remove: "meta.inf", isDamage: true},
		"lost its configuration without a manifest": {unrecorded: true, remove: "meta.inf", isDamage: true},
	} {
		dir := copyDir(t, source)
		require.NoError(t, os.MkdirAll(filepath.Join(dir, group), 0o700))
		e := &embeddedNode{Node: Node{Dir: dir, Listen: "127.0.0.1:1"}, dir: &datadir.Dir{Identity: datadir.Identity{Cluster: "test"}}}
		e.recordStreams()
		if c.unrecorded {
			require.NoError(t, os.Remove(filepath.Join(dir, manifestFile)))
		}
		if c.isJoining {
			e.dir.Nonce = "nonce"
		}
		for part := range strings.FieldsSeq(c.remove) {
			require.NoError(t, os.RemoveAll(filepath.Join(dir, testStream, part)))
		}
		if path := filepath.Join(dir, testStream, c.create); c.create != "" {
			require.NoError(t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, nil, 0o600)))
		}
		err := e.checkFiles()
		_, statErr := os.Stat(filepath.Join(dir, damageFile))
		require.Equal(t, c.isDamage, err != nil || statErr == nil, "%s: %v", name, err)
	}
}

// A start that is killed can leave a stream without blocks or without a matching checksum. The same files are damage if
// the last start had finished.
func TestInterruptedStart(t *testing.T) {
	remove := func(name string) func(string) error {
		return func(dir string) error { return os.Remove(filepath.Join(dir, streamsDir, name)) }
	}
	source := storedLogs(t)["shutdown"]
	withLog(t, source, func(j *Journal) error { return j.Keep(t.Context(), "record.a.1", []byte("record")) })
	for name, c := range map[string]struct {
		change   func(dir string) error
		isDamage bool
	}{
		"last expired block deleted": {change: remove("KEPT/msgs/1.blk")},
		"empty block deleted":        {change: remove("TABLES-3/msgs/1.blk")},
		"checksum not yet created":   {change: remove("TABLES-3/meta.sum")},
		"checksum not yet updated": {change: func(dir string) error {
			config := readTree(filepath.Join(dir, testStream))["meta.inf"]
			config = strings.Replace(config, `"max_bytes":`, `"max_bytes":1`, 1)
			return os.WriteFile(filepath.Join(dir, testStream, "meta.inf"), []byte(config), 0o600)
		}},
		"entries deleted": {isDamage: true, change: remove("TABLES-2/msgs/1.blk")},
		"configuration destroyed": {isDamage: true, change: func(dir string) error {
			return os.WriteFile(filepath.Join(dir, testStream, "meta.inf"), []byte("{}"), 0o600)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := copyDir(t, source)
			nc, stop, err := Start(Node{Dir: dir})
			require.NoError(t, err)
			defer stop()
			nodeOf(nc).maintain(false) // as if a second had passed
			unfinished := copyDir(t, dir)
			_, err = Open(t.Context(), nc, Options{})
			require.NoError(t, err)
			finished := copyDir(t, dir)
			require.NoError(t, errors.Join(c.change(unfinished), c.change(finished)))

			_, err = startOn(t, finished)
			require.ErrorContains(t, err, "missing or unreadable")
			for range 2 {
				entries, err := startOn(t, unfinished)
				if c.isDamage {
					require.ErrorContains(t, err, "missing or unreadable")
				} else {
					require.NoError(t, err)
					require.Equal(t, 3, entries)
				}
			}
		})
	}
}

// withLog runs a single node while it calls f.
func withLog(t *testing.T, dir string, f func(*Journal) error) {
	nc, stop, err := Start(Node{Dir: dir})
	require.NoError(t, err)
	defer stop()
	j, err := Open(t.Context(), nc, Options{})
	require.NoError(t, err)
	require.NoError(t, f(j))
}

// Copying a directory over another state of the same log leaves blocks that the copy does not have.
func TestExtraBlocks(t *testing.T) {
	older := storedLogs(t)["shutdown"]
	newer := copyDir(t, older)
	withLog(t, newer, func(j *Journal) error {
		_, err := j.Append(t.Context(), fmt.Sprintf("1%032d", 3), 0, make([]byte, 20<<10))
		return errors.Join(err, j.Forget(t.Context(), fmt.Sprintf("1%032d", 0)))
	})
	for extra, dirs := range map[string][2]string{"1.blk": {older, newer}, "4.blk": {newer, older}} {
		target := copyDir(t, dirs[0])
		for name, data := range readTree(dirs[1]) {
			require.NoError(t, os.WriteFile(filepath.Join(target, name), []byte(data), 0o600))
		}
		_, err := startOn(t, target)
		require.ErrorIs(t, err, ErrDamaged)
		require.Contains(t, readTree(target)[damageFile], "TABLES-1/msgs/"+extra)
	}

	// A release that keeps no manifest adds blocks too, but also rewrites the index.
	require.NoError(t, os.WriteFile(filepath.Join(newer, manifestFile), []byte(readTree(older)[manifestFile]), 0o600))
	entries, err := startOn(t, newer)
	require.NoError(t, err)
	require.Equal(t, 3, entries)
}

// A running node does not forget its newest block when that is deleted, so the start after a crash is refused.
func TestNewestBlockDeletedBeforeCrash(t *testing.T) {
	dir, crashed := storedLogs(t)["shutdown"], ""
	withLog(t, dir, func(j *Journal) error {
		require.NoError(t, os.Remove(filepath.Join(dir, testStream, "msgs/3.blk")))
		nodeOf(j.js.Conn()).recordStreams()
		crashed = copyDir(t, dir)
		return nil
	})
	_, err := startOn(t, crashed)
	require.ErrorContains(t, err, "3.blk is missing")
}
