//go:build unix

package main

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/table"
)

// submission is an action that a client retried until it got a response.
type submission struct {
	made    int
	action  core7.Action
	retried bool
}

// verdict is the response to a submission. Its reason is empty for 200.
type verdict struct {
	reason   string
	observed int
	repeated bool
}

// model specifies the responses in one match of CORE7. Its state is the list of applied actions.
var model = porcupine.Model{
	Init: func() any { return []core7.Action{} },
	Step: func(state, input, output any) (bool, any) {
		actions := state.([]core7.Action)
		in := input.(submission)
		got := output.(verdict)
		s, _ := core7.New(core7.Default())
		made, observed := 0, 0
		for _, a := range actions {
			next, events, _ := s.Apply(a)
			s, observed = next, observed+len(events)
			if a.Seat() != in.action.Seat() {
				continue
			}
			made++
			if made-1 == in.made && a == in.action {
				return got == verdict{"", observed, true}, state
			}
		}
		_, events, err := s.Apply(in.action)
		switch illegal, _ := errors.AsType[*core7.IllegalError](err); {
		case in.made < made:
			return got.reason == "stale", state
		case in.made > made:
			return got.reason == "ahead", state
		case illegal != nil:
			return got.reason == illegal.Reason.Code(), state
		}
		return got == verdict{"", observed + len(events), got.repeated && in.retried}, append(slices.Clip(actions), in.action)
	},
	Equal: func(a, b any) bool { return slices.Equal(a.([]core7.Action), b.([]core7.Action)) },
}

func TestModel(t *testing.T) {
	hand, err := core7.ParseHand("RRGGBBX")
	require.NoError(t, err)
	accepts := func(retried bool, responses ...verdict) bool {
		var history []porcupine.Operation
		for i, v := range responses {
			history = append(history, porcupine.Operation{Input: submission{0, core7.Choose(0, hand), retried}, Output: v, Call: int64(i), Return: int64(i)})
		}
		return porcupine.CheckOperations(model, history)
	}
	require.True(t, accepts(false, verdict{"", 1, false}, verdict{"", 1, true}))
	require.True(t, accepts(true, verdict{"", 1, true}))
	require.False(t, accepts(false, verdict{"", 1, true}), "repeated without a retry")
	require.False(t, accepts(true, verdict{"", 1, false}, verdict{"", 1, false}), "applied twice")
	require.False(t, accepts(true, verdict{reason: "stale"}), "applied, but rejected")
	require.False(t, accepts(true, verdict{"", 2, false}), "wrong count")
	other, err := core7.ParseHand("XXXXXXX")
	require.NoError(t, err)
	for _, second := range []verdict{{"", 1, false}, {"", 1, true}, {"", 2, false}, {reason: "stale"}} {
		require.Equal(t, second.reason == "stale", porcupine.CheckOperations(model, []porcupine.Operation{
			{Input: submission{0, core7.Choose(0, hand), true}, Output: verdict{"", 1, false}, Return: 1},
			{Input: submission{0, core7.Choose(0, other), true}, Output: second, Return: 1},
		}), "two actions with one sequence number")
	}
}

var upgradeFrom = flag.String("upgrade-from", "", "server `program` of an earlier release; TestCrash then replaces it node by node")

// startGrown starts three nodes from copies of a single node's directory, and returns what that node acknowledged.
func startGrown(t *testing.T) (*nodes, acknowledged) {
	s := newNodes(t, 3)
	start := func(i int, flags ...string) {
		cmd := command(t, s.args(i, flags...)...)
		cmd.Path = cmp.Or(*upgradeFrom, cmd.Path)
		s.launch(i, cmd)
	}
	start(0, "-peers", "")
	items := s.fill()
	s.stop(0)
	s.copyData(0, 1, 2)
	for i := range 3 {
		start(i)
	}
	s.wait(0, 1, 2)
	return s, items
}

// pause stops nodes for a while, and calls meanwhile once they are stopped.
func (s *nodes) pause(d time.Duration, meanwhile func(), nodes ...int) {
	for _, i := range nodes {
		require.NoError(s, s.processes[i].Process.Signal(syscall.SIGSTOP))
		defer func() { require.NoError(s, s.processes[i].Process.Signal(syscall.SIGCONT)) }()
	}
	meanwhile()
	time.Sleep(d)
}

// tearWrite appends the beginning of a long message to the newest block of a killed node's first shard, up to the next
// page boundary. It reports false if the block ends at one already, because the kill itself may then have torn a write.
func (s *nodes) tearWrite(i int) bool {
	const pageSize = 4096
	blocks, err := fs.Glob(os.DirFS(s.data(i)), datadir.Store+"/*/streams/TABLES-1/msgs/*.blk")
	require.NoError(s, err)
	require.NotEmpty(s, blocks)
	path := filepath.Join(s.data(i), slices.Max(blocks)) // the tests write fewer than ten blocks
	block := readFile(s.T, path)
	if len(block)%pageSize == 0 {
		return false
	}
	message := make([]byte, 2*pageSize)
	binary.LittleEndian.PutUint32(message, uint32(len(message)))
	require.NoError(s, os.WriteFile(path, append(block, message[:pageSize-len(block)%pageSize]...), 0o600))
	return true
}

