package house

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/gossip"
	"github.com/cardverse/rules/examples/server/table"
)

// When a player's stream closes, all nodes mark the player as away within seconds, unless it reopens, as in a page
// reload.
func TestLeave_Closed(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		one, two := c.houses[0], c.houses[1]
		players := c.startMatch(core7Options, "Ann", "Ben") // Ben never opens a stream, so he cannot disconnect
		id := players[0].Table
		leave := c.arrive(one, players[0], false)
		for _, h := range c.houses {
			require.Equal(c, []bool{true, false}, []bool{c.look(h, id).Seats[0].Connected, c.look(h, id).Seats[1].Connected})
		}
		n := len(c.entryTypes(id, 0))
		c.advance(time.Hour)
		leave()
		c.advance(5 * time.Second)
		leave = c.arrive(two, players[0], true)
		c.advance(30 * time.Minute)
		require.Empty(c, c.entryTypes(id, n), "a reconnection must write no entry")
		require.True(c, c.look(one, id).Seats[0].Connected)

		_, changed, err := one.Look(c.Context(), id, Place{})
		require.NoError(c, err)
		leave()
		select {
		case <-changed:
		case <-time.After(10 * time.Second):
			require.Fail(c, "watchers were not woken")
		}
		c.advance(gossip.Interval)
		for _, h := range c.houses {
			require.Equal(c, Player{Name: "Ann", Person: true, Bot: true, Counts: table.AsNothing}, c.look(h, id).Seats[0])
			require.True(c, c.look(h, id).Seats[1].Here)
		}
		require.Equal(c, []string{"away", "act"}, c.entryTypes(id, n), "a bot plays")
	})
}

// Leaving before the first match frees the seat. The lobby omits a table without players.
func TestLeave_BeforeStart(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		one, two := c.houses[0], c.houses[1]
		o := core7Options
		o.Public = true
		ann, err := one.Open(c.Context(), o, "Ann")
		require.NoError(c, err)
		leave := c.arrive(one, ann, false)
		require.Len(c, two.Lobby(), 1)
		leave()
		c.advance(10 * time.Second)
		require.Empty(c, one.Lobby())
		require.Empty(c, two.Lobby())
		leave = c.arrive(two, ann, true)
		require.Len(c, one.Lobby(), 1)
		require.True(c, c.look(one, ann.Table).Seats[0].Person)

		ben, err := two.Sit(c.Context(), ann.Table, "Ben", -1)
		require.NoError(c, err)
		require.Equal(c, 1, ben.Seat)
		leave()
		c.advance(10 * time.Second)
		eve, err := two.Sit(c.Context(), ann.Table, "Eve", -1)
		require.NoError(c, err)
		require.Equal(c, 0, eve.Seat)
		_, err = one.Sit(c.Context(), ann.Table, "Joe", -1)
		require.ErrorIs(c, err, table.ErrTaken)
		require.ErrorIs(c, one.Return(c.Context(), ann.Table, ann.Token), ErrToken)
		require.NoError(c, one.Start(c.Context(), ann.Table, eve.Token))
		synctest.Wait()
		require.Equal(c, "Eve", c.look(two, ann.Table).Seats[0].Name)
		require.NoError(c, c.act(two, eve))
	})
}

// A background tab reconnects with watch set, and does not reclaim the seat. The v1 client cannot set it.
func TestArrive_Watch(t *testing.T) {
	for _, watch := range []bool{true, false} {
		withCluster(t, 1, func(c *cluster) {
			h := c.houses[0]
			o := president(100)
			o.Limit, o.Pause = 60, 1000
			players := c.startMatch(o, "Ann")
			ann, id := players[0], players[0].Table
			leave := c.arrive(h, ann, watch)
			var away int
			for range 40 {
				c.advance(30 * time.Second)
				leave()
				leave = c.arrive(h, ann, watch)
			}
			for _, entryType := range c.entryTypes(id, 0) {
				if entryType == "away" {
					away++
				}
			}
			if !watch {
				require.Greater(c, away, 5)
				return
			}
			require.Equal(c, 1, away)
			require.Equal(c, "playing", c.look(h, id).State)
			require.Equal(c, []bool{true, false, true}, []bool{c.look(h, id).Seats[0].Connected, c.look(h, id).Seats[0].Here, c.look(h, id).Seats[0].Bot})
			require.NoError(c, h.Return(c.Context(), id, ann.Token))
			for c.secondsLeft(h, id)[0] == 0 { // the next decision is hers, with all its time
				c.advance(time.Second)
			}
			require.GreaterOrEqual(c, c.secondsLeft(h, id)[0], 59)
			require.NoError(c, c.act(h, ann))
			require.Equal(c, 1, c.look(h, id).Seats[0].Acted, "the bot made the seat's other actions")
		})
	}
}

