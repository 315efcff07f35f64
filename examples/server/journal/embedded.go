package journal

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/internal/dirlock"
)

// Node configures an embedded NATS server.
type Node struct {
	Name   string
	Dir    string
	Listen string       // host:port for the other nodes; empty for a single node
	Routes []string     // host:port of other nodes
	Secret string       // the cluster's shared secret
	Log    *slog.Logger // optional
	Sync   bool         // fsync each write before acknowledging it, rather than every two minutes
}

// embeddedNode is a Node from Start until it stops.
type embeddedNode struct {
	Node
	server              atomic.Pointer[server.Server] // nil until NATS has started; recoverStorage replaces it
	startErr            atomic.Pointer[error]         // why NATS has not started yet
	cluster             string                        // the cluster's name; cluster and size are set before server is stored
	size                int                           // the number of listed nodes
	config              *server.Options
	system              *nats.Conn  // the connection to a cluster's system account
	predecessorsRemoved atomic.Bool // no other member has this node's name
	lastLogged          sync.Map    // when natsLog last logged each message; survives restarts of NATS

	wasStopped   atomic.Bool // the previous run ended with a clean shutdown; set before NATS starts
	openFinished atomic.Bool // Open has configured the streams, which finishes the start
	lacksClient  atomic.Bool // the client file could not be written

	mutex            sync.Mutex
	dir              *datadir.Dir
	originalReported bool
	inventory        inventory // the inventory last written to the manifest
}

// embeddedNodes maps the connection of each embedded log to its *embeddedNode.
var embeddedNodes sync.Map

// nodeOf returns the embedded node behind a connection, or nil for an external log.
func nodeOf(nc *nats.Conn) *embeddedNode {
	value, _ := embeddedNodes.Load(nc)
	e, _ := value.(*embeddedNode)
	return e
}

// Start starts an embedded NATS server and connects to it. Stop closes both after flushing to disk. Meanwhile, local
// programs can connect through [Client].
//
// Start refuses a directory that belongs to another node or cluster, or in which a stream lacks a file, and changes no data
// in it. It does not wait for other nodes. A node that is new to a cluster connects once its peers are running; until then,
// [Open] returns the reason.
func Start(n Node) (nc *nats.Conn, stop func(), err error) {
	if n.Log == nil {
		n.Log = slog.New(slog.DiscardHandler)
	}
	unlock, err := dirlock.Lock(n.Dir)
	if err != nil {
		return nil, nil, err
	}
	e := &embeddedNode{Node: n}
	e.removeClient() // in a copied directory, the client file points to the original node
	ctx, cancel := context.WithCancel(context.Background())
	var background sync.WaitGroup
	var conn *nats.Conn
	stop = func() {
		cancel()
		background.Wait()
		conn.Close()
		e.shutDown()
		embeddedNodes.Delete(conn)
		unlock()
	}
	if e.config, err = n.options(); err == nil {
		e.dir, err = datadir.Open(n.Dir)
	}
	if err == nil && n.Listen != "" {
		err = e.join(ctx, &background)
	} else if err == nil {
		if err = e.dir.UseAlone(); err == nil {
			err = e.startNATS(nil)
		}
	}
	if err == nil {
		conn, err = e.connect(nats.Name(n.Name), nats.Token(e.config.Authorization))
	}
	if err != nil {
		stop()
		return nil, nil, err
	}
	embeddedNodes.Store(conn, e)
	background.Go(func() {
		for e.server.Load() == nil {
			if !sleep(ctx, 20*time.Millisecond) {
				return
			}
		}
		if e.cluster != "" {
			background.Go(func() { e.replacePredecessors(ctx, conn) })
			e.importOriginal(ctx, conn)
		}
	})
	background.Go(func() {
		for failed := false; sleep(ctx, time.Second); {
			failed = e.maintain(failed)
		}
	})
	return conn, stop, nil
}

// maintain keeps the manifest current and recovers from a full disk. It returns the result of storageFailed, for the next
// call.
func (e *embeddedNode) maintain(failedBefore bool) (failed bool) {
	ns := e.server.Load()
	if ns == nil {
		return false
	}
	if ns.Running() && (e.openFinished.Load() || e.inCluster()) { // a cluster node receives entries even before Open
		e.recordStreams()
	}
	failed = e.storageFailed(ns, failedBefore)
	if failed {
		e.recoverStorage(ns)
	} else if e.lacksClient.Load() {
		e.writeClient(ns)
	}
	return failed
}

// sleep waits for d, and reports whether ctx is still active.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

// InProcessConn implements [nats.InProcessConnProvider].
func (e *embeddedNode) InProcessConn() (net.Conn, error) {
	if ns := e.server.Load(); ns != nil {
		return ns.InProcessConn()
	}
	return nil, nats.ErrNoServers
}

