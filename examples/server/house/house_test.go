package house

import (
	"encoding/json"
	"log/slog"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// An action that the bot has preempted is stale.
func TestAct_PreemptedByBotIsStale(t *testing.T) {
	h := newHouse(t, newJournal(t, journal.Options{Most: -1}))
	o, err := h.Open(t.Context(), core7Options, "Ann")
	require.NoError(t, err)
	ben, err := h.Sit(t.Context(), o.Table, "Ben", 1)
	require.NoError(t, err)
	require.NoError(t, h.Start(t.Context(), o.Table, o.Token))
	require.NoError(t, h.Leave(t.Context(), o.Table, o.Token))
	for made := 0; made == 0; { // the bot chooses for the absent player
		l, changed, err := h.Look(t.Context(), o.Table, Place{Token: o.Token})
		require.NoError(t, err)
		made = l.Made
		if made == 0 {
			<-changed
		}
	}
	_, err = h.Act(t.Context(), o.Table, o.Token, 1, 0, []byte(`{"type":"lock","seat":0,"color":"red"}`))
	require.ErrorIs(t, err, game.ErrStale)
	l, _, err := h.Look(t.Context(), o.Table, Place{Token: ben.Token})
	require.NoError(t, err)
	require.True(t, l.Seats[0].Here)
}

// startWithFreeSeat starts a match after the guest on seat 1 has left. Ann has seat 0.
func (c *cluster) startWithFreeSeat(o table.Options) (ann, guest *Opened) {
	h := c.houses[0]
	ann, err := h.Open(c.Context(), o, "Ann")
	require.NoError(c, err)
	guest, err = h.Sit(c.Context(), ann.Table, "Eve", 1)
	require.NoError(c, err)
	require.NoError(c, h.Leave(c.Context(), ann.Table, guest.Token))
	require.NoError(c, h.Start(c.Context(), ann.Table, ann.Token))
	c.advance(time.Second)
	return ann, guest
}

// rematch lets bots finish the match of a table's only player, and starts the next.
func (c *cluster) rematch(h *House, o *Opened) {
	require.NoError(c, h.Leave(c.Context(), o.Table, o.Token))
	c.advance(time.Minute)
	require.NoError(c, h.Start(c.Context(), o.Table, o.Token))
	c.advance(time.Second)
}

// The token of a free seat reads only what a spectator does, until it reclaims the seat.
func TestLook_FreeSeat(t *testing.T) {
	for _, o := range []table.Options{core7Options, president(1)} {
		withCluster(t, 1, func(c *cluster) {
			ann, guest := c.startWithFreeSeat(o)
			h, ctx, id := c.houses[0], c.Context(), ann.Table
			current := func(token string) *Look {
				l, _, err := h.Look(ctx, id, Place{Token: token})
				require.NoError(c, err)
				return l
			}
			firstEnding := func(token string) *Look {
				l, err := h.Ending(ctx, id, Place{Token: token, Match: 1})
				require.NoError(c, err)
				return l
			}
			requireHidden := func(read func(token string) *Look, when string) {
				want := read("")
				want.Seat, want.Made = 1, -1
				require.Equal(c, want, read(guest.Token), "%s, %s", o.Game, when)
			}
			c.arrive(h, guest, true)
			requireHidden(current, "watching")
			c.rematch(h, ann)
			requireHidden(current, "in a rematch")
			h.Close()
			h = c.start()
			requireHidden(current, "after a restart")

			require.NoError(c, h.Return(ctx, id, guest.Token))
			requireHidden(firstEnding, "in a match that ended before the return")
			require.NoError(c, h.Leave(ctx, id, guest.Token))
			require.EqualValues(c, 1, current(guest.Token).View.Seat())
			require.True(c, current("").Seats[1].Person, "a player who has seen the cards keeps the seat")
		})
	}
}

// A guest cannot confirm a guess at a bot's hidden action by sending it as a retry.
func TestAct_FreeSeatInEarlierMatchIsStale(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		ann, guest := c.startWithFreeSeat(core7Options)
		h := c.houses[0]
		newest, err := c.conn(h).Newest(c.Context(), ann.Table)
		require.NoError(c, err)
		botChoice := table.Read(newest.Text, false).Actions[0]
		c.rematch(h, ann)
		_, err = h.Act(c.Context(), ann.Table, guest.Token, 1, 0, botChoice)
		require.ErrorIs(c, err, game.ErrStale)
	})
}

