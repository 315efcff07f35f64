package journal

import (
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/dirlock"
)

// Node configures an embedded NATS server.
type Node struct {
	Name   string
	Dir    string
	Listen string       // host:port for the other nodes; empty for a single one
	Routes []string     // host:port of other nodes
	Secret string       // the cluster's shared secret
	Log    *slog.Logger // optional
	Sync   bool         // fsync each write before acknowledging it, rather than every two minutes
}

// Start starts an embedded NATS server and connects to it. Stop closes both after flushing to disk. Meanwhile, local
// programs can connect through [Client].
func Start(n Node) (nc *nats.Conn, stop func(), err error) {
	if n.Log == nil {
		n.Log = slog.New(slog.DiscardHandler)
	}
	unlock, err := dirlock.Lock(n.Dir)
	if err != nil {
		return nil, nil, err
	}
	defer func() {
		if err != nil {
			unlock()
		}
	}()
	// If only one server of a new cluster has data, the empty majority may win and delete it.
	alone := filepath.Join(n.Dir, "alone")
	if n.Listen == "" {
		err = os.WriteFile(alone, nil, 0o600)
	} else if _, none := os.Stat(alone); none == nil {
		err = fmt.Errorf("%s contains a single-server log: copy it to every server of the cluster and delete the file %s in each copy, "+
			"or start with an empty directory if the cluster already has a log", n.Dir, alone)
	}
	if err != nil {
		return nil, nil, err
	}
	if err := n.checkFiles(); err != nil {
		return nil, nil, err
	}
	o, err := n.options()
	if err != nil {
		return nil, nil, err
	}
	if n.Listen != "" { // fail early; NATS would retry for 30 seconds
		l, err := net.Listen("tcp", n.Listen)
		if err != nil {
			return nil, nil, fmt.Errorf("the first peer address must be this server's own: %w", err)
		}
		l.Close()
	}
	ns, err := server.NewServer(o)
	if err != nil {
		return nil, nil, err
	}
	ns.SetLogger(natsLog{n.Log, &sync.Map{}}, false, false)
	ns.Start()
	if !ns.ReadyForConnections(30 * time.Second) {
		ns.Shutdown()
		return nil, nil, errors.New("cannot start the event log; check that its address is free and belongs to this machine: " + n.Listen)
	}
	if err = os.WriteFile(filepath.Join(n.Dir, client), []byte("nats://"+o.Authorization+"@"+ns.Addr().String()+"\n"), 0o600); err == nil {
		nc, err = nats.Connect("", nats.InProcessServer(ns), nats.MaxReconnects(-1), nats.Name(n.Name), nats.Token(o.Authorization))
	}
	if err != nil {
		ns.Shutdown()
		return nil, nil, err
	}
	embedded.Store(nc, n)
	ended := make(chan bool)
	go func() {
		for {
			select {
			case <-ended:
				return
			case <-time.After(time.Second):
				n.recoverStorage(ns, o)
			}
		}
	}()
	return nc, func() {
		ended <- true // waits for recoverStorage
		nc.Close()
		_ = os.Remove(filepath.Join(n.Dir, client))
		n.handOver(ns)
		ns.Shutdown()
		ns.WaitForShutdown()
		embedded.Delete(nc)
		n.writeManifest()
		unlock()
	}, nil
}

// handOver waits until other nodes lead all replicated streams. NATS also steps down in Shutdown, but a busy server may
// exit before a transfer is complete, and the others then wait for an election timeout.
func (n Node) handOver(ns *server.Server) {
	const account = server.DEFAULT_GLOBAL_ACCOUNT
	// With fewer than two other nodes, no quorum would remain.
	for end := time.Now().Add(timeout); ns.NumRemotes() >= 2 && time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		info, err := ns.Jsz(&server.JSzOptions{Account: account, Accounts: true, Streams: true})
		if err != nil || len(info.AccountDetails) == 0 {
			return
		}
		done := true
		for _, s := range info.AccountDetails[0].Streams {
			// A stream without a leader may be about to elect this node.
			if c := s.Cluster; c != nil && len(c.Replicas) > 0 && (c.Leader == n.Name || c.Leader == "") {
				done = false
				_ = ns.JetStreamStepdownStream(account, s.Name) // the next pass retries
			}
		}
		if done {
			return
		}
	}
}