// After a restart, a match whose players never reconnect is finished without any request.
func TestOpen_Abandoned(t *testing.T) {
	for _, limit := range []int{30, 0} {
		withCluster(t, 1, func(c *cluster) {
			o := president(1)
			o.Limit = limit
			players := c.startMatch(o, "Ann", "Ben", "Joe")
			id := players[0].Table
			for _, p := range players {
				if limit == 0 {
					c.arrive(c.houses[0], p, false)
				}
			}
			n := len(c.entryTypes(id, 0))
			c.kill(c.houses[0])
			c.advance(time.Second)
			h := c.start()
			c.advance(40 * time.Second)
			require.Contains(c, c.entryTypes(id, n), "away")
			c.advance(time.Hour)
			require.Equal(c, "over", c.look(h, id).State)
		})
	}
}

// When a node dies, its players are marked as away unless they reconnect to another.
func TestPresence_DeadServer(t *testing.T) {
	for _, reconnects := range []bool{true, false} {
		withCluster(t, 3, func(c *cluster) {
			players := c.startMatch(core7Options, "Ann", "Ben")
			ann, id := players[0], players[0].Table
			c.arrive(c.houses[1], ann, false)
			c.advance(time.Minute)
			n := len(c.entryTypes(id, 0))
			c.kill(c.houses[1])
			if reconnects {
				c.advance(3 * time.Second)
				c.arrive(c.houses[0], ann, true)
			}
			c.advance(27 * time.Second)
			for _, h := range []*House{c.houses[0], c.houses[2]} {
				require.Equal(c, reconnects, c.look(h, id).Seats[0].Connected)
				require.Equal(c, reconnects, c.look(h, id).Seats[0].Here)
			}
			types := slices.DeleteFunc(c.entryTypes(id, n), func(entryType string) bool { return entryType == "back" }) // ignore the entry that the takeover writes
			if reconnects {
				require.Empty(c, types)
			} else {
				require.Equal(c, []string{"away", "act"}, types)
			}
		})
	}
}

// An outage of any length disconnects nobody.
func TestPresence_Outage(t *testing.T) {
	for extraSeconds := range 12 {
		withCluster(t, 2, func(c *cluster) {
			players := c.startMatch(core7Options, "Ann", "Ben")
			id := players[0].Table
			c.arrive(c.houses[1], players[0], false)
			n := len(c.entryTypes(id, 0))
			for i := range c.conns {
				c.conns[i].down.Store(true)
			}
			c.advance(time.Minute + time.Duration(extraSeconds)*time.Second)
			for i := range c.conns {
				c.conns[i].down.Store(false)
			}
			c.advance(time.Minute)
			require.Empty(c, c.entryTypes(id, n))
		})
	}
}

