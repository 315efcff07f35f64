//go:build unix

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/freeport"
	"github.com/cardverse/rules/examples/server/journal"
)

// buildNATS builds a release of nats-server and returns its path. A test builds all its releases before it starts any,
// because the compiler would starve a cluster during its first election.
func buildNATS(t *testing.T, version string) string {
	bin := t.TempDir()
	install := exec.Command("go", "install", "github.com/nats-io/nats-server/v2@"+version)
	install.Env = append(os.Environ(), "GOBIN="+bin, "GOWORK=off")
	text, err := install.CombinedOutput()
	require.NoError(t, err, "%s", text)
	return filepath.Join(bin, "nats-server")
}

// externalNATS describes the servers of an external log.
type externalNATS struct {
	programs []string                                         // from buildNATS, one for each server; several form a cluster
	flags    []string                                         // additional flags for all
	prepare  func(context.Context, jetstream.JetStream) error // if set, it is retried until it succeeds
}

// start starts the servers, and returns them once they store a stream.
//
// On a busy machine, a new cluster with servers of NATS 2.10 can elect a leader and still never create its first stream.
// None of our code has run by then, so such a cluster is replaced.
func (e externalNATS) start(t *testing.T) *nodes {
	const attempts = 3
	for attempt := 1; ; attempt++ {
		s := e.launch(t)
		err := poll(time.Minute, func() error { return e.ready(t.Context(), s.addrs[0]) })
		if err == nil {
			return s
		}
		require.Less(t, attempt, attempts, "timeout: NATS is not ready: %v", err)
		t.Logf("replacing a NATS cluster that is not ready: %v", err)
		for i := range e.programs {
			s.kill(i)
		}
	}
}

func (e externalNATS) launch(t *testing.T) *nodes {
	s := newNodes(t, len(e.programs))
	for i, program := range e.programs {
		host, port, _ := strings.Cut(s.addrs[i], ":")
		args := []string{"-js", "-sd", s.data(i), "-n", fmt.Sprint("nats", i), "-a", host, "-p", port}
		if len(e.programs) > 1 {
			args = append(args, "-cluster_name", "external", "-cluster", "nats://"+s.peers[i], "-routes", natsURLs(s.peers))
		}
		s.launch(i, exec.Command(program, append(args, e.flags...)...))
	}
	return s
}

