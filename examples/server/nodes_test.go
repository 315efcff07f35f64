package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

type object = map[string]any

// nodes is a cluster of server processes.
type nodes struct {
	*testing.T
	dir   string
	addrs []string
	peers []string
	http  http.Client
	old   struct{ Table, Token string } // opened before the cluster existed

	requests atomic.Int32

	mutex sync.Mutex
	cmds  []*exec.Cmd
}

var crashed = regexp.MustCompile(`(?m)^(WARNING: DATA RACE|panic: |fatal error: )`)

func startNodes(t *testing.T, n int) *nodes {
	s := &nodes{T: t, dir: t.TempDir(), cmds: make([]*exec.Cmd, n), http: http.Client{Timeout: 8 * time.Second}}
	s.http.Transport = &http.Transport{DisableKeepAlives: true} // on a reused connection, net/http retries automatically
	for range n {
		for _, list := range []*[]string{&s.addrs, &s.peers} {
			addr, err := freeAddr()
			require.NoError(t, err)
			*list = append(*list, addr)
		}
	}
	t.Cleanup(func() {
		for i := range n {
			s.kill(i)
		}
		for i := range n { // a killed process cannot report a race by its exit status
			log, err := os.ReadFile(filepath.Join(s.dir, fmt.Sprint("node", i, ".log")))
			require.NoError(t, err)
			require.False(t, crashed.Match(log), "node %d:\n%s", i, log)
		}
	})
	// Each node starts from a copy of a single server's data.
	one := filepath.Join(s.dir, "one")
	ctx, stop := context.WithCancel(t.Context())
	require.NoError(t, serve(ctx, options{addr: "127.0.0.1:0", data: one, name: "one", page: "none", most: -1}, func(addr string) {
		defer stop()
		r, err := http.Post("http://"+addr+"/api/tables", "", strings.NewReader(`{"game":"core7","rules":{"cycle":"red-green-blue"},"name":"Ann"}`))
		require.NoError(t, err)
		defer r.Body.Close()
		require.NoError(t, json.NewDecoder(r.Body).Decode(&s.old))
	}))
	for i := range n {
		data := filepath.Join(s.dir, fmt.Sprint("node", i))
		require.NoError(t, os.CopyFS(data, os.DirFS(one)))
		require.NoError(t, os.Remove(filepath.Join(data, "alone")))
		s.start(i)
	}
	for i := range n {
		s.wait(i)
	}
	return s
}

// start starts or restarts a node.
func (s *nodes) start(i int) {
	name := fmt.Sprint("node", i)
	cmd := command(s.T, "-name", name, "-data", filepath.Join(s.dir, name), "-addr", s.addrs[i], "-page", "none",
		"-peers", strings.Join(append(append([]string{}, s.peers[i:]...), s.peers[:i]...), ","))
	log, err := os.OpenFile(filepath.Join(s.dir, name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	require.NoError(s, err)
	defer log.Close()
	cmd.Stdout, cmd.Stderr = log, log
	require.NoError(s, cmd.Start())
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.cmds[i] = cmd
}

// wait waits until a node is healthy.
func (s *nodes) wait(i int) {
	for end := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		if status, _, err := s.send(i, "GET", "/healthz", "", nil); err == nil && status == http.StatusOK {
			return
		}
		if time.Now().After(end) {
			text, _ := os.ReadFile(filepath.Join(s.dir, fmt.Sprint("node", i, ".log")))
			require.Fail(s, "a node does not start", "%s", text)
		}
	}
}

// kill sends SIGKILL.
func (s *nodes) kill(i int) {
	s.mutex.Lock()
	cmd := s.cmds[i]
	s.cmds[i] = nil
	s.mutex.Unlock()
	if cmd != nil {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	}
}

// send sends one request to a node. An error means that the outcome is unknown.
func (s *nodes) send(i int, method, path, token string, body any, key ...string) (int, object, error) {
	text, err := json.Marshal(body)
	require.NoError(s, err)
	r, err := http.NewRequestWithContext(context.Background(), method, "http://"+s.addrs[i]+path, bytes.NewReader(text))
	require.NoError(s, err)
	r.Header.Set("Authorization", "Bearer "+token)
	r.Header["Idempotency-Key"] = key
	response, err := s.http.Do(r)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, nil, err
	}
	var result object
	if err := json.Unmarshal(data, &result); err != nil {
		return 0, nil, err
	}
	if response.StatusCode >= 500 || response.StatusCode == http.StatusTooManyRequests {
		return response.StatusCode, result, errors.New(response.Status)
	}
	return response.StatusCode, result, nil
}

// retry sends a request to one node after another, with one idempotency key, until its outcome is known. It adds the
// field "retried" to the response.
func (s *nodes) retry(method, path, token string, body any) (int, object) {
	key, first := rand.Text(), int(s.requests.Add(1))
	for attempt, end := 0, time.Now().Add(2*time.Minute); ; attempt++ {
		status, result, err := s.send((first+attempt)%len(s.addrs), method, path, token, body, key)
		if err == nil {
			result["retried"] = attempt > 0
			return status, result
		}
		require.True(s, time.Now().Before(end), "%s %s: %v %v", method, path, result, err)
		time.Sleep(20 * time.Millisecond)
	}
}
