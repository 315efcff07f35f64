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

	"github.com/cardverse/rules/examples/server/internal/freeport"
)

type object = map[string]any

// nodes is a set of server processes, named node0, node1 and so on.
type nodes struct {
	*testing.T
	dir   string
	addrs []string
	peers []string
	http  http.Client

	requests atomic.Int32

	mutex     sync.Mutex
	processes []*process
}

// process is a started program.
type process struct {
	*exec.Cmd
	exited chan struct{}
}

var crashed = regexp.MustCompile(`(?m)^(WARNING: DATA RACE|panic: |fatal error: )`)

// newNodes chooses addresses and directories for n nodes, and starts none.
func newNodes(t *testing.T, n int) *nodes {
	s := &nodes{T: t, dir: t.TempDir(), processes: make([]*process, n), http: http.Client{Timeout: 8 * time.Second}}
	s.http.Transport = &http.Transport{DisableKeepAlives: true} // on a reused connection, net/http retries automatically
	for range n {
		s.addrs = append(s.addrs, must(freeport.Next()).String())
		s.peers = append(s.peers, must(freeport.Next()).String())
	}
	t.Cleanup(func() {
		for i := range n {
			s.kill(i)
		}
		for i := range n { // a killed process cannot report a race by its exit status
			if log := s.log(i); crashed.MatchString(log) || t.Failed() {
				t.Errorf("log of node %d:\n%s", i, log)
			}
		}
	})
	return s
}

func (s *nodes) data(i int) string { return filepath.Join(s.dir, fmt.Sprint("node", i)) }

// log returns the output of all runs of a node.
func (s *nodes) log(i int) string {
	text, _ := os.ReadFile(s.data(i) + ".log")
	return string(text)
}

// list returns the value of -peers for these nodes.
func (s *nodes) list(nodes ...int) string {
	var addrs []string
	for _, i := range nodes {
		addrs = append(addrs, s.peers[i])
	}
	return strings.Join(addrs, ",")
}

// args returns the arguments of a node in a cluster of the first three. Later flags override earlier ones.
func (s *nodes) args(i int, flags ...string) []string {
	return append([]string{"-name", fmt.Sprint("node", i), "-data", s.data(i), "-addr", s.addrs[i], "-page", "none",
		"-peers", s.list(i, (i+1)%3, (i+2)%3)}, flags...)
}

// start starts or restarts a node.
func (s *nodes) start(i int, flags ...string) { s.launch(i, command(s.T, s.args(i, flags...)...)) }

func (s *nodes) launch(i int, cmd *exec.Cmd) {
	log, err := os.OpenFile(s.data(i)+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	require.NoError(s, err)
	defer log.Close()
	cmd.Stdout, cmd.Stderr = log, log
	require.NoError(s, cmd.Start())
	p := &process{cmd, make(chan struct{})}
	go func() {
		_ = cmd.Wait()
		close(p.exited)
	}()
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.processes[i] = p
}

// poll calls try until it succeeds or the timeout has passed, and returns its last error.
func poll(timeout time.Duration, try func() error) error {
	for end := time.Now().Add(timeout); ; time.Sleep(200 * time.Millisecond) {
		if err := try(); err == nil || time.Now().After(end) {
			return err
		}
	}
}

// until waits until try succeeds. After a timeout, the test fails with its last error.
func (s *nodes) until(what string, try func() error) {
	s.Helper()
	require.NoError(s, poll(2*time.Minute, try), "timeout: %s", what)
}

// errorUnless returns nil if ok is true, and otherwise an error that shows the values found.
func errorUnless(ok bool, found ...any) error {
	if ok {
		return nil
	}
	return fmt.Errorf("found %v", found)
}

// hasLogged returns an error if a log lacks the text. The error omits the log, which a failed test prints anyway.
func hasLogged(log, text string) error {
	if strings.Contains(log, text) {
		return nil
	}
	return fmt.Errorf("the log lacks %q", text)
}

// wait waits until nodes are healthy.
func (s *nodes) wait(nodes ...int) {
	s.Helper()
	for _, i := range nodes {
		s.until(fmt.Sprint("node ", i, " is healthy"), func() error {
			status, health, err := s.send(i, "GET", "/healthz", "", nil)
			return errorUnless(status == http.StatusOK, status, health, err)
		})
	}
}

// kill sends SIGKILL to nodes and waits for them.
func (s *nodes) kill(nodes ...int) { s.signal(os.Kill, nodes) }

// stop shuts nodes down.
func (s *nodes) stop(nodes ...int) { s.signal(os.Interrupt, nodes) }

func (s *nodes) signal(signal os.Signal, nodes []int) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for _, i := range nodes {
		if p := s.processes[i]; p != nil {
			if p.Process.Signal(signal) != nil { // Windows can only kill
				_ = p.Process.Kill()
			}
			defer func() { <-p.exited }()
		}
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

// ok retries a request, which must succeed.
func (s *nodes) ok(method, path, token string, body any) object {
	status, response := s.retry(method, path, token, body)
	require.Equal(s, 200, status, "%s %s: %v", method, path, response)
	return response
}

// open opens a table and returns its path and the first token.
func (s *nodes) open(game string) (path, token string) {
	opened := s.ok("POST", "/api/tables", "", object{"game": game, "name": "Ann", "publish": true})
	return "/api/tables/" + opened["table"].(string), opened["token"].(string)
}
