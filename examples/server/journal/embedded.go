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
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
)

// Node is how a log runs in this process.
type Node struct {
	Name   string
	Dir    string
	Listen string       // host:port for the other nodes; empty for a single one
	Routes []string     // host:port of other nodes
	Secret string       // what nodes tell each other
	Log    *slog.Logger // nil for none
}

// Start runs a log in this process and connects to it. Stop ends both when everything is on disk. Until then, programs on this
// machine find its address in the file client; see [Client].
func Start(n Node) (nc *nats.Conn, stop func(), err error) {
	if n.Log == nil {
		n.Log = slog.New(slog.DiscardHandler)
	}
	if err := os.MkdirAll(n.Dir, 0o700); err != nil {
		return nil, nil, err
	}
	unlock, err := lock(filepath.Join(n.Dir, "lock"))
	if err != nil {
		return nil, nil, fmt.Errorf("data directory %s is in use by another server: %w", n.Dir, err)
	}
	defer func() {
		if err != nil {
			unlock()
		}
	}()
	// A cluster in which only one server has a log may agree on none, and delete it.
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
	o, err := n.options()
	if err != nil {
		return nil, nil, err
	}
	if n.Listen != "" { // if it cannot, the log itself tries for half a minute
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
	ended := make(chan bool)
	go func() {
		for {
			select {
			case <-ended:
				return
			case <-time.After(time.Second):
				n.mend(ns, o)
			}
		}
	}()
	return nc, func() {
		ended <- true // it does not mend what stops
		nc.Close()
		_ = os.Remove(filepath.Join(n.Dir, client))
		ns.Shutdown() // which lets others lead first
		ns.WaitForShutdown()
		unlock()
	}, nil
}

// client is the file with the address of the log, for programs on this machine that may read it.
const client = "client"

// Client returns the address of the log that runs with a folder.
func Client(dir string) (string, error) {
	text, err := os.ReadFile(filepath.Join(dir, client))
	if err != nil {
		return "", fmt.Errorf("no server is running with data directory %s: %w", dir, err)
	}
	return string(text[:len(text)-1]), nil
}

func (n Node) options() (*server.Options, error) {
	o := &server.Options{
		ServerName: n.Name, JetStream: true, StoreDir: n.Dir, NoSigs: true, NoLog: true, DisableJetStreamBanner: true,
		JetStreamMaxMemory: 1 << 30, JetStreamMaxStore: 1 << 40,
		// It listens on this machine only, for programs that know a token. Without that, nodes would not find each other.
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
	o.Cluster.PingInterval = 2 * time.Second // a node that hangs is soon left alone
	if _, err := fmt.Sscan(listen.Port(), &o.Cluster.Port); err != nil {
		return nil, fmt.Errorf("invalid port in %s: %w", n.Listen, err)
	}
	for _, route := range n.Routes {
		o.Routes = append(o.Routes, &url.URL{Scheme: "nats", Host: route, User: url.UserPassword("node", n.Secret)})
	}
	return o, nil
}

// mend starts the storage anew if a full disk has stopped it and there is room again. What was acknowledged is there.
func (n Node) mend(ns *server.Server, o *server.Options) {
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

// natsLog passes on what a server of NATS says of faults: each once a minute, since a full disk is one for every entry.
type natsLog struct {
	*slog.Logger
	said *sync.Map // when, by text
}

// counted is what differs each time that the same fault is told: attempts, connections and their ports.
var counted = regexp.MustCompile(`(:|attempt )\d+`)

func (l natsLog) say(format string, v []any) {
	text, now := fmt.Sprintf(format, v...), time.Now()
	same := counted.ReplaceAllString(text, "")
	if before, _ := l.said.Load(same); before != nil && now.Sub(before.(time.Time)) < time.Minute {
		return
	}
	l.said.Store(same, now)
	l.Warn("nats: " + text)
}

func (l natsLog) Errorf(format string, v ...any) { l.say(format, v) }
func (l natsLog) Fatalf(format string, v ...any) { l.say(format, v) }
func (natsLog) Warnf(string, ...any)             {}
func (natsLog) Noticef(string, ...any)           {}
func (natsLog) Debugf(string, ...any)            {}
func (natsLog) Tracef(string, ...any)            {}
