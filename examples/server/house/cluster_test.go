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
		c := &cluster{T: t, simLog: newSimLog()}
		defer func() {
			for _, h := range c.houses {
				h.Close()
			}
			time.Sleep(24 * time.Hour) // let messages in flight arrive and paused goroutines finish
		}()
		for range nodes {
			c.start()
		}
		test(c)
		c.locked(func() {
			for id := range c.entries {
				c.checkV1(id)
			}
		})
	})
}

func (c *cluster) start() *House {
	defer c.advance(time.Millisecond) // let the node finish its first scan
	return c.startOn(c.connect())
}

func (c *cluster) startOn(conn *simConn) *House {
	env := replica.Env{Log: conn, Logger: slog.New(slog.DiscardHandler), Wall: conn.wall}
	n, err := node.Start(node.Config{Env: env, Seed: conn.nextSeed, Render: renderListing})
	require.NoError(c, err)
	c.houses = append(c.houses, &House{n})
	return c.houses[len(c.houses)-1]
}

func (c *cluster) conn(h *House) *simConn { return h.node.Log.(*simConn) }

// kill stops a node without notifying the others.
func (c *cluster) kill(h *House) {
	c.conn(h).down.Store(true)
	h.Close()
}

// inject appends an entry as a v1 node would.
func (c *cluster) inject(id string, e table.Entry) {
	text, err := json.Marshal(e)
	require.NoError(c, err)
	newest, err := c.conns[0].Newest(c.Context(), id)
	require.NoError(c, err)
	_, err = c.conns[0].Append(c.Context(), id, newest.Seq, text)
	require.NoError(c, err)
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
func (c *cluster) act(h *House, o *Opened) error {
	l, _, err := h.Look(c.Context(), o.Table, Place{Token: o.Token})
	require.NoError(c, err)
	require.NotEmpty(c, legalActions(l))
	_, err = h.Act(c.Context(), o.Table, o.Token, l.Match, l.Made, legalActions(l)[0])
	synctest.Wait()
	return err
}

// advance lets virtual time pass, and waits until all nodes are idle.
func (c *cluster) advance(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// look returns a spectator's view of a table.
func (c *cluster) look(h *House, id string) *Look {
	l, _, err := h.Look(c.Context(), id, Place{})
	require.NoError(c, err)
	return l
}

// arrive opens an event stream.
func (c *cluster) arrive(h *House, o *Opened, watch bool) (leave func()) {
	leave, err := h.Arrive(c.Context(), o.Table, o.Token, watch)
	require.NoError(c, err)
	synctest.Wait()
	return leave
}

// startMatch opens a table, seats the players and starts a match.
func (c *cluster) startMatch(o table.Options, names ...string) (players []*Opened) {
	first, err := c.houses[0].Open(c.Context(), o, names[0])
	require.NoError(c, err)
	players = append(players, first)
	for _, name := range names[1:] {
		next, err := c.houses[0].Sit(c.Context(), first.Table, name, -1)
		require.NoError(c, err)
		players = append(players, next)
	}
	require.NoError(c, c.houses[0].Start(c.Context(), first.Table, first.Token))
	synctest.Wait()
	return players
}

// entryTypes returns the types of a table's entries from an index on.
func (c *cluster) entryTypes(id string, from int) (types []string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	for _, e := range c.entries[id][from:] {
		types = append(types, table.Read(e.Text, false).Type)
	}
	return types
}

// checkV1 checks that a v1 node could replay a table, and would agree on which seats have bots.
func (c *cluster) checkV1(id string) {
	var t table.Table
	type seat struct{ taken, away bool }
	var seats []seat
	for _, logged := range c.entries[id] {
		e := table.Read(logged.Text, false)
		require.NoError(c, t.Add(logged.Seq, e), "%s", logged.Text)
		switch e.Type {
		case "open":
			seats = make([]seat, len(t.Seats))
			seats[0].taken = e.Key != ""
		case "sit":
			require.False(c, seats[e.Seat].taken)
			seats[e.Seat].taken = true
		case "away", "back":
			require.True(c, seats[e.Seat].taken)
			seats[e.Seat].away = e.Type == "away"
		default:
			require.Contains(c, []string{"start", "deal", "act"}, e.Type)
		}
	}
	for i, s := range t.Seats {
		require.Equal(c, seat{s.Key != "", s.Away}, seats[i])
		require.Equal(c, s.Person() && !s.Away, seats[i].taken && !seats[i].away)
	}
}

func president(rounds int) table.Options {
	return table.Options{
		Game: "president", Rules: fmt.Appendf(nil, `{"players":4,"rounds":%d,"revolution":true,"leader":"last"}`, rounds), Level: "hard", Publish: true,
	}
}

var core7Options = table.Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`), Level: "hard", Publish: true}
