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
	"strings"
)

// cluster runs several server processes until ctx ends.
func cluster(ctx context.Context, o options) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	o.warn(slog.New(slog.NewTextHandler(os.Stderr, nil)))
	peers := make([]string, o.nodes)
	for i := range peers {
		if peers[i], err = freeAddr(); err != nil {
			return err
		}
	}
	host, port, err := net.SplitHostPort(o.addr)
	if err != nil {
		return err
	}
	var first int
	if _, err := fmt.Sscan(port, &first); err != nil {
		return err
	}
	remove, err := o.site() // once for all
	if err != nil {
		return err
	}
	defer remove()
	ended := make(chan error, o.nodes)
	for i := range o.nodes {
		name := fmt.Sprintf("node%d", i+1)
		mine := append(append([]string{}, peers[i:]...), peers[:i]...)
		cmd := exec.CommandContext(ctx, program, "-name", name, "-data", filepath.Join(o.data, name), "-peers", strings.Join(mine, ","),
			"-addr", net.JoinHostPort(host, fmt.Sprint(first+i)), "-page", o.page)
		for flag, value := range map[string]any{"replicas": o.replicas, "keep": o.keep, "most": o.most, "bots": o.bots, "fsync": o.fsync, "proxies": &o.proxies} {
			if o.given[flag] {
				cmd.Args = append(cmd.Args, fmt.Sprintf("-%s=%v", flag, value))
			}
		}
		cmd.Env = append(os.Environ(), "CARDVERSE_SECRET="+o.secret)
		cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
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

// freeAddr returns an unused loopback address.
func freeAddr() (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}
