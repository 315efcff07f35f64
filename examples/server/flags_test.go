package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/freeport"
)

// A server that exits because of a flag has not created its data directory.
func TestFlags_Refused(t *testing.T) {
	t.Parallel()
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer busy.Close()
	file, free := filepath.Join(t.TempDir(), "file"), must(freeport.Next()).String()
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	expand := strings.NewReplacer("BUSY", busy.Addr().String(), "BELOW", fmt.Sprint("127.0.0.1:", busy.Addr().(*net.TCPAddr).Port-1),
		"FREE", free, "PEER", "127.0.0.1:1", "FILE", file, "LONG", strings.Repeat("n", 5000))
	for _, flags := range []string{ // the error must name the first flag
		"-name=a b", "-name=LONG", "-name=a b|-peers=FREE,PEER", "-name=\xff|-peers=FREE,PEER",
		"-replicas=6|-peers=FREE,PEER,PEER,PEER,PEER,PEER", "-replicas=6|-nodes=6", "-replicas=2",
		"-peers=BUSY,PEER", "-peers=127.0.0.1,PEER", "-peers=127.0.0.1:0,PEER", "-peers=127.0.0.1:65536,PEER", "-peers=127.0.0.1:http,PEER",
		"-peers=FREE,", "-peers=FREE,127.0.0.1", "-peers=FREE, PEER", "-peers=FREE,127.0.0.1:65536", "-peers=FREE,nats://PEER",
		"-peers=FREE,node:zq@PEER", "-peers=node:zq,zq@FREE,PEER|-secret=zq", "-peers=zq@FREE,PEER|-secret=zq", "-peers=FREE,PEER|-addr=FREE",
		"-metrics=BUSY", "-metrics=9090", "-addr=BUSY", "-addr=8080", "-addr=8080|-nodes=3", "-addr=BELOW|-nodes=3", "-addr=127.0.0.1:65535|-nodes=3",
		"-page=FILE", "-keep=1ms", "-most=1", "-most=9223372036854775807", "-bots=0", "-nodes=0", "-proxies=x",
		"league|-run=a\tb", "league|-run=a\fb", "league|-run=a\x01b\n", "league|-run=\xff", "league|-run=" + strings.Repeat("n", 241),
		"league|-rounds=0", "league|-rounds=-1", "league|-levels=easy", "league|-part=0",
	} {
		data := filepath.Join(t.TempDir(), "data")
		args := []string{"-data", data, "-name", "a", "-addr", "127.0.0.1:0", "-page", "none"}
		invalidFlag, _, _ := strings.Cut(flags, "=")
		rest, league := strings.CutPrefix(flags, "league|")
		if league {
			args, invalidFlag = []string{"league", "-data", data, "-deals", "1"}, ""
		}
		cmd := command(t, append(args, strings.Split(expand.Replace(rest), "|")...)...)
		cmd.WaitDelay = time.Second
		var output strings.Builder
		cmd.Stderr = &output
		require.NoError(t, cmd.Start())
		timer := time.AfterFunc(10*time.Second, func() { _ = cmd.Process.Signal(os.Interrupt) })
		err := cmd.Wait()
		timer.Stop()
		require.Error(t, err, "%q", flags)
		require.NoDirExists(t, data, "%q: %s", flags, &output)
		require.Contains(t, output.String(), invalidFlag, "%q", flags)
		require.NotContains(t, output.String(), "zq", "%q", flags)
	}
}

// Unusual values that pass the check also pass NATS.
func TestFlags_Accepted(t *testing.T) {
	t.Parallel()
	for _, flags := range [][]string{
		{"-name", "a.b*>/\\\t\"é", "-keep", "1s", "-most", "1048576", "-replicas", "-1"},
		{"-name", strings.Repeat("<", (maxName-2)/len(`\u003c`)), "-keep", "2562047h", "-most", fmt.Sprint(int64(logSizeLimit))},
	} {
		var o options
		set := newFlags("", "")
		o.define(set)
		require.NoError(t, o.read(set, append(flags, "-data", t.TempDir(), "-addr", "127.0.0.1:0", "-page", "none")))
		require.NoError(t, o.check())
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		ready := false
		require.NoError(t, serve(ctx, o, func(string) { ready = true; cancel() }))
		require.True(t, ready, flags)
		cancel()
	}
	require.NoError(t, (&options{nodes: 1, bots: 1, name: "a b", nats: "127.0.0.1:1"}).check(), "an external log takes any name")

	member := options{nodes: 1, bots: 1, name: "a", peers: "127.0.0.1:1,127.0.0.1:2,", data: t.TempDir()}
	require.NoError(t, os.WriteFile(filepath.Join(member.data, "identity"), []byte(`{"name":"a","cluster":"c"}`), 0o600))
	require.NoError(t, member.check(), "a member of a cluster has always started despite a useless peer")
}
