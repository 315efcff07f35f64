//go:build unix

package main

import (
	"bytes"
	"crypto/rand"
	"flag"
	"fmt"
	"maps"
	mrand "math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/shard"
)

var (
	operatorRuns = flag.Int("operator-runs", 0, "number of runs of TestRandomOperator, each with its own seed")
	operatorSeed = flag.Uint64("operator-seed", 1, "seed of the first run of TestRandomOperator")
)

// TestRandomOperator grows a node into a cluster, and then backs it up, restores it, and replaces and removes a node, in
// random order and under load. Within each operation it pauses or kills a process. Nothing acknowledged is ever lost.
//
// The seed fixes the operations and the faults, but not the timing of the processes.
func TestRandomOperator(t *testing.T) {
	if *operatorRuns == 0 {
		t.Skip("needs -operator-runs")
	}
	var all sync.WaitGroup
	slots := make(chan bool, 8) // a run mostly waits
	for n := range uint64(*operatorRuns) {
		slots <- true
		all.Go(func() {
			defer func() { <-slots }()
			t.Run(fmt.Sprint("seed ", *operatorSeed+n), func(t *testing.T) { operate(t, *operatorSeed+n) })
		})
	}
	all.Wait()
}

// spare is the node that runs alone to check backups. The nodes before it may be in the cluster.
const spare = 4

// operator administers one log.
type operator struct {
	*nodes
	random  *mrand.Rand
	members []int
	flags   []string // passed to every node
	file    string   // the backup

	itemsMutex sync.Mutex
	items      acknowledged
}

func operate(t *testing.T, seed uint64) {
	o := &operator{nodes: newNodes(t, spare+1), random: mrand.New(mrand.NewPCG(seed, 0)), members: []int{0}}
	o.file, o.items = filepath.Join(o.dir, "backup"), o.fillAlone(0)
	o.start(0, "-peers", "")
	o.wait(0)
	o.storeRecords(0, o.random.IntN(20))
	defer o.describe()
	stop := o.load()
	defer stop()
	if o.random.IntN(4) == 0 {
		o.flags = []string{"-replicas", "2"}
	}
	o.grow()
	operations := []func(){o.backUp, o.restore, o.replace, o.remove}
	for _, i := range o.random.Perm(len(operations)) {
		operations[i]()
	}
	stop()
	o.requireAll(o.items, o.members...)
	require.Greater(t, len(o.items), 20, "the load was too low")
	t.Logf("%d tables and records are present", len(o.items))
}

// describe logs what NATS knows about the streams, if the run has failed.
func (o *operator) describe() {
	if nc, err := connect(o.data(o.members[0])); err == nil {
		defer nc.Close()
		for _, stream := range shard.MissingStreams(nil, true) {
			if info, err := nc.Request("$JS.API.STREAM.INFO."+stream, nil, time.Second); err == nil && o.Failed() {
				o.Logf("%s", info.Data)
			}
		}
	}
}

// load opens tables and publishes records until stop is called, and collects those that were acknowledged.
func (o *operator) load() (stop func()) {
	done := make(chan bool)
	var running sync.WaitGroup
	running.Go(func() {
		for n := 0; ; n++ {
			select {
			case <-done:
				return
			case <-time.After(100 * time.Millisecond):
			}
			o.itemsMutex.Lock()
			items := o.items // a restore replaces the map, and a late acknowledgement belongs to the old log
			o.itemsMutex.Unlock()
			i := n % spare
			name := fmt.Sprint("Ann ", n)
			body := object{"game": "core7", "level": "easy", "pause": 0, "publish": true}
			if n%7 != 0 {
				body["name"] = name
			}
			status, opened, _ := o.send(i, "POST", "/api/tables", "", body, rand.Text())
			if status != http.StatusOK {
				continue
			}
			path, field := fmt.Sprint("/api/tables/", opened["table"]), "seats"
			if body["name"] == nil {
				time.Sleep(100 * time.Millisecond)
				path, field = path+"/matches/1", "record"
			}
			if status, response, _ := o.send(i, "GET", path, "", nil); status == http.StatusOK {
				o.itemsMutex.Lock()
				items[path] = object{field: response[field]}
				o.itemsMutex.Unlock()
			}
		}
	})
	return sync.OnceFunc(func() {
		close(done)
		running.Wait()
	})
}

func (o *operator) acknowledged() acknowledged {
	o.itemsMutex.Lock()
	defer o.itemsMutex.Unlock()
	return maps.Clone(o.items)
}

// startMember starts a node with the current members as its peers.
func (o *operator) startMember(i int) {
	others := slices.DeleteFunc(slices.Clone(o.members), func(m int) bool { return m == i })
	o.start(i, append([]string{"-peers", o.list(append([]int{i}, others...)...)}, o.flags...)...)
}

