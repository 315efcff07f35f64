package main

// These tests check that a backup contains the whole log of the named directory, or says why not.

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/journal"
)

// startLog starts a single node's log, with a size limit that makes its blocks small.
func startLog(t *testing.T, data string) (j *journal.Journal, stop func()) {
	nc, stop, err := journal.Start(journal.Node{Dir: data})
	require.NoError(t, err)
	j, err = journal.Open(t.Context(), nc, journal.Options{Most: 600 << 10})
	require.NoError(t, err)
	return j, stop
}

const sampleSize = 80 // the number of records, and of entries in sampleTable; either kind fills several blocks

var (
	sampleTable = fmt.Sprintf("1%032d", 0)
	sampleText  = bytes.Repeat([]byte("x"), 1000)
)

// sampleLog returns the directory of a stopped node.
func sampleLog(t *testing.T) string {
	data := t.TempDir()
	j, stop := startLog(t, data)
	defer stop()
	for i := range uint64(sampleSize) {
		_, err := j.Append(t.Context(), sampleTable, i, sampleText)
		require.NoError(t, err)
		require.NoError(t, j.Keep(t.Context(), fmt.Sprint("record.a.", i), sampleText))
	}
	return data
}

// countSample returns the number of the sample's records and entries that can be read.
func countSample(t *testing.T, j *journal.Journal) (n int) {
	for i := range sampleSize {
		if text, _ := j.Kept(t.Context(), fmt.Sprint("record.a.", i)); bytes.Equal(text, sampleText) {
			n++
		}
	}
	_ = j.Read(t.Context(), sampleTable, 0, func(journal.Entry) { n++ }) // damage may cause an error
	return n
}

// countRestored is countSample for a backup.
func countRestored(t *testing.T, file string) int {
	data := t.TempDir()
	require.NoError(t, run(t.Context(), []string{"restore", "-data", data, file}))
	j, stop := startLog(t, data)
	defer stop()
	return countSample(t, j)
}

func readFile(t *testing.T, path string) []byte {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	return data
}

// NATS skips what it cannot read. However and whenever that happens, the next backup reports it.
func TestBackup_DamageWhileRunning(t *testing.T) {
	zeroed := func(block []byte) []byte { clear(block[8<<10 : 16<<10]); return block }
	flipped := func(block []byte) []byte { block[500] ^= 1; return block }
	emptied := func([]byte) []byte { return nil }
	for name, c := range map[string]struct {
		stream             string
		damage             func(block []byte) []byte
		readFirst, restart bool
	}{
		"zeroed records":           {stream: "KEPT", damage: zeroed},
		"zeroed entries":           {stream: "TABLES-1", damage: zeroed},
		"one bit of a record":      {stream: "KEPT", damage: flipped},
		"one bit of an entry":      {stream: "TABLES-1", damage: flipped},
		"emptied block":            {stream: "KEPT", damage: emptied},
		"skipped for a player":     {stream: "TABLES-1", damage: zeroed, readFirst: true},
		"skipped before a restart": {stream: "KEPT", damage: zeroed, readFirst: true, restart: true},
	} {
		t.Run(name, func(t *testing.T) {
			data, file := sampleLog(t), filepath.Join(t.TempDir(), "backup")
			nightly := []string{"backup", "-data", data, file}
			require.NoError(t, run(t.Context(), nightly))
			good := readFile(t, file)

			j, stop := startLog(t, data)
			defer func() { stop() }()
			runtime.GC() // empties NATS's block caches
			block := filepath.Join(data, "jetstream/$G/streams", c.stream, "msgs/2.blk")
			require.NoError(t, os.WriteFile(block, c.damage(readFile(t, block)), 0o600))
			if c.readFirst {
				require.Less(t, countSample(t, j), 2*sampleSize)
			}
			if c.restart {
				stop()
				j, stop = startLog(t, data)
			}

			url, err := journal.Client(data)
			require.NoError(t, err)
			for _, args := range [][]string{{"backup", "-nats", url, file}, nightly, nightly} {
				require.ErrorContains(t, run(t.Context(), args), "last good copy")
				require.True(t, bytes.Equal(good, readFile(t, file)), "the good backup was replaced")
			}
			require.ErrorIs(t, j.Healthy(t.Context()), journal.ErrDamaged)
			require.Contains(t, string(readFile(t, filepath.Join(data, datadir.Damaged))), c.stream)

			output, err := command(t, "backup", "-data", data, file+".new").CombinedOutput()
			require.NoError(t, err, "%s", output)
			require.Contains(t, string(output), "warning: the event log is damaged")
			require.Equal(t, countSample(t, j), countRestored(t, file+".new"))

			require.NoError(t, os.Remove(filepath.Join(data, datadir.Damaged)))
			require.NoError(t, run(t.Context(), nightly), "the loss was accepted")
			require.NoError(t, j.Healthy(t.Context()))
		})
	}
}

