package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/cardverse/rules/examples/server/api"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/web/page"
)

// serve runs a server until ctx ends. It calls ready with the address, if that is set.
func serve(ctx context.Context, o options, ready func(addr string)) error {
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	if o.name != "" {
		log = log.With("server", o.name)
	}
	listener, err := net.Listen("tcp", o.addr) // first, because the address may be in use
	if err != nil {
		return fmt.Errorf("-addr: %w", err)
	}
	defer listener.Close()
	o.warn(log)
	nc, stop, err := o.log(log)
	if err != nil {
		return err
	}
	defer stop()
	j, err := openLog(ctx, nc, log, o.settings(log))
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		return err
	}
	h, err := house.Open(ctx, j, log)
	if err != nil {
		return err
	}
	defer h.Close()
	if o.bots > 0 {
		h.Pace(o.bots)
	}
	mux := http.NewServeMux()
	handler := api.New(ctx, h, log)
	mux.Handle("/api/", handler)
	mux.Handle("/healthz", handler)
	if o.metrics == "" {
		mux.Handle("/metrics", handler)
	} else if err := serveMetrics(ctx, o.metrics, log); err != nil {
		return err
	}
	remove, err := o.site()
	if err != nil {
		return err
	}
	defer remove()
	if o.page != "none" {
		mux.Handle("/", page.Handler(o.page))
	}
	server := &http.Server{
		Handler: mux, ReadHeaderTimeout: 5 * time.Second, ReadTimeout: 15 * time.Second, IdleTimeout: time.Minute,
		WriteTimeout:   30 * time.Second, // streams extend it as they go
		MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	}
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(listener) }()
	log.Info("listening", "addr", listener.Addr(), "version", version())
	fmt.Printf("http://%s/\n", listener.Addr())
	if ready != nil {
		ready(listener.Addr().String())
	}
	select {
	case err = <-ended:
		return err
	case <-ctx.Done():
	}
	log.Info("shutting down")
	last, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	return server.Shutdown(last)
}

// serveMetrics serves /metrics on a separate address until ctx ends.
func serveMetrics(ctx context.Context, addr string, log *slog.Logger) error {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return fmt.Errorf("-metrics: %w", err)
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.Handler())
	server := &http.Server{Handler: mux, ReadTimeout: 15 * time.Second, WriteTimeout: 30 * time.Second}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	go func() { _ = server.Serve(listener) }()
	log.Info("serving metrics", "addr", listener.Addr())
	return nil
}

// site builds the web client if it is missing, which needs Go and the sources.
func (o *options) site() (remove func(), err error) {
	remove = func() {}
	if o.page == "none" {
		return remove, nil
	}
	if o.page == "" {
		if o.page, err = os.MkdirTemp("", "cardverse-page-"); err != nil {
			return nil, err
		}
		remove = func() { os.RemoveAll(o.page) }
	}
	if _, err := os.Stat(filepath.Join(o.page, "index.html")); err == nil {
		return remove, nil
	}
	if err := page.Build(o.page, "api/"); err != nil {
		remove()
		return nil, fmt.Errorf("build web client (or pass -page with a directory written by `server page`, or -page none): %w", err)
	}
	return remove, nil
}

// openLog opens the log, retrying while a cluster has no quorum or leader.
func openLog(ctx context.Context, nc *nats.Conn, log *slog.Logger, o journal.Options) (j *journal.Journal, err error) {
	for end, told := time.Now().Add(time.Minute), time.Now(); time.Now().Before(end) && ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
		try, cancel := context.WithTimeout(ctx, 2*time.Second) // requests get no response without a leader
		j, err = journal.Open(try, nc, o)
		if cancel(); err == nil {
			return j, nil
		}
		if nc.ConnectedClusterName() != "" {
			err = fmt.Errorf("a majority of the cluster must be running, with the same -secret and a unique -name each: %w", err)
		}
		if time.Since(told) > 5*time.Second {
			log.Warn("waiting for event log", "error", err)
			told = time.Now()
		}
	}
	return nil, fmt.Errorf("open event log: %w", err)
}

// cluster runs several server processes until ctx ends.
func cluster(ctx context.Context, o options) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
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
		for flag, value := range map[string]any{"replicas": o.replicas, "keep": o.keep, "most": o.most, "bots": o.bots, "fsync": o.fsync} {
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
