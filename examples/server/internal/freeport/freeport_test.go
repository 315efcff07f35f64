package freeport

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNext(t *testing.T) {
	var all []int
	for port := minPort; port <= maxPort; port++ {
		all = append(all, port)
	}
	_, err := Next(all...)
	require.ErrorContains(t, err, "find a free port")

	busy, err := Next()
	require.NoError(t, err)
	listener, err := net.ListenTCP("tcp", busy)
	require.NoError(t, err)
	defer listener.Close()
	tried.Add(numPorts - 1) // wraps around, so that the busy port is the next to be tried

	taken := []int{busy.Port}
	for range 3 {
		addr, err := Next()
		require.NoError(t, err)
		require.Less(t, addr.Port, 32768, "the port is ephemeral")
		require.NotContains(t, taken, addr.Port)
		taken = append(taken, addr.Port)
	}
}