// Leaving a match counts as a loss. If a player leaves before acting, the match counts for nobody. It never counts for a
// player who made no action.
func TestCounts(t *testing.T) {
	for name, test := range map[string]struct {
		plays bool
		want  []table.Count
	}{
		"before the first play": {false, []table.Count{"nothing", "nothing", "nothing", "nothing"}},
		"after it":              {true, []table.Count{"nothing", "loss", "result", "nothing"}},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 1, func(c *cluster) {
				h := c.houses[0]
				o := president(1)
				o.Limit = 10
				players := c.startMatch(o, "Ann", "Ben", "Joe") // Ann never acts
				ben, joe := players[1], players[2]
				stays := test.plays
				if !stays {
					require.NoError(c, h.Leave(c.Context(), ben.Table, ben.Token))
				}
				for c.look(h, ben.Table).State != "over" {
					switch left := c.secondsLeft(h, ben.Table); {
					case left[2] > 0:
						require.NoError(c, c.act(h, joe))
					case stays && left[1] > 0:
						require.NoError(c, c.act(h, ben))
						require.NoError(c, h.Leave(c.Context(), ben.Table, ben.Token))
						stays = false
					}
					c.advance(time.Second)
				}
				require.False(c, stays)
				require.NoError(c, h.Leave(c.Context(), ben.Table, joe.Token)) // leaving after the end is not a loss
				for seat, p := range c.look(h, ben.Table).Seats {
					require.Equal(c, test.want[seat], p.Counts, p.Name)
				}
			})
		})
	}
}

// Leaving after an action counts as a loss, even if another player then joins and leaves. The seat stays reserved.
func TestCounts_Replacement(t *testing.T) {
	for name, wait := range map[string]time.Duration{"before the bot's first action": 0, "after it": 15 * time.Second} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 2, func(c *cluster) {
				h, o := c.houses[0], turnLimitOptions()
				ann := c.startMatch(o, "Ann")[0]
				require.NoError(c, c.act(h, ann))
				require.NoError(c, h.Leave(c.Context(), ann.Table, ann.Token))
				require.Equal(c, table.AsLoss, c.look(h, ann.Table).Seats[0].Counts, "before a bot has acted for her")
				c.advance(wait)
				_, err := h.Sit(c.Context(), ann.Table, "Joe", 0)
				require.ErrorIs(c, err, table.ErrTaken)
				joe, err := h.Sit(c.Context(), ann.Table, "Joe", -1)
				require.NoError(c, err)
				require.NoError(c, h.Leave(c.Context(), ann.Table, joe.Token))
				for c.look(h, ann.Table).State != "over" {
					c.advance(10 * time.Second)
				}
				seats := c.look(c.houses[1], ann.Table).Seats
				require.Equal(c, []table.Count{"loss", "nothing"}, []table.Count{seats[0].Counts, seats[1].Counts})
				text, err := c.houses[1].Export(c.Context(), ann.Table, 1)
				require.NoError(c, err)
				_, result, err := table.Verify(text)
				require.NoError(c, err)
				require.Regexp(c, `Ann made 1 of .*; Ann left, which counts as a loss\. Joe made 0 of .*; Joe joined after action`, result)
			})
		})
	}
}

// A player who is behind cannot void the match by taking a bot's seat under another name and leaving it.
func TestCounts_Latecomer(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h, o := c.houses[0], core7Options
		o.Pause = 1000
		ann := c.startMatch(o, "Ann")[0]
		require.NoError(c, c.act(h, ann))
		c.advance(5 * time.Second)
		joe, err := h.Sit(c.Context(), ann.Table, "Joe", -1)
		require.NoError(c, err)
		require.NoError(c, h.Leave(c.Context(), ann.Table, joe.Token))
		require.Equal(c, table.AsResult, c.look(h, ann.Table).Seats[0].Counts)
	})
}

func TestPresence_Malformed(t *testing.T) {
	count := func() float64 {
		families, err := prometheus.DefaultGatherer.Gather()
		require.NoError(t, err)
		for _, f := range families {
			if f.GetName() == "cardverse_malformed_messages_total" {
				return f.Metric[0].Counter.GetValue()
			}
		}
		return 0
	}
	before, messages := count(), []string{"", " ", "[", "null", "[1]", "{}", "x bye", "\x00\xff"}
	withCluster(t, 1, func(c *cluster) {
		for _, message := range append(messages, `[{"table":"x","look":7},null]`) {
			require.NoError(c, c.conns[0].Tell([]byte(message)))
		}
		synctest.Wait()
		require.Empty(c, c.houses[0].Lobby())
	})
	require.EqualValues(t, len(messages), count()-before)
}
