package game_test

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// comparableView is the view of a game whose views can be compared with ==.
type comparableView[A any] interface {
	comparable
	game.View[A]
}

// network simulates a server and one client per viewer, connected by links that lose, repeat and reorder updates.
type network[S game.State[S, V, A, E], V comparableView[A], A game.Action, E game.Event[O], O any] struct {
	t      *testing.T
	random *rand.Rand
	host   *game.Host[S, V, A, E, O]
	deal   func(S, func(int) int) []A
	links  []link[V, O]   // the spectator's, then each seat's
	sent   int            // the number of updates sent
	counts map[string]int // how often each situation occurred
}

type link[V, O any] struct {
	seat     cards.Seat
	client   game.Client[V, O]
	observed int    // Host.Observed when the client's last update was sent
	applied  []int  // the IDs of the updates that the client accepted
	pushed   string // the cursor of the last update sent
	inFlight []packet[V, O]
}

// packet is an encoded update, with the server's state when it was sent.
type packet[V, O any] struct {
	data []byte
	id   int
	seen int
	want game.Client[V, O]
}

func (n *network[S, V, A, E, O]) send(l *link[V, O], cursor string) packet[V, O] {
	u := n.host.Update(l.seat, cursor)
	data, err := json.Marshal(u)
	require.NoError(n.t, err)
	n.sent, l.pushed = n.sent+1, u.Cursor
	return packet[V, O]{data, n.sent, n.host.Observed(), game.Client[V, O]{
		View: n.host.View(l.seat), Made: n.host.Made(l.seat), Termination: n.host.Tags().Termination, Cursor: u.Cursor,
	}}
}

// deliver checks the property of updates: the client gets the state that the server had when it sent the update, or
// ErrResync and no change. It reports which.
func (n *network[S, V, A, E, O]) deliver(l *link[V, O], p packet[V, O]) bool {
	var u game.Update[V, O]
	require.NoError(n.t, json.Unmarshal(p.data, &u))
	next, err := l.client.Apply(u)
	if err != nil {
		require.Equal(n.t, game.ErrResync, err)
		require.True(n.t, next == l.client, "a rejected update changed the client")
		n.counts["rejected"]++
		return false
	}
	require.True(n.t, next == p.want, "the client has %v, but the server had %v", next, p.want)
	require.NotContains(n.t, l.applied, p.id, "an update was applied twice")
	l.client, l.observed, l.applied = next, p.seen, append(l.applied, p.id)
	switch {
	case u.View != nil && u.From != "":
		n.counts["whole view for a known client"]++
	case u.View == nil && len(u.Observations) > 0:
		n.counts["observations"]++
	}
	if u.Termination.Cause != "" {
		n.counts[string(u.Termination.Cause)]++
	}
	return true
}

// checkUpToDate checks that a server waits exactly when an update would tell the client nothing.
func (n *network[S, V, A, E, O]) checkUpToDate(l *link[V, O]) {
	same := l.client.View == n.host.View(l.seat) && l.observed == n.host.Observed()
	made, end := l.client.Made == n.host.Made(l.seat), l.client.Termination == n.host.Tags().Termination
	require.Equal(n.t, same && made && end, n.host.UpToDate(l.seat, l.client.Cursor))
	switch {
	case same && made && end:
		n.counts["up to date"]++
	case same && made:
		n.counts["only the termination differs"]++
	case same && end:
		n.counts["only the sequence number differs"]++
	}
}

// changeMatch applies an action or, less often, restores a snapshot, undoes actions, restarts or terminates.
func (n *network[S, V, A, E, O]) changeMatch() {
	h, pick, err := n.host, n.random.IntN, error(nil)
	switch tags, roll := h.Tags(), pick(100); {
	case roll < 3 && h.Pending() != 0:
		if n.host = h.Snapshot(); pick(3) == 0 { // some servers forget the counters
			n.host.CountFrom(0, nil)
		}
		n.counts["snapshot"]++
	case roll < 8 || h.Pending() == 0 && roll < 30:
		if undone := min(pick(4), len(h.Actions())); pick(2) == 0 {
			err = h.Undo(undone)
		} else { // by editing the record
			tags.Termination = cards.Termination{}
			n.host, err = game.Load(h.Start(), h.Players(), h.Actions()[:len(h.Actions())-undone], tags, nil)
		}
		n.counts["undo"]++
	case roll < 10:
		n.host, err = game.Load(h.Start(), h.Players(), h.Actions(), tags, nil)
	case h.Pending() == 0:
	case roll < 12:
		err = h.Terminate([]cards.Termination{{Cause: cards.Canceled}, {Cause: cards.Resigned, Seat: 1}}[pick(2)])
	case h.Pending().Has(cards.Chance):
		if pick(3) > 0 || h.Terminate(cards.Termination{Cause: cards.EndedEarly}) != nil {
			_, err = h.Apply(n.deal(h.State(), n.random.IntN)...)
		}
	default:
		seats := slices.Collect(h.Pending().All())
		legal := h.View(seats[pick(len(seats))]).AppendLegal(nil)
		_, err = h.Apply(legal[pick(len(legal))])
	}
	require.NoError(n.t, err)
}

