package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/journal"
)

// Limits of the embedded log.
const (
	maxName      = 3500    // bytes of JSON; the name is part of a protocol line, which NATS limits to 4096
	logSizeLimit = 1 << 59 // half of what journal.Start lets NATS reserve
)

// options are the server's flags.
type options struct {
	addr, data, nats string
	metrics          string
	name             string
	secret           string
	peers            string // host:port of the log of each server of a cluster, this one first
	replicas, nodes  int
	retention        time.Duration
	maxLogSize       int64
	bots             int    // 0 for the default
	page             string // the web client's directory, or "none"
	version, fsync   bool
	proxies          proxies

	given map[string]bool // flags that were given: only those change a log that exists
}

func (o *options) define(flags *flag.FlagSet) {
	flags.StringVar(&o.addr, "addr", "127.0.0.1:8080", "HTTP listen `address`")
	flags.StringVar(&o.metrics, "metrics", "", "serve /metrics on this `address` instead of -addr")
	flags.StringVar(&o.data, "data", "data", "`directory` of the embedded event log")
	flags.StringVar(&o.nats, "nats", "", "comma-separated `URLs` of an external NATS JetStream cluster; if they contain credentials, set $CARDVERSE_NATS or $CARDVERSE_NATS_FILE instead")
	flags.StringVar(&o.name, "name", "", "unique, permanent `name` of this server in a cluster")
	flags.StringVar(&o.peers, "peers", "", "comma-separated event log `addresses` (host:port) of three or more servers, this server's first")
	flags.StringVar(&o.secret, "secret", "", "shared `secret` of the cluster; other users can read arguments, so prefer $CARDVERSE_SECRET or $CARDVERSE_SECRET_FILE")
	flags.IntVar(&o.replicas, "replicas", 0, "number of servers that store each entry; 0 means all, up to 3")
	flags.IntVar(&o.nodes, "nodes", 1, "number of servers to start on this machine, to try out a cluster")
	flags.DurationVar(&o.retention, "keep", 30*24*time.Hour, "retention time of published match records; 0 means forever")
	flags.Int64Var(&o.maxLogSize, "most", 10<<30, "maximum size of the event log in `bytes`, including records; at least 1048576, and 0 means unlimited")
	flags.BoolVar(&o.fsync, "fsync", false, "flush each write to disk before acknowledging it; on for a single server unless -fsync=false")
	flags.IntVar(&o.bots, "bots", 1000, "rate limit for bots, in actions per second across all tables where no person is playing")
	flags.StringVar(&o.page, "page", "", "`directory` of the web client, built if missing; \"none\" disables the client; if unset, it is built at every start")
	flags.Var(&o.proxies, "proxies", "comma-separated `addresses` or CIDR ranges of reverse proxies; rate limits then apply to the client that they name in X-Forwarded-For")
	flags.BoolVar(&o.version, "version", false, "print the server version and rule revisions, then exit")
}

// read parses the arguments, and takes secrets from the environment.
func (o *options) read(flags *flag.FlagSet, args []string) error {
	if err := parse(flags, args); err != nil {
		return err
	}
	o.given = map[string]bool{}
	flags.Visit(func(f *flag.Flag) { o.given[f.Name] = true })
	if flags.Lookup("fsync") != nil && !o.given["fsync"] {
		o.fsync = o.peers == ""
	}
	return errors.Join(secret(&o.nats, "CARDVERSE_NATS"), secret(&o.secret, "CARDVERSE_SECRET"))
}

// secret sets an option that was not given from the environment, or from a file that it names.
func secret(value *string, name string) error {
	if *value == "" {
		*value = os.Getenv(name)
	}
	if path := os.Getenv(name + "_FILE"); *value == "" && path != "" {
		text, err := os.ReadFile(path)
		if err != nil {
			return fmt.Errorf("read the file named by $%s_FILE: %w", name, errors.Unwrap(err)) // the name may be the secret itself
		}
		*value = strings.TrimSpace(string(text))
	}
	return nil
}

// check validates the options. It rejects what NATS would reject later, when the data directory has been written.
func (o *options) check() error {
	return cmp.Or(o.checkNodes(), o.checkLogLimits(), o.checkName(), o.checkBots(), o.checkLogKind(), o.checkCluster())
}

func (o *options) checkNodes() error {
	if o.nodes < 1 || o.nodes > 1 && (o.nats != "" || o.peers != "") {
		return fmt.Errorf("invalid -nodes %d: want at least 1, and more than 1 only without -nats and -peers", o.nodes)
	}
	return nil
}

// checkLogLimits checks the ranges of the options that are stored in the log.
func (o *options) checkLogLimits() error {
	switch {
	case o.retention != 0 && o.retention < time.Second:
		return fmt.Errorf("invalid -keep %v: want at least 1s, or 0 to keep records forever", o.retention)
	case o.maxLogSize > 0 && o.maxLogSize < 1<<20:
		return fmt.Errorf("invalid -most %d: want at least 1048576 bytes, or 0 for no limit", o.maxLogSize)
	case o.maxLogSize > logSizeLimit && o.nats == "":
		return fmt.Errorf("invalid -most %d: want at most %d bytes, or 0 for no limit", o.maxLogSize, int64(logSizeLimit))
	case o.replicas > server.StreamMaxReplicas:
		return fmt.Errorf("invalid -replicas %d: want at most %d", o.replicas, server.StreamMaxReplicas)
	}
	return nil
}

