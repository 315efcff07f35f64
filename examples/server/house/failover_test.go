package house

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/table"
)

// slowBotOptions is a match in which a bot acts every ten seconds.
func slowBotOptions() table.Options {
	o := president(maxBotRounds)
	o.Pause = 10_000
	return o
}

// Each node caches only its own tables. When one dies or stops, the others resume them without a request.
func TestLease(t *testing.T) {
	for name, test := range map[string]struct {
		outage, stops bool
		within        time.Duration
	}{
		"dies": {within: 20 * time.Second}, "dies after an outage of the log": {outage: true, within: 20 * time.Second}, "stops": {stops: true, within: 12 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 3, func(c *cluster) {
				const tablesPerNode = 4
				var tables []string
				for range tablesPerNode {
					for _, h := range c.houses {
						o, err := h.Open(c.Context(), slowBotOptions(), "")
						require.NoError(c, err)
						tables = append(tables, o.Table)
					}
				}
				c.advance(5 * time.Minute)
				for _, h := range c.houses {
					require.Len(c, h.node.Tables(), tablesPerNode)
				}
				if test.outage {
					for _, conn := range c.conns {
						conn.down.Store(true)
					}
					c.advance(time.Minute)
					for _, conn := range c.conns {
						conn.down.Store(false)
					}
					c.advance(15 * time.Second)
				}
				if test.stops {
					c.houses[0].Close()
				} else {
					c.kill(c.houses[0])
				}
				entriesBefore := map[string]int{}
				for _, id := range tables {
					entriesBefore[id] = len(c.entryTypes(id, 0))
				}
				c.advance(test.within)
				for _, id := range tables {
					require.Greater(c, len(c.entryTypes(id, 0)), entriesBefore[id])
				}
				c.advance(5 * time.Minute)
				cached := 0
				for _, h := range c.houses[1:] {
					cached += len(h.node.Tables())
				}
				require.Equal(c, len(tables), cached, "each table is on one node")
			})
		})
	}
}

// A node that was paused received no heartbeats meanwhile, which does not mean that players have left.
func TestPause(t *testing.T) {
	for name, pause := range map[string]func(*cluster){
		"process": func(c *cluster) {
			c.conns[0].pause(10 * time.Minute)
			c.advance(10*time.Minute + time.Second)
		},
		"machine": func(c *cluster) { // the network goes down first and comes back last
			c.advance(6 * time.Second)
			c.conns[0].skew.Store(int64(10 * time.Minute))
			c.advance(7 * time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 2, func(c *cluster) {
				players := c.startMatch(core7Options, "Ann", "Ben")
				id := players[0].Table
				for _, p := range players {
					defer c.arrive(c.houses[1], p, true)()
				}
				c.advance(time.Minute)
				n := len(c.entryTypes(id, 0))
				c.conns[0].isolated.Store(true)
				pause(c)
				c.conns[0].isolated.Store(false)
				c.advance(time.Hour)
				require.Empty(c, c.entryTypes(id, n))
				require.True(c, c.look(c.houses[0], id).Seats[0].Connected)
			})
		})
	}
}

// When a machine wakes, only its wall clock shows that it slept. The node then reads each table before using it.
func TestSuspend(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		ann := c.startMatch(core7Options, "Ann", "Ben")[0]
		c.conns[0].dropsEntries.Store(true)
		require.NoError(c, c.houses[1].Leave(c.Context(), ann.Table, ann.Token))
		require.True(c, c.look(c.houses[0], ann.Table).Seats[0].Here)
		c.conns[0].skew.Store(int64(time.Hour))
		c.advance(time.Second)
		require.False(c, c.look(c.houses[0], ann.Table).Seats[0].Here)
	})
}

// After a suspension, a node also reads a table before a bot's turn, and the match then continues.
func TestSuspend_Bots(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		o := president(1)
		o.Pause = 10_000
		bots, err := c.houses[0].Open(c.Context(), o, "")
		require.NoError(c, err)
		c.advance(5 * time.Second)
		n := len(c.entryTypes(bots.Table, 0))
		c.conns[0].skew.Store(int64(time.Hour))
		c.conns[0].reads.Store(0)
		c.advance(10 * time.Second)
		require.EqualValues(c, 1, c.conns[0].reads.Load())
		require.Equal(c, []string{"act"}, c.entryTypes(bots.Table, n))
		c.advance(time.Hour)
		require.Equal(c, "over", c.look(c.houses[0], bots.Table).State)
	})
}

// A node that is cut off without noticing does not evict a player who has reconnected to the node that took over.
func TestLease_Fenced(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		ann := c.startMatch(core7Options, "Ann", "Ben")[0]
		leave := c.arrive(c.houses[0], ann, false)
		c.advance(time.Minute)
		n := len(c.entryTypes(ann.Table, 0))
		c.conns[0].isolated.Store(true)
		c.conns[0].dropsEntries.Store(true)
		c.arrive(c.houses[1], ann, true)
		c.advance(15 * time.Second)
		leave()
		c.advance(12 * time.Second)
		c.conns[0].isolated.Store(false)
		c.advance(time.Hour)
		require.Equal(c, []string{"back"}, c.entryTypes(ann.Table, n), "only the takeover")
		require.True(c, c.look(c.houses[1], ann.Table).Seats[0].Connected)
	})
}

// If a table's node sends heartbeats but does no work, another node that caches the table steps in.
func TestLease_Overdue(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		o, err := c.houses[0].Open(c.Context(), slowBotOptions(), "")
		require.NoError(c, err)
		c.kill(c.houses[0])
		for second := range 100 {
			require.NoError(c, c.conns[1].Tell([]byte(c.houses[0].node.Name)))
			c.look(c.houses[1], o.Table)
			c.advance(time.Second)
			require.False(c, second < 29 && slices.Contains(c.entryTypes(o.Table, 0), "act"), "the lease was ignored")
		}
		require.Contains(c, c.entryTypes(o.Table, 0), "act")
	})
}
