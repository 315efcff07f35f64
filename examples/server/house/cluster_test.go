package house

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/table"
)

// expiry is long enough for an idle table to be deleted.
const expiry = 2*time.Hour + 21*time.Minute

// cluster is several nodes on a simulated log, in virtual time.
type cluster struct {
	*testing.T
	*simLog
	houses []*House
}

func withCluster(t *testing.T, nodes int, test func(*cluster)) {
	synctest.Test(t, func(t *testing.T) {
		w := &cluster{T: t, simLog: newSimLog()}
		defer func() {
			for _, h := range w.houses {
				h.Close()
			}
			time.Sleep(24 * time.Hour) // for messages in flight and paused goroutines
		}()
		for range nodes {
			w.start()
		}
		test(w)
		w.locked(func() {
			for id := range w.entries {
				w.checkV1(id)
			}
		})
	})
}

func (w *cluster) start() *House {
	defer w.after(time.Millisecond) // for its first scan
	return w.startOn(w.connect())
}

func (w *cluster) startOn(c *simConn) *House {
	env := replica.Env{Log: c, Logger: slog.New(slog.DiscardHandler), Wall: c.wall}
	n, err := node.Start(node.Config{Env: env, Seed: c.nextSeed, Render: renderListing})
	require.NoError(w, err)
	w.houses = append(w.houses, &House{n})
	return w.houses[len(w.houses)-1]
}

func (w *cluster) conn(h *House) *simConn { return h.node.Log.(*simConn) }

// kill stops a node without a farewell.
func (w *cluster) kill(h *House) {
	w.conn(h).down.Store(true)
	h.Close()
}

// inject appends an entry as a v1 node would.
func (w *cluster) inject(id string, e table.Entry) {
	text, err := json.Marshal(e)
	require.NoError(w, err)
	newest, err := w.conns[0].Newest(w.Context(), id)
	require.NoError(w, err)
	_, err = w.conns[0].Append(w.Context(), id, newest.Seq, text)
	require.NoError(w, err)
	synctest.Wait()
}

func legalActions(l *Look) []json.RawMessage {
	var view struct{ Legal []json.RawMessage }
	if l.View != nil {
		text, _ := l.View.MarshalJSON()
		_ = json.Unmarshal(text, &view)
	}
	return view.Legal
}

// act takes a player's first legal action.
func (w *cluster) act(h *House, o *Opened) error {
	l, _, err := h.Look(w.Context(), o.Table, Place{Token: o.Token})
	require.NoError(w, err)
	require.NotEmpty(w, legalActions(l))
	_, err = h.Act(w.Context(), o.Table, o.Token, l.Match, l.Made, legalActions(l)[0])
	synctest.Wait()
	return err
}

func (w *cluster) after(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// look returns a spectator's view of a table.
func (w *cluster) look(h *House, id string) *Look {
	l, _, err := h.Look(w.Context(), id, Place{})
	require.NoError(w, err)
	return l
}

// arrive opens an event stream.
func (w *cluster) arrive(h *House, o *Opened, watch bool) (leave func()) {
	leave, err := h.Arrive(w.Context(), o.Table, o.Token, watch)
	require.NoError(w, err)
	synctest.Wait()
	return leave
}

// seated opens a table, seats the players and starts a match.
func (w *cluster) seated(o table.Options, names ...string) (people []*Opened) {
	first, err := w.houses[0].Open(w.Context(), o, names[0])
	require.NoError(w, err)
	people = append(people, first)
	for _, name := range names[1:] {
		next, err := w.houses[0].Sit(w.Context(), first.Table, name, -1)
		require.NoError(w, err)
		people = append(people, next)
	}
	require.NoError(w, w.houses[0].Start(w.Context(), first.Table, first.Token))
	synctest.Wait()
	return people
}

// types returns the types of a table's entries from an index on.
func (w *cluster) types(id string, from int) (types []string) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	for _, e := range w.entries[id][from:] {
		types = append(types, table.Read(e.Text, false).Type)
	}
	return types
}

// checkV1 checks that a v1 node could replay a table, and would agree on which seats have bots.
func (w *cluster) checkV1(id string) {
	var t table.Table
	type seat struct{ taken, away bool }
	var seats []seat
	for _, logged := range w.entries[id] {
		e := table.Read(logged.Text, false)
		require.NoError(w, t.Add(logged.Seq, e), "%s", logged.Text)
		switch e.Type {
		case "open":
			seats = make([]seat, len(t.Seats))
			seats[0].taken = e.Key != ""
		case "sit":
			require.False(w, seats[e.Seat].taken)
			seats[e.Seat].taken = true
		case "away", "back":
			require.True(w, seats[e.Seat].taken)
			seats[e.Seat].away = e.Type == "away"
		default:
			require.Contains(w, []string{"start", "deal", "act"}, e.Type)
		}
	}
	for i, s := range t.Seats {
		require.Equal(w, seat{s.Key != "", s.Away}, seats[i])
		require.Equal(w, s.Person() && !s.Away, seats[i].taken && !seats[i].away)
	}
}

func president(rounds int) table.Options {
	return table.Options{
		Game: "president", Rules: fmt.Appendf(nil, `{"players":4,"rounds":%d,"revolution":true,"leader":"last"}`, rounds), Level: "hard", Publish: true,
	}
}

var duel = table.Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`), Level: "hard", Publish: true}
