package house

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/table"
)

// slow is a match in which a bot acts every ten seconds.
func slow() table.Options {
	o := president(maxBotRounds)
	o.Pause = 10_000
	return o
}

// Each node caches only its own tables. When one dies or stops, the others resume them without a request.
func TestLease(t *testing.T) {
	for name, c := range map[string]struct {
		away, stops bool
		within      time.Duration
	}{
		"dies": {within: 20 * time.Second}, "dies after an outage of the log": {away: true, within: 20 * time.Second}, "stops": {stops: true, within: 12 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 3, func(w *cluster) {
				const each = 4
				var tables []string
				for range each {
					for _, h := range w.houses {
						o, err := h.Open(w.Context(), slow(), "")
						require.NoError(w, err)
						tables = append(tables, o.Table)
					}
				}
				w.after(5 * time.Minute)
				for _, h := range w.houses {
					require.Len(w, h.node.Tables(), each)
				}
				if c.away {
					for _, p := range w.conns {
						p.down.Store(true)
					}
					w.after(time.Minute)
					for _, p := range w.conns {
						p.down.Store(false)
					}
					w.after(15 * time.Second)
				}
				if c.stops {
					w.houses[0].Close()
				} else {
					w.kill(w.houses[0])
				}
				were := map[string]int{}
				for _, id := range tables {
					were[id] = len(w.types(id, 0))
				}
				w.after(c.within)
				for _, id := range tables {
					require.Greater(w, len(w.types(id, 0)), were[id])
				}
				w.after(5 * time.Minute)
				known := 0
				for _, h := range w.houses[1:] {
					known += len(h.node.Tables())
				}
				require.Equal(w, len(tables), known, "each table is on one node")
			})
		})
	}
}

// A node that was paused received no heartbeats meanwhile, which does not mean that players have left.
func TestPause(t *testing.T) {
	for name, pause := range map[string]func(*cluster){
		"process": func(w *cluster) {
			w.conns[0].pause(10 * time.Minute)
			w.after(10*time.Minute + time.Second)
		},
		"machine": func(w *cluster) { // the network goes down first and comes back last
			w.after(6 * time.Second)
			w.conns[0].skew.Store(int64(10 * time.Minute))
			w.after(7 * time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 2, func(w *cluster) {
				people := w.seated(duel, "Ann", "Ben")
				id := people[0].Table
				for _, p := range people {
					defer w.arrive(w.houses[1], p, true)()
				}
				w.after(time.Minute)
				n := len(w.types(id, 0))
				w.conns[0].isolated.Store(true)
				pause(w)
				w.conns[0].isolated.Store(false)
				w.after(time.Hour)
				require.Empty(w, w.types(id, n))
				require.True(w, w.look(w.houses[0], id).Seats[0].Connected)
			})
		})
	}
}

// When a machine wakes, only its wall clock shows that it slept. The node then reads each table before using it.
func TestSuspend(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		ann := w.seated(duel, "Ann", "Ben")[0]
		w.conns[0].deaf.Store(true)
		require.NoError(w, w.houses[1].Leave(w.Context(), ann.Table, ann.Token))
		require.True(w, w.look(w.houses[0], ann.Table).Seats[0].Here)
		w.conns[0].skew.Store(int64(time.Hour))
		w.after(time.Second)
		require.False(w, w.look(w.houses[0], ann.Table).Seats[0].Here)
	})
}

// The same holds for a bot's turn, and the match then continues.
func TestSuspend_Bots(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		o := president(1)
		o.Pause = 10_000
		bots, err := w.houses[0].Open(w.Context(), o, "")
		require.NoError(w, err)
		w.after(5 * time.Second)
		n := len(w.types(bots.Table, 0))
		w.conns[0].skew.Store(int64(time.Hour))
		w.conns[0].reads.Store(0)
		w.after(10 * time.Second)
		require.EqualValues(w, 1, w.conns[0].reads.Load())
		require.Equal(w, []string{"act"}, w.types(bots.Table, n))
		w.after(time.Hour)
		require.Equal(w, "over", w.look(w.houses[0], bots.Table).State)
	})
}

// A node that is cut off without noticing does not evict a player who has reconnected to the node that took over.
func TestLease_Fenced(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		ann := w.seated(duel, "Ann", "Ben")[0]
		leave := w.arrive(w.houses[0], ann, false)
		w.after(time.Minute)
		n := len(w.types(ann.Table, 0))
		w.conns[0].isolated.Store(true)
		w.conns[0].deaf.Store(true)
		w.arrive(w.houses[1], ann, true)
		w.after(15 * time.Second)
		leave()
		w.after(12 * time.Second)
		w.conns[0].isolated.Store(false)
		w.after(time.Hour)
		require.Equal(w, []string{"back"}, w.types(ann.Table, n), "only the takeover")
		require.True(w, w.look(w.houses[1], ann.Table).Seats[0].Connected)
	})
}

// If a table's node sends heartbeats but does no work, another node that caches the table steps in.
func TestLease_Overdue(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		o, err := w.houses[0].Open(w.Context(), slow(), "")
		require.NoError(w, err)
		w.kill(w.houses[0])
		for second := range 100 {
			require.NoError(w, w.conns[1].Tell([]byte(w.houses[0].node.Name)))
			w.look(w.houses[1], o.Table)
			w.after(time.Second)
			require.False(w, second < 29 && slices.Contains(w.types(o.Table, 0), "act"), "the lease was ignored")
		}
		require.Contains(w, w.types(o.Table, 0), "act")
	})
}
