package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/cardverse/rules/examples/server/internal/freeport"
)

// cluster runs several server processes until ctx ends.
func cluster(ctx context.Context, o options) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	o.warn(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	host, port, _ := net.SplitHostPort(o.addr)
	var firstPort int
	if _, err := fmt.Sscan(port, &firstPort); err != nil {
		return fmt.Errorf("invalid -addr %q: with -nodes, want host:port with the first node's port number", o.addr)
	}
	var addrs []string
	for i := range o.nodes {
		addr := net.JoinHostPort(host, fmt.Sprint(firstPort+i))
		// Check every port first. If one node failed to listen, the others would write their directories and wait forever.
		if err := canListen(addr); err != nil {
			return fmt.Errorf("-addr: -nodes %d needs that many consecutive ports: %w", o.nodes, err)
		}
		addrs = append(addrs, addr)
	}
	peers, err := peerAddrs(o.nodes, firstPort)
	if err != nil {
		return err
	}
	remove, err := o.prepareClient() // built once, and shared by all nodes
	if err != nil {
		return err
	}
	defer remove()
	ended := make(chan error, o.nodes)
	for i := range o.nodes {
		name := fmt.Sprintf("node%d", i+1)
		ownFirst := slices.Concat(peers[i:], peers[:i])
		cmd := exec.CommandContext(ctx, program, "-name", name, "-data", filepath.Join(o.data, name), "-peers", strings.Join(ownFirst, ","),
			"-addr", addrs[i], "-page", o.page)
		for flag, value := range map[string]any{"replicas": o.replicas, "keep": o.retention, "most": o.maxLogSize, "bots": o.bots, "fsync": o.fsync, "proxies": &o.proxies} {
			if o.given[flag] {
				cmd.Args = append(cmd.Args, fmt.Sprintf("-%s=%v", flag, value))
			}
		}
		cmd.Env = append(os.Environ(), "CARDVERSE_SECRET="+o.secret)
		cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
		// Windows cannot send the signal, but Ctrl-C reaches every process of the console. A node that gets neither is killed.
		cmd.WaitDelay = shutdownTimeout + 2*time.Second
		cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
		if err := cmd.Start(); err != nil {
			return err
		}
		go func() { ended <- cmd.Wait() }()
	}
	for range o.nodes {
		err = errors.Join(err, <-ended)
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// peerAddrs chooses the event log addresses of n nodes. It excludes their consecutive HTTP ports, which are not bound yet.
func peerAddrs(n, firstHTTPPort int) ([]string, error) {
	var httpPorts []int
	for i := range n {
		httpPorts = append(httpPorts, firstHTTPPort+i)
	}
	var peers []string
	for range n {
		peer, err := freeport.Next(httpPorts...)
		if err != nil {
			return nil, err
		}
		peers = append(peers, peer.String())
	}
	return peers, nil
}