func (e externalNATS) ready(ctx context.Context, addr string) error {
	nc, err := nats.Connect(addr)
	if err != nil {
		return err
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	_, err = js.CreateStream(ctx, jetstream.StreamConfig{Name: "READY", Replicas: len(e.programs)})
	if err != nil || e.prepare == nil {
		return err
	}
	return e.prepare(ctx, js)
}

// startNATS starts a server for each program, and returns their URLs.
func startNATS(t *testing.T, programs ...string) string {
	return natsURLs(externalNATS{programs: programs}.start(t).addrs)
}

func natsURLs(addrs []string) string { return "nats://" + strings.Join(addrs, ",nats://") }

func testRefusedNATS(t *testing.T) {
	url := startNATS(t, buildNATS(t, "v2.10.27"))
	newNodes(t, 3).requireStartRefused(0, "upgrade every server to NATS 2.11.7 or newer", "-peers", "", "-nats", url)
}

// A cluster with old servers is refused through each of its servers, even if it does not announce them.
func TestMixedNATS(t *testing.T) {
	t.Parallel()
	const message = "upgrade every server to NATS 2.11.7 or newer"
	supported, old := buildNATS(t, "v2.11.7"), buildNATS(t, "v2.10.27")
	programs := []string{supported, old, old}
	announced := externalNATS{programs: programs}.start(t)
	s := newNodes(t, 3)
	for _, addr := range announced.addrs {
		s.requireStartRefused(0, message, "-peers", "", "-nats", addr)
	}
	announced.kill(0, 1, 2)

	hidden := externalNATS{programs: programs, flags: []string{"-no_advertise"}, prepare: letOldServerLead}.start(t)
	s.requireStartRefused(0, message, "-peers", "", "-nats", hidden.addrs[0])
}

// letOldServerLead creates a stream of the log, and succeeds once a server other than the first leads it.
func letOldServerLead(ctx context.Context, js jetstream.JetStream) error {
	stream, err := js.CreateStream(ctx, jetstream.StreamConfig{Name: "KEPT", Replicas: 3})
	if err != nil {
		return err
	}
	switch stream.CachedInfo().Cluster.Leader {
	case "":
		return errors.New("KEPT has no leader")
	case "nats0":
		_, err := js.Conn().RequestWithContext(ctx, "$JS.API.STREAM.LEADER.STEPDOWN.KEPT", nil)
		return errors.Join(errors.New("the first server leads KEPT"), err)
	}
	return nil
}

// On the oldest supported NATS, a single server's backup restores into a cluster with three replicas, which rejects
// conditional writes with a wrong sequence.
//
// After the restore, a replica of NATS 2.11.7 can stall in its catch-up through several changes of leader, and look up to date
// before it is. The log is then unavailable for a while, which its contract allows, so the test retries.
func testOldestNATS(t *testing.T) {
	oldest := buildNATS(t, "v2.11.7")
	s := newNodes(t, 3)
	single := startNATS(t, oldest)
	cluster := startNATS(t, oldest, oldest, oldest)
	for _, url := range []string{single, cluster} {
		s.requireCommandFails("this backup needs NATS 2.15.0 or newer, not 2.11.7", "restore", "-nats", url, "testdata/released/v1.2/backup")
	}
	items, file := s.fillAlone(0, "-nats", single), filepath.Join(s.dir, "backup")
	s.mustRun("backup", "-nats", single, file)
	require.Contains(t, s.mustRun("restore", "-nats", cluster, file), "Replicas of each stream: 3")
	s.start(0, "-peers", "", "-nats", cluster)
	s.requireAll(items, 0)
	s.awaitReplicas(0, 3, 3)

	nc, err := nats.Connect(cluster)
	require.NoError(t, err)
	defer nc.Close()
	open := func() *journal.Journal { // with the server's own timeouts and retries
		j, err := new(options).openLog(t.Context(), nc, slog.New(slog.DiscardHandler), newGate())
		require.NoError(t, err)
		return j
	}
	j := open()
	s.stop(0)
	hung, err := net.Listen("tcp", "127.0.0.1:0") // servers that hang or are down do not prevent a start
	require.NoError(t, err)
	defer hung.Close()
	require.NoError(t, nc.SetServerPool(append(strings.Split(cluster, ","), hung.Addr().String(), must(freeport.Next()).String())))
	open()

	table, last := j.NewTable(), uint64(0)
	confirm := func(seq uint64) error {
		return s.retryWhileUnavailable(func() error { return j.Confirm(t.Context(), table, seq) })
	}
	for n := range 200 {
		seq := s.appendOnce(j, table, last, fmt.Sprint("entry ", n))
		require.NoError(t, confirm(seq))
		for _, stale := range []uint64{0, last, seq + 1} { // seq+1 is the sequence of the message that Confirm has just written
			require.ErrorIs(t, confirm(stale), journal.ErrMoved, "%d for %d", stale, seq) // write conflict
		}
		last = seq
	}
}

// retryWhileUnavailable calls try again while it reports that the event log is unavailable (journal.ErrAway), and
// returns its first other result.
func (s *nodes) retryWhileUnavailable(try func() error) (err error) {
	s.Helper()
	s.until("the log is available", func() error {
		err = try()
		return errorUnless(!errors.Is(err, journal.ErrAway), err)
	})
	return err
}

// appendOnce appends an entry, checks that it is stored once, and returns its sequence.
func (s *nodes) appendOnce(j *journal.Journal, table string, last uint64, text string) uint64 {
	s.Helper()
	var seq uint64
	appendErr := s.retryWhileUnavailable(func() (err error) {
		seq, err = j.Append(s.Context(), table, last, []byte(text))
		return err
	})
	if appendErr != nil {
		require.ErrorIs(s, appendErr, journal.ErrMoved) // an attempt without a response may have succeeded
	}
	var stored []journal.Entry
	s.until("the entry can be read", func() error {
		stored = nil
		err := j.Read(s.Context(), table, last, func(e journal.Entry) { stored = append(stored, e) })
		return errorUnless(err == nil && len(stored) > 0, appendErr, err)
	})
	require.Equal(s, []journal.Entry{{Seq: cmp.Or(seq, stored[0].Seq), Last: last, Text: []byte(text)}}, stored)
	return stored[0].Seq
}