func (n *network[S, V, A, E, O]) run(steps int) {
	for seat := cards.Spectator; int(seat) < n.host.Players(); seat++ {
		n.links = append(n.links, link[V, O]{seat: seat})
	}
	for range steps {
		l := &n.links[n.random.IntN(len(n.links))]
		n.checkUpToDate(l)
		switch roll := n.random.IntN(10); {
		case roll < 4:
			n.changeMatch()
		case roll < 5:
			require.True(n.t, n.deliver(l, n.send(l, l.client.Cursor)), "an update for the current cursor was rejected")
		case roll < 7:
			cursor := []string{l.client.Cursor, l.pushed, l.pushed, ""}[n.random.IntN(4)]
			l.inFlight = append(l.inFlight[max(len(l.inFlight)-3, 0):], n.send(l, cursor))
		case len(l.inFlight) > 0:
			n.deliver(l, l.inFlight[n.random.IntN(len(l.inFlight))])
		}
	}
}

func TestUpdate_UnreliableNetwork(t *testing.T) {
	situations := []string{"rejected", "whole view for a known client", "observations", "snapshot", "undo", "canceled", "resigned",
		"up to date", "only the termination differs", "only the sequence number differs"}
	requireCovered := func(counts map[string]int, situations ...string) {
		for _, name := range situations {
			require.GreaterOrEqual(t, counts[name], 5, name)
		}
	}
	random, counts := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for range 60 {
		host, err := core7.NewHost(optiontest.Draw(core7.Rules{Cycle: core7.Cycle(random.IntN(2))}, random.IntN))
		require.NoError(t, err)
		n := network[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{t: t, random: random, host: host, counts: counts}
		n.run(100)
	}
	requireCovered(counts, situations...)

	clear(counts)
	for range 30 {
		rules := optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN)
		rules.Rounds = 3
		host, err := president.NewHost(rules)
		require.NoError(t, err)
		n := network[president.State, president.View, president.Action, president.Event, president.Observation]{
			t: t, random: random, host: host, counts: counts, deal: president.State.Shuffled,
		}
		n.run(800)
	}
	requireCovered(counts, append(situations, "early")...)
}

// A client that keeps up never needs the whole view again, also beyond the Host's first checkpoint.
func TestUpdate_Size(t *testing.T) {
	for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
		rules := president.Default(players)
		rules.Rounds = 5
		record := presidenttest.Random(rules, rand.New(rand.NewPCG(3, 4)).IntN)
		require.Greater(t, len(record.Actions), 256)
		host, err := president.NewHost(rules)
		require.NoError(t, err)
		client, err := president.Client{}.Apply(host.Update(1, ""))
		require.NoError(t, err)
		var updates, views []int
		for _, a := range record.Actions {
			_, err := host.Apply(a)
			require.NoError(t, err)
			u := host.Update(1, client.Cursor)
			require.Nil(t, u.View)
			client, err = client.Apply(u)
			require.NoError(t, err)
			update, _ := u.MarshalJSON()
			view, _ := client.View.MarshalJSON()
			updates, views = append(updates, len(update)), append(views, len(view))
		}
		slices.Sort(updates)
		slices.Sort(views)
		update, view := updates[len(updates)/2], views[len(views)/2]
		t.Logf("%d players: the median update has %d bytes, the median view %d", players, update, view)
		assert.Less(t, 4*update, view)
	}
}

