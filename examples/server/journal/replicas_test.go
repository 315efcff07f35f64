package journal

import (
	"testing"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/membership"
	"github.com/cardverse/rules/examples/server/internal/redundancy"
)

// A predecessor is missing until it is removed, even while a new leader reports it as running.
func TestCountMembersWithPredecessor(t *testing.T) {
	for _, reportedRunning := range []bool{false, true} {
		count, missing := countMembers([]membership.Member{
			{ID: "a", Name: "node0", Running: true},
			{ID: "b", Name: "node1", Running: reportedRunning},
			{ID: "c", Name: "node1", Running: true},
			{ID: "d", Name: "node2", Running: true},
		})
		require.Equal(t, redundancy.Count{Current: 3, Wanted: 4}, count)
		require.Equal(t, []string{"node1"}, missing)
	}
}

// A new node waits for the replica of a removed member, even while the stream's leader still lists that member.
func TestLacksReplicaOfRemovedMember(t *testing.T) {
	c := census{server: "new", isJoining: true, members: []membership.Member{{ID: "leader"}, {ID: "other"}, {ID: "new"}}}
	for follower, want := range map[string]bool{"removed": true, "other": false} {
		info := &jetstream.StreamInfo{
			Cluster: &jetstream.ClusterInfo{Leader: "leader", Replicas: []*jetstream.PeerInfo{{Peer: follower}}},
		}
		status := &replicaStatus{Count: redundancy.Count{Wanted: 2}}
		require.Equal(t, want, c.lacksReplica(status, info), "follower %s", follower)
	}
}
