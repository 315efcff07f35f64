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

// A player whose stream closes has left within seconds, on all nodes. A page reload does not count.
func TestLeave_Closed(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		one, two := w.houses[0], w.houses[1]
		people := w.seated(duel, "Ann", "Ben") // Ben never opens a stream, so he cannot disconnect
		id := people[0].Table
		leave := w.arrive(one, people[0], false)
		for _, h := range w.houses {
			require.Equal(w, []bool{true, false}, []bool{w.look(h, id).Seats[0].Connected, w.look(h, id).Seats[1].Connected})
		}
		n := len(w.types(id, 0))
		w.after(time.Hour)
		leave()
		w.after(5 * time.Second)
		leave = w.arrive(two, people[0], true)
		w.after(30 * time.Minute)
		require.Empty(w, w.types(id, n), "nothing has happened")
		require.True(w, w.look(one, id).Seats[0].Connected)

		_, changed, err := one.Look(w.Context(), id, Place{})
		require.NoError(w, err)
		leave()
		select {
		case <-changed:
		case <-time.After(10 * time.Second):
			require.Fail(w, "nobody sees it")
		}
		w.after(gossip.Interval)
		for _, h := range w.houses {
			require.Equal(w, Player{Name: "Ann", Person: true, Bot: true, Counts: table.AsNothing}, w.look(h, id).Seats[0])
			require.True(w, w.look(h, id).Seats[1].Here)
		}
		require.Equal(w, []string{"away", "act"}, w.types(id, n), "a bot plays")
	})
}

// Leaving before the first match frees the seat. The lobby omits a table without players.
func TestLeave_BeforeStart(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		one, two := w.houses[0], w.houses[1]
		o := duel
		o.Public = true
		ann, err := one.Open(w.Context(), o, "Ann")
		require.NoError(w, err)
		leave := w.arrive(one, ann, false)
		require.Len(w, two.Lobby(), 1)
		leave()
		w.after(10 * time.Second)
		require.Empty(w, one.Lobby())
		require.Empty(w, two.Lobby())
		leave = w.arrive(two, ann, true)
		require.Len(w, one.Lobby(), 1)
		require.True(w, w.look(one, ann.Table).Seats[0].Person)

		ben, err := two.Sit(w.Context(), ann.Table, "Ben", -1)
		require.NoError(w, err)
		require.Equal(w, 1, ben.Seat)
		leave()
		w.after(10 * time.Second)
		eve, err := two.Sit(w.Context(), ann.Table, "Eve", -1)
		require.NoError(w, err)
		require.Equal(w, 0, eve.Seat)
		_, err = one.Sit(w.Context(), ann.Table, "Joe", -1)
		require.ErrorIs(w, err, table.ErrTaken)
		require.ErrorIs(w, one.Return(w.Context(), ann.Table, ann.Token), ErrToken)
		require.NoError(w, one.Start(w.Context(), ann.Table, eve.Token))
		synctest.Wait()
		require.Equal(w, "Eve", w.look(two, ann.Table).Seats[0].Name)
		require.NoError(w, w.act(two, eve))
	})
}

// A background tab reconnects with watch set, and does not reclaim the seat. The v1 client cannot set it.
func TestArrive_Watch(t *testing.T) {
	for _, watch := range []bool{true, false} {
		withCluster(t, 1, func(w *cluster) {
			h := w.houses[0]
			o := president(100)
			o.Limit, o.Pause = 60, 1000
			people := w.seated(o, "Ann")
			ann, id := people[0], people[0].Table
			leave := w.arrive(h, ann, watch)
			var away int
			for range 40 {
				w.after(30 * time.Second)
				leave()
				leave = w.arrive(h, ann, watch)
			}
			for _, what := range w.types(id, 0) {
				if what == "away" {
					away++
				}
			}
			if !watch {
				require.Greater(w, away, 5)
				return
			}
			require.Equal(w, 1, away)
			require.Equal(w, "playing", w.look(h, id).State)
			require.Equal(w, []bool{true, false, true}, []bool{w.look(h, id).Seats[0].Connected, w.look(h, id).Seats[0].Here, w.look(h, id).Seats[0].Bot})
			require.NoError(w, h.Return(w.Context(), id, ann.Token))
			for w.left(h, id)[0] == 0 { // the next decision is hers, with all its time
				w.after(time.Second)
			}
			require.GreaterOrEqual(w, w.left(h, id)[0], 59)
			require.NoError(w, w.act(h, ann))
			require.Equal(w, 1, w.look(h, id).Seats[0].Acted, "the bot made the seat's other actions")
		})
	}
}

// After a restart, a match whose players never reconnect is finished without any request.
func TestOpen_Abandoned(t *testing.T) {
	for _, limit := range []int{30, 0} {
		withCluster(t, 1, func(w *cluster) {
			o := president(1)
			o.Limit = limit
			people := w.seated(o, "Ann", "Ben", "Joe")
			id := people[0].Table
			for _, p := range people {
				if limit == 0 {
					w.arrive(w.houses[0], p, false)
				}
			}
			n := len(w.types(id, 0))
			w.kill(w.houses[0])
			w.after(time.Second)
			h := w.start()
			w.after(40 * time.Second)
			require.Contains(w, w.types(id, n), "away")
			w.after(time.Hour)
			require.Equal(w, "over", w.look(h, id).State)
		})
	}
}

