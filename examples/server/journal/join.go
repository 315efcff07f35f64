package journal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"sync"
	"time"

	"github.com/cardverse/rules/examples/server/internal/membership"
	"github.com/cardverse/rules/examples/server/internal/permanent"
)

// join starts NATS in the node's cluster: at once for a member, and in the background if it has to wait for its peers.
func (e *embeddedNode) join(ctx context.Context, background *sync.WaitGroup) (err error) {
	if e.Name == "" {
		return errors.New("a cluster node needs a name")
	}
	if err := e.dir.UseInCluster(e.Name); err != nil {
		return err
	}
	self := membership.Node{Name: e.Name, Nonce: e.dir.Nonce}
	if e.dir.Cluster != "" && (e.dir.HasRaftLog() || self.Founded(e.dir.Cluster)) {
		self.Cluster = e.dir.Cluster
	} else if self.Digest, err = e.dir.Digest(); err != nil {
		return err
	}
	greeter, err := membership.Listen(e.Listen, self)
	if err != nil {
		return fmt.Errorf("the first peer address must be this server's own: %w", err)
	}
	try := func() (done bool, err error) {
		cluster, others, err := greeter.Poll(e.Routes)
		done = err == nil || permanent.Is(err)
		if done {
			greeter.Close()
		}
		if err == nil {
			switch {
			case self.Cluster != "":
				e.config.ServerName = cmp.Or(e.dir.Server, e.Name)
			case !self.Founded(cluster) && len(others) > 1: // one of two nodes has no quorum to admit a new member
				e.config.ServerName = self.NewServerName()
			}
			if err = e.startInCluster(cluster, others); err != nil {
				err = permanent.Errorf("%w", err)
			}
		}
		e.startErr.Store(&err)
		return done, err
	}
	if done, err := try(); done {
		return err
	}
	background.Go(func() {
		defer greeter.Close()
		for done := false; !done && sleep(ctx, 200*time.Millisecond); {
			done, _ = try()
		}
	})
	return nil
}

func (e *embeddedNode) startInCluster(cluster string, others []string) error {
	host, port, _ := net.SplitHostPort(e.Listen)
	if host == "" || net.ParseIP(host).IsUnspecified() {
		host = "127.0.0.1"
	}
	// An empty server takes the number of its routes for the size of the cluster, and then wins no election without the
	// votes of that many. So its own address has to be among them.
	for _, addr := range append(others, net.JoinHostPort(host, port)) {
		e.config.Routes = append(e.config.Routes, &url.URL{Scheme: "nats", Host: addr, User: url.UserPassword("node", e.Secret)})
	}
	e.cluster = cluster
	e.size = len(others) + 1
	e.config.Cluster.Name = cluster
	return e.startNATS(func() error { return e.dir.Join(e.Name, e.config.ServerName, cluster) })
}

// checkStarted returns nil if NATS is external or has started, and otherwise the reason why it has not.
func (e *embeddedNode) checkStarted() error {
	if e == nil || e.server.Load() != nil {
		return nil
	}
	return *e.startErr.Load()
}

// isJoining reports whether the node has never caught up with its cluster.
func (e *embeddedNode) isJoining() bool {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	return e.dir.Nonce != ""
}
