package main

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// recordedRequest is a request under /api/tables, with the response of a released server. It is a GET or, if it has a
// key, the retry of a POST.
type recordedRequest struct {
	Path, Token string
	Key         string
	Body        json.RawMessage
	Answer      object
}

// TestReleased opens the data of each release. Players get the same views, results, seats and names, and can finish.
func TestReleased(t *testing.T) {
	releases, err := filepath.Glob("testdata/released/v*")
	require.NoError(t, err)
	require.GreaterOrEqual(t, len(releases), 3)
	for _, release := range releases {
		t.Run(filepath.Base(release), func(t *testing.T) {
			dir := t.TempDir()
			unpack(t, filepath.Join(release, "data.tar.gz"), dir)
			serveReleased(t, filepath.Join(dir, "data"), release)
		})
	}
	backups, err := filepath.Glob("testdata/released/*/backup")
	require.NoError(t, err)
	require.NotEmpty(t, backups)
	clusterBackups, err := filepath.Glob("testdata/released/*/cluster/backup")
	require.NoError(t, err)
	require.NotEmpty(t, clusterBackups)
	for _, file := range append(backups, clusterBackups...) {
		release := filepath.Dir(file)
		t.Run(strings.Join(strings.Split(filepath.ToSlash(file), "/")[2:], " "), func(t *testing.T) {
			data := filepath.Join(t.TempDir(), "data")
			require.NoError(t, run(t.Context(), []string{"restore", "-data", data, file}))
			serveReleased(t, data, release)
		})
	}
}

// TestReleasedCluster starts three processes on the directories of a released cluster. The nodes keep their names, but
// get new addresses. With or without an identity file, wrong flags are refused, and a directory can be backed up.
func TestReleasedCluster(t *testing.T) {
	t.Parallel()
	clusters, err := filepath.Glob("testdata/released/*/cluster")
	require.NoError(t, err)
	require.NotEmpty(t, clusters)
	for _, sample := range clusters {
		t.Run(filepath.Base(filepath.Dir(sample)), func(t *testing.T) {
			s := newNodes(t, 3)
			unpack(t, filepath.Join(sample, "data.tar.gz"), s.dir)
			wrongName := `belongs to the node "node0", not "other"`
			if _, err := os.Stat(filepath.Join(s.data(0), "identity")); err != nil { // before v1.3
				wrongName = `not named "other"`
			}
			s.requireStartRefused(0, wrongName, "-name", "other")
			s.requireStartRefused(0, "belongs to a cluster node", "-peers", "")
			file := filepath.Join(s.dir, "backup")
			s.mustRun("backup", "-data", s.data(1), file)
			for i := range 3 {
				s.start(i)
			}
			s.wait(0, 1, 2)
			s.resume(filepath.Join(sample, "answers.json"))
			s.mustRun("restore", "-data", filepath.Join(s.dir, "rescued"), file)
			serveReleased(t, filepath.Join(s.dir, "rescued"), sample)
		})
	}
}

// TestReleasedGrow copies the single node of each release to a new cluster.
func TestReleasedGrow(t *testing.T) {
	releases, err := filepath.Glob("testdata/released/v*")
	require.NoError(t, err)
	tests := map[string]func(*testing.T){}
	for _, release := range releases {
		tests[filepath.Base(release)] = func(t *testing.T) {
			s := newNodes(t, 3)
			unpack(t, filepath.Join(release, "data.tar.gz"), s.dir)
			require.NoError(t, os.Rename(filepath.Join(s.dir, "data"), s.data(0)))
			s.copyData(0, 1, 2)
			s.startCluster()
			s.resume(filepath.Join(release, "answers.json"))
		}
	}
	runConcurrently(t, tests)
}

