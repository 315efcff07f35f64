//go:build unix

package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/journal"
)

// startNATS builds a release of nats-server and starts n servers, as a cluster if n is more than 1. It returns their URLs
// once JetStream responds.
func startNATS(t *testing.T, version string, n int) string {
	_, urls := startReleases(t, slices.Repeat([]string{version}, n))
	return urls
}

// startReleases is like startNATS, with a release for each server and additional flags for all.
func startReleases(t *testing.T, versions []string, flags ...string) (*nodes, string) {
	n := len(versions)
	s := newNodes(t, n)
	for i, version := range versions {
		bin := filepath.Join(s.dir, version)
		if slices.Index(versions, version) == i {
			install := exec.Command("go", "install", "github.com/nats-io/nats-server/v2@"+version)
			install.Env = append(os.Environ(), "GOBIN="+bin, "GOWORK=off")
			text, err := install.CombinedOutput()
			require.NoError(t, err, "%s", text)
		}
		host, port, _ := strings.Cut(s.addrs[i], ":")
		args := []string{"-js", "-sd", s.data(i), "-n", fmt.Sprint("nats", i), "-a", host, "-p", port}
		if n > 1 {
			args = append(args, "-cluster_name", "external", "-cluster", "nats://"+s.peers[i], "-routes", "nats://"+strings.Join(s.peers, ",nats://"))
		}
		s.launch(i, exec.Command(filepath.Join(bin, "nats-server"), append(args, flags...)...))
	}
	urls := "nats://" + strings.Join(s.addrs, ",nats://")
	s.until("NATS has all its servers", func() bool {
		nc, err := nats.Connect(urls)
		if err != nil {
			return false
		}
		defer nc.Close()
		js, _ := jetstream.New(nc)
		_, err = js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "READY", Replicas: n})
		return err == nil
	})
	return s, urls
}

func testRefusedNATS(t *testing.T) {
	newNodes(t, 3).refused(0, "upgrade every server to NATS 2.11.7 or newer", "-peers", "", "-nats", startNATS(t, "v2.10.27", 1))
}

// A cluster with old servers is refused through each of its servers, even if it does not announce them.
func TestMixedNATS(t *testing.T) {
	t.Parallel()
	const message = "upgrade every server to NATS 2.11.7 or newer"
	versions := []string{"v2.11.7", "v2.10.27", "v2.10.27"}
	announced, _ := startReleases(t, versions)
	s := newNodes(t, 3)
	for _, addr := range announced.addrs {
		s.refused(0, message, "-peers", "", "-nats", addr)
	}
	announced.kill(0, 1, 2)

	hidden, _ := startReleases(t, versions, "-no_advertise")
	nc, err := nats.Connect(hidden.addrs[0])
	require.NoError(t, err)
	defer nc.Close()
	js, _ := jetstream.New(nc)
	s.until("an old server leads a stream", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()
		stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "KEPT", Replicas: 3})
		if err == nil && stream.CachedInfo().Cluster.Leader == "nats0" {
			_, _ = nc.RequestWithContext(ctx, "$JS.API.STREAM.LEADER.STEPDOWN.KEPT", nil)
			return false
		}
		return err == nil && stream.CachedInfo().Cluster.Leader != ""
	})
	s.refused(0, message, "-peers", "", "-nats", hidden.addrs[0])
}

// The oldest supported release: a single server's backup gets three replicas in a cluster, which checks every write.
func testOldestNATS(t *testing.T) {
	s, single, cluster := newNodes(t, 3), startNATS(t, "v2.11.7", 1), startNATS(t, "v2.11.7", 3)
	for _, url := range []string{single, cluster} {
		s.fails("this backup needs NATS 2.15.0 or newer, not 2.11.7", "restore", "-nats", url, "testdata/released/v1.2/backup")
	}
	items, file := s.fillAlone(0, "-nats", single), filepath.Join(s.dir, "backup")
	s.must("backup", "-nats", single, file)
	require.Contains(t, s.must("restore", "-nats", cluster, file), "Replicas of each stream: 3")
	s.start(0, "-peers", "", "-nats", cluster)
	s.requireAll(items, 0)
	s.awaitReplicas(0, 3, 3)

	nc, err := nats.Connect(cluster)
	require.NoError(t, err)
	defer nc.Close()
	j, err := journal.Open(t.Context(), nc, journal.Options{})
	require.NoError(t, err)
	s.stop(0)
	hung, err := net.Listen("tcp", "127.0.0.1:0") // servers that hang or are down do not prevent a start
	require.NoError(t, err)
	defer hung.Close()
	require.NoError(t, nc.SetServerPool(append(strings.Split(cluster, ","), hung.Addr().String(), reserveAddr())))
	_, err = journal.Open(t.Context(), nc, journal.Options{})
	require.NoError(t, err)
	table, last := j.NewTable(), uint64(0)
	for range 200 {
		seq, err := j.Append(t.Context(), table, last, []byte("entry"))
		require.NoError(t, err)
		require.NoError(t, j.Confirm(t.Context(), table, seq))
		for _, stale := range []uint64{0, last, seq + 1} { // the last is that of the confirmation itself
			require.ErrorIs(t, j.Confirm(t.Context(), table, stale), journal.ErrMoved, "%d for %d", stale, seq)
		}
		last = seq
	}
}
