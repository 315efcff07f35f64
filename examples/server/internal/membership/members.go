package membership

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Member is a server that counts toward the cluster's quorum.
type Member struct {
	ID      string
	Name    string // the name of the member's node, or ID if the name is unknown
	Running bool
}

// DisplayName returns the node name of a peer or, because NATS forgets the name of an absent server once all others have
// restarted, its ID.
func DisplayName(serverName, id string) string {
	if strings.Contains(serverName, " ") { // NATS reports a sentence in place of an unknown name
		return id
	}
	return NodeName(serverName)
}

// Members asks the cluster's leader for the members, over a connection to the system account.
func Members(ctx context.Context, system *nats.Conn) ([]Member, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	var response server.ServerAPIJszResponse
	msg, err := system.RequestWithContext(ctx, "$SYS.REQ.SERVER.PING.JSZ", []byte(`{"leader_only":true}`))
	if err != nil || json.Unmarshal(msg.Data, &response) != nil || response.Data == nil || response.Data.Meta == nil {
		return nil, errors.New("the cluster has no leader: start a majority of its nodes")
	}
	meta := response.Data.Meta
	members := []Member{{PeerID(meta.Leader), NodeName(meta.Leader), true}}
	for _, p := range meta.Replicas {
		members = append(members, Member{p.Peer, DisplayName(p.Name, p.Peer), !p.Offline && p.Active > 0 && p.Active < 3*time.Second})
	}
	return members, nil
}

// Named returns the members of the named node. The name may also be an ID.
func Named(members []Member, name string) []Member {
	return slices.DeleteFunc(slices.Clone(members), func(m Member) bool { return !m.hasName(name) })
}

// Stopped is like Named, without the running members.
func Stopped(members []Member, name string) []Member {
	return slices.DeleteFunc(Named(members, name), func(m Member) bool { return m.Running })
}

// Running returns the number of running members.
func Running(members []Member) int {
	return len(slices.DeleteFunc(slices.Clone(members), func(m Member) bool { return !m.Running }))
}

// Remove removes one of the members from the cluster, after which NATS copies its replicas to others. It refuses unless
// each stream has a complete replica to copy from and enough running members to copy to: NATS would replace a stream's
// last replica with an empty one. The timeout applies to that check, and again to the removal's response.
func Remove(ctx context.Context, nc, system *nats.Conn, members []Member, id string, timeout time.Duration) error {
	// The leader places replicas only on servers whose statistics it has, and may have missed those of a new one. A ping
	// without a reply subject makes every server broadcast them.
	if err := system.Publish("$SYS.REQ.SERVER.PING.STATSZ", nil); err != nil {
		return err
	}
	time.Sleep(500 * time.Millisecond)
	checkCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := checkStreams(checkCtx, nc, members, id); err != nil {
		return err
	}
	return removePeer(ctx, system, id, timeout)
}

// checkStreams returns an error if a stream could not regain its replicas without the member id.
func checkStreams(ctx context.Context, nc *nats.Conn, members []Member, id string) error {
	js, _ := jetstream.New(nc) // fails only for invalid options
	names := js.StreamNames(ctx)
	for name := range names.Name() {
		var info server.StreamInfo
		msg, err := nc.RequestWithContext(ctx, fmt.Sprintf(server.JSApiStreamInfoT, name), nil)
		if err != nil || json.Unmarshal(msg.Data, &info) != nil || !survives(info, members, id) {
			return fmt.Errorf("stream %s has no leader, and the stopped node may have its only complete replica: "+
				"try again in half a minute; if that does not help, start that node with its data directory, "+
				"or start a new cluster from a backup", name)
		}
		if running := Running(members); running < info.Config.Replicas {
			return fmt.Errorf("%d running nodes cannot hold %d replicas: start the replacement first", running, info.Config.Replicas)
		}
	}
	return names.Err()
}

// removePeer asks the cluster's leader to remove a member, and waits up to timeout for the response.
func removePeer(ctx context.Context, system *nats.Conn, id string, timeout time.Duration) error {
	requestCtx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	request, _ := json.Marshal(server.JSApiMetaServerRemoveRequest{Peer: id})
	msg, err := system.RequestWithContext(requestCtx, server.JSApiRemoveServer, request)
	if err != nil {
		// A leader that steps down drops its pending responses, but its successor may still commit the removal.
		if confirmRemoval(ctx, system, id) {
			return nil
		}
		return fmt.Errorf("the cluster has not confirmed the removal, which may still take effect; try again: %w", err)
	}
	var response server.JSApiMetaServerRemoveResponse
	if err := json.Unmarshal(msg.Data, &response); err != nil || response.Error == nil {
		return err
	}
	return response.Error
}

// confirmTimeout allows for two elections.
const confirmTimeout = 20 * time.Second

// confirmRemoval reports whether the cluster no longer has the member id. It waits for a leader that reaches a majority,
// because a leader omits a member even before the removal is committed.
func confirmRemoval(ctx context.Context, system *nats.Conn, id string) bool {
	ctx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()
	for ctx.Err() == nil {
		if members, err := Members(ctx, system); err == nil && Running(members) > len(members)/2 {
			return !slices.ContainsFunc(members, func(m Member) bool { return m.ID == id })
		}
		time.Sleep(100 * time.Millisecond)
	}
	return false
}

// survives reports whether a member other than id has every acknowledged write of a stream. A leader does. So does either
// of two replicas, because both acknowledge each write, unless NATS is still moving one of them.
func survives(info server.StreamInfo, members []Member, id string) bool {
	c := info.Cluster
	if c == nil {
		return false
	}
	if c.Leader != "" {
		return true
	}
	isSettledPair := info.Config.Replicas == 2 && c.Desired == nil && len(c.Replicas) == 2
	return isSettledPair && slices.ContainsFunc(members, func(m Member) bool {
		return m.Running && m.ID != id && m.holdsReplica(c)
	})
}

// holdsReplica reports whether c lists a replica on m that is not pending.
func (m Member) holdsReplica(c *server.ClusterInfo) bool {
	return slices.ContainsFunc(c.Replicas, func(p *server.PeerInfo) bool { return p.Peer == m.ID && !p.Pending })
}
