package house

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/server/internal/metrics"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// newJournal starts an embedded NATS server.
func newJournal(t *testing.T, o journal.Options) *journal.Journal {
	nc, stop, err := journal.Start(journal.Node{Name: t.Name(), Dir: t.TempDir()})
	require.NoError(t, err)
	t.Cleanup(stop)
	o.Replicas = 1
	j, err := journal.Open(t.Context(), nc, o)
	require.NoError(t, err)
	return j
}

func newHouse(t *testing.T, j *journal.Journal) *House {
	h, err := Open(t.Context(), j, slog.New(slog.DiscardHandler))
	require.NoError(t, err)
	t.Cleanup(h.Close)
	return h
}

// replayTable replays a table and checks that every entry applies.
func replayTable(t *testing.T, j *journal.Journal, id string) (*table.Table, int) {
	replayed, n := new(table.Table), 0
	require.NoError(t, j.Read(t.Context(), id, 0, func(e journal.Entry) {
		require.False(t, e.Late)
		require.NoError(t, replayed.Add(e.Seq, table.Read(e.Text, e.Late)), "%s at %d", e.Text, e.Seq)
		n++
	}))
	return replayed, n
}

// awaitEnd waits until a node shows a match as over.
func awaitEnd(t *testing.T, h *House, id string) *Look {
	for {
		l, changed, err := h.Look(t.Context(), id, Place{})
		require.NoError(t, err)
		if l.State == "over" {
			return l
		}
		select {
		case <-changed:
		case <-time.After(20 * time.Second):
			require.Fail(t, "the match has stalled", "%+v", l)
		}
	}
}

// Two nodes race for every action of the same matches. Each action is applied once, and the nodes agree.
func TestContention(t *testing.T) {
	j := newJournal(t, journal.Options{})
	houses := []*House{newHouse(t, j), newHouse(t, j)}
	for i := range 8 {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			ann, err := houses[0].Open(t.Context(), president(2), "Ann")
			require.NoError(t, err)
			require.NoError(t, houses[1].Start(t.Context(), ann.Table, ann.Token))
			var applied atomic.Int32
			var racers sync.WaitGroup
			for _, h := range slices.Repeat(houses, 2) {
				racers.Go(func() {
					for {
						l, changed, err := h.Look(t.Context(), ann.Table, Place{Token: ann.Token})
						require.NoError(t, err)
						if l.State == "over" {
							return
						}
						if legal := legalActions(l); len(legal) > 0 {
							acted, err := h.Act(t.Context(), ann.Table, ann.Token, 1, l.Made, legal[0])
							require.NoError(t, err)
							if !acted.Repeated {
								applied.Add(1)
							}
						}
						<-changed
					}
				})
			}
			racers.Wait()
			require.EqualValues(t, requireSameEnd(t, j, houses, ann.Table).Match.Look(0).Made(), applied.Load())
		})
	}
}

// Leases only save work. Two nodes with the same name both hold every lease, and race for each deal and bot action.
func TestContention_Bots(t *testing.T) {
	j := newJournal(t, journal.Options{})
	config := node.Config{Env: replica.Env{Log: j, Logger: slog.New(slog.DiscardHandler), Wall: time.Now}, Render: renderListing}
	config.Seed = func(scope string) [32]byte {
		if scope == "name" {
			return [32]byte{}
		}
		return secureSeed(scope)
	}
	var houses []*House
	for range 2 {
		n, err := node.Start(config)
		require.NoError(t, err)
		t.Cleanup(n.Close)
		houses = append(houses, &House{n})
	}
	conflicts := testutil.ToFloat64(metrics.Conflicts)
	var tables []string
	for range maxBotTables {
		o, err := houses[0].Open(t.Context(), president(2), "")
		require.NoError(t, err)
		tables = append(tables, o.Table)
	}
	for _, id := range tables {
		requireSameEnd(t, j, houses, id)
	}
	require.Greater(t, testutil.ToFloat64(metrics.Conflicts), conflicts, "the nodes did not race")
}

// requireSameEnd waits for the end of a match, checks that two nodes, the log and the record agree, and returns the table.
func requireSameEnd(t *testing.T, j *journal.Journal, houses []*House, id string) *table.Table {
	l := awaitEnd(t, houses[0], id)
	require.Equal(t, l, awaitEnd(t, houses[1], id))
	replayed, _ := replayTable(t, j, id)
	require.True(t, replayed.Over())
	text, err := houses[1].Export(t.Context(), id, 1)
	require.NoError(t, err)
	commitments, _, err := table.Verify(text)
	require.NoError(t, err)
	require.Equal(t, l.Commitments, commitments)
	return replayed
}