// disturb waits for a random part of the window, and then pauses or kills one of the nodes or, if it is not nil, the
// command. It returns when that node is running again.
func (o *operator) disturb(window time.Duration, command *os.Process, nodes ...int) {
	delay, outage := time.Duration(o.random.Int64N(int64(window))), time.Duration(o.random.Int64N(int64(7*time.Second)))
	kill, choices := o.random.IntN(2) == 0, len(nodes)
	if command != nil {
		choices++
	}
	choice := o.random.IntN(choices)
	victim := command
	name := "the command"
	if choice < len(nodes) {
		victim, name = o.processes[nodes[choice]].Process, fmt.Sprint("node ", nodes[choice])
	}
	time.Sleep(delay)
	o.Logf("%s: after %v, %s is out for %v (killed: %t)", time.Now().Format(time.TimeOnly), delay, name, outage, kill)
	switch {
	case !kill:
		_ = victim.Signal(syscall.SIGSTOP) // the command may have finished
		time.Sleep(outage)
		_ = victim.Signal(syscall.SIGCONT)
	case victim == command:
		_ = victim.Kill()
	default:
		o.kill(nodes[choice])
		time.Sleep(outage)
		o.startMember(nodes[choice])
		o.until("the node responds, so that a backup cannot lock its directory first", func() error {
			status, response, err := o.send(nodes[choice], "GET", "/healthz", "", nil)
			return errorUnless(status != 0, status, response, err)
		})
	}
}

// runDisturbed runs a command during a fault, and then again until it succeeds or fails with the message for work that
// is already done.
func (o *operator) runDisturbed(nodes []int, doneMessage string, args ...string) {
	var output bytes.Buffer
	cmd := command(o.T, args...)
	cmd.Stdout, cmd.Stderr = &output, &output
	require.NoError(o, cmd.Start())
	o.disturb(300*time.Millisecond, cmd.Process, nodes...)
	err := cmd.Wait()
	text, logged := output.Bytes(), []byte(nil)
	o.until(args[0]+" succeeds", func() error {
		require.NotRegexp(o, crashed, string(text))
		if err == nil || doneMessage != "" && bytes.Contains(text, []byte(doneMessage)) {
			return nil
		}
		if !bytes.Equal(text, logged) {
			logged = text
			o.Logf("%s: %s", args[0], text)
		}
		text, err = command(o.T, args...).CombinedOutput()
		return fmt.Errorf("it printed %s", logged)
	})
}

// settle waits until every member reports all replicas.
func (o *operator) settle() {
	replicas := min(3, len(o.members))
	if o.flags != nil {
		replicas = 2
	}
	for _, i := range o.members {
		o.awaitReplicas(i, replicas, replicas)
	}
}

func (o *operator) grow() {
	o.Log("grow")
	o.stop(0)
	o.runDisturbed(nil, "", "backup", "-data", o.data(0), o.file)
	o.foundCluster()
}

// foundCluster starts a new cluster from the backup, sometimes with two nodes at first, and deletes the original when told to.
func (o *operator) foundCluster() {
	o.lose(o.members...)
	o.members = o.random.Perm(spare)[:2+min(1, o.random.IntN(3))]
	importer := o.members[0]
	logged := len(o.log(importer))
	o.runDisturbed(nil, "already contains an event log", "restore", "-data", o.data(importer), o.file)
	for _, i := range o.members {
		o.startMember(i)
	}
	for end := time.Now().Add(2 * time.Minute); !strings.Contains(o.log(importer)[logged:], "importing the log"); time.Sleep(25 * time.Millisecond) {
		require.True(o, time.Now().Before(end), "the import does not start")
	}
	o.disturb(3*time.Second, nil, o.members...)
	o.until("the original may be deleted", func() error { return hasLogged(o.log(importer)[logged:], "you may delete the original") })
	require.NoError(o, os.RemoveAll(filepath.Join(o.data(importer), "original")))
	o.settle()
	if len(o.members) == 2 {
		o.Log("add a third node")
		o.members = append(o.members, o.unusedNode())
		o.startMember(o.members[2])
		o.disturb(3*time.Second, nil, o.members...)
		o.settle()
	}
}

// unusedNode returns a node that is not a member.
func (o *operator) unusedNode() (i int) {
	for slices.Contains(o.members, i) {
		i++
	}
	return i
}

// backUpItems checks that a backup contains everything that was acknowledged before it began, and returns those items.
func (o *operator) backUpItems() acknowledged {
	items := o.acknowledged()
	o.runDisturbed(o.members, "", "backup", "-data", o.data(o.members[o.random.IntN(len(o.members))]), o.file)
	o.mustRun("restore", "-data", o.data(spare), o.file)
	o.start(spare, "-peers", "")
	o.requireAll(items, spare)
	o.lose(spare)
	o.settle()
	return items
}

func (o *operator) backUp() {
	o.Log("back up")
	o.backUpItems()
}

// restore loses all machines, and with them what was acknowledged during and after the backup.
func (o *operator) restore() {
	o.Log("restore")
	items := o.backUpItems()
	o.requireAll(o.acknowledged(), o.members[0])
	o.lose(o.members...)
	o.itemsMutex.Lock()
	o.items = items
	o.itemsMutex.Unlock()
	o.foundCluster()
}

func (o *operator) replace() {
	i := o.members[o.random.IntN(len(o.members))]
	o.Log("replace node", i)
	o.lose(i)
	o.startMember(i)
	o.disturb(8*time.Second, nil, o.members...)
	o.settle()
}

func (o *operator) remove() {
	old := o.members[o.random.IntN(len(o.members))]
	o.Log("remove node", old)
	o.lose(old)
	i := o.unusedNode()
	logged := len(o.log(i))
	o.members[slices.Index(o.members, old)] = i
	o.startMember(i)
	o.until("the new node has joined", func() error { return hasLogged(o.log(i)[logged:], "stream=cluster current=3 wanted=4") })
	o.runDisturbed(o.members, "no such node", "remove", "-data", o.data(o.members[0]), fmt.Sprint("node", old))
	o.settle()
}