// startNATS starts the server. It calls prepare, if set, once the files have been checked.
func (e *embeddedNode) startNATS(prepare func() error) error {
	err := e.checkFiles()
	if err == nil && prepare != nil {
		err = prepare()
	}
	if err != nil {
		return err
	}
	auth, config := &localAuth{token: e.config.Authorization}, e.config.Clone() // NATS modifies the options that it is given
	config.CustomClientAuthentication = auth
	ns, err := server.NewServer(config)
	if err != nil {
		return err
	}
	auth.server = ns
	ns.SetLogger(natsLog{e.Log, &e.lastLogged, e.markLoggedLoss}, false, false)
	ns.Start()
	if !ns.ReadyForConnections(30 * time.Second) {
		err = errors.New("cannot start the event log; check that its address is free and belongs to this machine: " + e.Listen)
	} else {
		e.writeClient(ns)
	}
	if err == nil && e.cluster != "" && e.system == nil {
		e.system, err = e.connect(nats.UserInfo("system", e.config.Authorization))
	}
	if err != nil {
		ns.Shutdown()
		return err
	}
	e.server.Store(ns)
	return nil
}

// connect returns an in-process connection that waits for NATS to start, and outlives its restarts.
func (e *embeddedNode) connect(options ...nats.Option) (*nats.Conn, error) {
	return nats.Connect("", append(options, nats.InProcessServer(e),
		nats.RetryOnFailedConnect(true), nats.MaxReconnects(-1), nats.ReconnectWait(20*time.Millisecond))...)
}

func (e *embeddedNode) shutDown() {
	ns := e.server.Load()
	if ns == nil {
		return
	}
	e.removeClient()
	e.system.Close()
	if !ns.Running() { // recoverStorage failed, and a new manifest could hide the reason from the next start
		return
	}
	e.handOver(ns)
	ns.Shutdown()
	ns.WaitForShutdown()
	_ = e.writeManifest(scanFiles(os.DirFS(e.Dir)))
}

// localAuth admits clients that know the token. A client that sends the token as its password gets the system account,
// which manages the cluster's members.
type localAuth struct {
	token  string
	server *server.Server
}

func (a *localAuth) Check(c server.ClientAuthentication) bool {
	o := c.GetOpts()
	if subtle.ConstantTimeCompare([]byte(o.Password), []byte(a.token)) == 1 {
		c.RegisterUser(&server.User{Account: a.server.SystemAccount()})
		return true
	}
	return subtle.ConstantTimeCompare([]byte(o.Token), []byte(a.token)) == 1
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
			if c := s.Cluster; c != nil && len(c.Replicas) > 0 && (c.Leader == ns.Name() || c.Leader == "") {
				done = false
				_ = ns.JetStreamStepdownStream(account, s.Name) // the next pass retries
			}
		}
		if done {
			return
		}
	}
}

func (n Node) options() (*server.Options, error) {
	o := &server.Options{
		ServerName: n.Name, JetStream: true, StoreDir: n.Dir, NoSigs: true, NoLog: true, DisableJetStreamBanner: true,
		JetStreamMaxMemory: 1 << 30, JetStreamMaxStore: 1 << 60, SyncAlways: n.Sync,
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
	o.Cluster.Host = listen.Hostname()
	o.Cluster.Username, o.Cluster.Password = "node", n.Secret
	o.Cluster.PingInterval = 2 * time.Second // detects a hung node quickly
	if _, err := fmt.Sscan(listen.Port(), &o.Cluster.Port); err != nil {
		return nil, fmt.Errorf("invalid port in %s: %w", n.Listen, err)
	}
	return o, nil
}

// storageFailed reports whether a write failure, such as a full disk, stopped JetStream or a stream of a single server.
// NATS also reports a stream that is being created or restored as unhealthy, so other errors count only if the previous
// check failed.
func (n Node) storageFailed(ns *server.Server, failedBefore bool) bool {
	if !ns.JetStreamEnabled() {
		return true
	}
	return n.Listen == "" && slices.ContainsFunc(ns.Healthz(&server.HealthzOptions{Details: true}).Errors, func(e server.HealthzError) bool {
		return failedBefore || strings.Contains(e.Error, "write error")
	})
}

// recoverStorage replaces the NATS server once there is space on the disk. Acknowledged writes survive.
//
// Restarting only JetStream would leave its old API subscription in place. NATS would then handle each request twice, and
// send a backup two interleaved snapshots.
func (e *embeddedNode) recoverStorage(ns *server.Server) {
	path := filepath.Join(e.Dir, "room") // a temporary file that tests for free space
	err := os.WriteFile(path, make([]byte, minFreeSpace), 0o600)
	_ = os.Remove(path)
	if err != nil {
		return
	}
	e.removeClient()
	ns.Shutdown()
	ns.WaitForShutdown()
	err = e.startNATS(nil) // after a failure, maintain tries again
	e.Log.Warn("restarting the event log after a write failure", "error", err)
}
