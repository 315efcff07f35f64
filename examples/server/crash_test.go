//go:build unix

package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/server/table"
)

// sent is an action that a player has sent until there was an answer.
type sent struct {
	match  int
	made   int
	action core7.Action
}

// position is a match of CORE7 as whoever sends something may meet it: the model of a table.
type position struct {
	state   core7.State
	actions []core7.Action
}

// model says what a table answers: an empty string for an action that counts, once, else the reason.
var model = porcupine.Model{
	Init: func() any {
		state, _ := core7.New(core7.Default())
		return position{state, nil}
	},
	Step: func(state, input, output any) (bool, any) {
		p, s := state.(position), input.(sent)
		host := game.NewHost(p.state, core7.NumSeats)
		var own []core7.Action
		for _, a := range p.actions {
			if a.Seat() == s.action.Seat() {
				own = append(own, a)
			}
		}
		switch {
		case output == "stale" && p.state.Phase() == core7.Over:
			return true, p // the next match may have begun
		case s.made < len(own) && own[s.made] == s.action:
			return output == "", p // it had counted before
		case s.made < len(own):
			return output == "stale", p
		case s.made > len(own):
			return output == "ahead", p
		}
		if _, err := host.Apply(s.action); err != nil {
			text, _ := json.Marshal(err)
			var refusal struct{ Reason string }
			_ = json.Unmarshal(text, &refusal)
			return output == refusal.Reason, p
		}
		// The last action of a match can count and be told stale, as when it was sent again and the next match had begun.
		last := host.State().Phase() == core7.Over
		return output == "" || last && output == "stale", position{host.State(), append(slices.Clone(p.actions), s.action)}
	},
	Equal: func(a, b any) bool {
		p, q := a.(position), b.(position)
		return p.state == q.state && slices.Equal(p.actions, q.actions)
	},
}