func TestUpdate_MalformedCursor(t *testing.T) {
	host, err := core7test.Random(core7.Default(), nil).Host()
	require.NoError(t, err)
	valid := host.Update(0, "").Cursor
	for _, cursor := range []string{"x", "..", "1.-1.1", "1.zzzzzzzzzzzzzzzz.1", "1.0.0", "1~0.", "1~0.+++++++0", valid[:len(valid)-2], host.Update(1, "").Cursor} {
		client, err := core7.Client{Cursor: cursor}.Apply(host.Update(0, cursor))
		require.NoError(t, err, cursor)
		require.Equal(t, host.View(0), client.View, cursor)
	}
	_, err = core7.Client{}.Apply(core7.Update{})
	require.Equal(t, game.ErrResync, err)
}

// A view without an Advance method is sent whole, with the observations.
func TestUpdate_ViewWithoutAdvance(t *testing.T) {
	record := presidenttest.Random(president.Default(3), nil)
	start, err := president.New(record.Rules)
	require.NoError(t, err)
	host := game.NewHost(house.State[house.Sheet]{Engine: start}, 3)
	cursor := host.Update(0, "").Cursor
	_, err = host.Apply(record.Actions[:5]...)
	require.NoError(t, err)
	u := host.Update(0, cursor)
	require.Equal(t, host.View(0), *u.View)
	require.Equal(t, host.Observations(0, 0), u.Observations)
}

func TestUpdate_JSONErrors(t *testing.T) {
	const valid = `{"v":1,"from":"a","cursor":"b","made":0,"termination":{"cause":"canceled"},"observations":[{"v":1,"type":"passed","seat":1}],"new":1}`
	var u president.Update
	require.NoError(t, json.Unmarshal([]byte(valid), &u))
	before := u
	for _, c := range []struct{ old, new, member string }{
		{`"cursor":"b",`, ``, "cursor"},
		{`"made":0`, `"made":-1`, "made"},
		{`"canceled"`, `"bored","seat":0`, "termination"},
		{`"seat":1`, `"seat":9`, "observations[0].seat"},
		{`"new":1`, `"view":{"v":2}`, "view.v"},
	} {
		var invalid *cards.ParseError
		require.ErrorAs(t, json.Unmarshal([]byte(strings.Replace(valid, c.old, c.new, 1)), &u), &invalid, c.member)
		require.Equal(t, c.member, invalid.Member)
		require.Equal(t, before, u)
	}
}

func TestUpdate_CallerOwnsObservations(t *testing.T) {
	record := core7test.Random(core7.Default(), nil)
	host, err := core7.NewHost(record.Rules)
	require.NoError(t, err)
	cursor := host.Update(0, "").Cursor
	_, err = host.Apply(record.Actions...)
	require.NoError(t, err)

	history := slices.Clone(host.Observations(0, 0))
	update := host.Update(0, cursor)
	require.Equal(t, history, update.Observations)
	slices.Reverse(update.Observations)
	require.Equal(t, history, host.Observations(0, 0))
	require.Zero(t, testing.AllocsPerRun(10, func() { host.Observations(0, 0) }))
}

// uncomparableState is CORE7 with a view on which == panics.
type uncomparableState struct{ core7.State }

type uncomparableView struct {
	core7.View
	_ []int
}

func (s uncomparableState) View(seat cards.Seat) uncomparableView {
	return uncomparableView{View: s.State.View(seat)}
}

func (s uncomparableState) Apply(a core7.Action) (uncomparableState, []core7.Event, error) {
	next, events, err := s.State.Apply(a)
	return uncomparableState{next}, events, err
}

func (s uncomparableState) Next(a core7.Action) (uncomparableState, error) {
	next, err := s.State.Next(a)
	return uncomparableState{next}, err
}

func (v uncomparableView) Advance(observations ...core7.Observation) (uncomparableView, error) {
	next, err := v.View.Advance(observations...)
	return uncomparableView{View: next}, err
}

func TestUpdate_UncomparableView(t *testing.T) {
	start, err := core7.New(core7.Default())
	require.NoError(t, err)
	host := game.NewHost(uncomparableState{start}, core7.NumSeats)
	cursor := host.Update(0, "").Cursor
	_, err = host.Apply(start.AppendLegal(nil, 0)[0])
	require.NoError(t, err)
	update := host.Update(0, cursor)
	require.Len(t, update.Observations, 1)
	require.Nil(t, update.View)
}