// At a restart, NATS can forget what it has lost, so that no backup could notice. The node must remember it.
func TestBackup_DamageBeforeRestart(t *testing.T) {
	zero := func(block string) error { return os.WriteFile(block, make([]byte, len(readFile(t, block))), 0o600) }
	empty := func(block string) error { return os.Truncate(block, 0) }
	for name, c := range map[string]struct {
		block       string
		damage      func(block string) error
		read, crash bool
	}{
		"zeroed":             {block: "KEPT/msgs/2.blk", damage: zero, read: true},
		"zeroed, then crash": {block: "KEPT/msgs/2.blk", damage: zero, read: true, crash: true},
		"newest zeroed":      {block: "TABLES-1/msgs/3.blk", damage: zero, read: true},
		"emptied":            {block: "KEPT/msgs/2.blk", damage: empty, read: true},
		"deleted":            {block: "KEPT/msgs/2.blk", damage: os.Remove},
		"deleted and read":   {block: "TABLES-1/msgs/2.blk", damage: os.Remove, read: true},
	} {
		t.Run(name, func(t *testing.T) {
			data, file := sampleLog(t), filepath.Join(t.TempDir(), "backup")
			backUp := func() error { return run(t.Context(), []string{"backup", "-data", data, file}) }
			require.NoError(t, backUp())

			j, stop := startLog(t, data)
			runtime.GC() // empties NATS's block caches
			require.NoError(t, c.damage(filepath.Join(data, "jetstream/$G/streams", c.block)))
			if c.read {
				require.Less(t, countSample(t, j), 2*sampleSize)
			}
			require.NoError(t, j.Keep(t.Context(), "record.b.1", sampleText)) // makes NATS save its index
			if c.crash {
				crashed := t.TempDir()
				require.NoError(t, os.CopyFS(crashed, os.DirFS(data)))
				data = crashed
			}
			stop()
			require.ErrorContains(t, backUp(), "last good copy", "stopped")

			j, stop = startLog(t, data)
			defer stop()
			require.ErrorContains(t, backUp(), "last good copy", "restarted")
			require.ErrorIs(t, j.Healthy(t.Context()), journal.ErrDamaged)
		})
	}
}

// NATS cannot take a snapshot past a deleted block. The node reports that at once, and a restart makes the rest readable.
func TestBackup_DeletedBlock(t *testing.T) {
	data, file := sampleLog(t), filepath.Join(t.TempDir(), "backup")
	backUp := func() error { return run(t.Context(), []string{"backup", "-data", data, file}) }
	j, stop := startLog(t, data)
	defer func() { stop() }()
	runtime.GC() // empties NATS's block caches
	require.NoError(t, os.Remove(filepath.Join(data, "jetstream/$G/streams/TABLES-1/msgs/2.blk")))
	require.ErrorContains(t, backUp(), "block data missing")
	require.Eventually(t, func() bool { return datadir.Damage(data) != "" }, 20*time.Second, 10*time.Millisecond)
	require.ErrorIs(t, j.Healthy(t.Context()), journal.ErrDamaged)

	stop()
	j, stop = startLog(t, data)
	require.NoError(t, backUp())
	require.Equal(t, countSample(t, j), countRestored(t, file))
}

// A copy of a running node's directory contains that node's URL.
func TestBackup_CopyOfRunningNode(t *testing.T) {
	data := sampleLog(t)
	copied := t.TempDir()
	file := filepath.Join(t.TempDir(), "backup")
	j, stop := startLog(t, data)
	defer stop()
	require.NoError(t, os.CopyFS(copied, os.DirFS(data)))
	require.NoError(t, j.Forget(t.Context(), sampleTable))

	require.NoError(t, run(t.Context(), []string{"backup", "-data", copied, file}))
	require.Equal(t, 2*sampleSize, countRestored(t, file))
	require.ErrorContains(t, removeNode(t.Context(), copied, "node1"), "no server is running")
}

func TestBackup_RestartOnFullDisk(t *testing.T) {
	disk := t.TempDir()
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", disk).CombinedOutput(); err != nil {
		t.Skipf("cannot mount a small disk: %s", out)
	}
	t.Cleanup(func() { require.NoError(t, exec.Command("umount", disk).Run()) })
	s, data := newNodes(t, 3), filepath.Join(disk, "data")
	file := filepath.Join(s.dir, "backup")
	s.start(0, "-peers", "", "-data", data)
	s.wait(0)
	table, token := s.open("core7")
	s.stop(0)
	// A second link keeps the server from freeing space by deleting its manifest.
	require.NoError(t, os.Link(filepath.Join(data, datadir.Manifest), filepath.Join(disk, "link")))
	filler := filepath.Join(disk, "filler")
	require.Error(t, os.WriteFile(filler, make([]byte, 4<<20), 0o600))

	s.start(0, "-peers", "", "-data", data)
	s.until("log_away", func() error {
		require.NotContains(t, s.log(0), "\nserver: ", "the server exited")
		_, health, err := s.send(0, "GET", "/healthz", "", nil)
		return errorUnless(health["code"] == "log_away", health, err)
	})
	s.requireCommandFails("disk is full", "backup", "-data", data, file)

	require.NoError(t, os.Remove(filler))
	s.wait(0)
	s.until("a write", func() error {
		status, response, err := s.send(0, "POST", table+"/matches", token, nil)
		return errorUnless(status == 200, status, response, err)
	})
	s.mustRun("backup", "-data", data, file)
	s.stop(0)
	s.mustRun("restore", "-data", s.data(0), file)
	s.start(0, "-peers", "")
	require.EqualValues(t, 1, s.ok("GET", table, token, nil)["match"])
}