// TestReleasedImport starts a cluster from a log that v1.3 restored, and from one that it was killed while importing.
func TestReleasedImport(t *testing.T) {
	const release = "testdata/released/v1.3"
	tests := map[string]func(*testing.T){}
	for _, sample := range []string{"restored", "importing"} {
		tests[sample] = func(t *testing.T) {
			s := newNodes(t, 3)
			unpack(t, filepath.Join(release, sample, "data.tar.gz"), s.dir)
			s.startCluster()
			s.resume(filepath.Join(release, "answers.json"))
		}
	}
	runConcurrently(t, tests)
}

// TestReleasedLoss backs up a log in which v1.5 reported a loss that the operator then accepted.
func TestReleasedLoss(t *testing.T) {
	for name, accepted := range map[string]bool{"accepted": true, "without the list": false} {
		t.Run(name, func(t *testing.T) {
			s := newNodes(t, 3)
			unpack(t, "testdata/released/v1.5/data.tar.gz", s.dir)
			require.NoError(t, os.Rename(filepath.Join(s.dir, "data"), s.data(0)))
			if !accepted { // shows that the loss can still be detected
				require.NoError(t, os.Remove(filepath.Join(s.data(0), "lost")))
			}
			backUp := func(state string) {
				output := s.mustRun("backup", "-data", s.data(0), filepath.Join(s.dir, state))
				require.Equal(t, !accepted, strings.Contains(output, "the event log is damaged"), "%s: %s", state, output)
			}
			backUp("stopped")
			if accepted {
				s.start(0, "-peers", "")
				s.wait(0)
				backUp("running")
				require.NoFileExists(t, filepath.Join(s.data(0), "damaged"))
			}
		})
	}
}

// TestReleasedDrop backs up a log from which v1.9 dropped a partial entry. Only a backup from before that time is kept.
func TestReleasedDrop(t *testing.T) {
	const release = "testdata/released/v1.9"
	s := newNodes(t, 3)
	unpack(t, filepath.Join(release, "data.tar.gz"), s.dir)
	require.NoError(t, os.Rename(filepath.Join(s.dir, "data"), s.data(0)))
	for name, kept := range map[string]bool{"backup-before-drop": true, "backup": false} {
		file := filepath.Join(s.dir, name)
		require.NoError(t, os.WriteFile(file, readFile(t, filepath.Join(release, name)), 0o600))
		require.Equal(t, kept, s.backUpOver(file), name)
	}
}

// TestReleasedKilledStart opens a directory in which v1.5 was killed while it started.
func TestReleasedKilledStart(t *testing.T) {
	const release = "testdata/released/v1.5"
	dir := t.TempDir()
	unpack(t, filepath.Join(release, "starting", "data.tar.gz"), dir)
	// NATS deletes an empty block before it creates the next. Only the manifest shows that a kill in between lost nothing.
	require.NoError(t, os.Remove(filepath.Join(dir, "data/jetstream/$G/streams/TABLES/msgs/1.blk")))
	serveReleased(t, filepath.Join(dir, "data"), release)
}

// serveReleased starts a server on a data directory and checks it against the responses recorded for a release.
func serveReleased(t *testing.T, data, release string) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	addr, ended := make(chan string, 1), make(chan error, 1)
	go func() {
		ended <- serve(ctx, options{addr: "127.0.0.1:0", data: data, page: "none", maxLogSize: -1}, func(a string) { addr <- a })
	}()
	select {
	case a := <-addr:
		s := &nodes{T: t, addrs: []string{a}, http: http.Client{Timeout: 8 * time.Second}}
		s.wait(0)
		s.resume(filepath.Join(release, "answers.json"))
	case err := <-ended:
		t.Fatalf("the server stopped before listening: %v", err)
	}
	stop()
	require.NoError(t, <-ended)
}

