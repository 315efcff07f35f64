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

// left returns the seconds that each seat has left.
func (w *cluster) left(h *House, id string) (left []int) {
	for _, p := range w.look(h, id).Seats {
		left = append(left, p.Left)
	}
	return left
}

// limited is a duel with 10 seconds per turn, and bots so slow that a player can return first.
func limited() table.Options {
	o := duel
	o.Limit, o.Pause = 10, 10_000
	return o
}

// Each seat has its own timer, which runs while its player is away. All nodes agree on it, including a new one.
func TestTurn(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		one, two := w.houses[0], w.houses[1]
		people := w.seated(limited(), "Ann", "Ben")
		ann := people[0]
		ben := people[1]
		id := people[0].Table
		w.after(3 * time.Second)
		require.NoError(w, one.Leave(w.Context(), id, ben.Token))
		w.after(time.Second)
		require.NoError(w, two.Return(w.Context(), id, ben.Token))
		synctest.Wait()
		require.Equal(w, []int{6, 6}, w.left(one, id))
		require.NoError(w, w.act(two, ann))
		require.Equal(w, []int{0, 6}, w.left(one, id))
		require.Equal(w, 6, w.look(two, id).Left)

		w.kill(one)
		w.kill(two)
		w.after(2 * time.Second) // too short to count as an outage
		three := w.start()
		require.Equal(w, []int{0, 4}, w.left(three, id))
		w.after(4900 * time.Millisecond)
		require.Equal(w, []int{0, 1}, w.left(three, id))
		require.True(w, w.look(three, id).Seats[1].Here, "within the grace period")
		w.after(time.Second)
		require.False(w, w.look(three, id).Seats[1].Here)
	})
}

// An outage of any kind is not charged to the player, even one longer than the turn.
func TestTurn_Outage(t *testing.T) {
	for name, outage := range map[string]func(*cluster, time.Duration){
		"log": func(w *cluster, d time.Duration) {
			w.conns[0].down.Store(true)
			w.after(d)
			w.conns[0].down.Store(false)
		},
		"pause":   func(w *cluster, d time.Duration) { w.conns[0].pause(d); w.after(d) },
		"restart": func(w *cluster, d time.Duration) { w.kill(w.houses[0]); w.after(d); w.start() },
	} {
		for _, length := range []time.Duration{8 * time.Second, 10 * time.Minute} {
			t.Run(fmt.Sprint(name, " ", length), func(t *testing.T) {
				withCluster(t, 1, func(w *cluster) {
					o := limited()
					o.Limit = 30
					id := w.seated(o, "Ann", "Ben")[0].Table
					w.after(10500 * time.Millisecond) // between two probes, which are a second apart
					outage(w, length)
					h := w.houses[len(w.houses)-1]
					require.InDelta(w, 20, w.look(h, id).Left, 1)
					w.after(10 * time.Second)
					require.InDelta(w, 11, w.look(h, id).Left, 1)
					require.InDelta(w, w.look(h, id).Left, w.look(w.start(), id).Left, 1)
					w.after(10 * time.Second)
					require.NotContains(w, w.types(id, 0), "away")
					w.after(5 * time.Second)
					require.Contains(w, w.types(id, 0), "away")
				})
			})
		}
	}
}

// Watchers count down on their own, so they are woken during an outage and after it, but not otherwise.
func TestTurn_OutageWatchers(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		id := w.seated(limited(), "Ann", "Ben")[0].Table
		woken := func(d time.Duration) bool {
			_, changed, err := w.houses[0].Look(w.Context(), id, Place{})
			require.NoError(w, err)
			w.after(d)
			select {
			case <-changed:
				return true
			default:
				return false
			}
		}
		require.False(w, woken(2500*time.Millisecond))
		w.conns[0].down.Store(true)
		require.True(w, woken(4*time.Second))
		require.True(w, woken(time.Second))
		w.conns[0].down.Store(false)
		require.True(w, woken(time.Second))
		w.after(2 * time.Second)
		require.False(w, woken(3*time.Second))
	})
}

