package house

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/table"
)

var seeds = flag.Int("seeds", 200, "`number` of seeds for TestSimulation")

// TestSimulation runs three nodes and retrying clients under seeded faults, and checks every response against the model.
// Every tenth seed runs twice, to check that a seed reproduces its run.
func TestSimulation(t *testing.T) {
	var mutex sync.Mutex
	covered := map[string]int{}
	for seed := range *seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			defer func() {
				if t.Failed() {
					t.Logf("reproduce with: go test ./house -run 'TestSimulation/^%d$' -seeds %d", seed, seed+1)
				}
			}()
			s := simulate(t, seed)
			requireViewersShown(t, s.attempts)
			if porcupine.CheckOperationsTimeout(specification, s.history, 30*time.Second) != porcupine.Ok {
				t.Fatalf("the history is not linearizable:\n%s", explain(s.history))
			}
			if seed%10 == 0 {
				require.Equal(t, describeHistory(s.history), describeHistory(simulate(t, seed).history), "the run is not deterministic")
			}
			mutex.Lock()
			defer mutex.Unlock()
			covered["seeds"]++
			for f, n := range s.injected {
				covered[string(f)] += n
			}
			for _, a := range s.attempts {
				word, _, _ := strings.Cut(a.response, " ")
				covered[a.kind+" "+strings.Split(word, "[")[0]]++
				if l := a.look; l != nil && l.View != nil && l.Seat >= 0 && !l.Seats[l.Seat].Person {
					covered[a.kind+" of a free seat"]++
				}
			}
		})
	}
	t.Cleanup(func() {
		t.Log(covered)
		for _, want := range []fault{
			dropped, unacknowledged, storedLate, resent, staleRead, lost, delayed, "open seat", "open unknown", "join seat",
			"join taken", "join reused", "start ok", "start started", "leave ok", "return ok", "arrive ok", "act applied",
			"act repeated", "act stale", "act ahead", "act illegal", "act unknown", "export ", "export no", "ending seat",
			"look of a free seat", "ending of a free seat",
		} {
			require.True(t, covered["seeds"] < 100 || covered[string(want)] > 0, "%q never happened", want)
		}
	})
}

// requireViewersShown checks that a client who reads a seat's cards is shown as that seat's person. The model checks that
// all clients are shown the same people, and that the observations have the same viewpoint as the view.
func requireViewersShown(t *testing.T, attempts []*attempt) {
	for _, a := range attempts {
		l := a.look
		if l == nil || l.View == nil || l.View.Seat() == cards.Spectator {
			continue
		}
		require.Equal(t, l.Seat, l.View.Seat(), "%s reveals another seat's cards: %s", a.kind, a.response)
		require.True(t, l.Seats[l.Seat].Person, "%s reveals a bot's cards: %s", a.kind, a.response)
	}
}

const maxSkew = 200 * time.Millisecond

// simulation is one run at one table.
type simulation struct {
	*cluster
	live     [3]*House
	running  sync.WaitGroup // clients and attempts
	attempts []*attempt
	history  []porcupine.Operation
}

func (s *simulation) pick(r *rand.Rand) (h *House) {
	s.locked(func() { h = s.live[r.IntN(len(s.live))] })
	return h
}

func simulate(t *testing.T, seed int) *simulation {
	s := new(simulation)
	withCluster(t, 0, func(c *cluster) {
		s.cluster = c
		c.seed = seed
		c.latency = true
		r := c.rand("setup")
		for i := range s.live {
			s.restart(r, i)
		}
		o := table.Options{Game: "core7", Rules: core7Options.Rules, Level: "easy", Publish: true, Public: true}
		o.Limit, o.Pause = 3*r.IntN(2), 100*r.IntN(2)
		if r.IntN(3) == 0 {
			o.Game, o.Rules = "president", []byte(`{"players":3,"rounds":1,"revolution":true,"leader":"last"}`)
		}
		c.faultRate.Store(5 + r.Int32N(25))
		var nemesis sync.WaitGroup
		nemesis.Go(func() { s.disrupt(c.rand("nemesis")) })

		owner := &client{simulation: s, Rand: c.rand("owner")}
		owner.sent = []request{{kind: "open", options: o, name: "#owner", key: owner.unique()}}
		opened := owner.send(owner.sent[0]).opened
		require.NotNil(c, opened)
		id := opened.Table
		owner.table, owner.token = id, opened.Token
		if seed%4 == 0 {
			lurker := &client{simulation: s, Rand: c.rand("lurker"), table: id}
			lurker.joinAndLeave()
			s.running.Go(func() { lurker.lurk(25) })
		}
		s.running.Go(func() { owner.play(50) })
		for i := range 2 {
			guest := &client{simulation: s, Rand: c.rand("guest", i), table: id}
			s.running.Go(func() {
				time.Sleep(upTo(guest.Rand, 100*time.Millisecond<<guest.IntN(10)))
				guest.play(40 - 30*i)
			})
		}
		s.running.Wait()
		c.faultRate.Store(0)
		nemesis.Wait()

		// After the faults, all nodes agree, and the table's records outlive it.
		c.advance(30 * time.Second)
		for _, h := range s.live {
			s.query(h, request{kind: "look", table: id, token: "forces a barrier"})
		}
		for i := 0; len(c.entryTypes(id, 0)) > 0; i++ {
			require.Less(c, i, 20, "the table does not expire")
			for _, h := range s.live {
				c.conn(h).pause(3 * time.Hour)
			}
			c.advance(3*time.Hour + 15*time.Second)
		}
		final := s.attribute(id)
		for number := 1; number < final.Number || number == final.Number && final.Over(); number++ {
			c.locked(func() { require.NotNil(c, c.documents[node.RecordName(id, number)], "record %d is lost", number) })
			s.query(s.live[0], request{kind: "export", table: id, match: number})
		}
		s.addResponses()
	})
	return s
}

