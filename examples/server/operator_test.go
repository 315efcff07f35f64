package main

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"
)

// This file has the steps of an operator, for tests on real processes.

// runConcurrently runs subtests concurrently. They mostly wait, and t.Parallel would allow only one per core.
func runConcurrently(t *testing.T, tests map[string]func(*testing.T)) {
	var all sync.WaitGroup
	slots := make(chan struct{}, 3*runtime.NumCPU()) // each runs a cluster, which cannot elect a leader without CPU time
	for _, name := range slices.Sorted(maps.Keys(tests)) {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			t.Run(name, tests[name])
		})
	}
	all.Wait()
}

// acknowledged contains the response to a GET of each table and record that a log must have, by path.
type acknowledged map[string]object

// fill opens tables in all shards and publishes a record.
func (s *nodes) fill() acknowledged {
	items, shards := acknowledged{}, map[byte]bool{}
	for len(shards) < 3 {
		path, _ := s.open("core7")
		items[path], shards[strings.TrimPrefix(path, "/api/tables/")[0]] = object{"seats": s.ok("GET", path, "", nil)["seats"]}, true
	}
	bots := s.ok("POST", "/api/tables", "", object{"game": "core7", "level": "easy", "pause": 0, "publish": true})
	path := fmt.Sprint("/api/tables/", bots["table"], "/matches/1")
	s.until("the record is published", func() error {
		status, export := s.retry("GET", path, "", nil)
		items[path] = object{"record": export["record"]}
		return errorUnless(status == http.StatusOK, status, export)
	})
	return items
}

// storeRecords stores a few large messages, which take a while to copy.
func (s *nodes) storeRecords(i, records int) {
	nc, err := connect(s.data(i))
	require.NoError(s, err)
	defer nc.Close()
	js, err := jetstream.New(nc)
	require.NoError(s, err)
	record := make([]byte, 500<<10)
	_, _ = rand.Read(record) // never fails
	for n := range records {
		s.until("a record is stored", func() error {
			_, err := js.Publish(s.Context(), fmt.Sprint("record.large.", n), record)
			return err
		})
	}
}

// requireAll checks that nodes become healthy and serve all items. Before that, they may only respond with 503.
func (s *nodes) requireAll(items acknowledged, nodes ...int) {
	s.Helper()
	for _, i := range nodes {
		for path, want := range items {
			s.until(fmt.Sprint("node ", i, " serves ", path), func() error {
				status, response, err := s.send(i, "GET", path, "", nil)
				if err == nil {
					require.Equal(s, http.StatusOK, status, "node %d, %s: %v", i, path, response)
					s.requireCompatible(want, response, path)
				}
				return errorUnless(err == nil, response, err)
			})
		}
		s.wait(i)
	}
}

// requireUnavailable checks that nodes respond with 503, to the health check and for all items, for at least d.
func (s *nodes) requireUnavailable(items acknowledged, d time.Duration, nodes ...int) {
	s.Helper()
	for end := time.Now().Add(d); ; time.Sleep(time.Second) {
		last := time.Now().After(end)
		for _, i := range nodes {
			check := func(path string) {
				s.until(fmt.Sprint("node ", i, " responds"), func() error {
					status, response, err := s.send(i, "GET", path, "", nil)
					require.Contains(s, []int{0, http.StatusServiceUnavailable}, status, "node %d, %s: %v", i, path, response)
					return errorUnless(status != 0, err)
				})
			}
			check("/healthz")
			for path := range items {
				check(path)
			}
		}
		if last {
			return
		}
	}
}

// awaitReplicas waits until a node is healthy and reports these numbers for every stream, in /healthz and in /metrics.
// If they are equal, no member may be missing either, which is the documented condition for stopping a node.
func (s *nodes) awaitReplicas(i, current, wanted int) {
	s.Helper()
	s.until(fmt.Sprintf("node %d reports %d of %d replicas", i, current, wanted), func() error {
		status, health, err := s.send(i, "GET", "/healthz", "", nil)
		if replicas, _ := health["replicas"].(object); status != http.StatusOK || replicas["TABLES-3"] == nil {
			return fmt.Errorf("status %d, health %v, error %v", status, health, err)
		}
		response, err := s.http.Get("http://" + s.addrs[i] + "/metrics")
		require.NoError(s, err)
		defer response.Body.Close()
		metrics, _ := io.ReadAll(response.Body)
		for stream, count := range health["replicas"].(object) {
			if stream == "cluster" {
				if current == wanted && count.(object)["current"] != count.(object)["wanted"] {
					return fmt.Errorf("the cluster has the members %v", count)
				}
				continue
			}
			if count.(object)["current"] != float64(current) || count.(object)["wanted"] != float64(wanted) ||
				!strings.Contains(string(metrics), fmt.Sprintf("cardverse_log_replicas_current{stream=%q} %d\n", stream, current)) ||
				!strings.Contains(string(metrics), fmt.Sprintf("cardverse_log_replicas_wanted{stream=%q} %d\n", stream, wanted)) {
				return fmt.Errorf("%s has the replicas %v, or its metrics differ", stream, count)
			}
		}
		return nil
	})
}

