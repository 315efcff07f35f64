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

func (c *cluster) seatTwoPlayers() (ann, ben *Opened) {
	ann, err := c.houses[0].Open(c.Context(), core7Options, "Ann")
	require.NoError(c, err)
	ben, err = c.houses[0].Sit(c.Context(), ann.Table, "Ben", 1)
	require.NoError(c, err)
	return ann, ben
}

// playUntilLastAction plays a match up to its last action, which it finds by playing the same match at another table.
func (c *cluster) playUntilLastAction() (ann *Opened, lastAction func(*House) (Acted, error), observed int) {
	h := c.houses[0]
	play := func(limit int) (n int) {
		var ben *Opened
		ann, ben = c.seatTwoPlayers()
		require.NoError(c, h.Start(c.Context(), ann.Table, ann.Token))
		for i := 0; c.look(h, ann.Table).State != "over"; i++ {
			o := []*Opened{ann, ben}[i%2]
			l, _, _ := h.Look(c.Context(), o.Table, Place{Token: o.Token})
			viewJSON, _ := l.View.MarshalJSON()
			var view struct{ Legal []json.RawMessage }
			_ = json.Unmarshal(viewJSON, &view)
			if len(view.Legal) == 0 {
				continue
			}
			lastAction = func(h *House) (Acted, error) {
				return h.Act(c.Context(), o.Table, o.Token, l.Match, l.Made, view.Legal[0])
			}
			n++
			if n == limit {
				return n
			}
			require.NoError(c, c.act(h, o))
		}
		observed = c.look(h, ann.Table).Observed
		return n
	}
	play(play(0))
	return ann, lastAction, observed
}

func TestRetry(t *testing.T) {
	nothing := func() {}
	run := func(name string, test func(c *cluster, one, two *House, log *simConn)) {
		t.Run(name, func(t *testing.T) {
			withCluster(t, 2, func(c *cluster) {
				c.conns[1].dropsEntries.Store(true)
				test(c, c.houses[0], c.houses[1], c.conns[1])
			})
		})
	}
	run("last action resent after a rematch", func(c *cluster, one, _ *House, _ *simConn) {
		ann, lastAction, observed := c.playUntilLastAction()
		_, err := lastAction(one)
		require.NoError(c, err)
		require.NoError(c, one.Start(c.Context(), ann.Table, ann.Token))
		acted, err := lastAction(one)
		require.NoError(c, err)
		require.True(c, acted.Repeated)
		require.Equal(c, observed, acted.Observed)
	})
	run("last action stored late", func(c *cluster, one, two *House, log *simConn) {
		ann, lastAction, _ := c.playUntilLastAction()
		log.storeLate(func() { require.NoError(c, one.Start(c.Context(), ann.Table, ann.Token)) })
		_, err := lastAction(two)
		require.NoError(c, err)
	})
	run("observed refers to the action's match after a rematch", func(c *cluster, one, two *House, log *simConn) {
		ann, lastAction, observed := c.playUntilLastAction()
		log.loseAck(func() { require.NoError(c, one.Start(c.Context(), ann.Table, ann.Token)) })
		acted, err := lastAction(two)
		require.NoError(c, err)
		require.Equal(c, observed, acted.Observed)
	})
	for _, lose := range []bool{false, true} {
		run(map[bool]string{false: "record is stored", true: "record is stored after a lost acknowledgement"}[lose], func(c *cluster, one, two *House, log *simConn) {
			ann, lastAction, _ := c.playUntilLastAction()
			if lose {
				log.loseAck(nothing)
			}
			_, err := lastAction(two)
			require.NoError(c, err)
			c.advance(3 * time.Hour)
			_, err = one.Export(c.Context(), ann.Table, 1)
			require.NoError(c, err)
		})
	}
	run("join of the last free seat stored late", func(c *cluster, one, two *House, log *simConn) {
		ann, _ := one.Open(c.Context(), core7Options, "Ann")
		log.storeLate(nothing)
		_, err := two.Sit(c.Context(), ann.Table, "Ben", -1)
		require.NoError(c, err)
	})
	run("join stored late takes one seat", func(c *cluster, one, two *House, log *simConn) {
		ann, _ := one.Open(c.Context(), president(1), "Ann")
		log.storeLate(nothing)
		_, err := two.Sit(c.Context(), ann.Table, "Ben", -1)
		require.NoError(c, err)
		require.Equal(c, []string{"open", "sit"}, c.entryTypes(ann.Table, 0))
	})
	run("start stored late", func(c *cluster, _, two *House, log *simConn) {
		ann, _ := c.seatTwoPlayers()
		log.storeLate(nothing)
		require.NoError(c, two.Start(c.Context(), ann.Table, ann.Token))
	})
	run("leave stored late", func(c *cluster, _, two *House, log *simConn) {
		ann, _ := c.seatTwoPlayers()
		log.storeLate(nothing)
		require.NoError(c, two.Leave(c.Context(), ann.Table, ann.Token))
	})
	run("open and join without an acknowledgement", func(c *cluster, _, two *House, log *simConn) {
		log.loseAck(nothing)
		ann, err := two.Open(c.Context(), core7Options, "Ann")
		require.NoError(c, err)
		log.loseAck(nothing)
		_, err = two.Sit(c.Context(), ann.Table, "Ben", -1)
		require.NoError(c, err)
	})
	run("return at a server that is behind", func(c *cluster, one, two *House, _ *simConn) {
		ann, _ := c.seatTwoPlayers()
		c.look(two, ann.Table)
		require.NoError(c, one.Leave(c.Context(), ann.Table, ann.Token))
		require.NoError(c, two.Return(c.Context(), ann.Table, ann.Token))
		require.Equal(c, []string{"away", "back"}, c.entryTypes(ann.Table, 2))
	})
	run("reads at a server that is behind", func(c *cluster, one, two *House, _ *simConn) {
		ann, _ := one.Open(c.Context(), core7Options, "Ann")
		c.look(two, ann.Table)
		ben, _ := one.Sit(c.Context(), ann.Table, "Ben", 1)
		l, changed, err := two.Look(c.Context(), ann.Table, Place{Token: ben.Token})
		require.NoError(c, err)
		require.EqualValues(c, 1, l.Seat)
		require.NoError(c, one.Start(c.Context(), ann.Table, ann.Token))
		require.NoError(c, two.Refresh(c.Context(), ann.Table))
		<-changed
		require.NoError(c, one.Leave(c.Context(), ann.Table, ann.Token))
		c.advance(node.MaxAge + time.Second)
		require.False(c, c.look(two, ann.Table).Seats[0].Here)
	})
	run("a later join does not change the record", func(c *cluster, one, _ *House, _ *simConn) {
		o, _ := one.Open(c.Context(), core7Options, "")
		c.advance(time.Second)
		_, err := one.Sit(c.Context(), o.Table, "Newcomer", -1)
		require.NoError(c, err)
		c.advance(time.Second)
		text, err := one.Export(c.Context(), o.Table, 1)
		require.NoError(c, err)
		require.NotContains(c, string(text), "Newcomer")
	})
}