// A wrong clock, on another node or on this one, does not change the length of a turn.
func TestTurn_WrongClock(t *testing.T) {
	for _, offset := range []time.Duration{-100_000 * time.Hour, 100_000 * time.Hour} {
		withCluster(t, 1, func(w *cluster) {
			id := w.seated(limited(), "Ann", "Ben")[0].Table
			w.inject(id, table.Entry{Type: "back", At: time.Now().Add(offset).UnixMilli()})
			w.conns[0].skew.Store(int64(-offset))
			w.after(10 * time.Second)
			require.NotContains(w, w.types(id, 0), "away")
			w.after(3 * time.Second)
			require.Contains(w, w.types(id, 0), "away")
		})
	}
}

// A player who returns after the deadline leaves that decision to the bot, and makes the next.
func TestTurn_ReturnAfterDeadline(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		h := w.houses[0]
		people := w.seated(limited(), "Ann", "Ben")
		ann, id := people[0], people[0].Table
		require.NoError(w, w.act(h, people[1]))
		w.after(9 * time.Second)
		require.NoError(w, h.Leave(w.Context(), id, ann.Token))
		w.after(2 * time.Second)
		require.NoError(w, h.Return(w.Context(), id, ann.Token))
		w.after(7 * time.Second)
		require.Equal(w, []bool{true, true}, []bool{w.look(h, id).Seats[0].Here, w.look(h, id).Seats[0].Bot})
		w.after(time.Second)
		require.Equal(w, []int{10, 10}, w.left(h, id))
	})
}

// Leaving and returning cannot stall a match.
func TestTurn_LeavingCannotStall(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		h := w.houses[0]
		o := president(2)
		o.Limit, o.Pause = 5, 1000
		ann := w.seated(o, "Ann")[0]
		for begin := time.Now(); w.look(h, ann.Table).State != "over"; {
			require.Less(w, time.Since(begin), 10*time.Minute)
			w.after(50 * time.Millisecond)
			require.NoError(w, h.Leave(w.Context(), ann.Table, ann.Token))
			w.after(50 * time.Millisecond)
			require.NoError(w, h.Return(w.Context(), ann.Table, ann.Token))
		}
	})
}

// A slightly late action is accepted unless the log already has the timeout.
func TestAct_Late(t *testing.T) {
	for name, c := range map[string]struct {
		after time.Duration
		away  bool // a v1 node, which has no grace period, logs the timeout
		err   error
	}{
		"in time": {9 * time.Second, false, nil}, "a moment late": {10300 * time.Millisecond, false, nil},
		"after the timeout was logged": {10300 * time.Millisecond, true, game.ErrStale}, "late": {11100 * time.Millisecond, false, game.ErrStale},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 1, func(w *cluster) {
				h := w.houses[0]
				people := w.seated(limited(), "Ann", "Ben")
				ann, id := people[0], people[0].Table
				require.NoError(w, w.act(h, people[1]))
				w.after(c.after)
				if c.away {
					w.inject(id, table.Entry{Type: "away", At: time.Now().UnixMilli()})
				}
				require.ErrorIs(w, w.act(h, ann), c.err)
				types := w.types(id, 4)
				require.Equal(w, c.err != nil, slices.Contains(types, "away"), "%v", types)
				require.Equal(w, c.err == nil, slices.Contains(types, "act"), "%v", types)
				if c.err == nil {
					return
				}
				// She is back, but the bot makes this decision. The next one is hers, with all its time.
				require.Equal(w, Player{Name: "Ann", Person: true, Here: true, Bot: true, Counts: table.AsNothing}, w.look(h, id).Seats[0])
				w.after(10 * time.Second)
				require.Equal(w, []int{10, 10}, w.left(h, id))
			})
		})
	}
}

// Starting a rematch reclaims the seat.
func TestStart_ReclaimsSeat(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		h := w.houses[0]
		o := limited()
		o.Pause = 0
		people := w.seated(o, "Ann", "Ben")
		w.after(time.Hour)
		l := w.look(h, people[0].Table)
		require.Equal(w, "over", l.State)
		require.False(w, l.Seats[0].Here || l.Seats[1].Here)
		require.NoError(w, h.Start(w.Context(), people[0].Table, people[0].Token))
		synctest.Wait()
		l = w.look(h, people[0].Table)
		require.True(w, l.Seats[0].Here)
		require.False(w, l.Seats[1].Here, "Ben did not ask for it")
		require.Equal(w, 10, l.Seats[0].Left)
	})
}
