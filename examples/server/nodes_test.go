package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

type object = map[string]any

// nodes are servers with a replicated log, each a program of its own.
type nodes struct {
	*testing.T
	dir   string
	addrs []string
	peers []string
	http  http.Client
	old   struct{ Table, Token string } // from the time before there was more than one

	mutex sync.Mutex
	cmds  []*exec.Cmd
}

var crashed = regexp.MustCompile(`(?m)^(WARNING: DATA RACE|panic: |fatal error: )`)

func startNodes(t *testing.T, n int) *nodes {
	s := &nodes{T: t, dir: t.TempDir(), cmds: make([]*exec.Cmd, n), http: http.Client{Timeout: 8 * time.Second}}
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
	// They go on with the log of a single server, of which each has a copy.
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

// start starts a node, where it had stopped.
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

// wait waits until a node answers.
func (s *nodes) wait(i int) {
	for end := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		if status, _, err := s.ask(i, "GET", "/healthz", "", nil); err == nil && status == http.StatusOK {
			return
		}
		if time.Now().After(end) {
			text, _ := os.ReadFile(filepath.Join(s.dir, fmt.Sprint("node", i, ".log")))
			require.Fail(s, "a node does not start", "%s", text)
		}
	}
}

// kill ends a node without a word (kill -9).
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

// ask sends a request to a node. An error means that nobody knows what came of it.
func (s *nodes) ask(i int, method, path, token string, body any) (int, object, error) {
	text, err := json.Marshal(body)
	require.NoError(s, err)
	r, err := http.NewRequestWithContext(context.Background(), method, "http://"+s.addrs[i]+path, bytes.NewReader(text))
	require.NoError(s, err)
	r.Header.Set("Authorization", "Bearer "+token)
	response, err := s.http.Do(r)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, nil, err
	}
	var answer object
	if err := json.Unmarshal(data, &answer); err != nil {
		return 0, nil, err
	}
	if response.StatusCode >= 500 || response.StatusCode == http.StatusTooManyRequests {
		return response.StatusCode, answer, errors.New(response.Status)
	}
	return response.StatusCode, answer, nil
}

// insist asks one node after another until one gives an answer that counts.
func (s *nodes) insist(method, path, token string, body any) (int, object) {
	for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		status, answer, err := s.ask(rand.IntN(len(s.addrs)), method, path, token, body)
		if err == nil {
			return status, answer
		}
		if time.Now().After(end) {
			require.NoError(s, err, "%s %s: %v", method, path, answer)
		}
	}
}