// Retries get their original responses from a node that starts from a snapshot. The log contains no secret.
func TestRetry_Snapshot(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		const key = "a key that is long enough"
		ctx := idempotency.NewContext(c.Context(), key)
		var action json.RawMessage
		requests := func(h *House) (ann, ben *Opened, acted Acted) {
			ann, err := h.Open(ctx, president(15), "Ann")
			require.NoError(c, err)
			ben, err = h.Sit(ctx, ann.Table, "Ben", -1)
			require.NoError(c, err)
			require.NoError(c, h.Start(ctx, ann.Table, ann.Token))
			require.NoError(c, h.Leave(ctx, ann.Table, ben.Token))
			c.advance(time.Second)
			if l, _, _ := h.Look(ctx, ann.Table, Place{Token: ann.Token}); action == nil {
				action = legalActions(l)[0]
			}
			acted, err = h.Act(ctx, ann.Table, ann.Token, 1, 0, action)
			require.NoError(c, err)
			require.NoError(c, h.Leave(ctx, ann.Table, ann.Token))
			c.advance(time.Minute)
			return ann, ben, acted
		}
		ann, ben, acted := requests(c.houses[0])
		n, h := len(c.entryTypes(ann.Table, 0)), c.start()
		ann2, ben2, acted2 := requests(h)
		acted.Repeated = true
		require.Equal(c, []any{ann, ben, acted}, []any{ann2, ben2, acted2})
		require.Equal(c, []string{"back", "away"}, c.entryTypes(ann.Table, n))
		c.locked(func() {
			stored := slices.Clone(c.documents["snapshot."+ann.Table])
			require.NotEmpty(c, stored)
			for _, e := range c.writes {
				stored = append(stored, e.Text...)
			}
			require.NotRegexp(c, key+"|"+ann.Token[:12]+"|"+ben.Token[:12], string(stored))
		})
		_, err := h.Open(ctx, core7Options, "Ann")
		require.ErrorIs(c, err, idempotency.ErrReused)
		c.advance(expiry)
		_, err = h.Open(ctx, president(15), "Ann")
		require.ErrorIs(c, err, idempotency.ErrReused, "a new table would inherit the record")
	})
}

// A retry completes the opening of a bot-only table, even if that table has used up the limit.
func TestRetry_BotsOnly(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h, ctx := c.houses[0], idempotency.NewContext(c.Context(), "key")
		c.conns[0].loseAck(func() {})
		c.conns[0].intercept(func(func() error) error { return journal.ErrAway })
		_, err := h.Open(ctx, slowBotOptions(), "")
		require.ErrorIs(c, err, journal.ErrAway)
		first, err := h.Open(ctx, slowBotOptions(), "")
		for err == nil {
			_, err = h.Open(c.Context(), slowBotOptions(), "")
		}
		require.ErrorIs(c, err, ErrBots)
		again, err := h.Open(ctx, slowBotOptions(), "")
		require.NoError(c, err)
		require.Equal(c, first, again)
		synctest.Wait()
		require.Equal(c, []string{"open", "start", "deal"}, c.entryTypes(first.Table, 0))
	})
}

// The key of an expired table without records opens a new table, also for a node that still caches the old one.
func TestRetry_Expired(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		one := c.houses[0]
		two := c.houses[1]
		ctx := idempotency.NewContext(c.Context(), "key")
		ann, err := one.Open(ctx, core7Options, "Ann")
		require.NoError(c, err)
		c.advance(time.Hour)
		for len(c.entryTypes(ann.Table, 0)) > 0 {
			c.look(two, ann.Table)
			c.advance(30 * time.Second)
		}
		_, err = one.Open(ctx, president(1), "Ann")
		require.NoError(c, err)
		_, err = two.Sit(ctx, ann.Table, "Ben", 3)
		require.NoError(c, err)
	})
}