// killAndTear kills a node in the middle of a write. If it has to try again, it calls restart first.
func (s *nodes) killAndTear(i int, restart func()) {
	s.kill(i)
	for !s.tearWrite(i) {
		restart()
		s.kill(i)
	}
}

const tornWriteWarning = "dropping a partial entry"

// After a torn write, a single node restarts healthy. An incomplete copy looks the same, so no backup from before is
// replaced, but later ones are.
func TestTornWrite(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has a boot ID")
	}
	t.Parallel()
	s := newNodes(t, 3)
	backup := filepath.Join(s.dir, "backup")
	var items acknowledged
	start := func() {
		s.start(0, "-peers", "")
		items = s.fill()
	}
	start()
	s.mustRun("backup", "-data", s.data(0), backup)
	before := readFile(t, backup)
	requireKept := func(state string) {
		require.NoError(t, os.WriteFile(backup, before, 0o600))
		require.True(t, s.backUpOver(backup), state)
	}
	s.killAndTear(0, start)
	requireKept("killed")

	s.start(0, "-peers", "")
	s.requireAll(items, 0)
	s.awaitLog(0, tornWriteWarning)
	requireKept("restarted")
	s.fill() // appends to the repaired block
	require.False(t, s.backUpOver(backup))

	s.stop(0)
	require.False(t, s.backUpOver(backup))
	requireKept("stopped")

	s.start(0, "-peers", "")
	s.requireAll(items, 0)
	require.False(t, s.backUpOver(backup))
	requireKept("restarted again")

	s.killAndTear(0, start)
	start()
	require.True(t, s.backUpOver(backup), "after a second torn write")

	s.stop(0)
	dropped := filepath.Join(s.data(0), "dropped")
	require.NoError(t, os.Truncate(dropped, 0))
	requireKept("a full disk left no room for the time")
	require.NoError(t, os.Chtimes(dropped, time.Time{}, time.Now().Add(-time.Hour)))
	require.False(t, s.backUpOver(backup), "the time of the empty file counts")
}

// export returns a verified record, on which all nodes agree.
func (s *nodes) export(path string) table.Export {
	var first []byte
	for i := range s.addrs {
		var export object
		s.until(path+" is published", func() error {
			status, response, err := s.send(i, "GET", path, "", nil)
			export = response
			return errorUnless(status == 200, status, response, err)
		})
		if text, _ := json.Marshal(export); first == nil {
			first = text
		} else {
			require.Equal(s, first, text)
		}
	}
	_, _, err := table.Verify(first)
	require.NoError(s, err)
	var export table.Export
	require.NoError(s, json.Unmarshal(first, &export))
	return export
}

// playMatch plays one seat of a match, with some premature and some resent actions.
func (s *nodes) playMatch(path, token string, number int, random *rand.Rand, progress *atomic.Int32) (history []porcupine.Operation) {
	for {
		l := s.ok("GET", fmt.Sprint(path, "?from=", number, ".0"), token, nil)
		if int(l["match"].(float64)) > number || l["state"] == "over" {
			return history
		}
		text, _ := json.Marshal(l["view"])
		var view core7.View
		require.NoError(s, view.UnmarshalJSON(text))
		legal := view.AppendLegal(nil)
		if len(legal) == 0 {
			time.Sleep(20 * time.Millisecond)
			continue
		}
		in := submission{made: int(l["made"].(float64)), action: legal[random.IntN(len(legal))]}
		if in.made < 3 && random.IntN(5) == 0 { // early in the match, so that no rematch can make it stale
			in.made++
		}
		for range 1 + random.IntN(4)/3 {
			call := time.Since(epoch)
			status, response := s.retry("POST", path+"/actions", token, object{"match": number, "made": in.made, "action": in.action})
			reason, _ := response["reason"].(string)
			observed, _ := response["observed"].(float64)
			require.Equal(s, status == 200, reason == "", "%v", response)
			in.retried = response["retried"] == true
			history = append(history, porcupine.Operation{
				Input: in, Output: verdict{reason, int(observed), response["repeated"] == true}, Call: int64(call), Return: int64(time.Since(epoch)),
			})
			progress.Add(1)
		}
	}
}

var epoch = time.Now()