func (s *nodes) awaitLog(i int, text string) {
	s.Helper()
	s.until(fmt.Sprintf("node %d logs %q", i, text), func() error { return hasLogged(s.log(i), text) })
}

// startCluster starts the first three nodes and waits until each stream has three replicas.
func (s *nodes) startCluster() {
	s.Helper()
	for i := range 3 {
		s.start(i)
	}
	s.wait(0, 1, 2)
	s.awaitReplicas(0, 3, 3)
}

// fillAlone runs a single node until it has stored some items.
func (s *nodes) fillAlone(i int, flags ...string) acknowledged {
	s.start(i, append([]string{"-peers", ""}, flags...)...)
	defer s.stop(i)
	return s.fill()
}

// copyData follows the procedure of earlier releases: it deletes a single node's marker and copies its directory.
func (s *nodes) copyData(from int, to ...int) {
	require.NoError(s, os.Remove(filepath.Join(s.data(from), "alone")))
	for _, i := range to {
		require.NoError(s, os.CopyFS(s.data(i), os.DirFS(s.data(from))))
	}
}

// lose kills nodes and deletes their directories.
func (s *nodes) lose(nodes ...int) {
	s.kill(nodes...)
	for _, i := range nodes {
		require.NoError(s, os.RemoveAll(s.data(i)))
	}
}

// checksums returns a checksum of each file that NATS has stored in a directory.
func (s *nodes) checksums(dir string) map[string][32]byte {
	sums, store := map[string][32]byte{}, os.DirFS(filepath.Join(dir, "jetstream"))
	_ = fs.WalkDir(store, ".", func(name string, _ fs.DirEntry, _ error) error {
		if data, err := fs.ReadFile(store, name); err == nil {
			sums[name] = sha256.Sum256(data)
		}
		return nil
	})
	return sums
}

// requireStartRefused checks that a node exits with a message, and leaves its data as it is.
func (s *nodes) requireStartRefused(i int, message string, flags ...string) {
	s.Helper()
	before, logged := s.checksums(s.data(i)), len(s.log(i))
	s.start(i, flags...)
	select {
	case <-s.processes[i].exited:
	case <-time.After(time.Minute):
		require.Fail(s, "the node was not refused", message)
	}
	require.Equal(s, 1, s.processes[i].ProcessState.ExitCode())
	require.Contains(s, s.log(i)[logged:], message)
	require.Equal(s, before, s.checksums(s.data(i)))
}

// mustRun runs a command of the server, which must succeed, and returns its output.
func (s *nodes) mustRun(args ...string) string {
	s.Helper()
	text, err := command(s.T, args...).CombinedOutput()
	require.NoError(s, err, "%s", text)
	return string(text)
}

// requireCommandFails runs a command of the server, which must fail with a message.
func (s *nodes) requireCommandFails(message string, args ...string) {
	s.Helper()
	text, err := command(s.T, args...).CombinedOutput()
	require.Error(s, err, "%s", text)
	require.Contains(s, string(text), message)
}

// backUpOver backs up node 0 over an earlier backup, and reports whether that was kept under another name.
func (s *nodes) backUpOver(file string) (kept bool) {
	earlier := readFile(s.T, file)
	output := s.mustRun("backup", "-data", s.data(0), file)
	require.NotEqual(s, earlier, readFile(s.T, file))
	_, name, kept := strings.Cut(output, "; it is now ")
	require.Equal(s, kept, strings.Contains(output, "server: warning:"), output)
	if kept {
		name, _, _ = strings.Cut(name, "\n")
		require.Equal(s, earlier, readFile(s.T, name))
	}
	return kept
}
