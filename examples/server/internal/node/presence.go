package node

import (
	"cmp"
	"context"
	"slices"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/gossip"
	"github.com/cardverse/rules/examples/server/table"
)

// Connect registers a player's event stream until disconnect is called, and commits c.
func (n *Node) Connect(ctx context.Context, id string, c command.Return) (disconnect func(), err error) {
	p := gossip.PlayerOf(id, table.Key(c.Token))
	arrived := n.Cluster.Connect(p, 1, gossip.Reconnect)
	n.Cluster.Heartbeat(p)
	return func() { n.Cluster.Connect(p, -1, gossip.Reconnect) }, n.Use(ctx, id, func(t *Table) error {
		if arrived {
			n.notify(t)
		}
		_, err := t.Commit(ctx, command.Request{ID: n.Random(id)[:command.IDLength], Command: c})
		return err
	})
}

// disconnect hands the seat of a player without a stream to a bot.
func (n *Node) disconnect(t *Table, p gossip.Player) {
	seat := slices.IndexFunc(t.Seats, func(s table.Seat) bool { return s.Key != "" && gossip.PlayerOf(t.ID, s.Key) == p })
	if seat < 0 || t.Frozen != nil {
		return
	}
	// A node that is cut off or behind may have missed heartbeats too, so it waits for the next ones.
	seq := t.Seq
	upToDate := t.Barrier(n.ctx) == nil && t.Seq == seq
	retry := !upToDate
	if connected, _ := n.Cluster.Connected(p); upToDate && !connected && !t.Seats[seat].Away {
		retry = n.propose(t, table.Entry{Type: "away", Seat: seat}) != nil
	}
	if retry && t.Exists() && !t.Seats[seat].Away {
		n.Cluster.Connect(p, 0, gossip.Interval+gossip.Reconnect)
	} else if t.Exists() {
		n.notify(t)
	}
}

// attendance reports whether an active player of a table is connected to any node, and whether any player is connected here.
func (n *Node) attendance(t *Table) (attended, served bool) {
	for _, s := range t.Seats {
		anywhere, here := n.Cluster.Connected(gossip.PlayerOf(t.ID, s.Key))
		attended, served = attended || anywhere && hasActivePlayer(s), served || here
	}
	return attended, served
}

// MaxListings is the length of the lobby.
const MaxListings = 100

type listing struct {
	gossip.Listing
	at int64
}

// notify wakes a table's watchers and updates the lobby.
func (n *Node) notify(t *Table) {
	close(t.changed)
	t.changed = make(chan struct{})
	if !t.Options.Public {
		return
	}
	l := &listing{gossip.Listing{Table: t.ID, Seq: t.Seq}, t.At}
	if t.Number == 0 && t.Frozen == nil && slices.ContainsFunc(t.Seats, table.Seat.Person) {
		l.Look = new(n.Render(n, t))
	}
	if t.Holder == n.Name && (l.Look != nil || t.listing.Load() != nil) {
		n.Cluster.Announce(l.Listing)
	}
	if l.Look == nil {
		l = nil
	}
	t.listing.Store(l)
}

// listings returns the newest listings of cached tables.
func (n *Node) listings() (newest []gossip.Listing) {
	var all []*listing
	for _, t := range n.Tables() {
		if l := t.listing.Load(); l != nil {
			all = append(all, l)
		}
	}
	slices.SortFunc(all, func(a, b *listing) int { return cmp.Compare(b.at, a.at) })
	for _, l := range all[:min(len(all), MaxListings)] {
		newest = append(newest, l.Listing)
	}
	return newest
}

// Lobby returns the listings of all nodes. It waits for no table.
func (n *Node) Lobby() []gossip.Listing {
	return append(n.listings(), slices.DeleteFunc(n.Cluster.Listings(), func(l gossip.Listing) bool {
		return l.Look == nil || n.lookup(l.Table, false) != nil
	})...)
}