// TestCrash kills servers while people play at full speed, pauses one, and starts them again. Every answer was true: the
// histories are linearizable, each acknowledged action is in the log once, and all servers know the same in the end.
func TestCrash(t *testing.T) {
	t.Parallel()
	s := startNodes(t, 3)
	type person struct {
		table, token string
		seat         int
		begun        *atomic.Int32 // how many matches the table has begun, or is about to
	}
	var people []person
	for range 6 {
		_, ann := s.insist("POST", "/api/tables", "", object{"game": "core7", "rules": object{"cycle": "red-green-blue"}, "name": "Ann", "publish": true})
		id := ann["table"].(string)
		_, ben := s.insist("POST", "/api/tables/"+id+"/seats", "", object{"name": "Ben", "seat": 1})
		require.NotNil(t, ben["token"], "%v", ben)
		begun := new(atomic.Int32)
		begun.Store(1)
		people = append(people, person{id, ann["token"].(string), 0, begun}, person{id, ben["token"].(string), 1, begun})
		s.insist("POST", "/api/tables/"+id+"/matches", ann["token"].(string), nil)
	}
	// Bots play, too, and go on wherever a server is left.
	var bots []string
	for range 2 {
		_, o := s.insist("POST", "/api/tables", "", object{"game": "president", "level": "hard", "publish": true,
			"rules": object{"players": 4, "rounds": 10, "revolution": true, "leader": "last"}})
		bots = append(bots, o["table"].(string))
	}

	var mutex sync.Mutex
	histories := map[string][]porcupine.Operation{}
	start, quiet := time.Now(), make(chan bool)
	note := func(p person, in sent, call time.Time, answer string) {
		mutex.Lock()
		defer mutex.Unlock()
		match := fmt.Sprint(p.table, "/matches/", in.match)
		histories[match] = append(histories[match], porcupine.Operation{ClientId: p.seat, Input: in, Call: int64(call.Sub(start)), Output: answer, Return: int64(time.Since(start))})
	}
	var playing sync.WaitGroup
	for _, p := range people {
		playing.Go(func() {
			path := "/api/tables/" + p.table
			for {
				_, l := s.insist("GET", path, p.token, nil)
				if l["state"] == "over" {
					if int32(l["match"].(float64)) < p.begun.Load() {
						continue // this server does not know yet
					}
					select {
					case <-quiet:
						return
					default:
					}
					if p.seat == 0 {
						p.begun.Add(1)
						s.insist("POST", path+"/matches", p.token, nil)
					}
					continue
				}
				view, _ := json.Marshal(l["view"])
				var v core7.View
				require.NoError(t, v.UnmarshalJSON(view))
				legal := v.AppendLegal(nil)
				if len(legal) == 0 {
					time.Sleep(5 * time.Millisecond)
					continue
				}
				in := sent{int(l["match"].(float64)), int(l["made"].(float64)), legal[rand.IntN(len(legal))]}
				if rand.IntN(10) == 0 {
					in.made++ // too early, which is to be refused
				}
				call := time.Now()
				status, answer := s.insist("POST", path+"/actions", p.token, object{"match": in.match, "made": in.made, "action": in.action})
				reason, _ := answer["reason"].(string)
				require.Equal(t, status == 200, reason == "", "%v", answer)
				note(p, in, call, reason)
			}
		})
	}
	time.Sleep(2 * time.Second)
	for _, i := range []int{0, 1} {
		s.kill(i)
		time.Sleep(2 * time.Second)
		s.start(i)
		s.wait(i)
		time.Sleep(time.Second)
	}
	require.NoError(t, s.cmds[1].Process.Signal(syscall.SIGSTOP)) // it goes on with what it knew
	time.Sleep(3 * time.Second)
	require.NoError(t, s.cmds[1].Process.Signal(syscall.SIGCONT))
	time.Sleep(time.Second)
	close(quiet)
	playing.Wait()

	for i := range s.addrs {
		status, _, err := s.ask(i, "GET", "/api/tables/"+s.old.Table, s.old.Token, nil)
		require.NoError(t, err)
		require.Equal(t, 200, status)
	}
	actions := 0
	for match, history := range histories {
		var texts []string
		for i := range s.addrs {
			for end := time.Now().Add(20 * time.Second); ; time.Sleep(50 * time.Millisecond) {
				status, export, err := s.ask(i, "GET", "/api/tables/"+match, "", nil)
				if err == nil && status == 200 {
					text, _ := json.Marshal(export)
					texts = append(texts, string(text))
					break
				}
				require.True(t, time.Now().Before(end), "%s: %v %v", match, export, err)
			}
		}
		require.Equal(t, texts[0], texts[1])
		require.Equal(t, texts[0], texts[2])
		_, _, err := table.Verify([]byte(texts[0]))
		require.NoError(t, err)
		var export table.Export
		require.NoError(t, json.Unmarshal([]byte(texts[0]), &export))
		var record core7.Record
		require.NoError(t, record.UnmarshalJSON(export.Record))
		own := map[int][]core7.Action{}
		for _, a := range record.Actions {
			own[int(a.Seat())] = append(own[int(a.Seat())], a)
		}
		acknowledged := map[[2]int]bool{}
		for _, op := range history {
			in, actions := op.Input.(sent), own[op.ClientId]
			if op.Output == "" {
				require.Greater(t, len(actions), in.made, match)
				require.Equal(t, in.action, actions[in.made], match)
			}
			if in.made < len(actions) && in.action == actions[in.made] { // the last one may be stale when it is sent again
				acknowledged[[2]int{op.ClientId, in.made}] = true
			}
		}
		require.Len(t, acknowledged, len(record.Actions), "%s: in the log, but nobody has sent it", match)
		actions += len(record.Actions)
		var told []string
		for _, op := range history {
			told = append(told, fmt.Sprintf("%v to %v: seat %d %+v %q", time.Duration(op.Call), time.Duration(op.Return), op.ClientId, op.Input, op.Output))
		}
		require.True(t, porcupine.CheckOperations(model, history), "%s\n%s", match, strings.Join(told, "\n"))
	}
	require.Greater(t, actions, 200)
	t.Logf("%d matches with %d actions of people", len(histories), actions)
	for _, id := range bots {
		for {
			_, l := s.insist("GET", "/api/tables/"+id, "", nil)
			if l["state"] == "over" {
				break
			}
			time.Sleep(100 * time.Millisecond)
		}
		_, export := s.insist("GET", "/api/tables/"+id+"/matches/1", "", nil)
		text, _ := json.Marshal(export)
		_, _, err := table.Verify(text)
		require.NoError(t, err, "%s", text)
	}
}

// The check finds an action that counted twice.
func TestModel_FindsDoubles(t *testing.T) {
	hand, err := core7.ParseHand("RRGGBBX")
	require.NoError(t, err)
	now := int64(0)
	op := func(made int, a core7.Action) porcupine.Operation {
		now += 2
		return porcupine.Operation{Input: sent{1, made, a}, Call: now, Output: "", Return: now + 1}
	}
	history := []porcupine.Operation{
		op(0, core7.Choose(0, hand)), op(0, core7.Choose(1, hand)), op(0, core7.Choose(1, hand)), op(1, core7.Lock(0, core7.Red)), op(1, core7.Lock(1, core7.Red)),
	}
	require.True(t, porcupine.CheckOperations(model, history))
	// The same lock counted once more, for the next round.
	require.False(t, porcupine.CheckOperations(model, append(history, op(2, core7.Lock(0, core7.Red)), op(2, core7.Lock(0, core7.Green)))))
}
