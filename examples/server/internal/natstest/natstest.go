// Package natstest runs a standalone NATS server that tests can stop and restart.
package natstest

import (
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/freeport"
)

// Server is a JetStream server on a loopback port. It stops when its test ends.
type Server struct {
	URL string

	t       testing.TB
	options server.Options
	running *server.Server
}

// New starts a server with an empty store.
func New(t testing.TB) *Server {
	addr, err := freeport.Next()
	require.NoError(t, err)
	s := &Server{t: t, options: server.Options{
		Host: "127.0.0.1", Port: addr.Port, JetStream: true, StoreDir: t.TempDir(), NoSigs: true, NoLog: true,
	}}
	s.Start()
	t.Cleanup(s.Stop)
	return s
}

// Start starts a stopped server on the same port and store.
func (s *Server) Start() {
	running, err := server.NewServer(s.options.Clone())
	require.NoError(s.t, err)
	running.Start()
	require.True(s.t, running.ReadyForConnections(20*time.Second))
	s.running = running
	s.URL = running.ClientURL()
}

// Stop stops the server and waits for it.
func (s *Server) Stop() {
	s.running.Shutdown()
	s.running.WaitForShutdown()
}
