package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/freeport"
	"github.com/cardverse/rules/examples/server/journal"
)

// Invalid options give an error, and do not disturb a running server.
func TestServe_InvalidOptions(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	addr, ended := make(chan string, 1), make(chan error, 1)
	data := t.TempDir()
	go func() {
		ended <- serve(ctx, options{addr: "127.0.0.1:0", data: data, name: "one", page: "none", maxLogSize: -1}, func(a string) { addr <- a })
	}()
	usedAddr := <-addr
	_, inUseErr := net.Listen("tcp", usedAddr)
	require.Error(t, inUseErr)
	singleNodeDir := t.TempDir()
	_, stopLog, err := journal.Start(journal.Node{Dir: singleNodeDir})
	require.NoError(t, err)
	stopLog()
	for want, args := range map[string][]string{
		errors.Unwrap(inUseErr).Error():   {"-page", "none", "-addr", usedAddr, "-data", t.TempDir()},
		"is in use by another server":     {"-page", "none", "-addr", "127.0.0.1:0", "-data", data},
		`unexpected argument "verfy"`:     {"-page", "none", "-addr", "127.0.0.1:0", "-data", t.TempDir(), "verfy"},
		"a cluster needs a -secret":       {"-page", "none", "-addr", "127.0.0.1:0", "-data", t.TempDir(), "-peers", "0.0.0.0:1,127.0.0.1:2", "-name", "a"},
		"contains a single-server log":    {"-page", "none", "-addr", "127.0.0.1:0", "-data", singleNodeDir, "-peers", must(freeport.Next()).String() + ",127.0.0.1:2", "-name", "a"},
		"-replicas 3 needs":               {"-replicas", "3"},
		"without -nats":                   {"-nodes", "2", "-nats", "nats://127.0.0.1:1"},
		"a -name for each server":         {"-peers", "127.0.0.1:1,127.0.0.1:2"},
		"invalid -keep -1s":               {"-keep", "-1s"},
		"flag provided but not defined: ": {"-prot", "80"},
	} {
		short, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		require.ErrorContains(t, run(short, args), want)
		cancel()
	}
	stop()
	require.NoError(t, <-ended)
	ctx, stop = context.WithCancel(t.Context())
	require.NoError(t, serve(ctx, options{addr: "127.0.0.1:0", data: data, name: "one", page: "none", maxLogSize: -1}, func(string) { stop() }), "the data directory must be unlocked")
}

// -metrics moves the metrics to a separate address.
func TestServe_Metrics(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	metrics := must(freeport.Next()).String()
	addr, ended := make(chan string, 1), make(chan error, 1)
	go func() {
		ended <- serve(ctx, options{addr: "127.0.0.1:0", metrics: metrics, data: t.TempDir(), page: "none"}, func(a string) { addr <- a })
	}()
	url := "http://" + <-addr
	get := func(url string) (int, string) {
		response, err := http.Get(url)
		require.NoError(t, err)
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		return response.StatusCode, string(text)
	}
	_, err := http.Post(url+"/api/tables", "", strings.NewReader(`{"game":"core7","name":"Ann"}`))
	require.NoError(t, err)
	status, _ := get(url + "/api/tables/none")
	require.Equal(t, http.StatusNotFound, status)
	status, _ = get(url + "/metrics")
	require.Equal(t, http.StatusNotFound, status)
	_, text := get("http://" + metrics + "/metrics")
	for _, want := range []string{
		"cardverse_tables ", "cardverse_people ", "cardverse_streams ", `cardverse_log_bytes{stream="TABLES-1"} `, "cardverse_append_seconds_count ",
		`cardverse_refusals_total{code="no_such_table"} `, `cardverse_request_seconds_count{route="POST /api/tables"} `,
	} {
		require.Contains(t, text, "\n"+want)
	}
	stop()
	require.NoError(t, <-ended)
}

// A client that never finishes its request does not make the shutdown fail.
func TestServe_StopsDespiteStalledRequest(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	stallAndStop := func(addr string) {
		conn, err := net.Dial("tcp", addr)
		require.NoError(t, err)
		t.Cleanup(func() { conn.Close() })
		_, err = io.WriteString(conn, "POST /api/tables HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\nExpect: 100-continue\r\n\r\n")
		require.NoError(t, err)
		status, err := bufio.NewReader(conn).ReadString('\n')
		require.NoError(t, err)
		require.Contains(t, status, "100 Continue", "the handler must be reading the body")
		stop()
	}
	require.NoError(t, serve(ctx, options{addr: "127.0.0.1:0", data: t.TempDir(), page: "none"}, stallAndStop))
}

// The unit file passes systemd-analyze.
func TestSystemdUnitFile(t *testing.T) {
	analyze, err := exec.LookPath("systemd-analyze")
	if err != nil {
		t.Skip("systemd-analyze is not installed")
	}
	unit, err := os.ReadFile("cardverse.service")
	require.NoError(t, err)
	program, err := os.Executable()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "cardverse.service")
	require.NoError(t, os.WriteFile(path, bytes.ReplaceAll(unit, []byte("/usr/local/bin/server"), []byte(program)), 0o600))
	text, err := exec.Command(analyze, "verify", path).CombinedOutput()
	require.NoError(t, err, "%s", text)
	require.Empty(t, string(text))
}
