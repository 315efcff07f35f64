package house

import (
	"encoding/json"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/idempotency"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/journal"
)

// intercept replaces the next append.
func (c *simConn) intercept(f func(store func() error) error) {
	c.locked(func() { c.script = append(c.script, f) })
}

// loseAck stores the next entry and loses its acknowledgement.
func (c *simConn) loseAck(meanwhile func()) {
	c.intercept(func(store func() error) error { _ = store(); meanwhile(); return journal.ErrAway })
}

// storeLate reports the next entry as a conflict while it is in flight, and stores it just before the retry.
func (c *simConn) storeLate(meanwhile func()) {
	var first func() error
	c.intercept(func(store func() error) error { first = store; return journal.ErrMoved })
	c.intercept(func(store func() error) error { _ = first(); meanwhile(); return store() })
}

func (w *cluster) pair() (ann, ben *Opened) {
	ann, err := w.houses[0].Open(w.Context(), duel, "Ann")
	require.NoError(w, err)
	ben, err = w.houses[0].Sit(w.Context(), ann.Table, "Ben", 1)
	require.NoError(w, err)
	return ann, ben
}

// nearEnd plays a match up to its last action, which it finds by playing the same match at another table.
func (w *cluster) nearEnd() (ann *Opened, last func(*House) (Acted, error), observed int) {
	h := w.houses[0]
	play := func(limit int) (n int) {
		var ben *Opened
		ann, ben = w.pair()
		require.NoError(w, h.Start(w.Context(), ann.Table, ann.Token))
		for i := 0; w.look(h, ann.Table).State != "over"; i++ {
			o := []*Opened{ann, ben}[i%2]
			l, _, _ := h.Look(w.Context(), o.Table, Place{Token: o.Token})
			view, _ := l.View.MarshalJSON()
			var can struct{ Legal []json.RawMessage }
			_ = json.Unmarshal(view, &can)
			if len(can.Legal) == 0 {
				continue
			}
			last = func(h *House) (Acted, error) {
				return h.Act(w.Context(), o.Table, o.Token, l.Match, l.Made, can.Legal[0])
			}
			n++
			if n == limit {
				return n
			}
			require.NoError(w, w.act(h, o))
		}
		observed = w.look(h, ann.Table).Observed
		return n
	}
	play(play(0))
	return ann, last, observed
}

func TestRetry(t *testing.T) {
	nothing := func() {}
	run := func(name string, test func(w *cluster, one, two *House, log *simConn)) {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 2, func(w *cluster) {
				w.conns[1].deaf.Store(true)
				test(w, w.houses[0], w.houses[1], w.conns[1])
			})
		})
	}
	run("last action sent again", func(w *cluster, one, _ *House, _ *simConn) {
		ann, last, observed := w.nearEnd()
		_, err := last(one)
		require.NoError(w, err)
		require.NoError(w, one.Start(w.Context(), ann.Table, ann.Token))
		acted, err := last(one)
		require.NoError(w, err)
		require.True(w, acted.Repeated)
		require.Equal(w, observed, acted.Observed)
	})
	run("last action sent once", func(w *cluster, one, two *House, log *simConn) {
		ann, last, _ := w.nearEnd()
		log.storeLate(func() { require.NoError(w, one.Start(w.Context(), ann.Table, ann.Token)) })
		_, err := last(two)
		require.NoError(w, err)
	})
	run("observed is of the own match", func(w *cluster, one, two *House, log *simConn) {
		ann, last, observed := w.nearEnd()
		log.loseAck(func() { require.NoError(w, one.Start(w.Context(), ann.Table, ann.Token)) })
		acted, err := last(two)
		require.NoError(w, err)
		require.Equal(w, observed, acted.Observed)
	})
	for _, lose := range []bool{false, true} {
		run(map[bool]string{false: "control record is kept", true: "record is kept"}[lose], func(w *cluster, one, two *House, log *simConn) {
			ann, last, _ := w.nearEnd()
			if lose {
				log.loseAck(nothing)
			}
			_, err := last(two)
			require.NoError(w, err)
			w.after(3 * time.Hour)
			_, err = one.Export(w.Context(), ann.Table, 1)
			require.NoError(w, err)
		})
	}
	run("sit once at a duel", func(w *cluster, one, two *House, log *simConn) {
		ann, _ := one.Open(w.Context(), duel, "Ann")
		log.storeLate(nothing)
		_, err := two.Sit(w.Context(), ann.Table, "Ben", -1)
		require.NoError(w, err)
	})
	run("sit once takes one seat", func(w *cluster, one, two *House, log *simConn) {
		ann, _ := one.Open(w.Context(), president(1), "Ann")
		log.storeLate(nothing)
		_, err := two.Sit(w.Context(), ann.Table, "Ben", -1)
		require.NoError(w, err)
		require.Equal(w, []string{"open", "sit"}, w.types(ann.Table, 0))
	})
	run("start once", func(w *cluster, _, two *House, log *simConn) {
		ann, _ := w.pair()
		log.storeLate(nothing)
		require.NoError(w, two.Start(w.Context(), ann.Table, ann.Token))
	})
	run("control leave once", func(w *cluster, _, two *House, log *simConn) {
		ann, _ := w.pair()
		log.storeLate(nothing)
		require.NoError(w, two.Leave(w.Context(), ann.Table, ann.Token))
	})
	run("control open and sit without an acknowledgement", func(w *cluster, _, two *House, log *simConn) {
		log.loseAck(nothing)
		ann, err := two.Open(w.Context(), duel, "Ann")
		require.NoError(w, err)
		log.loseAck(nothing)
		_, err = two.Sit(w.Context(), ann.Table, "Ben", -1)
		require.NoError(w, err)
	})
	run("return at a server that is behind", func(w *cluster, one, two *House, _ *simConn) {
		ann, _ := w.pair()
		w.look(two, ann.Table)
		require.NoError(w, one.Leave(w.Context(), ann.Table, ann.Token))
		require.NoError(w, two.Return(w.Context(), ann.Table, ann.Token))
		require.Equal(w, []string{"away", "back"}, w.types(ann.Table, 2))
	})
	run("reads at a server that is behind", func(w *cluster, one, two *House, _ *simConn) {
		ann, _ := one.Open(w.Context(), duel, "Ann")
		w.look(two, ann.Table)
		ben, _ := one.Sit(w.Context(), ann.Table, "Ben", 1)
		l, changed, err := two.Look(w.Context(), ann.Table, Place{Token: ben.Token})
		require.NoError(w, err)
		require.EqualValues(w, 1, l.Seat)
		require.NoError(w, one.Start(w.Context(), ann.Table, ann.Token))
		require.NoError(w, two.Refresh(w.Context(), ann.Table))
		<-changed
		require.NoError(w, one.Leave(w.Context(), ann.Table, ann.Token))
		w.after(node.MaxAge + time.Second)
		require.False(w, w.look(two, ann.Table).Seats[0].Here)
	})
	run("a later join does not change the record", func(w *cluster, one, _ *House, _ *simConn) {
		o, _ := one.Open(w.Context(), duel, "")
		w.after(time.Second)
		_, err := one.Sit(w.Context(), o.Table, "Newcomer", -1)
		require.NoError(w, err)
		w.after(time.Second)
		text, err := one.Export(w.Context(), o.Table, 1)
		require.NoError(w, err)
		require.NotContains(w, string(text), "Newcomer")
	})
}

