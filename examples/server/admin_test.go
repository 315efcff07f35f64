//go:build unix

package main

import (
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// orphanTimeout is a little more than the time after which NATS deletes streams that its cluster does not list.
const orphanTimeout = 45 * time.Second

// TestAdministration follows OPERATIONS.md slowly, out of order and with wrong flags. Each procedure ends with all data
// present, or with a refusal that changed nothing.
func TestAdministration(t *testing.T) {
	runConcurrently(t, map[string]func(*testing.T){
		"grow with a late node":             testGrowLate,
		"grow from one directory":           testGrowFromOne,
		"grow from different logs":          testGrowFromDifferentLogs,
		"grow with crashes":                 testGrowWithCrashes,
		"grow and lose a receiver":          testGrowAndLoseReceiver,
		"two nodes become three":            testTwoBecomeThree,
		"replace with two replicas":         testReplaceWithTwoReplicas,
		"wrong flags":                       testWrongFlags,
		"lose two nodes":                    testLoseTwo,
		"replace under another name":        testReplaceUnderNewName,
		"replace under the same name":       testReplace,
		"mistyped directory":                testMistypedDirectory,
		"mistyped directory of one replica": testMistypedDirectoryOfOneReplica,
		"outdated directory":                testOutdatedDirectory,
		"backup over another log":           testBackupOverAnotherLog,
		"change replicas":                   testChangeReplicas,
		"backup instead of restore":         testBackupInsteadOfRestore,
		"external NATS 2.10":                testRefusedNATS,
		"external NATS 2.11":                testOldestNATS,
	})
}

func testGrowLate(t *testing.T) {
	s := newNodes(t, 3)
	items := s.fillAlone(0)
	s.requireStartRefused(0, "contains a single-server log")
	s.copyData(0, 1, 2)
	original := s.checksums(s.data(0))
	s.start(1)
	s.start(2)
	s.requireUnavailable(items, orphanTimeout, 1, 2)
	require.Contains(t, s.log(1), "no response from "+s.peers[0])
	s.start(0)
	s.requireAll(items, 0, 1, 2)
	s.awaitReplicas(2, 3, 3)
	for i := range 3 {
		s.awaitLog(i, "you may delete the original")
		require.Equal(t, original, s.checksums(filepath.Join(s.data(i), "original")))
	}
}

// The empty nodes start first. Afterwards, any two nodes have everything.
func testGrowFromOne(t *testing.T) {
	s := newNodes(t, 3)
	items, file := s.fillAlone(2), filepath.Join(s.dir, "backup")
	s.mustRun("backup", "-data", s.data(2), file)
	s.lose(2)
	s.start(0)
	s.start(1)
	s.requireUnavailable(items, 10*time.Second, 0, 1)
	s.mustRun("restore", "-data", s.data(2), file)
	s.start(2)
	s.requireAll(items, 0, 1, 2)
	maps.Copy(items, s.fill())
	s.awaitReplicas(0, 3, 3)
	s.stop(0, 1, 2)
	const importing = "importing the log into the cluster"
	attempts := strings.Count(s.log(2), importing) // an attempt is retried if NATS is not ready for it
	require.Positive(t, attempts)
	s.start(0)
	s.start(1)
	s.requireAll(items, 0, 1)
	s.start(2) // this node must not import the original again
	s.requireAll(items, 2)
	require.Equal(t, attempts, strings.Count(s.log(2), importing))
}

func testGrowFromDifferentLogs(t *testing.T) {
	s := newNodes(t, 3)
	items, other := s.fillAlone(0), s.fillAlone(1)
	s.copyData(0)
	s.copyData(1)
	s.start(0)
	s.start(2)
	before := s.checksums(s.data(1))
	s.start(1)
	s.until("a node refuses", func() error {
		return hasLogged(s.log(0)+s.log(1), "server: the nodes node0 and node1 have different logs")
	})
	s.stop(0, 1)
	require.Equal(t, before, s.checksums(s.data(1)))

	aside := filepath.Join(s.dir, "aside")
	require.NoError(t, os.Rename(s.data(1), aside))
	s.start(0)
	s.start(1)
	s.requireAll(items, 0, 1, 2)
	s.lose(1)
	require.NoError(t, os.Rename(aside, s.data(1)))
	s.requireStartRefused(1, "a log that the running cluster (node2, node0) did not start from")
	s.start(1, "-peers", "")
	s.requireAll(other, 1)
}

// The importing node is killed after it has restored one stream, and after three.
func testGrowWithCrashes(t *testing.T) {
	s := newNodes(t, 3)
	items := s.fillAlone(0)
	s.copyData(0)
	s.start(1)
	s.start(2)
	for _, stream := range []string{"KEPT", "TABLES-1"} {
		s.start(0)
		s.awaitLog(0, "importing the log")
		for end := time.Now().Add(2 * time.Minute); ; time.Sleep(time.Millisecond) {
			if found, _ := filepath.Glob(filepath.Join(s.dir, "node?/jetstream/$G/streams", stream)); len(found) > 0 {
				break
			}
			require.True(t, time.Now().Before(end), "%s is not restored", stream)
		}
		s.kill(0)
		s.requireCommandFails("never caught up", "backup", "-data", s.data(0), filepath.Join(s.dir, "backup"))
		s.requireUnavailable(items, 0, 1, 2)
	}
	s.start(0)
	s.requireAll(items, 1, 2, 0)
	s.awaitReplicas(0, 3, 3)
}

// A machine is lost while it receives a stream, as the only replica or as a follower, and is then replaced.
func testGrowAndLoseReceiver(t *testing.T) {
	s := newNodes(t, 3)
	items := s.fillAlone(0)
	s.copyData(0)
	for i := range 3 {
		s.start(i)
	}
	receiver := s.awaitReceiver("[KT]*", 1, 2)
	s.lose(receiver)
	s.requireUnavailable(items, 0, 0, 3-receiver)
	s.start(receiver)
	s.wait(receiver)
	s.awaitReplicas(0, 3, 3)
	s.awaitLog(0, "you may delete the original")
	before, _, _ := strings.Cut(s.log(0), "you may delete the original")
	require.Contains(t, before, "stream=cluster current=3 wanted=3", "the original is needed while the lost member counts toward the quorum")
	s.lose(0)
	s.requireAll(items, 1, 2)
}

// awaitReceiver returns the first of the nodes to store data of a stream that matches the pattern, while node 0 imports.
func (s *nodes) awaitReceiver(pattern string, nodes ...int) int {
	written := func(name string) bool { info, err := os.Stat(name); return err == nil && info.Size() > 0 }
	for end := time.Now().Add(2 * time.Minute); ; time.Sleep(time.Millisecond) {
		for _, i := range nodes {
			_, statErr := os.Stat(filepath.Join(s.data(0), "original"))
			blocks, _ := filepath.Glob(filepath.Join(s.data(i), "jetstream/$G/streams", pattern, "msgs/*.blk"))
			if statErr == nil && slices.ContainsFunc(blocks, written) {
				return i
			}
		}
		require.True(s, time.Now().Before(end), "no node receives %s", pattern)
	}
}

// The node that receives a stream is paused for about as long as an election takes. The test runs alone, because
// restoring and verifying its 10 MB under the race detector needs most of a small machine.
func TestGrowWithStall(t *testing.T) {
	s := newNodes(t, 3)
	s.start(0, "-peers", "")
	items := s.fill()
	s.storeRecords(0, 20)
	s.stop(0)
	s.copyData(0)
	for i := range 3 {
		s.start(i)
	}
	s.pause(4800*time.Millisecond, func() {}, s.awaitReceiver("KEPT", 0, 1, 2))
	s.awaitLog(0, "you may delete the original")
	s.awaitReplicas(0, 3, 3)
	s.lose(0)
	s.requireAll(items, 1, 2)
}

// A cluster of two nodes survives the replacement of one. With a third, it gets three replicas and survives a failure.
func testTwoBecomeThree(t *testing.T) {
	s := newNodes(t, 3)
	s.start(0, "-peers", s.list(0, 1))
	s.start(1, "-peers", s.list(1, 0))
	s.awaitReplicas(0, 2, 2)
	items := s.fill()
	s.lose(1)
	s.start(1, "-peers", s.list(1, 0))
	s.requireAll(items, 0, 1)
	s.awaitReplicas(1, 2, 2)
	s.start(2)
	s.awaitReplicas(2, 3, 3)
	s.kill(0)
	s.requireAll(items, 1, 2)
}

// A cluster that was told to keep two replicas keeps two when it grows, and replaces a node under either name.
func testReplaceWithTwoReplicas(t *testing.T) {
	s := newNodes(t, 4)
	s.start(0, "-peers", s.list(0, 1), "-replicas", "2")
	s.start(1, "-peers", s.list(1, 0))
	s.awaitReplicas(0, 2, 2)
	items := s.fill()
	s.start(2)
	s.awaitReplicas(2, 2, 2)
	s.lose(1)
	s.start(1)
	s.awaitLog(1, "taking over")
	s.awaitReplicas(1, 2, 2)
	s.requireAll(items, 0, 1, 2)
	s.lose(0)
	s.start(3, "-peers", s.list(3, 1, 2))
	s.until("the node is removed", func() error {
		text, err := command(t, "remove", "-data", s.data(1), "node0").CombinedOutput()
		t.Logf("server remove: error %v, output %q", err, text)
		return errorUnless(err == nil, err, string(text))
	})
	s.awaitReplicas(3, 2, 2)
	s.requireAll(items, 1, 2, 3)
	s.mustRun("backup", "-data", s.data(3), filepath.Join(s.dir, "backup"))
}

func testWrongFlags(t *testing.T) {
	s, other := newNodes(t, 4), newNodes(t, 3)
	s.startCluster()
	items := s.fill()
	s.stop(0)
	s.requireStartRefused(0, `belongs to the node "node0", not "node3"`, "-name", "node3")
	s.requireStartRefused(0, `belongs to a cluster node named "node0"`, "-peers", "")
	s.requireStartRefused(0, `belongs to a cluster node named "node0"`, "-peers", "", "-name", "")
	s.requireCommandFails("belongs to a cluster node", "league", "-deals", "1", "-data", s.data(0))
	s.requireStartRefused(3, `is also named "node1"`, "-name", "node1", "-peers", s.list(3, 1, 2))
	other.startCluster()
	s.requireStartRefused(0, "is from another cluster", "-peers", s.list(0)+","+other.list(1, 2))
	other.kill(0, 1, 2)
	maps.Copy(items, s.fill())
	s.start(0, "-peers", s.list(0, 0, 1, 2, 1), "-most", "-1", "-replicas", "-1")
	s.requireAll(items, 0, 1, 2)
	s.awaitReplicas(0, 3, 3)
	require.Contains(t, s.log(0), "a negative -most means no size limit")
	require.Contains(t, s.log(0), "a negative -replicas is ignored")
}

func testLoseTwo(t *testing.T) {
	s := newNodes(t, 3)
	s.startCluster()
	items, file := s.fill(), filepath.Join(s.dir, "backup")
	s.requireAll(items, 0)
	s.awaitReplicas(0, 3, 3)
	s.lose(1, 2)
	s.start(1)
	s.start(2)
	s.awaitLog(1, "run server backup on its directory")
	s.requireCommandFails("stop this one and back up its directory", "backup", "-data", s.data(0), file)
	s.kill(0)
	s.requireUnavailable(items, 2*time.Second, 1, 2)
	s.start(0)
	s.requireUnavailable(items, 10*time.Second, 0, 1, 2)

	s.stop(0)
	before := s.checksums(s.data(0))
	require.Contains(t, s.mustRun("backup", "-data", s.data(0), file), "one node's replica")
	require.Equal(t, before, s.checksums(s.data(0)))
	s.requireCommandFails("already contains an event log", "restore", "-data", s.data(0), file)
	rescued := filepath.Join(s.dir, "rescued")
	s.mustRun("restore", "-data", rescued, file)
	s.start(0, "-data", rescued)
	s.requireAll(items, 0, 1, 2)
	s.awaitReplicas(1, 3, 3)
	s.stop(0)
	s.requireStartRefused(0, "is from another cluster")
}

func testReplaceUnderNewName(t *testing.T) {
	s := newNodes(t, 4)
	s.startCluster()
	items := s.fill()
	s.requireCommandFails("that node is running", "remove", "-data", s.data(0), "node2")
	s.lose(2)
	s.awaitReplicas(0, 2, 3)
	s.requireCommandFails("start the replacement first", "remove", "-data", s.data(0), "node2")
	s.start(3, "-peers", s.list(3, 0, 1))
	s.awaitReplicas(3, 2, 3)
	s.awaitLog(3, `run server remove for one that is gone for good" server=node3 stream=KEPT current=2 wanted=3 missing=node2`)
	s.awaitLog(3, "stream=cluster current=3 wanted=4 missing=node2")
	s.requireCommandFails("no such node, only node0, node1, node2, node3", "remove", "-data", s.data(3), "typo")
	s.mustRun("remove", "-data", s.data(3), "node2")
	s.awaitReplicas(3, 3, 3)
	s.kill(0)
	maps.Copy(items, s.fill())
	s.requireAll(items, 1, 3)
}

// A replacement is not ready before its own files contain the log.
func testReplace(t *testing.T) {
	s := newNodes(t, 3)
	s.startCluster()
	items := s.fill()
	const records = 50
	s.storeRecords(0, records)
	s.lose(2)
	s.awaitReplicas(0, 2, 3)
	s.start(2)
	for end := time.Now().Add(2 * time.Minute); ; time.Sleep(10 * time.Millisecond) {
		status, health, _ := s.send(2, "GET", "/healthz", "", nil)
		if status == http.StatusOK {
			break
		}
		require.True(t, time.Now().Before(end))
		require.True(t, status == 0 || health["code"] == "loading", "%v", health)
	}
	s.stop(2)
	s.kill(0, 1)
	file, restored := filepath.Join(s.dir, "backup"), filepath.Join(s.dir, "restored")
	s.mustRun("backup", "-data", s.data(2), file)
	require.GreaterOrEqual(t, streamStates(file)["KEPT"].LastSeq, uint64(records+1))
	s.mustRun("restore", "-data", restored, file)
	s.start(2, "-data", restored, "-peers", "")
	s.requireAll(items, 2)
}

// A node runs on an empty directory for a while and acknowledges writes. Its old directory must not vote as if it held
// those writes.
func testMistypedDirectory(t *testing.T) {
	s := newNodes(t, 3)
	s.startCluster()
	items := s.fill()
	s.stop(2)
	s.start(2, "-data", filepath.Join(s.dir, "typo"))
	s.wait(2)
	s.awaitReplicas(2, 3, 3)
	s.stop(1)
	maps.Copy(items, s.fill())
	s.stop(0, 2)
	s.start(1)
	s.start(2)
	s.requireUnavailable(items, 12*time.Second, 1, 2)
	s.start(0)
	s.requireAll(items, 0, 1, 2)
	s.awaitReplicas(2, 3, 3)
	s.kill(0)
	s.requireAll(items, 1, 2)
}

// A node returns to a directory that its running peers have already replaced. It logs the remedy, which works.
func testOutdatedDirectory(t *testing.T) {
	s := newNodes(t, 3)
	s.startCluster()
	items := s.fill()
	s.stop(2)
	s.start(2, "-data", filepath.Join(s.dir, "typo"))
	s.wait(2)
	s.awaitReplicas(2, 3, 3)
	require.NotContains(t, s.log(2), "is outdated")
	maps.Copy(items, s.fill())
	s.stop(2)
	s.start(2)
	s.awaitLog(2, "this data directory is outdated")
	s.requireAll(items, 0, 1)
	s.stop(2)
	s.start(2, "-data", filepath.Join(s.dir, "empty"))
	s.wait(2)
	s.awaitReplicas(2, 3, 3)
	s.kill(0)
	s.requireAll(items, 1, 2)
}

// An empty directory does not take the place of a stream's only replica.
func testMistypedDirectoryOfOneReplica(t *testing.T) {
	s := newNodes(t, 3)
	for i := range 3 {
		s.start(i, "-replicas", "1")
	}
	s.wait(0, 1, 2)
	items := s.fill()
	i := slices.IndexFunc([]int{0, 1, 2}, func(i int) bool {
		shards, _ := filepath.Glob(filepath.Join(s.data(i), "jetstream/$G/streams/TABLES-*"))
		return len(shards) > 0
	})
	s.stop(i)
	s.start(i, "-data", filepath.Join(s.dir, "typo"), "-replicas", "3")
	s.awaitLog(i, "may have its only complete replica")
	s.requireUnavailable(items, 0, i)
	s.stop(i)
	s.start(i)
	s.requireAll(items, 0, 1, 2)
}

func testChangeReplicas(t *testing.T) {
	s := newNodes(t, 3)
	s.startCluster()
	items := s.fill()
	s.stop(0)
	s.start(0, "-replicas", "1", "-keep", "1h")
	s.awaitReplicas(0, 1, 1)
	require.Regexp(t, "WARN.*replicas lowered.* from=3 to=1", s.log(0))
	require.Regexp(t, "WARN.*retention time lowered.* from=720h0m0s to=1h0m0s", s.log(0))
	s.stop(0)
	s.start(0, "-replicas", "0")
	s.awaitReplicas(0, 3, 3)
	s.kill(0)
	s.requireAll(items, 1, 2)
}

func testBackupInsteadOfRestore(t *testing.T) {
	s := newNodes(t, 3)
	items, file := s.fillAlone(0), filepath.Join(s.dir, "backup")
	for range 2 {
		require.Empty(t, s.mustRun("backup", "-data", s.data(0), file))
	}
	notes := filepath.Join(s.dir, "notes")
	require.NoError(t, os.WriteFile(notes, []byte("not a backup"), 0o600))
	require.Contains(t, s.mustRun("backup", "-data", s.data(0), notes), "it is now "+notes+".kept-")
	s.start(1, "-peers", "")
	s.wait(1)
	require.Contains(t, s.mustRun("backup", "-data", s.data(1), file), "a backup of another log")
	s.lose(1)
	kept, _ := filepath.Glob(file + "?*")
	require.Len(t, kept, 1)
	s.mustRun("restore", "-data", s.data(1), kept[0])
	s.start(1, "-peers", "", "-name", "renamed") // harmless for a single node
	s.requireAll(items, 1)
}

// The backup of another log is kept even if the new one has more entries in every stream.
func testBackupOverAnotherLog(t *testing.T) {
	s := newNodes(t, 3)
	file, longer := filepath.Join(s.dir, "backup"), filepath.Join(s.dir, "longer")
	items := s.fillAlone(0)
	s.mustRun("backup", "-data", s.data(0), file)
	require.Contains(t, s.log(0), "-name without -peers")
	for n, isLonger := 0, false; n < 2 || !isLonger; n++ {
		require.Less(t, n, 30)
		s.fillAlone(1)
		require.Empty(t, s.mustRun("backup", "-data", s.data(1), longer), "a later backup of the same log replaces the file")
		isLonger = true
		for stream, state := range streamStates(file) {
			isLonger = isLonger && streamStates(longer)[stream].LastSeq >= state.LastSeq
		}
	}
	require.Contains(t, s.mustRun("backup", "-data", s.data(1), file), "a backup of another log")
	kept, _ := filepath.Glob(file + ".kept-*")
	require.Len(t, kept, 1)
	restored := filepath.Join(s.dir, "restored")
	s.mustRun("restore", "-data", restored, kept[0])
	s.start(0, "-data", restored, "-peers", "")
	s.requireAll(items, 0)
}

// Unless a backup supersedes it, a file is replaced only if it is known to be missing or empty.
func TestMustKeep(t *testing.T) {
	const backup = "testdata/released/v1.8/backup"
	file := filepath.Join(t.TempDir(), "file")
	require.False(t, mustKeep(file, backup, time.Now()), "missing")
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	require.False(t, mustKeep(file, backup, time.Now()), "empty")
	require.True(t, mustKeep(file+"\x00", backup, time.Time{}), "Stat fails for another reason")
}

// Once old entries have expired, only the timestamps distinguish a later backup from that of another log.
func TestContinues(t *testing.T) {
	state := func(first, last uint64, firstHour, lastHour int64) jetstream.StreamState {
		return jetstream.StreamState{
			Msgs: last + 1 - first, FirstSeq: first, LastSeq: last, FirstTime: time.Unix(3600*firstHour, 0), LastTime: time.Unix(3600*lastHour, 0),
		}
	}
	earlier := state(10, 20, 1, 3)
	for later, want := range map[*jetstream.StreamState]bool{
		&earlier:                  true,
		new(state(10, 19, 1, 3)):  false,
		new(state(10, 30, 2, 5)):  false,
		new(state(15, 30, 2, 5)):  true,
		new(state(15, 30, 4, 5)):  false,
		new(state(25, 30, 4, 5)):  true,
		new(state(25, 30, 2, 5)):  false,
		new(state(31, 30, -9, 5)): true, // every entry has expired
	} {
		require.Equal(t, want, continues(*later, earlier), "%+v", *later)
	}
}
