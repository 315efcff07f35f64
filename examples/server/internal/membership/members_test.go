package membership

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/require"
)

// If the response to a removal is lost, the members that the leader lists afterward decide the result.
func TestRemovePeer_LostResponse(t *testing.T) {
	leaderWith := func(followers ...*server.PeerInfo) *server.MetaClusterInfo {
		return &server.MetaClusterInfo{Leader: "leader", Replicas: followers}
	}
	running := &server.PeerInfo{Peer: "follower", Active: time.Millisecond}
	var (
		removed     = leaderWith(running)
		kept        = leaderWith(running, &server.PeerInfo{Peer: "lost", Offline: true})
		uncommitted = leaderWith(&server.PeerInfo{Peer: "follower", Offline: true})
	)
	for name, c := range map[string]struct {
		states []*server.MetaClusterInfo
		want   error
	}{
		"removed":                     {[]*server.MetaClusterInfo{removed}, nil},
		"removed during an election":  {[]*server.MetaClusterInfo{nil, removed}, nil},
		"not removed":                 {[]*server.MetaClusterInfo{kept}, context.DeadlineExceeded},
		"reverted by the next leader": {[]*server.MetaClusterInfo{uncommitted, nil, kept}, context.DeadlineExceeded},
	} {
		t.Run(name, func(t *testing.T) {
			require.ErrorIs(t, removePeer(t.Context(), silentLeader(t, c.states), "lost", time.Millisecond), c.want)
		})
	}
}

// silentLeader connects to a mock cluster that never responds to a removal. It reports each state in turn, and then
// repeats the last. A nil state has no leader.
func silentLeader(t *testing.T, states []*server.MetaClusterInfo) *nats.Conn {
	s, err := server.NewServer(&server.Options{DontListen: true, NoSigs: true, NoLog: true, NoSystemAccount: true})
	require.NoError(t, err)
	s.Start()
	t.Cleanup(s.Shutdown)
	nc, err := nats.Connect("", nats.InProcessServer(s))
	require.NoError(t, err)
	t.Cleanup(nc.Close)
	_, err = nc.SubscribeSync(server.JSApiRemoveServer)
	require.NoError(t, err)
	_, err = nc.Subscribe("$SYS.REQ.SERVER.PING.JSZ", func(msg *nats.Msg) {
		response, _ := json.Marshal(server.ServerAPIJszResponse{Data: &server.JSInfo{Meta: states[0]}})
		_ = msg.Respond(response)
		if len(states) > 1 {
			states = states[1:]
		}
	})
	require.NoError(t, err)
	return nc
}
