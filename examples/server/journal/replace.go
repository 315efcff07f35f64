package journal

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/membership"
)

// replacePredecessors removes the members that ran under this node's name with other data directories, so that their
// replicas move here. It returns when none is left.
func (e *embeddedNode) replacePredecessors(ctx context.Context, nc *nats.Conn) {
	var admitted time.Time // since when the cluster has listed this node without interruption
	for logAt := time.Now().Add(10 * time.Second); ; {
		members, err := membership.Members(ctx, e.system)
		switch self := slices.IndexFunc(members, func(m membership.Member) bool { return m.ID == e.peerID() }); {
		case err != nil:
			admitted = time.Time{}
		case self < 0 && !e.isJoining() && time.Now().After(logAt):
			e.Log.Warn("this data directory is outdated: the node was removed, or has run with another directory since. " +
				"The cluster discards its replicas and admits it again five minutes after the removal. " +
				"To avoid the wait, restart with an empty directory")
			logAt = time.Now().Add(time.Minute)
		case self >= 0 && members[self].Running:
			admitted = cmp.Or(admitted, time.Now())
			predecessors := membership.Stopped(members, e.Name)
			// A new leader reports every member as running at first, so wait if another one has this node's name.
			if len(predecessors) == 0 && (len(membership.Named(members, e.Name)) == 1 || time.Since(admitted) > twoElections) {
				e.predecessorsRemoved.Store(true)
				return
			} else if len(predecessors) == 0 {
				break
			}
			err = membership.Remove(ctx, nc, e.system, members, predecessors[0].ID, timeout)
			if err == nil {
				e.Log.Warn("taking over from an earlier data directory of this node", "member", predecessors[0].ID)
			} else if time.Now().After(logAt) {
				e.Log.Warn("cannot take over from an earlier data directory of this node; check -data", "error", err)
				logAt = time.Now().Add(time.Minute)
			}
		}
		if !sleep(ctx, 250*time.Millisecond) {
			return
		}
	}
}

// assignMissingReplicas makes NATS assign the replicas that it did not place when it removed a member. If the successor was unreachable
// then, NATS tries again only after an election, so the cluster's leader steps down. A stream's leader that still lists
// the removed member has ignored the change (see markVerified), so it hands over.
func (j *Journal) assignMissingReplicas(ctx context.Context, infos []*jetstream.StreamInfo) {
	e := nodeOf(j.js.Conn())
	if !e.inCluster() || !e.server.Load().JetStreamIsLeader() {
		return
	}
	members, _ := membership.Members(ctx, e.system)
	for _, info := range infos {
		if info == nil || !hasLeader(info) || membership.Running(members) < info.Config.Replicas {
			continue
		}
		remaining := remainingFollowers(info, members)
		// The next round retries either request.
		if 0 < len(remaining) && len(remaining) < len(followers(info)) && remaining[0].Current {
			_ = j.transferLeadership(ctx, info.Config.Name, remaining[0].Name)
		} else if 1+len(remaining) < info.Config.Replicas {
			j.log.Info("stepping down, so that the next leader assigns the missing replicas", "stream", info.Config.Name)
			_, _ = e.system.RequestWithContext(ctx, server.JSApiLeaderStepDown, nil)
			return
		}
	}
}

func (e *embeddedNode) peerID() string { return membership.PeerID(e.config.ServerName) }