// checkName checks -name if it becomes the name of an embedded NATS server.
func (o *options) checkName() error {
	if o.nats != "" || o.nodes != 1 {
		return nil
	}
	encoded, _ := json.Marshal(o.name)
	garbledForPeers := o.peers != "" && !utf8.ValidString(o.name)
	if strings.Contains(o.name, " ") || len(encoded) > maxName || garbledForPeers {
		return fmt.Errorf("invalid -name %.100q: want a short name in UTF-8, without spaces", o.name)
	}
	return nil
}

func (o *options) checkBots() error {
	if o.bots < 1 {
		return fmt.Errorf("invalid -bots %d: want at least 1 action per second", o.bots)
	}
	return nil
}

// checkLogKind rejects options that the selected log, external or embedded, cannot honor.
func (o *options) checkLogKind() error {
	external := o.nats != ""
	switch {
	case external && o.peers != "":
		return errors.New("-nats and -peers cannot be combined: use either an external or an embedded event log")
	case external && o.fsync && o.given["fsync"]:
		return errors.New("-fsync applies to the embedded event log; with -nats, set sync_interval: always in NATS")
	case !external && o.replicas > max(o.nodes, len(strings.Split(o.peers, ","))):
		return fmt.Errorf("-replicas %d needs at least that many servers in -peers or -nodes", o.replicas)
	}
	return nil
}

// checkCluster checks -peers and the options that it requires.
func (o *options) checkCluster() error {
	peers := strings.Split(o.peers, ",")
	switch {
	case o.peers == "":
		return nil
	case len(peers) < 2 || o.name == "":
		return errors.New("a cluster needs a -name for each server and three or more addresses in -peers")
	case strings.Contains(o.peers, "@"):
		return errors.New("invalid -peers: want host:port addresses without credentials; the cluster's password is -secret")
	}
	for i, peer := range peers {
		// A member of a cluster needs only its own address, and earlier releases started it whatever the others were.
		if !isHostPort(peer) && (i == 0 || !isClusterMember(o.data)) {
			return fmt.Errorf("invalid address %q in -peers: want host:port, with a port from 1 to 65535", peer)
		}
	}
	if host, _, _ := net.SplitHostPort(peers[0]); o.secret == "" && !net.ParseIP(host).IsLoopback() {
		return errors.New("a cluster needs a -secret: anyone who joins its event log can read every hand")
	}
	return nil
}

func isHostPort(address string) bool {
	host, port, _ := net.SplitHostPort(address)
	n, err := strconv.ParseUint(port, 10, 16)
	return err == nil && n > 0 && !strings.ContainsAny(host, " /")
}

// isClusterMember reports whether a data directory already belongs to a cluster.
func isClusterMember(data string) bool {
	dir, err := datadir.Open(data)
	return err == nil && dir.Cluster != ""
}

// warn logs valid but risky settings.
func (o *options) warn(log *slog.Logger) {
	if strings.Count(o.peers, ",") == 1 {
		log.Warn("a two-server cluster loses its quorum if either server stops; add a third")
	}
	// The layouts do not overlap, so both can be used in one directory, but the other's tables would seem to have vanished.
	other, flag := filepath.Join(o.data, "node1"), "with -nodes"
	if o.nodes > 1 {
		other, flag = o.data, "without -nodes"
	}
	if _, err := os.Stat(filepath.Join(other, datadir.Store)); err == nil && o.nats == "" {
		log.Warn("the data directory also contains a separate log, which is served only "+flag, "directory", other)
	}
	if _, err := os.Stat(filepath.Join(o.data, datadir.Store)); err != nil && o.name != "" && o.peers == "" && o.nats == "" && o.nodes <= 1 {
		log.Warn("-name without -peers starts a single server with a new log of its own; to join a cluster, add -peers and use an empty directory")
	}
	if o.maxLogSize < 0 {
		log.Warn("a negative -most means no size limit; write -most 0")
	}
	if o.replicas < 0 {
		log.Warn("a negative -replicas is ignored; write -replicas 0 for the default")
	}
}

// connectLog connects to the external log, or starts the embedded one.
func (o *options) connectLog(log *slog.Logger) (*nats.Conn, func(), error) {
	if o.nats != "" {
		nc, err := connectExternal(o.nats, nats.Name(o.name), nats.MaxReconnects(-1), nats.ReconnectWait(250*time.Millisecond),
			nats.PingInterval(2*time.Second), nats.MaxPingsOutstanding(2), // detects a hung server
			nats.DisconnectErrHandler(func(_ *nats.Conn, err error) {
				if err != nil {
					log.Warn("disconnected from NATS", "error", err)
				}
			}),
			nats.ReconnectHandler(func(nc *nats.Conn) {
				log.Info("reconnected to NATS", "at", nc.ConnectedAddr()) // even the redacted URL contains a token
			}))
		if err != nil {
			return nil, nil, err
		}
		return nc, nc.Close, nil
	}
	return journal.Start(o.node(log))
}

func (o *options) node(log *slog.Logger) journal.Node {
	n := journal.Node{Name: o.name, Dir: o.data, Secret: o.secret, Sync: o.fsync, Log: log}
	if o.peers != "" {
		n.Routes = strings.Split(o.peers, ",")
		n.Listen, n.Routes = n.Routes[0], n.Routes[1:]
	}
	return n
}

func (o *options) settings(log *slog.Logger) journal.Options {
	s := journal.Options{Replicas: o.replicas, Keep: o.retention, Most: o.maxLogSize, Log: log}
	s.Change.Replicas = o.given["replicas"] && o.replicas >= 0
	s.Change.Keep = o.given["keep"]
	s.Change.Most = o.given["most"]
	return s
}
