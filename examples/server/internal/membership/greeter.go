package membership

import (
	"bufio"
	"crypto/rand"
	"encoding/json"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const greetingTimeout = time.Second

// Greeter describes a node to its peers, on the address where its NATS server will listen. Like NATS, it sends one line
// to each new connection, so asking a peer works the same way before and after it has started, and for every release.
type Greeter struct {
	listener net.Listener
	self     atomic.Pointer[Node]
}

// Listen starts a Greeter.
func Listen(addr string, self Node) (*Greeter, error) {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, err
	}
	g := &Greeter{listener: listener}
	self.Process = rand.Text()
	g.self.Store(&self)
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			text, _ := json.Marshal(g.self.Load())
			_, _ = io.WriteString(conn, "+OK "+string(text)+"\r\n") // NATS, which also dials this address, ignores such a line
			conn.Close()
		}
	}()
	return g, nil
}

// Close frees the address.
func (g *Greeter) Close() { g.listener.Close() }

// Poll asks the peers once. It returns the cluster that the node may start in, and one address for each other node.
// Unless the error is permanent, it tells what the node is waiting for.
func (g *Greeter) Poll(addrs []string) (cluster string, others []string, err error) {
	responses := make([]Node, len(addrs))
	var wait sync.WaitGroup
	for i, addr := range addrs {
		wait.Go(func() { responses[i] = readGreeting(addr) })
	}
	wait.Wait()
	self := *g.self.Load()
	var peers []Peer
	for i, n := range responses {
		repeated := slices.ContainsFunc(peers, func(p Peer) bool { return p.Addr == addrs[i] || n.Process != "" && p.Process == n.Process })
		if !repeated && n.Process != self.Process {
			peers, others = append(peers, Peer{addrs[i], n}), append(others, addrs[i])
		}
	}
	cluster, err = decide(&self, peers)
	g.self.Store(&self)
	return cluster, others, err
}

// readGreeting returns the greeting of the node at an address, or the zero Node.
func readGreeting(addr string) Node {
	conn, err := net.DialTimeout("tcp", addr, greetingTimeout)
	if err != nil {
		return Node{}
	}
	defer conn.Close()
	_ = conn.SetReadDeadline(time.Now().Add(greetingTimeout))
	line, _ := bufio.NewReader(io.LimitReader(conn, 64<<10)).ReadString('\n')
	_, text, _ := strings.Cut(line, " ")
	var n Node
	if json.Unmarshal([]byte(text), &n) != nil {
		return Node{}
	}
	n.Name = NodeName(n.Name)
	return n
}