// When a node dies, its players have left unless they reconnect to another.
func TestPresence_DeadServer(t *testing.T) {
	for _, back := range []bool{true, false} {
		withCluster(t, 3, func(w *cluster) {
			people := w.seated(duel, "Ann", "Ben")
			ann, id := people[0], people[0].Table
			w.arrive(w.houses[1], ann, false)
			w.after(time.Minute)
			n := len(w.types(id, 0))
			w.kill(w.houses[1])
			if back {
				w.after(3 * time.Second)
				w.arrive(w.houses[0], ann, true)
			}
			w.after(27 * time.Second)
			for _, h := range []*House{w.houses[0], w.houses[2]} {
				require.Equal(w, back, w.look(h, id).Seats[0].Connected)
				require.Equal(w, back, w.look(h, id).Seats[0].Here)
			}
			types := slices.DeleteFunc(w.types(id, n), func(what string) bool { return what == "back" }) // the takeover
			if back {
				require.Empty(w, types)
			} else {
				require.Equal(w, []string{"away", "act"}, types)
			}
		})
	}
}

// An outage of any length disconnects nobody.
func TestPresence_Outage(t *testing.T) {
	for more := range 12 {
		withCluster(t, 2, func(w *cluster) {
			people := w.seated(duel, "Ann", "Ben")
			id := people[0].Table
			w.arrive(w.houses[1], people[0], false)
			n := len(w.types(id, 0))
			for i := range w.conns {
				w.conns[i].down.Store(true)
			}
			w.after(time.Minute + time.Duration(more)*time.Second)
			for i := range w.conns {
				w.conns[i].down.Store(false)
			}
			w.after(time.Minute)
			require.Empty(w, w.types(id, n))
		})
	}
}

// Leaving loses a match. It does not count if a player left before acting, nor for a player who never acted.
func TestCounts(t *testing.T) {
	for name, c := range map[string]struct {
		plays bool
		want  []table.Count
	}{
		"before the first play": {false, []table.Count{"nothing", "nothing", "nothing", "nothing"}},
		"after it":              {true, []table.Count{"nothing", "loss", "result", "nothing"}},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 1, func(w *cluster) {
				h := w.houses[0]
				o := president(1)
				o.Limit = 10
				people := w.seated(o, "Ann", "Ben", "Joe") // Ann is asleep
				ben, joe := people[1], people[2]
				stays := c.plays
				if !stays {
					require.NoError(w, h.Leave(w.Context(), ben.Table, ben.Token))
				}
				for w.look(h, ben.Table).State != "over" {
					switch left := w.left(h, ben.Table); {
					case left[2] > 0:
						require.NoError(w, w.act(h, joe))
					case stays && left[1] > 0:
						require.NoError(w, w.act(h, ben))
						require.NoError(w, h.Leave(w.Context(), ben.Table, ben.Token))
						stays = false
					}
					w.after(time.Second)
				}
				require.False(w, stays)
				require.NoError(w, h.Leave(w.Context(), ben.Table, joe.Token)) // which is too late to lose
				for seat, p := range w.look(h, ben.Table).Seats {
					require.Equal(w, c.want[seat], p.Counts, p.Name)
				}
			})
		})
	}
}

// Leaving after an action counts as a loss, even if another player then joins and leaves. The seat stays reserved.
func TestCounts_Replacement(t *testing.T) {
	for name, wait := range map[string]time.Duration{"before the bot's first action": 0, "after it": 15 * time.Second} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 2, func(w *cluster) {
				h, o := w.houses[0], limited()
				ann := w.seated(o, "Ann")[0]
				require.NoError(w, w.act(h, ann))
				require.NoError(w, h.Leave(w.Context(), ann.Table, ann.Token))
				require.Equal(w, table.AsLoss, w.look(h, ann.Table).Seats[0].Counts, "before a bot has acted for her")
				w.after(wait)
				_, err := h.Sit(w.Context(), ann.Table, "Joe", 0)
				require.ErrorIs(w, err, table.ErrTaken)
				joe, err := h.Sit(w.Context(), ann.Table, "Joe", -1)
				require.NoError(w, err)
				require.NoError(w, h.Leave(w.Context(), ann.Table, joe.Token))
				for w.look(h, ann.Table).State != "over" {
					w.after(10 * time.Second)
				}
				seats := w.look(w.houses[1], ann.Table).Seats
				require.Equal(w, []table.Count{"loss", "nothing"}, []table.Count{seats[0].Counts, seats[1].Counts})
				text, err := w.houses[1].Export(w.Context(), ann.Table, 1)
				require.NoError(w, err)
				_, result, err := table.Verify(text)
				require.NoError(w, err)
				require.Regexp(w, `Ann made 1 of .*; Ann left, which counts as a loss\. Joe made 0 of .*; Joe joined after action`, result)
			})
		})
	}
}

// A player who is behind cannot void the match by taking a bot's seat under another name and leaving it.
func TestCounts_Latecomer(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		h, o := w.houses[0], duel
		o.Pause = 1000
		ann := w.seated(o, "Ann")[0]
		require.NoError(w, w.act(h, ann))
		w.after(5 * time.Second)
		joe, err := h.Sit(w.Context(), ann.Table, "Joe", -1)
		require.NoError(w, err)
		require.NoError(w, h.Leave(w.Context(), ann.Table, joe.Token))
		require.Equal(w, table.AsResult, w.look(h, ann.Table).Seats[0].Counts)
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
	withCluster(t, 1, func(w *cluster) {
		for _, message := range append(messages, `[{"table":"x","look":7},null]`) {
			require.NoError(w, w.conns[0].Tell([]byte(message)))
		}
		synctest.Wait()
		require.Empty(w, w.houses[0].Lobby())
	})
	require.EqualValues(t, len(messages), count()-before)
}