// resume checks the recorded responses on every node, then finishes all matches.
func (s *nodes) resume(file string) {
	text, err := os.Open(file)
	require.NoError(s, err)
	defer text.Close()
	var players []recordedRequest
	for lines := json.NewDecoder(text); ; {
		var request recordedRequest
		err := lines.Decode(&request)
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(s, err)
		for i := range s.addrs {
			want, got := request.Answer, s.resend(i, request)
			if botsMoved(want, got) {
				want, got = withoutProgress(want, want), withoutProgress(got, want)
			}
			s.requireCompatible(want, got, fmt.Sprintf("node %d: %s", i, request.Path))
		}
		if request.Answer["state"] == "playing" && request.Token != "" {
			players = append(players, request)
		}
	}
	require.NotEmpty(s, players)
	for end := time.Now().Add(time.Minute); len(players) > 0; {
		require.True(s, time.Now().Before(end), "a match does not finish")
		path := "/api/tables" + players[0].Path
		_, l := s.retry("GET", path, players[0].Token, nil)
		if l["state"] == "over" {
			players = players[1:]
			continue
		}
		if legal := l["view"].(object)["legal"].([]any); len(legal) > 0 {
			status, response := s.retry("POST", path+"/actions", players[0].Token, object{"match": l["match"], "made": l["made"], "action": legal[0]})
			require.Equal(s, http.StatusOK, status, "%v", response)
		}
		players = append(players[1:], players[0])
	}
}

// botsMoved reports whether a table without people has played on. Its bots do that once their pause has passed, which a
// slow start of the server can exceed.
func botsMoved(recorded, current object) bool {
	seats, _ := recorded["seats"].([]any)
	before, _ := recorded["observed"].(float64)
	after, _ := current["observed"].(float64)
	return recorded["state"] == "playing" && after > before &&
		!slices.ContainsFunc(seats, func(seat any) bool { return seat.(object)["person"] == true })
}

// withoutProgress returns the parts of a table that further moves leave as they were recorded.
func withoutProgress(table, recorded object) object {
	table = maps.Clone(table)
	for _, name := range []string{"at", "observed", "view"} {
		delete(table, name)
	}
	table["observations"] = table["observations"].([]any)[:len(recorded["observations"].([]any))]
	return table
}

// resend sends a recorded request to one node until its outcome is known, and returns the response.
func (s *nodes) resend(i int, request recordedRequest) object {
	method, key := "GET", []string(nil)
	if request.Key != "" {
		method, key = "POST", []string{request.Key}
	}
	for end := time.Now().Add(2 * time.Minute); ; time.Sleep(20 * time.Millisecond) {
		_, response, err := s.send(i, method, "/api/tables"+request.Path, request.Token, request.Body, key...)
		if err == nil {
			return response
		}
		require.True(s, time.Now().Before(end), "node %d: %s %s: %v %v", i, method, request.Path, response, err)
	}
}

// requireCompatible checks that a response still has every released field and value. It may have new fields, and a message may be
// reworded, because only error codes are stable.
func (s *nodes) requireCompatible(want, got any, path string) {
	switch want := want.(type) {
	case object:
		got, _ := got.(object)
		for name, value := range want {
			if name == "message" {
				require.IsType(s, value, got[name], path)
				require.NotEmpty(s, got[name], path)
				continue
			}
			s.requireCompatible(value, got[name], path+" "+name)
		}
	case []any:
		got, _ := got.([]any)
		require.Len(s, got, len(want), path)
		for i, value := range want {
			s.requireCompatible(value, got[i], path)
		}
	default:
		require.Equal(s, want, got, path)
	}
}

// unpack unpacks an archive into a directory.
func unpack(t *testing.T, archive, dir string) {
	file, err := os.Open(archive)
	require.NoError(t, err)
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	require.NoError(t, err)
	for files := tar.NewReader(unzipped); ; {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		require.NoError(t, err)
		path := filepath.Join(dir, filepath.FromSlash(header.Name))
		if strings.HasSuffix(header.Name, "/") {
			require.NoError(t, os.MkdirAll(path, 0o700))
			continue
		}
		text, err := io.ReadAll(files)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(path, text, 0o600))
	}
}