// Retries get their original responses from a node that starts from a snapshot. The log contains no secret.
func TestRetry_Snapshot(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		const key = "a key that is long enough"
		ctx := idempotency.NewContext(w.Context(), key)
		var action json.RawMessage
		requests := func(h *House) (ann, ben *Opened, acted Acted) {
			ann, err := h.Open(ctx, president(15), "Ann")
			require.NoError(w, err)
			ben, err = h.Sit(ctx, ann.Table, "Ben", -1)
			require.NoError(w, err)
			require.NoError(w, h.Start(ctx, ann.Table, ann.Token))
			require.NoError(w, h.Leave(ctx, ann.Table, ben.Token))
			w.after(time.Second)
			if l, _, _ := h.Look(ctx, ann.Table, Place{Token: ann.Token}); action == nil {
				action = legalActions(l)[0]
			}
			acted, err = h.Act(ctx, ann.Table, ann.Token, 1, 0, action)
			require.NoError(w, err)
			require.NoError(w, h.Leave(ctx, ann.Table, ann.Token))
			w.after(time.Minute)
			return ann, ben, acted
		}
		ann, ben, acted := requests(w.houses[0])
		n, h := len(w.types(ann.Table, 0)), w.start()
		ann2, ben2, acted2 := requests(h)
		acted.Repeated = true
		require.Equal(w, []any{ann, ben, acted}, []any{ann2, ben2, acted2})
		require.Equal(w, []string{"back", "away"}, w.types(ann.Table, n))
		w.locked(func() {
			stored := slices.Clone(w.documents["snapshot."+ann.Table])
			require.NotEmpty(w, stored)
			for _, e := range w.writes {
				stored = append(stored, e.Text...)
			}
			require.NotRegexp(w, key+"|"+ann.Token[:12]+"|"+ben.Token[:12], string(stored))
		})
		_, err := h.Open(ctx, duel, "Ann")
		require.ErrorIs(w, err, idempotency.ErrReused)
		w.after(expiry)
		_, err = h.Open(ctx, president(15), "Ann")
		require.ErrorIs(w, err, idempotency.ErrReused, "a new table would inherit the record")
	})
}

// A retry completes the opening of a bot-only table, even if that table has used up the limit.
func TestRetry_BotsOnly(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		h, ctx := w.houses[0], idempotency.NewContext(w.Context(), "key")
		w.conns[0].loseAck(func() {})
		w.conns[0].intercept(func(func() error) error { return journal.ErrAway })
		_, err := h.Open(ctx, slow(), "")
		require.ErrorIs(w, err, journal.ErrAway)
		first, err := h.Open(ctx, slow(), "")
		for err == nil {
			_, err = h.Open(w.Context(), slow(), "")
		}
		require.ErrorIs(w, err, ErrBots)
		again, err := h.Open(ctx, slow(), "")
		require.NoError(w, err)
		require.Equal(w, first, again)
		synctest.Wait()
		require.Equal(w, []string{"open", "start", "deal"}, w.types(first.Table, 0))
	})
}

// The key of an expired table without records opens a new table, also for a node that still caches the old one.
func TestRetry_Expired(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		one := w.houses[0]
		two := w.houses[1]
		ctx := idempotency.NewContext(w.Context(), "key")
		ann, err := one.Open(ctx, duel, "Ann")
		require.NoError(w, err)
		w.after(time.Hour)
		for len(w.types(ann.Table, 0)) > 0 {
			w.look(two, ann.Table)
			w.after(30 * time.Second)
		}
		_, err = one.Open(ctx, president(1), "Ann")
		require.NoError(w, err)
		_, err = two.Sit(ctx, ann.Table, "Ben", 3)
		require.NoError(w, err)
	})
}
