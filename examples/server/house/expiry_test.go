package house

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/narrate"
)

// An idle table is evicted, reloaded on demand, and eventually deleted.
func TestIdle(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		h := c.houses[1]
		bots, err := h.Open(c.Context(), president(2), "")
		require.NoError(c, err)
		players := c.startMatch(core7Options, "Ann", "Ben")
		c.advance(time.Minute)
		before := c.look(h, bots.Table)
		require.Equal(c, "over", before.State)
		c.advance(3 * time.Minute)
		for _, h := range c.houses {
			require.Empty(c, h.node.Tables())
		}
		require.Equal(c, before, c.look(h, bots.Table))
		require.NoError(c, c.act(h, players[0]))
		c.advance(3 * time.Minute)
		require.NoError(c, c.act(h, players[1]))

		c.advance(expiry)
		c.locked(func() { require.Empty(c, c.entries) })
		for _, h := range c.houses {
			require.Empty(c, h.node.Tables())
		}
	})
}

// A lagging node does not delete a table that is in use. Once a table is deleted, nodes that still cache it return ErrNoTable.
func TestExpiry_Lagging(t *testing.T) {
	withCluster(t, 2, func(c *cluster) {
		one, two := c.houses[0], c.houses[1]
		players := c.startMatch(core7Options, "Ann", "Ben")
		id := players[0].Table
		c.arrive(two, players[1], false)
		c.conns[1].dropsEntries.Store(true)
		c.advance(time.Hour)
		require.NoError(c, c.act(one, players[0]))
		c.advance(90 * time.Minute)
		require.Contains(c, c.entryTypes(id, 0), "act")
		_, changed, err := two.Look(c.Context(), id, Place{})
		require.NoError(c, err)
		c.advance(time.Hour)
		require.Empty(c, c.entryTypes(id, 0))
		require.Equal(c, 1, two.node.Len())
		_, err = two.Act(c.Context(), id, "wrong", 1, 0, nil)
		require.ErrorIs(c, err, ErrNoTable)
		<-changed
		_, _, err = two.Look(c.Context(), id, Place{})
		require.ErrorIs(c, err, ErrNoTable)
	})
}

// While the record store is full, a table stays and serves its record.
func TestExpiry_StoreFull(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		c.full.Store(true)
		o, err := c.houses[0].Open(c.Context(), core7Options, "")
		require.NoError(c, err)
		c.advance(expiry)
		want, err := c.houses[0].Export(c.Context(), o.Table, 1)
		require.NoError(c, err)
		c.full.Store(false)
		c.advance(20 * time.Minute)
		require.Empty(c, c.entryTypes(o.Table, 0))
		got, err := c.houses[0].Export(c.Context(), o.Table, 1)
		require.NoError(c, err)
		require.Equal(c, want, got)
	})
}

// A table whose rules a node does not know accepts nothing and is kept for 30 days. It resumes on a node that knows them.
func TestFrozen(t *testing.T) {
	for _, upgraded := range []bool{false, true} {
		withCluster(t, 1, func(c *cluster) {
			o := core7Options
			o.Limit, o.Public = 1, true
			ann := c.startMatch(o, "Ann")[0]
			ctx, id := c.Context(), ann.Table
			require.NoError(c, c.act(c.houses[0], ann))
			c.houses[0].Close()
			changeRule := func(from, to string) {
				c.locked(func() { c.entries[id][0].Text = bytes.Replace(c.entries[id][0].Text, []byte(from), []byte(to), 1) })
			}
			changeRule("red-green-blue", "red-blue-green")
			before := c.entryTypes(id, 0)

			h, warnings := c.startLogged()
			for _, language := range narrate.Languages() {
				l, _, err := h.Look(ctx, id, Place{Token: ann.Token, Language: language})
				require.NoError(c, err)
				require.Equal(c, frozenText[language], l.Frozen)
				require.NotEmpty(c, l.Frozen)
				require.Zero(c, l.Left)
				require.Equal(c, []Player{{Name: "Ann", Person: true, Here: true, Counts: "nothing"}, {Name: "Ben", Bot: true, Counts: "nothing"}}, l.Seats)
			}
			require.Empty(c, h.Lobby())
			require.ErrorIs(c, c.act(h, ann), ErrFrozen)
			_, err := h.Sit(ctx, id, "Eve", -1)
			require.ErrorIs(c, err, ErrFrozen)
			require.ErrorIs(c, h.Start(ctx, id, ann.Token), ErrFrozen)
			require.ErrorIs(c, h.Leave(ctx, id, ann.Token), ErrFrozen)
			_, err = h.Export(ctx, id, 1)
			require.ErrorIs(c, err, ErrNoRecord)
			c.advance(expiry)
			require.Equal(c, 1, h.Frozen())
			require.Equal(c, before, c.entryTypes(id, 0))
			require.Regexp(c, "^.*frozen.* table="+id+" seq=3 type=act error=.*\n$", warnings())
			h.Close()

			if upgraded {
				changeRule("red-blue-green", "red-green-blue")
			}
			h = c.start()
			c.advance(time.Minute)
			require.Equal(c, upgraded, c.look(h, id).State == "over")
			c.conn(h).pause(30 * 24 * time.Hour)
			c.advance(30*24*time.Hour + time.Minute)
			require.Zero(c, h.Frozen())
			require.Empty(c, c.entryTypes(id, 0))
		})
	}
}
