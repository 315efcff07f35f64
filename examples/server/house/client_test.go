package house

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/server/internal/idempotency"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// request is what a simulated client sends, possibly many times.
type request struct {
	kind, table, token, key, name string
	options                       table.Options
	seat, match, made, from       int
	action                        json.RawMessage
	watch                         bool
}

// attempt is one delivery of a request to a node.
type attempt struct {
	request
	call, done time.Time
	response   string
	opened     *Opened
	look       *Look

	// These fields are filled in from the log.
	entry    *table.Entry // the entry that the attempt wrote
	late     []bool       // which seats had timed out afterward
	streamed bool         // for an entry without a request: its seat's player had opened a stream
}

type attemptKey struct{}

// run delivers the request and records the response.
func (a *attempt) run(h *House, streamFor time.Duration) {
	ctx := idempotency.NewContext(context.WithValue(context.Background(), attemptKey{}, a), idempotency.Key(a.key))
	var err error
	a.call, a.response = time.Now(), "ok"
	switch place := (Place{Token: a.token, Match: a.match, From: a.from}); a.kind {
	case "open":
		a.opened, err = h.Open(ctx, a.options, a.name)
	case "join":
		a.opened, err = h.Sit(ctx, a.table, a.name, a.seat)
	case "leave":
		err = h.Leave(ctx, a.table, a.token)
	case "return":
		err = h.Return(ctx, a.table, a.token)
	case "start":
		err = h.Start(ctx, a.table, a.token)
	case "look":
		a.look, _, err = h.Look(ctx, a.table, place)
	case "ending":
		a.look, err = h.Ending(ctx, a.table, place)
	case "arrive":
		var leave func()
		leave, err = h.Arrive(ctx, a.table, a.token, a.watch)
		time.AfterFunc(streamFor, leave)
	case "act":
		var acted Acted
		acted, err = h.Act(ctx, a.table, a.token, a.match, a.made, a.action)
		a.response = fmt.Sprint(map[bool]string{false: "applied ", true: "repeated "}[acted.Repeated], acted.Observed)
	case "export":
		var text []byte
		text, err = h.Export(ctx, a.table, a.match)
		a.response = describeExport(text)
	}
	switch a.done = time.Now(); {
	case err != nil:
		a.response, a.opened = describeError(err), nil
	case a.opened != nil:
		a.response, a.table = fmt.Sprint("seat ", a.opened.Seat, " ", table.Key(a.opened.Token)), a.opened.Table
	case a.look != nil:
		a.response = describeLook(a.look)
	}
}

func describeError(err error) string {
	for known, text := range map[error]string{
		journal.ErrAway: unknown, journal.ErrMoved: unknown, idempotency.ErrReused: "reused", ErrToken: "bad token",
		ErrNoRecord: "no record", table.ErrNoSeat: "no seat", table.ErrTaken: "taken", table.ErrStarted: "started",
		table.ErrWaiting: "waiting", game.ErrStale: "stale", game.ErrAhead: "ahead",
	} {
		if errors.Is(err, known) {
			return text
		}
	}
	if errors.Is(err, table.ErrRefused) {
		return "illegal"
	}
	return err.Error()
}

func describeExport(text []byte) string {
	var export table.Export
	_ = json.Unmarshal(text, &export)
	m, err := match.Read(export.Record, table.Games...)
	if err != nil {
		return err.Error()
	}
	players := m.Tags().Players
	for i, name := range players {
		if !strings.HasPrefix(name, "#") { // a bot
			players[i] = ""
		}
	}
	return fmt.Sprint(m.Actions(), players)
}

// client is a player who retries, resends old requests and makes mistakes.
type client struct {
	*simulation
	*rand.Rand
	table, token string
	seen         Look
	sent         []request
	action       json.RawMessage // the client's latest action
}

// send delivers a request to random nodes until there is a response. An attempt that times out keeps running.
func (c *client) send(r request) *attempt {
	for range 1000 {
		time.Sleep(upTo(c.Rand, 100*time.Millisecond))
		a := &attempt{request: r}
		h := c.pick(c.Rand)
		streamFor := upTo(c.Rand, 20*time.Second)
		done := make(chan bool)
		c.locked(func() { c.attempts = append(c.attempts, a) })
		c.running.Go(func() { a.run(h, streamFor); close(done) })
		select {
		case <-done:
			if a.response != unknown {
				return a
			}
		case <-time.After(2 * time.Second):
		}
		if r.kind == "join" && r.key == "" { // not safe to retry
			return &attempt{}
		}
	}
	panic(fmt.Sprintf("seed %d: no response to %+v", c.seed, r))
}

func (c *client) unique() string { return fmt.Sprintf("#%08x", c.Uint32()) }

// joinAndLeave obtains the token of a free seat. No match may have started.
func (c *client) joinAndLeave() {
	join := request{kind: "join", table: c.table, name: c.unique(), key: c.unique(), seat: -1}
	c.sent = append(c.sent, join)
	c.token = c.send(join).opened.Token
	c.send(request{kind: "leave", table: c.table, token: c.token})
}

// lurk reads the table a number of times without reclaiming the seat, and then plays.
func (c *client) lurk(reads int) {
	for range reads {
		time.Sleep(upTo(c.Rand, 4*time.Second))
		c.send(request{kind: "look", table: c.table, token: c.token})
	}
	c.play(5)
	c.send(request{kind: "ending", table: c.table, token: c.token, match: 1})
}

// play sends a number of requests, mostly sensible ones.
func (c *client) play(requests int) {
	for range requests {
		r := request{table: c.table, token: c.token, kind: "look", match: c.seen.Match, from: c.seen.Observed}
		c.seen = *cmp.Or(c.send(r).look, &c.seen)
		r.match, r.made = c.seen.Match, c.seen.Made
		legal := legalActions(&c.seen)
		switch n := c.IntN(100); {
		case n < 12 && len(c.sent) > 0:
			r = c.sent[max(0, len(c.sent)-1-c.IntN(1<<c.IntN(6)))]
			if r.kind == "join" && (r.key == "" || n < 3) {
				r.name = c.unique()
			}
		case n < 24:
			r.kind, r.watch = []string{"leave", "return", "arrive"}[n%3], n%2 == 0
		case n < 28:
			r.kind, r.match = []string{"export", "ending"}[n%2], c.IntN(r.match+2)
		case c.seen.Seat < 0:
			r.kind = "join"
			r.name = c.unique()
			r.seat = max(-1, c.IntN(8)-4)
			r.key = []string{c.unique(), ""}[n%2]
		case n < 31 || c.seen.State != "playing":
			r.kind, r.key = "start", []string{c.unique(), ""}[n%2]
		case n < 36 && c.action != nil:
			r.kind = "act"
			r.action = c.action
			r.made = r.made + c.IntN(3) - 1
			r.match = r.match + c.IntN(5)/4
		case len(legal) > 0:
			c.action = legal[c.IntN(len(legal))]
			r.kind, r.action = "act", c.action
		default:
			time.Sleep(upTo(c.Rand, time.Second))
			continue
		}
		c.sent = append(c.sent, r)
		if a := c.send(r); a.opened != nil {
			c.token, c.action = a.opened.Token, nil
		}
	}
}
