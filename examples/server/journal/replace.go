package journal

import (
	"context"
	"slices"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/cardverse/rules/examples/server/internal/membership"
)

// replacePredecessors removes the members that ran under this node's name with other data directories, so that their
// replicas move here. It returns when none is left.
func (e *embeddedNode) replacePredecessors(ctx context.Context, nc *nats.Conn) {
	for logAt := time.Now().Add(10 * time.Second); ; {
		members, err := membership.Members(ctx, e.system)
		switch self := slices.IndexFunc(members, func(m membership.Member) bool { return m.ID == e.peerID() }); {
		case err != nil:
		case self < 0 && !e.joining() && time.Now().After(logAt):
			e.Log.Warn("this data directory is outdated: the node was removed, or has run with another directory since. " +
				"The cluster discards its replicas and admits it again five minutes after the removal. " +
				"To avoid the wait, restart with an empty directory")
			logAt = time.Now().Add(time.Minute)
		case self >= 0 && members[self].Running:
			old := membership.Stopped(members, e.Name)
			if len(old) == 0 {
				e.replaced.Store(true)
				return
			}
			try, cancel := context.WithTimeout(ctx, timeout)
			err = membership.Remove(try, nc, e.system, members, old[0].ID)
			if cancel(); err == nil {
				e.Log.Warn("taking over from an earlier data directory of this node", "member", old[0].ID)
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

func (e *embeddedNode) peerID() string { return membership.PeerID(e.config.ServerName) }