// The lobby does not wait for a locked table.
func TestLobby(t *testing.T) {
	h := newHouse(t, newJournal(t, journal.Options{Most: -1}))
	public := core7Options
	public.Public = true
	var tables []*Opened
	for _, o := range []table.Options{public, core7Options, public} {
		opened, err := h.Open(t.Context(), o, "Ann")
		require.NoError(t, err)
		tables = append(tables, opened)
	}
	var list []*Look
	require.NoError(t, h.node.Use(t.Context(), tables[0].Table, func(*node.Table) error { list = h.Lobby(); return nil }))
	require.Len(t, list, 2)
	require.Equal(t, "Ann", list[0].Seats[0].Name)
	require.NoError(t, h.Start(t.Context(), tables[0].Table, tables[0].Token))
	require.Len(t, h.Lobby(), 1)
}

// Names that look alike are numbered.
func TestSit_Names(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h := c.houses[0]
		ann, err := h.Open(c.Context(), president(1), "Ann of the long name")
		require.NoError(c, err)
		require.NoError(c, h.Leave(c.Context(), ann.Table, ann.Token))
		for _, name := range []string{"ANN OF THE LONG NAME", "Dao", "Ann of  the long name"} {
			_, err = h.Sit(c.Context(), ann.Table, name, -1)
			require.NoError(c, err)
		}
		require.NoError(c, h.Return(c.Context(), ann.Table, ann.Token))
		var names []string
		for _, p := range c.look(h, ann.Table).Seats {
			names = append(names, p.Name)
		}
		require.Equal(c, []string{"Ann of the long name", "ANN OF THE LONG NA 2", "Dao", "Ann of  the long n 2"}, names)
	})
}

// Bot-only matches are limited in length and number, and tables without players share a rate limit.
func TestBounds(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		h := c.houses[0]
		h.Pace(10)
		ann := c.startMatch(president(1000), "Ann")[0]
		require.NoError(c, h.Leave(c.Context(), ann.Table, ann.Token))
		n := len(c.entryTypes(ann.Table, 0))
		c.advance(time.Minute)
		require.InDelta(c, 600, len(c.entryTypes(ann.Table, n)), 20)
		ben := c.startMatch(president(1), "Ben")[0]
		c.advance(10 * time.Millisecond)
		require.NoError(c, c.act(h, ben), "the bots have acted")

		_, err := h.Open(c.Context(), president(maxBotRounds+1), "")
		require.ErrorIs(c, err, ErrLong)
		slow := president(maxBotRounds)
		slow.Pause = 10_000
		for range maxBotTables {
			_, err := h.Open(c.Context(), slow, "")
			require.NoError(c, err)
		}
		_, err = h.Open(c.Context(), slow, "")
		require.ErrorIs(c, err, ErrBots)
	})
}

// Expert releases the table while it chooses.
func TestExpert(t *testing.T) {
	withCluster(t, 1, func(c *cluster) {
		o := core7Options
		o.Level = "expert"
		h, ann := c.houses[0], c.startMatch(o, "Ann")[0]
		for range 20 {
			require.NoError(c, h.Return(c.Context(), ann.Table, ann.Token))
			require.NoError(c, h.Leave(c.Context(), ann.Table, ann.Token))
		}
		c.advance(time.Minute)
		require.Equal(c, "over", c.look(h, ann.Table).State)
	})
}

// BenchmarkTable measures the memory of a table at which a long match waits for a player.
func BenchmarkTable(b *testing.B) {
	const tables, actions = 100, 40
	h, err := Open(b.Context(), newSimLog().connect(), slog.New(slog.DiscardHandler))
	require.NoError(b, err)
	defer h.Close()
	for range tables {
		ann, err := h.Open(b.Context(), president(20), "Ann")
		require.NoError(b, err)
		require.NoError(b, h.Start(b.Context(), ann.Table, ann.Token))
		for made := 0; made < actions; {
			l, changed, err := h.Look(b.Context(), ann.Table, Place{Token: ann.Token, Match: 1, From: 1 << 20})
			require.NoError(b, err)
			viewJSON, err := l.View.MarshalJSON()
			require.NoError(b, err)
			var view struct{ Legal []json.RawMessage }
			require.NoError(b, json.Unmarshal(viewJSON, &view))
			if len(view.Legal) == 0 {
				<-changed
				continue
			}
			_, err = h.Act(b.Context(), ann.Table, ann.Token, 1, l.Made, view.Legal[0])
			require.NoError(b, err)
			made++
		}
	}
	time.Sleep(100 * time.Millisecond) // until the bots have acted
	heap := func() uint64 {
		runtime.GC()
		runtime.GC()
		var now runtime.MemStats
		runtime.ReadMemStats(&now)
		return now.HeapAlloc
	}
	with := heap()
	h.Close()
	without := heap()
	for b.Loop() { // empty, because the memory was measured once, above
	}
	b.ReportMetric(float64(with-without)/tables, "B/table")
}
