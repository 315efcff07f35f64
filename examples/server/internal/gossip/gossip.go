// Package gossip tracks the soft state that nodes broadcast instead of logging it: which nodes are alive, which players
// have an event stream, and the lobby. All of it expires unless it is repeated.
//
// A message is a heartbeat, "NODE TABLE.KEY TABLE.KEY ...", a shutdown notice, "NODE bye", or a JSON array of [Listing].
package gossip

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cardverse/rules/examples/server/internal/metrics"
	"github.com/cardverse/rules/examples/server/table"
)

// Timing of the protocol.
const (
	Interval      = 3 * time.Second         // between heartbeats
	Lease         = 10 * time.Second        // how long a node counts as alive after a heartbeat
	Reconnect     = 8 * time.Second         // how long a player may be without a stream, as during a page reload
	discoveryTime = 1500 * time.Millisecond // how long a new node waits for the others' heartbeats
)

// Player identifies a player by a table and a prefix of the token's hash.
type Player struct{ Table, Key string }

// PlayerOf returns the player with a token hash.
func PlayerOf(id, key string) Player { return Player{id, key[:min(len(key), 16)]} }

type presence struct {
	streams int       // open on this node
	until   time.Time // when the player counts as disconnected if no stream is open
}

// Listing is a table's lobby entry.
type Listing struct {
	Table string           `json:"table"`
	Seq   uint64           `json:"seq"`  // orders the listings of a table
	Look  *json.RawMessage `json:"look"` // nil withdraws the table
	until time.Time
}

// Cluster is one node's view of all nodes. It is safe for concurrent use.
type Cluster struct {
	name string
	send func([]byte) error

	mutex    sync.Mutex
	leases   map[string]time.Time // expiry by node; "" stands for nodes not discovered yet
	players  map[Player]presence
	listings map[string]Listing
}

// New returns the view of a node that has just started, and that broadcasts with send.
func New(name string, send func([]byte) error) *Cluster {
	return &Cluster{
		name: name, send: send, leases: map[string]time.Time{"": time.Now().Add(discoveryTime)},
		players: map[Player]presence{}, listings: map[string]Listing{},
	}
}

// Receive processes a broadcast, and returns the players who were not connected before.
func (c *Cluster) Receive(message []byte) (arrived []Player) {
	var listings []Listing
	name, rest, _ := strings.Cut(string(message), " ")
	c.mutex.Lock()
	_, known := c.leases[name]
	heartbeat := false
	switch {
	case json.Unmarshal(message, &listings) == nil && listings != nil:
		for _, l := range listings {
			l.until = time.Now().Add(Lease)
			if l.Seq >= c.listings[l.Table].Seq {
				c.listings[l.Table] = l
			}
		}
	case len(name) != table.LongestHolder:
		metrics.Malformed.Inc()
	case name == c.name:
	case rest == "bye":
		c.leases[name] = time.Time{}
	default:
		c.leases[name], heartbeat = time.Now().Add(Lease), true
	}
	c.mutex.Unlock()
	if !heartbeat {
		return nil
	}
	if !known { // respond at once, so that a new node need not wait for the next heartbeat
		c.Heartbeat()
	}
	for field := range strings.FieldsSeq(rest) {
		id, key, _ := strings.Cut(field, ".")
		if p := (Player{id, key}); c.Connect(p, 0, Interval+Reconnect) {
			arrived = append(arrived, p)
		}
	}
	return arrived
}

// Heartbeat broadcasts that this node is alive and streams to the given players, by default all of its own.
func (c *Cluster) Heartbeat(players ...Player) {
	if players == nil {
		c.mutex.Lock()
		for p, state := range c.players {
			if state.streams > 0 {
				players = append(players, p)
			}
		}
		c.mutex.Unlock()
	}
	text := []byte(c.name)
	for i, p := range players {
		text = append(text, " "+p.Table+"."+p.Key...)
		if i%1000 == 999 { // stay below the message size limit
			_ = c.send(text)
			text = []byte(c.name)
		}
	}
	if c.send(text) != nil {
		c.Extend()
	}
}

// Announce broadcasts listings.
func (c *Cluster) Announce(listings ...Listing) {
	if text, err := json.Marshal(listings); err == nil && len(listings) > 0 {
		_ = c.send(text)
	}
}

// Leave broadcasts that this node is stopping.
func (c *Cluster) Leave() { _ = c.send([]byte(c.name + " bye")) }

// Extend renews all leases and connections, after a time in which this node could not receive heartbeats.
func (c *Cluster) Extend() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	for name := range c.leases {
		c.leases[name] = time.Now().Add(Lease)
	}
	for p, state := range c.players {
		c.players[p] = presence{state.streams, time.Now().Add(Interval + Reconnect)}
	}
}

// Expire removes expired state. It reports whether a lease ended, and returns the players who disconnected.
func (c *Cluster) Expire() (failover bool, disconnected []Player) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	now, nodes := time.Now(), len(c.leases)
	maps.DeleteFunc(c.leases, func(_ string, until time.Time) bool { return now.After(until) })
	maps.DeleteFunc(c.listings, func(_ string, l Listing) bool { return now.After(l.until) })
	for p, state := range c.players {
		if state.streams == 0 && now.After(state.until) {
			disconnected = append(disconnected, p)
			delete(c.players, p)
			metrics.People.Dec()
		}
	}
	return len(c.leases) < nodes, disconnected
}

// Alive reports whether name is another node that is known to be alive.
func (c *Cluster) Alive(name string) bool {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return name != "" && time.Now().Before(c.leases[name])
}

// LeaseLeft returns how much longer this node leaves the tables of the named node alone.
func (c *Cluster) LeaseLeft(name string) time.Duration {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	until, known := c.leases[name]
	if !known && name != c.name {
		until = c.leases[""]
	}
	return max(0, time.Until(until))
}

// Connect adds to a player's number of local streams and keeps the player connected for at least d. It reports whether
// the player is new.
func (c *Cluster) Connect(p Player, streams int, d time.Duration) bool {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	state, known := c.players[p]
	if !known {
		metrics.People.Inc()
	}
	c.players[p] = presence{state.streams + streams, time.Now().Add(max(d, time.Until(state.until)))}
	return !known
}

// Connected reports whether a player is connected to any node, and whether to this one.
func (c *Cluster) Connected(p Player) (anywhere, here bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	state, known := c.players[p]
	return known, state.streams > 0
}

// Listings returns the listings received.
func (c *Cluster) Listings() []Listing {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return slices.Collect(maps.Values(c.listings))
}
