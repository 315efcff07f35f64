package main

import (
	"flag"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/stretchr/testify/require"
)

// Secrets come from the environment or a file.
func TestOptions_Secret(t *testing.T) {
	path := filepath.Join(t.TempDir(), "secret")
	require.NoError(t, os.WriteFile(path, []byte("from a file\n"), 0o600))
	t.Setenv("CARDVERSE_SECRET_FILE", path)
	t.Setenv("CARDVERSE_NATS", "nats://of-the-environment")
	for want, args := range map[string][]string{"from a file": nil, "given": {"-secret", "given"}} {
		var o options
		flags := flag.NewFlagSet("", flag.ContinueOnError)
		o.define(flags)
		require.NoError(t, o.read(flags, args))
		require.Equal(t, want, o.secret)
		require.Equal(t, "nats://of-the-environment", o.nats)
	}
}

// The client fails over from a hung NATS server.
func TestOptions_Hang(t *testing.T) {
	t.Parallel()
	ns, err := server.NewServer(&server.Options{Host: "127.0.0.1", Port: server.RANDOM_PORT, NoSigs: true, NoLog: true})
	require.NoError(t, err)
	ns.Start()
	t.Cleanup(ns.Shutdown)
	require.True(t, ns.ReadyForConnections(20*time.Second))
	listener, err := net.Listen("tcp", "127.0.0.1:0") // a proxy that can hang
	require.NoError(t, err)
	defer listener.Close()
	var hangs atomic.Bool
	forward := func(from, to net.Conn) {
		for text := make([]byte, 1000); ; {
			n, err := from.Read(text)
			if err != nil {
				return
			}
			if !hangs.Load() {
				_, _ = to.Write(text[:n])
			}
		}
	}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			upstream, err := net.Dial("tcp", ns.Addr().String())
			if err != nil {
				return
			}
			go forward(conn, upstream)
			go forward(upstream, conn)
		}
	}()
	o := options{nats: "nats://" + listener.Addr().String()}
	nc, stop, err := o.connectLog(slog.New(slog.NewTextHandler(io.Discard, nil)))
	require.NoError(t, err)
	defer stop()
	require.NoError(t, nc.SetServerPool([]string{o.nats, ns.ClientURL()}))
	hangs.Store(true)
	require.Eventually(t, func() bool { return strings.HasSuffix(nc.ConnectedUrl(), ns.Addr().String()) }, 20*time.Second, 10*time.Millisecond)
}

func TestOptions_Fsync(t *testing.T) {
	for args, want := range map[string]bool{"": true, "-fsync=false": false, "-peers a,b,c": false, "-peers a,b,c -fsync": true} {
		var o options
		flags := newFlags("", "")
		o.define(flags)
		require.NoError(t, o.read(flags, strings.Fields(args)))
		require.Equal(t, want, o.node(nil).Sync, args)
	}
}
