package house

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/server/table"
)

// secondsLeft returns the seconds that each seat has left.
func (c *cluster) secondsLeft(h *House, id string) (left []int) {
	for _, p := range c.look(h, id).Seats {
		left = append(left, p.Left)
	}
	return left
}

// turnLimitOptions is CORE7 with 10 seconds per turn, and bots so slow that a player can return first.
func turnLimitOptions() table.Options {
	o := core7Options
	o.Limit, o.Pause = 10, 10_000
	return o
}

// Each seat has its own timer, which runs while its player is away. All nodes agree on it, including a new one.
func TestTurn(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		one, two := c.houses[0], c.houses[1]
		players := c.startMatch(turnLimitOptions(), "Ann", "Ben")
		ann := players[0]
		ben := players[1]
		id := players[0].Table
		c.advance(3 * time.Second)
		require.NoError(c, one.Leave(c.Context(), id, ben.Token))
		c.advance(time.Second)
		require.NoError(c, two.Return(c.Context(), id, ben.Token))
		synctest.Wait()
		require.Equal(c, []int{6, 6}, c.secondsLeft(one, id))
		require.NoError(c, c.act(two, ann))
		require.Equal(c, []int{0, 6}, c.secondsLeft(one, id))
		require.Equal(c, 6, c.look(two, id).Left)

		c.kill(one)
		c.kill(two)
		c.advance(2 * time.Second) // too short to count as an outage
		three := c.start()
		require.Equal(c, []int{0, 4}, c.secondsLeft(three, id))
		c.advance(4900 * time.Millisecond)
		require.Equal(c, []int{0, 1}, c.secondsLeft(three, id))
		require.True(c, c.look(three, id).Seats[1].Here, "within the grace period")
		c.advance(time.Second)
		require.False(c, c.look(three, id).Seats[1].Here)
	})
}

// An outage of any kind is not charged to the player, even one longer than the turn.
func TestTurn_Outage(t *testing.T) {
	for name, outage := range map[string]func(*cluster, time.Duration){
		"log": func(c *cluster, d time.Duration) {
			c.conns[0].down.Store(true)
			c.advance(d)
			c.conns[0].down.Store(false)
		},
		"pause":   func(c *cluster, d time.Duration) { c.conns[0].pause(d); c.advance(d) },
		"restart": func(c *cluster, d time.Duration) { c.kill(c.houses[0]); c.advance(d); c.start() },
	} {
		for _, length := range []time.Duration{8 * time.Second, 10 * time.Minute} {
			t.Run(fmt.Sprint(name, " ", length), func(t *testing.T) {
				withCluster(t, 1, func(c *cluster) {
					o := turnLimitOptions()
					o.Limit = 30
					id := c.startMatch(o, "Ann", "Ben")[0].Table
					c.advance(10500 * time.Millisecond) // between two probes, which are a second apart
					outage(c, length)
					h := c.houses[len(c.houses)-1]
					require.InDelta(c, 20, c.look(h, id).Left, 1)
					c.advance(10 * time.Second)
					require.InDelta(c, 11, c.look(h, id).Left, 1)
					require.InDelta(c, c.look(h, id).Left, c.look(c.start(), id).Left, 1)
					c.advance(10 * time.Second)
					require.NotContains(c, c.entryTypes(id, 0), "away")
					c.advance(5 * time.Second)
					require.Contains(c, c.entryTypes(id, 0), "away")
				})
			})
		}
	}
}

// Watchers count down on their own, so they are woken during an outage and after it, but not otherwise.
func TestTurn_OutageWatchers(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		id := c.startMatch(turnLimitOptions(), "Ann", "Ben")[0].Table
		woken := func(d time.Duration) bool {
			_, changed, err := c.houses[0].Look(c.Context(), id, Place{})
			require.NoError(c, err)
			c.advance(d)
			select {
			case <-changed:
				return true
			default:
				return false
			}
		}
		require.False(c, woken(2500*time.Millisecond))
		c.conns[0].down.Store(true)
		require.True(c, woken(4*time.Second))
		require.True(c, woken(time.Second))
		c.conns[0].down.Store(false)
		require.True(c, woken(time.Second))
		c.advance(2 * time.Second)
		require.False(c, woken(3*time.Second))
	})
}