// A table loaded from a snapshot equals one replayed from the start.
func TestSnapshots(t *testing.T) {
	j := newJournal(t, journal.Options{Most: -1})
	one := newHouse(t, j)
	o, err := one.Open(t.Context(), president(12), "")
	require.NoError(t, err)
	want := awaitEnd(t, one, o.Table)
	var text []byte
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		var err error
		text, err = j.Kept(t.Context(), "snapshot."+o.Table)
		require.NoError(c, err)
		require.NotNil(c, text)
	}, time.Minute, time.Millisecond)
	two := newHouse(t, j)
	got := awaitEnd(t, two, o.Table)
	require.Equal(t, want.View, got.View)
	require.Equal(t, want.Observed, got.Observed)
	require.Equal(t, want.Commitments, got.Commitments)
	require.Len(t, got.Observations, got.Observed-got.From)
	replayed, entries := replayTable(t, j, o.Table)
	require.NoError(t, two.node.Use(t.Context(), o.Table, func(loaded *node.Table) error {
		require.Less(t, loaded.Entries, entries)
		require.Equal(t, []any{replayed.Time, replayed.Moved, replayed.Seats}, []any{loaded.Time, loaded.Moved, loaded.Seats})
		return nil
	}))

	// The log may end with the entry of the snapshot. The match still continues.
	snapshot, err := table.Restore(text)
	require.NoError(t, err)
	shortLog := newJournal(t, journal.Options{Most: -1})
	last := uint64(0)
	require.NoError(t, j.Read(t.Context(), o.Table, 0, func(e journal.Entry) {
		if e.Seq <= snapshot.Seq {
			last, err = shortLog.Append(t.Context(), o.Table, last, e.Text)
			require.NoError(t, err)
		}
	}))
	require.Equal(t, snapshot.Seq, last)
	require.NoError(t, shortLog.Keep(t.Context(), "snapshot."+o.Table, text))
	awaitEnd(t, newHouse(t, shortLog), o.Table)
}

// The record of a long match is complete, although memory holds only its last rounds.
func TestExport_Long(t *testing.T) {
	h := newHouse(t, newJournal(t, journal.Options{Most: -1}))
	o, err := h.Open(t.Context(), president(15), "")
	require.NoError(t, err)
	l := awaitEnd(t, h, o.Table)
	text, err := h.Export(t.Context(), o.Table, 1)
	require.NoError(t, err)
	commitments, _, err := table.Verify(text)
	require.NoError(t, err)
	require.Equal(t, l.Commitments, commitments)
	require.Len(t, commitments, 15)
}

// NATS wildcards and another version's entries are not tables.
func TestNoTable(t *testing.T) {
	j := newJournal(t, journal.Options{Most: -1})
	h := newHouse(t, j)
	_, err := h.Open(t.Context(), core7Options, "Ann")
	require.NoError(t, err)
	unknownFormat := NewToken()
	_, err = j.Append(t.Context(), unknownFormat, 0, []byte(`{"type":"begin"}`))
	require.NoError(t, err)
	for _, id := range []string{"", "*", ">", "a b", "a.b", NewToken(), unknownFormat} {
		_, _, err := h.Look(t.Context(), id, Place{})
		require.ErrorIs(t, err, ErrNoTable, "%q", id)
		_, err = h.Export(t.Context(), id, 1)
		require.ErrorIs(t, err, ErrNoTable, "%q", id)
	}
	require.Eventually(t, func() bool { return h.node.Len() == 1 }, time.Minute, time.Millisecond)
}

// Concurrent joins get different seats.
func TestSit_AtOnce(t *testing.T) {
	h := newHouse(t, newJournal(t, journal.Options{Most: -1}))
	o, err := h.Open(t.Context(), president(1), "Ann")
	require.NoError(t, err)
	var players sync.WaitGroup
	seats := make(chan int, 100)
	for n := range 100 {
		players.Go(func() {
			if got, err := h.Sit(t.Context(), o.Table, fmt.Sprint("p", n), -1); err == nil {
				seats <- got.Seat
			}
		})
	}
	players.Wait()
	close(seats)
	taken := map[int]bool{0: true}
	for seat := range seats {
		require.False(t, taken[seat])
		taken[seat] = true
	}
	require.Len(t, taken, 4)
}

// Simultaneous CORE7 actions are accepted in either order, and a retry a round later changes nothing.
func TestAct(t *testing.T) {
	h := newHouse(t, newJournal(t, journal.Options{Most: -1}))
	o, err := h.Open(t.Context(), core7Options, "Ann")
	require.NoError(t, err)
	other, err := h.Sit(t.Context(), o.Table, "Ben", 1)
	require.NoError(t, err)
	require.NoError(t, h.Start(t.Context(), o.Table, other.Token))
	tokens := []string{o.Token, other.Token}
	act := func(seat, made int, a core7.Action) (bool, error) {
		text, err := json.Marshal(a)
		require.NoError(t, err)
		r, err := h.Act(t.Context(), o.Table, tokens[seat], 1, made, text)
		return r.Repeated, err
	}
	hand, err := core7.ParseHand("RRGGBBX")
	require.NoError(t, err)
	for made, move := range []func(seat int) core7.Action{
		func(seat int) core7.Action { return core7.Choose(cards.Seat(seat), hand) },
		func(seat int) core7.Action { return core7.Lock(cards.Seat(seat), core7.Red) },
		func(seat int) core7.Action { return core7.Lock(cards.Seat(seat), core7.Red) },
	} {
		var both sync.WaitGroup
		for seat := range 2 {
			both.Go(func() {
				repeated, err := act(seat, made, move(seat))
				require.NoError(t, err)
				require.False(t, repeated)
			})
		}
		both.Wait()
	}
	repeated, err := act(0, 1, core7.Lock(0, core7.Red)) // retries an action of the first round during the third
	require.NoError(t, err)
	require.True(t, repeated)
	l, _, err := h.Look(t.Context(), o.Table, Place{Token: o.Token})
	require.NoError(t, err)
	require.Equal(t, 3, l.Made)
}
