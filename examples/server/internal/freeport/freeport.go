// Package freeport chooses loopback ports that are bound later, or again after a restart.
//
// A port from listening on port 0 does not suit that purpose. It is ephemeral: once it is released, the kernel may give it
// to the next listener or to any outgoing connection.
package freeport

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"sync/atomic"
)

const (
	minPort     = 11000 // above 10080, the highest port that browsers block
	maxPort     = 29999 // by default, ephemeral ports start at 32768 on Linux, and at 49152 on macOS and Windows
	numPorts    = maxPort - minPort + 1
	maxAttempts = 1000 // enough to pass several of the blocks of 100 ports that Windows reserves
)

var (
	start = rand.Uint32N(numPorts) // keeps processes apart, because they cannot see each other's choices
	tried atomic.Uint32            // the number of ports tried by all calls
)

// Next returns a loopback address whose port is unused and is not in exclude. It tries the ports in order, so a process gets
// the same one again only after it has tried all the others. It is safe for concurrent use.
func Next(exclude ...int) (*net.TCPAddr, error) {
	lastErr := errors.New("all were excluded")
	for range maxAttempts {
		port := minPort + int((start+tried.Add(1))%numPorts)
		if slices.Contains(exclude, port) {
			continue
		}
		addr := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}
		listener, err := net.ListenTCP("tcp", addr)
		if err == nil {
			return addr, listener.Close()
		}
		lastErr = err
	}
	return nil, fmt.Errorf("find a free port from %d to %d: tried %d ports: %w", minPort, maxPort, maxAttempts, lastErr)
}