// A wrong clock, on another node or on this one, does not change the length of a turn.
func TestTurn_WrongClock(t *testing.T) {
	for _, offset := range []time.Duration{-100_000 * time.Hour, 100_000 * time.Hour} {
		withCluster(t, 1, func(c *cluster) {
			id := c.startMatch(turnLimitOptions(), "Ann", "Ben")[0].Table
			c.inject(id, table.Entry{Type: "back", At: time.Now().Add(offset).UnixMilli()})
			c.conns[0].skew.Store(int64(-offset))
			c.advance(10 * time.Second)
			require.NotContains(c, c.entryTypes(id, 0), "away")
			c.advance(3 * time.Second)
			require.Contains(c, c.entryTypes(id, 0), "away")
		})
	}
}

// A player who returns after the deadline leaves that decision to the bot, and makes the next.
func TestTurn_ReturnAfterDeadline(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h := c.houses[0]
		players := c.startMatch(turnLimitOptions(), "Ann", "Ben")
		ann, id := players[0], players[0].Table
		require.NoError(c, c.act(h, players[1]))
		c.advance(9 * time.Second)
		require.NoError(c, h.Leave(c.Context(), id, ann.Token))
		c.advance(2 * time.Second)
		require.NoError(c, h.Return(c.Context(), id, ann.Token))
		c.advance(7 * time.Second)
		require.Equal(c, []bool{true, true}, []bool{c.look(h, id).Seats[0].Here, c.look(h, id).Seats[0].Bot})
		c.advance(time.Second)
		require.Equal(c, []int{10, 10}, c.secondsLeft(h, id))
	})
}

// Leaving and returning cannot stall a match.
func TestTurn_LeavingCannotStall(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h := c.houses[0]
		o := president(2)
		o.Limit, o.Pause = 5, 1000
		ann := c.startMatch(o, "Ann")[0]
		for begin := time.Now(); c.look(h, ann.Table).State != "over"; {
			require.Less(c, time.Since(begin), 10*time.Minute)
			c.advance(50 * time.Millisecond)
			require.NoError(c, h.Leave(c.Context(), ann.Table, ann.Token))
			c.advance(50 * time.Millisecond)
			require.NoError(c, h.Return(c.Context(), ann.Table, ann.Token))
		}
	})
}

// A slightly late action is accepted unless the log already has the timeout.
func TestAct_Late(t *testing.T) {
	for name, test := range map[string]struct {
		after time.Duration
		away  bool // a v1 node, which has no grace period, logs the timeout
		err   error
	}{
		"in time": {9 * time.Second, false, nil}, "a moment late": {10300 * time.Millisecond, false, nil},
		"after the timeout was logged": {10300 * time.Millisecond, true, game.ErrStale}, "late": {11100 * time.Millisecond, false, game.ErrStale},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 1, func(c *cluster) {
				h := c.houses[0]
				players := c.startMatch(turnLimitOptions(), "Ann", "Ben")
				ann, id := players[0], players[0].Table
				require.NoError(c, c.act(h, players[1]))
				c.advance(test.after)
				if test.away {
					c.inject(id, table.Entry{Type: "away", At: time.Now().UnixMilli()})
				}
				require.ErrorIs(c, c.act(h, ann), test.err)
				types := c.entryTypes(id, 4)
				require.Equal(c, test.err != nil, slices.Contains(types, "away"), "%v", types)
				require.Equal(c, test.err == nil, slices.Contains(types, "act"), "%v", types)
				if test.err == nil {
					return
				}
				// Ann is back, but the bot makes this decision. The next one is hers, with all its time.
				require.Equal(c, Player{Name: "Ann", Person: true, Here: true, Bot: true, Counts: table.AsNothing}, c.look(h, id).Seats[0])
				c.advance(10 * time.Second)
				require.Equal(c, []int{10, 10}, c.secondsLeft(h, id))
			})
		})
	}
}

// Starting a rematch reclaims the seat.
func TestStart_ReclaimsSeat(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h := c.houses[0]
		o := turnLimitOptions()
		o.Pause = 0
		players := c.startMatch(o, "Ann", "Ben")
		c.advance(time.Hour)
		l := c.look(h, players[0].Table)
		require.Equal(c, "over", l.State)
		require.False(c, l.Seats[0].Here || l.Seats[1].Here)
		require.NoError(c, h.Start(c.Context(), players[0].Table, players[0].Token))
		synctest.Wait()
		l = c.look(h, players[0].Table)
		require.True(c, l.Seats[0].Here)
		require.False(c, l.Seats[1].Here, "Ben did not start the rematch")
		require.Equal(c, 10, l.Seats[0].Left)
	})
}