// TestCrash kills, restarts and pauses nodes while clients play. Every history is linearizable, the log contains exactly
// the acknowledged actions, every start takes effect once, and all nodes publish the same records. A killed node
// restarts healthy, also after a torn write.
func TestCrash(t *testing.T) {
	t.Parallel()
	s, items := startGrown(t)
	var bots []string
	for range 2 {
		o := s.ok("POST", "/api/tables", "", object{"game": "president", "level": "hard", "publish": true, "pause": 5,
			"rules": object{"players": 4, "rounds": 10, "revolution": true, "leader": "last"}})
		bots = append(bots, "/api/tables/"+o["table"].(string))
	}
	var mutex sync.Mutex
	var playing sync.WaitGroup
	var progress atomic.Int32
	var stop atomic.Bool
	histories := map[string][]porcupine.Operation{}
	for i := range uint64(6) {
		path, ann := s.open("core7")
		ben := s.ok("POST", path+"/seats", "", object{"name": "Ben"})["token"].(string)
		play := func(token string, number int, seat uint64) {
			history := s.playMatch(path, token, number, rand.New(rand.NewPCG(2*i+seat, uint64(number))), &progress)
			mutex.Lock()
			defer mutex.Unlock()
			match := fmt.Sprint(path, "/matches/", number)
			histories[match] = append(histories[match], history...)
		}
		playing.Go(func() { // Ann starts the rematch without waiting for Ben's last response
			for number := 1; !stop.Load(); number++ {
				s.ok("POST", path+"/matches", ann, nil)
				playing.Go(func() { play(ben, number, 1) })
				play(ann, number, 0)
			}
		})
	}
	awaitProgress := func() {
		target := progress.Load() + 150
		require.Eventually(t, func() bool { return progress.Load() >= target }, 2*time.Minute, 10*time.Millisecond)
	}
	awaitProgress()
	for i := 0; *upgradeFrom != "" && i < 3; i++ {
		s.stop(i)
		s.start(i)
		s.wait(i)
		awaitProgress()
	}
	restart := func(i int) {
		awaitProgress()
		s.start(i)
		s.wait(i)
		awaitProgress()
	}
	for i := range 2 {
		s.kill(i)
		restart(i)
	}
	if runtime.GOOS == "linux" { // only Linux has a boot ID
		s.killAndTear(2, func() { restart(2) })
		restart(2)
		s.awaitLog(2, tornWriteWarning)
	}

	s.pause(3*time.Second, func() {}, 1)
	awaitProgress()
	stop.Store(true)
	playing.Wait()

	s.requireAll(items, 0, 1, 2)
	actions := 0
	for match, history := range histories {
		require.True(t, porcupine.CheckOperations(model, history), "%s: %+v", match, history)
		var record core7.Record
		require.NoError(t, record.UnmarshalJSON(s.export(match).Record))
		logged := map[submission]bool{}
		accepted := map[submission]bool{}
		made := map[cards.Seat]int{}
		for _, a := range record.Actions {
			logged[submission{made: made[a.Seat()], action: a}] = true
			made[a.Seat()]++
		}
		for _, op := range history {
			if in := op.Input.(submission); op.Output.(verdict).reason == "" {
				accepted[submission{made: in.made, action: in.action}] = true
			}
		}
		require.Equal(t, logged, accepted, match)
		actions += len(logged)
	}
	require.Greater(t, actions, 200)
	t.Logf("%d matches with %d actions", len(histories), actions)
	for _, path := range bots {
		s.export(path + "/matches/1")
	}
}

// TestPausedNodes sends single requests, without keys or retries, while the quorum is paused for longer than the log's
// resend interval. Each must succeed or report an unknown outcome, and take effect at most once.
func TestPausedNodes(t *testing.T) {
	s, _ := startGrown(t)
	var succeeded, sent atomic.Int32
	for node := range 3 { // so that every shard's leader is the running node once
		var requests sync.WaitGroup
		paused := make(chan bool)
		for i := range 35 {
			path, token := s.open([]string{"core7", "president"}[i%2])
			_, _, _ = s.send(node, "GET", path, "", nil) // caches the table
			requests.Go(func() {
				route, body := "/seats", object{"name": "Ben"}
				if i >= 20 {
					route, body = "/matches", nil
				}
				<-paused
				sent.Add(1)
				status, response, err := s.send(node, "POST", path+route, token, body)
				l := s.ok("GET", path+"?from=9.0", "", nil) // a cursor in the future forces a current read
				effects := int(l["match"].(float64))
				for _, seat := range l["seats"].([]any)[1:] {
					if seat.(object)["person"] == true {
						effects++
					}
				}
				if err != nil {
					require.LessOrEqual(t, effects, 1, route)
					return
				}
				require.Equal(t, []int{200, 1}, []int{status, effects}, "%s: %v", route, response)
				succeeded.Add(1)
			})
		}
		s.pause(900*time.Millisecond, func() { close(paused) }, (node+1)%3, (node+2)%3)
		requests.Wait()
	}
	t.Logf("%d of %d requests succeeded", succeeded.Load(), sent.Load())
	require.Greater(t, 2*succeeded.Load(), sent.Load(), "too few definite responses")
}
