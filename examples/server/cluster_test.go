package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/freeport"
)

// The HTTP ports are those that freeport tries next. The test is not parallel, because another one could use them up.
func TestPeerAddrs_AvoidHTTPPorts(t *testing.T) {
	firstHTTPPort := must(freeport.Next()).Port + 1
	peers, err := peerAddrs(3, firstHTTPPort)
	require.NoError(t, err)
	require.Len(t, peers, 3)
	for i := range 3 {
		require.NotContains(t, peers, fmt.Sprint("127.0.0.1:", firstHTTPPort+i))
	}
}
