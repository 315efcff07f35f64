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
	withCluster(t, 2, func(w *cluster) {
		h := w.houses[1]
		bots, err := h.Open(w.Context(), president(2), "")
		require.NoError(w, err)
		people := w.seated(duel, "Ann", "Ben")
		w.after(time.Minute)
		before := w.look(h, bots.Table)
		require.Equal(w, "over", before.State)
		w.after(3 * time.Minute)
		for _, h := range w.houses {
			require.Empty(w, h.node.Tables())
		}
		require.Equal(w, before, w.look(h, bots.Table))
		require.NoError(w, w.act(h, people[0]))
		w.after(3 * time.Minute)
		require.NoError(w, w.act(h, people[1]))

		w.after(expiry)
		w.locked(func() { require.Empty(w, w.entries) })
		for _, h := range w.houses {
			require.Empty(w, h.node.Tables())
		}
	})
}

// A lagging node does not delete a table that is in use. Once a table is deleted, nodes that still cache it say so.
func TestExpiry_Lagging(t *testing.T) {
	withCluster(t, 2, func(w *cluster) {
		one, two := w.houses[0], w.houses[1]
		people := w.seated(duel, "Ann", "Ben")
		id := people[0].Table
		w.arrive(two, people[1], false)
		w.conns[1].deaf.Store(true)
		w.after(time.Hour)
		require.NoError(w, w.act(one, people[0]))
		w.after(90 * time.Minute)
		require.Contains(w, w.types(id, 0), "act")
		_, changed, err := two.Look(w.Context(), id, Place{})
		require.NoError(w, err)
		w.after(time.Hour)
		require.Empty(w, w.types(id, 0))
		require.Equal(w, 1, two.node.Len())
		_, err = two.Act(w.Context(), id, "wrong", 1, 0, nil)
		require.ErrorIs(w, err, ErrNoTable)
		<-changed
		_, _, err = two.Look(w.Context(), id, Place{})
		require.ErrorIs(w, err, ErrNoTable)
	})
}

// While the record store is full, a table stays and serves its record.
func TestExpiry_StoreFull(t *testing.T) {
	withCluster(t, 1, func(w *cluster) {
		w.full.Store(true)
		o, err := w.houses[0].Open(w.Context(), duel, "")
		require.NoError(w, err)
		w.after(expiry)
		want, err := w.houses[0].Export(w.Context(), o.Table, 1)
		require.NoError(w, err)
		w.full.Store(false)
		w.after(20 * time.Minute)
		require.Empty(w, w.types(o.Table, 0))
		got, err := w.houses[0].Export(w.Context(), o.Table, 1)
		require.NoError(w, err)
		require.Equal(w, want, got)
	})
}

// A table whose rules a node does not know accepts nothing and is kept for 30 days. It resumes on a node that knows them.
func TestFrozen(t *testing.T) {
	for _, upgraded := range []bool{false, true} {
		withCluster(t, 1, func(w *cluster) {
			o := duel
			o.Limit, o.Public = 1, true
			ann := w.seated(o, "Ann")[0]
			ctx, id := w.Context(), ann.Table
			require.NoError(w, w.act(w.houses[0], ann))
			w.houses[0].Close()
			changeRule := func(from, to string) {
				w.locked(func() { w.entries[id][0].Text = bytes.Replace(w.entries[id][0].Text, []byte(from), []byte(to), 1) })
			}
			changeRule("red-green-blue", "red-blue-green")
			before := w.types(id, 0)

			h, warnings := w.startLogged()
			for _, language := range narrate.Languages() {
				l, _, err := h.Look(ctx, id, Place{Token: ann.Token, Language: language})
				require.NoError(w, err)
				require.Equal(w, frozenText[language], l.Frozen)
				require.NotEmpty(w, l.Frozen)
				require.Zero(w, l.Left)
				require.Equal(w, []Player{{Name: "Ann", Person: true, Here: true, Counts: "nothing"}, {Name: "Ben", Bot: true, Counts: "nothing"}}, l.Seats)
			}
			require.Empty(w, h.Lobby())
			require.ErrorIs(w, w.act(h, ann), ErrFrozen)
			_, err := h.Sit(ctx, id, "Eve", -1)
			require.ErrorIs(w, err, ErrFrozen)
			require.ErrorIs(w, h.Start(ctx, id, ann.Token), ErrFrozen)
			require.ErrorIs(w, h.Leave(ctx, id, ann.Token), ErrFrozen)
			_, err = h.Export(ctx, id, 1)
			require.ErrorIs(w, err, ErrNoRecord)
			w.after(expiry)
			require.Equal(w, 1, h.Frozen())
			require.Equal(w, before, w.types(id, 0))
			require.Regexp(w, "^.*frozen.* table="+id+" seq=3 type=act error=.*\n$", warnings())
			h.Close()

			if upgraded {
				changeRule("red-blue-green", "red-green-blue")
			}
			h = w.start()
			w.after(time.Minute)
			require.Equal(w, upgraded, w.look(h, id).State == "over")
			w.conn(h).pause(30 * 24 * time.Hour)
			w.after(30*24*time.Hour + time.Minute)
			require.Zero(w, h.Frozen())
			require.Empty(w, w.types(id, 0))
		})
	}
}