func (s *simulation) query(h *House, r request) {
	a := &attempt{request: r}
	a.run(h, 0)
	require.NotEqual(s, unknown, a.response)
	s.attempts = append(s.attempts, a)
}

func (s *simulation) restart(r *rand.Rand, i int) {
	time.Sleep(upTo(r, 2*time.Second))
	conn := s.connect()
	conn.skew.Store(int64(upTo(r, maxSkew)))
	h := s.startOn(conn)
	s.locked(func() { s.live[i] = h })
}

// disrupt pauses, disconnects, kills and restarts nodes for as long as there are faults.
func (s *simulation) disrupt(r *rand.Rand) {
	for time.Sleep(upTo(r, 5*time.Second)); s.faultRate.Load() > 0; time.Sleep(upTo(r, 10*time.Second)) {
		i := r.IntN(len(s.live))
		conn := s.conn(s.live[i])
		switch n := r.IntN(7); n {
		case 0, 1:
			conn.pause(upTo(r, 15*time.Second))
		case 2, 3, 4:
			broken := []*atomic.Bool{&conn.down, &conn.dropsEntries, &conn.isolated}[n-2]
			broken.Store(true)
			time.Sleep(upTo(r, 15*time.Second))
			broken.Store(false)
		default:
			conn.down.Store(n == 5) // 5 is a crash, which sends no shutdown notice; 6 is a clean shutdown
			s.live[i].Close()
			conn.down.Store(true)
			s.restart(r, i)
		}
	}
}

// attribute adds each entry to the history at the time when it was stored, as part of the attempt that wrote it.
func (s *simulation) attribute(id string) *table.Table {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	replayed := new(table.Table)
	for _, stored := range s.writes {
		e := table.Read(stored.Text, false)
		require.Equal(s, id, stored.table, "a retry opened a second table")
		require.NoError(s, replayed.Add(stored.Seq, e))
		a, _ := stored.ctx.Value(attemptKey{}).(*attempt)
		switch {
		case a == nil:
			a = &attempt{request: request{kind: "server"}, response: "ok"}
			a.streamed = slices.ContainsFunc(s.attempts, func(b *attempt) bool {
				return b.kind == "arrive" && b.call.Before(stored.at) && int(replayed.Person(b.token)) == e.Seat
			})
		case a.response != unknown && stored.at.After(a.done):
			require.Fail(s, "an entry was stored after a definite response", "%s %s: %s", a.kind, a.response, stored.Text)
		case e.Type == "back" && (a.kind == "act" || a.kind == "start"):
			a = &attempt{request: request{kind: "return", token: a.token}, response: "ok"}
		}
		require.Nil(s, a.entry, "one request took effect twice: %s", stored.Text)
		a.entry = &e
		for _, seat := range replayed.Seats {
			a.late = append(a.late, seat.Late)
		}
		s.history = append(s.history, porcupine.Operation{Input: a, Call: stored.at.UnixNano(), Return: stored.at.UnixNano()})
	}
	return replayed
}

// addResponses adds the attempts that got a response and wrote nothing.
func (s *simulation) addResponses() {
	for _, a := range s.attempts {
		op := porcupine.Operation{Input: a, Call: a.call.UnixNano(), Return: a.done.UnixNano()}
		// A read may return an earlier version, but none older than its token or cursor.
		if l := a.look; a.kind == "look" && l != nil && (a.token == "" || l.Seat >= 0) &&
			slices.Compare([]int{l.Match, l.Observed}, []int{a.match, a.from}) >= 0 {
			op.Call = min(op.Call, time.UnixMilli(l.At).Add(-maxSkew).UnixNano())
		}
		if a.entry == nil && a.response != unknown {
			s.history = append(s.history, op)
		}
	}
	slices.SortStableFunc(s.history, func(a, b porcupine.Operation) int { return cmp.Compare(a.Return, b.Return) })
}

// explain returns the history up to the first response that is wrong for every version during its call.
func explain(history []porcupine.Operation) string {
	versions, since := []any{specification.Init()}, []int64{0}
	for i, op := range history {
		v, a := len(versions)-1, op.Input.(*attempt)
		ok, next := specification.Step(versions[v], a, nil)
		for ; !ok && since[v] > op.Call; v-- {
			ok, _ = specification.Step(versions[v-1], a, nil)
		}
		if !ok {
			m := next.(model)
			response, writes := m.step(a)
			return fmt.Sprintf("%sexpected: %s; writes: %t", describeHistory(history[:i+1]), response, writes)
		}
		if a.entry != nil {
			versions, since = append(versions, next), append(since, op.Call)
		}
	}
	return describeHistory(history)
}

func describeHistory(history []porcupine.Operation) string {
	var b strings.Builder
	for _, op := range history {
		a, zero := op.Input.(*attempt), history[0].Call
		fmt.Fprintf(&b, "%v..%v %s token=%.4s key=%s seat=%d match=%d made=%d %s -> %s", time.Duration(op.Call-zero),
			time.Duration(op.Return-zero), a.kind, a.token, a.key, a.seat, a.match, a.made, a.action, a.response)
		if e := a.entry; e != nil {
			fmt.Fprintf(&b, "; wrote %s %d %s %s", e.Type, e.Seat, e.Actions, e.ID)
		}
		b.WriteByte('\n')
	}
	return b.String()
}
