package membership

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/examples/server/internal/permanent"
)

func poll(nodes []Node, running []bool, i int) (string, error) {
	var peers []Peer
	for k, n := range nodes {
		if k != i && running[k] {
			peers = append(peers, Peer{n.Name, n})
		} else if k != i {
			peers = append(peers, Peer{Addr: n.Name})
		}
	}
	return decide(&nodes[i], peers)
}

// In any order of starts and restarts, new nodes found one cluster, with one importer if any has a log, and none if
// their logs differ.
func TestFounding(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		nodes, logs := make([]Node, rapid.IntRange(2, 5).Draw(t, "nodes")), map[string]bool{}
		for i := range nodes {
			nodes[i] = Node{Name: fmt.Sprint("node", i), Nonce: "nonce", Digest: rapid.SampledFrom([]string{"", "", "aa", "aa", "bb"}).Draw(t, "log")}
			if nodes[i].Digest != "" {
				logs[nodes[i].Digest] = true
			}
		}
		running, started := make([]bool, len(nodes)), map[int]bool{}
		step := func(i int) {
			running[i], started[i] = true, true
			if cluster, err := poll(nodes, running, i); err == nil {
				require.Len(t, started, len(nodes), "a node was left out")
				nodes[i].Cluster = cluster
			} else if permanent.Is(err) {
				require.Len(t, logs, 2, "%v", err)
			}
		}
		for range rapid.IntRange(0, 40).Draw(t, "steps") {
			if i := rapid.IntRange(0, len(nodes)-1).Draw(t, "node"); rapid.IntRange(0, 5).Draw(t, "stop") == 0 {
				running[i], nodes[i].Proposal = false, ""
			} else {
				step(i)
			}
		}
		for n := range 3 * len(nodes) {
			step(n % len(nodes))
		}
		importers := 0
		for _, n := range nodes {
			require.Equal(t, nodes[0].Cluster, n.Cluster)
			require.Equal(t, len(logs) == 2, n.Cluster == "")
			if Importer(n.Cluster, n.Name) {
				require.NotEmpty(t, n.Digest)
				importers++
			}
		}
		require.Equal(t, len(logs)%2, importers)
	})
}

func TestJoining(t *testing.T) {
	const ours, theirs = "cardverse-1-2-3-from-aa-1", "cardverse"
	for name, c := range map[string]struct {
		self    Node
		peers   []string // the cluster of each; "-" is down, and "" is waiting
		want    string   // the cluster
		refused bool
	}{
		"replacement":                  {peers: []string{ours, ours}, want: ours},
		"replacement in two":           {peers: []string{ours}, want: ours},
		"fourth node, one down":        {peers: []string{ours, ours, "-"}, want: ours},
		"two replacements":             {peers: []string{ours, ""}},
		"replacement, one down":        {peers: []string{ours, "-"}},
		"three replacements in five":   {peers: []string{ours, ours, "", ""}},
		"copy of the original":         {self: Node{Digest: "aa"}, peers: []string{ours, ours}, want: ours},
		"another log":                  {self: Node{Digest: "bb"}, peers: []string{ours, ours}, refused: true},
		"a log for a released cluster": {self: Node{Digest: "aa"}, peers: []string{theirs, theirs}, refused: true},
		"member alone":                 {self: Node{Cluster: ours}, peers: []string{"-", ""}, want: ours},
		"member beside a stray node":   {self: Node{Cluster: ours}, peers: []string{theirs, "-"}, want: ours},
		"member of another cluster":    {self: Node{Cluster: ours}, peers: []string{theirs, theirs}, refused: true},
	} {
		c.self.Name = "self"
		nodes, running := []Node{c.self}, []bool{true}
		for i, cluster := range c.peers {
			nodes, running = append(nodes, Node{Name: fmt.Sprint(i), Cluster: cluster}), append(running, cluster != "-")
		}
		cluster, err := poll(nodes, running, 0)
		require.Equal(t, c.want, cluster, name)
		require.Equal(t, c.want == "", err != nil, name)
		require.Equal(t, c.refused, permanent.Is(err), name)
	}
}
