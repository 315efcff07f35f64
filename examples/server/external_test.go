//go:build unix

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/journal"
)

// startNATS builds a release of nats-server and starts n servers, as a cluster if n is more than 1. It returns their URLs
// once JetStream responds.
func startNATS(t *testing.T, version string, n int) string {
	s := newNodes(t, n)
	install := exec.Command("go", "install", "github.com/nats-io/nats-server/v2@"+version)
	install.Env = append(os.Environ(), "GOBIN="+s.dir, "GOWORK=off")
	text, err := install.CombinedOutput()
	require.NoError(t, err, "%s", text)
	for i := range n {
		host, port, _ := strings.Cut(s.addrs[i], ":")
		args := []string{"-js", "-sd", s.data(i), "-n", fmt.Sprint("nats", i), "-a", host, "-p", port}
		if n > 1 {
			args = append(args, "-cluster_name", "external", "-cluster", "nats://"+s.peers[i], "-routes", "nats://"+strings.Join(s.peers, ",nats://"))
		}
		s.launch(i, exec.Command(filepath.Join(s.dir, "nats-server"), args...))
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
	return urls
}

func testRefusedNATS(t *testing.T) {
	newNodes(t, 3).refused(0, "upgrade every server to NATS 2.11.7 or newer", "-peers", "", "-nats", startNATS(t, "v2.10.27", 1))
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
