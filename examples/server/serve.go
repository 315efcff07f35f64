package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/cardverse/rules/examples/internal/clientdir"
	"github.com/cardverse/rules/examples/server/api"
	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/internal/permanent"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/web/page"
)

const (
	readTimeout  = 15 * time.Second
	writeTimeout = 30 * time.Second // event streams extend it with each write
)

// serve runs a server until ctx ends. If ready is not nil, it is called with the listen address.
func serve(ctx context.Context, o options, ready func(addr string)) error {
	log := slog.New(slog.NewTextHandler(os.Stderr, nil))
	if o.name != "" {
		log = log.With("server", o.name)
	}
	listener, err := net.Listen("tcp", o.addr) // listen first, because the address may be in use
	if err != nil {
		return fmt.Errorf("-addr: %w", err)
	}
	defer listener.Close()
	o.warn(log)
	if o.metrics != "" {
		if err := serveMetrics(ctx, o.metrics, log); err != nil {
			return err
		}
	}
	if own := o.node(log).Listen; own != "" {
		if err := canListen(own); err != nil {
			return fmt.Errorf("-peers: the first peer address must be this server's own: %w", err)
		}
	}
	gate := newGate()
	server := &http.Server{
		Handler: o.proxies.forward(gate, log), ReadHeaderTimeout: 5 * time.Second, IdleTimeout: time.Minute,
		ReadTimeout: readTimeout, WriteTimeout: writeTimeout,
		MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelDebug),
	}
	defer server.Close()
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(listener) }()
	remove, err := o.prepareClient()
	if err != nil {
		return err
	}
	defer remove()
	nc, stop, err := o.connectLog(log) // the first step that writes to the data directory, so every flag has been tried by now
	if err != nil {
		return err
	}
	defer stop()
	defer server.Close() // runs before the log stops
	j, err := o.openLog(ctx, nc, log, gate)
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
	}
	if o.page != "none" {
		mux.Handle("/", page.Handler(o.page))
	}
	gate.open(mux)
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
	shutdownCtx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	err = server.Shutdown(shutdownCtx)
	if errors.Is(err, context.DeadlineExceeded) { // any client can cause this by stalling, so it is not a failure
		log.Warn("closing connections with unfinished requests")
		return server.Close()
	}
	return err
}

// canListen returns the error, if any, that listening on an address would cause.
func canListen(addr string) error {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	return listener.Close()
}

// serveMetrics serves /metrics on a separate address until ctx ends.
func serveMetrics(ctx context.Context, addr string, log *slog.Logger) error {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return fmt.Errorf("-metrics: %w", err)
	}
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.Handler())
	server := &http.Server{Handler: mux, ReadTimeout: readTimeout, WriteTimeout: writeTimeout}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	go func() { _ = server.Serve(listener) }()
	log.Info("serving metrics", "addr", listener.Addr())
	return nil
}

// clientAPI is the URL of the API, relative to the web client.
const clientAPI = "api/"

// hasClient reports whether dir contains a web client, of any version.
func hasClient(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "index.html"))
	return err == nil
}

// prepareClient builds the web client if it is missing, which needs Go and the sources.
func (o *options) prepareClient() (remove func(), err error) {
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
	if hasClient(o.page) {
		return remove, nil
	}
	if err := clientdir.Check(o.page); err != nil {
		remove()
		return nil, fmt.Errorf("-page: %w", err)
	}
	if err := page.Build(o.page, clientAPI); err != nil {
		remove()
		return nil, fmt.Errorf("build web client (or pass -page with a directory written by `server page`, or -page none): %w", err)
	}
	return remove, nil
}

// openLog opens the log, retrying while it is unavailable. A cluster node waits indefinitely, because the others need it
// for their quorum.
func (o *options) openLog(ctx context.Context, nc *nats.Conn, log *slog.Logger, gate *gate) (*journal.Journal, error) {
	defer gate.unavailable.Store(false)
	begun, logAt := time.Now(), time.Now().Add(3*time.Second)
	for logged := ""; ; time.Sleep(100 * time.Millisecond) {
		attemptCtx, cancel := context.WithTimeout(ctx, 2*time.Second) // requests get no response without a leader
		j, err := journal.Open(attemptCtx, nc, o.settings(log))
		cancel()
		if err == nil || ctx.Err() != nil || permanent.Is(err) {
			return j, err
		}
		if nc.ConnectedClusterName() != "" && (errors.Is(err, context.DeadlineExceeded) || errors.Is(err, nats.ErrNoResponders) || errors.Is(err, errNoQuorum)) {
			err = errors.New("a majority of the cluster must be running, with the same -secret and a unique -name each; " +
				"a new cluster needs all its nodes")
		}
		if o.peers == "" && time.Since(begun) > time.Minute {
			return nil, fmt.Errorf("open event log: %w", err)
		}
		gate.unavailable.Store(true)
		if now := time.Now(); now.After(logAt) && (err.Error() != logged || now.Sub(logAt) > time.Minute) {
			log.Warn("waiting for event log", "error", err)
			logged, logAt = err.Error(), now.Add(3*time.Second)
		}
	}
}

// errNoQuorum matches the response of a NATS cluster that has no leader.
var errNoQuorum = &jetstream.APIError{ErrorCode: 10008}
