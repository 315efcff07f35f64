package main

import (
	"io"
	"net/http"
	"sync/atomic"
	"time"
)

// gate is the HTTP handler of a starting server. It holds requests until the server is ready, but responds with 503
// while the log is unavailable, which can last until an operator acts.
type gate struct {
	unavailable atomic.Bool
	opened      chan struct{}
	next        http.Handler
}

func newGate() *gate { return &gate{opened: make(chan struct{})} }

// open passes all waiting and later requests to next.
func (g *gate) open(next http.Handler) {
	g.next = next
	close(g.opened)
}

func (g *gate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	for !g.unavailable.Load() {
		select {
		case <-g.opened:
			g.next.ServeHTTP(w, r)
			return
		case <-r.Context().Done():
			return
		case <-time.After(100 * time.Millisecond): // building the web client can outlast the write timeout
			_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(writeTimeout))
			_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(readTimeout))
		}
	}
	code := "log_away"
	if r.URL.Path == "/healthz" {
		code = "loading"
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Retry-After", "1")
	w.WriteHeader(http.StatusServiceUnavailable)
	_, _ = io.WriteString(w, `{"v":1,"type":"failed","code":"`+code+`","message":"waiting for the event log; see the server's log"}`+"\n")
}