// client is the file that contains the URL, including its access token.
const client = "client"

// Client returns the URL of the embedded server that is running in a directory.
func Client(dir string) (string, error) {
	text, err := os.ReadFile(filepath.Join(dir, client))
	if err != nil {
		return "", fmt.Errorf("no server is running with data directory %s: %w", dir, err)
	}
	return strings.TrimSpace(string(text)), nil
}

func (n Node) options() (*server.Options, error) {
	o := &server.Options{
		ServerName: n.Name, JetStream: true, StoreDir: n.Dir, NoSigs: true, NoLog: true, DisableJetStreamBanner: true,
		JetStreamMaxMemory: 1 << 30, JetStreamMaxStore: 1 << 40, SyncAlways: n.Sync,
		// Routes need a client listener, so there is one, on loopback and with a token.
		Host: "127.0.0.1", Port: server.RANDOM_PORT, Authorization: rand.Text(),
	}
	if n.Listen == "" {
		return o, nil
	}
	listen, err := url.Parse("nats://" + n.Listen)
	if err != nil {
		return nil, err
	}
	o.Cluster.Name, o.Cluster.Host = "cardverse", listen.Hostname()
	o.Cluster.Username, o.Cluster.Password = "node", n.Secret
	o.Cluster.PingInterval = 2 * time.Second // detects a hung node quickly
	if _, err := fmt.Sscan(listen.Port(), &o.Cluster.Port); err != nil {
		return nil, fmt.Errorf("invalid port in %s: %w", n.Listen, err)
	}
	for _, route := range n.Routes {
		o.Routes = append(o.Routes, &url.URL{Scheme: "nats", Host: route, User: url.UserPassword("node", n.Secret)})
	}
	return o, nil
}

// recoverStorage restarts JetStream if a full disk stopped it and there is space again. Acknowledged writes survive.
func (n Node) recoverStorage(ns *server.Server, o *server.Options) {
	if ns.JetStreamEnabled() && (n.Listen != "" || ns.Healthz(nil).Error == "") {
		return
	}
	path := filepath.Join(n.Dir, "room")
	err := os.WriteFile(path, make([]byte, 1<<20), 0o600)
	if _ = os.Remove(path); err != nil {
		return
	}
	if err = ns.ShutdownJetStream(); err == nil {
		err = ns.ReloadOptions(o.Clone())
	}
	n.Log.Warn("restarting the event log after a write failure", "error", err)
}

// natsLog forwards the warnings and errors of NATS, each at most once a minute: a full disk causes one per write.
type natsLog struct {
	*slog.Logger
	logged *sync.Map // when, by text
}

// variable matches the numbers that differ between repetitions of a message.
var variable = regexp.MustCompile(`(:|attempt |seq |sequence |took |after |long: )[\d.]+`)

func (l natsLog) warn(format string, v []any) {
	text, now := fmt.Sprintf(format, v...), time.Now()
	same := variable.ReplaceAllString(text, "")
	if before, _ := l.logged.Load(same); before != nil && now.Sub(before.(time.Time)) < time.Minute {
		return
	}
	l.logged.Store(same, now)
	time.AfterFunc(time.Minute, func() { l.logged.CompareAndDelete(same, now) })
	l.Warn("nats: " + text)
}

func (l natsLog) Errorf(format string, v ...any) { l.warn(format, v) }
func (l natsLog) Fatalf(format string, v ...any) { l.warn(format, v) }
func (l natsLog) Warnf(format string, v ...any)  { l.warn(format, v) }
func (natsLog) Noticef(string, ...any)           {}
func (natsLog) Debugf(string, ...any)            {}
func (natsLog) Tracef(string, ...any)            {}
