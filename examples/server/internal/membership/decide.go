// Package membership decides, before NATS starts, which cluster a node may join or found.
//
// Left to itself, NATS lets any majority of empty servers found a cluster, which then deletes the streams of the others.
// Here a cluster is founded only by all listed nodes together, and gets a unique name. NATS refuses routes between
// different names, so a node's data never meets another cluster.
package membership

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/examples/server/internal/permanent"
)

// Node describes a node to its peers. A running NATS server sends the first three fields in its own greeting.
type Node struct {
	Process string `json:"server_id"` // recognizes a node that is listed under two addresses
	Name    string `json:"server_name"`
	Cluster string `json:"cluster,omitempty"` // empty until the node is a member

	Nonce    string `json:"directory,omitempty"` // identifies its data directory
	Digest   string `json:"digest,omitempty"`    // a hash of the existing log in its data directory, if any
	Proposal string `json:"proposal,omitempty"`  // the cluster that it would found with the peers that it sees
}

// Peer is a listed address. Its Node is zero if nothing responds there.
type Peer struct {
	Addr string
	Node
}

// A cluster's name records its origin, so that a node that missed the decision can still learn its part in it:
//
//	cardverse-FOUNDER-FOUNDER-FOUNDER[-from-DIGEST-IMPORTER]
const fromSeparator = "-from-"

func hash(text string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(text))) }

func (n Node) founderID() string { return hash(n.Name + " " + n.Nonce) }

// Founded reports whether the node is one of those that founded a cluster.
func (n Node) Founded(cluster string) bool { return strings.Contains(cluster, n.founderID()) }

// Founders returns the number of nodes that founded a cluster, or 0 if that was before v1.3.
func Founders(cluster string) int {
	founders, _, _ := strings.Cut(cluster, fromSeparator)
	return strings.Count(founders, "-")
}

// Imports reports whether a cluster starts from an existing log.
func Imports(cluster string) bool { return strings.Contains(cluster, fromSeparator) }

// Importer reports whether the node of that name has to import a cluster's log.
func Importer(cluster, name string) bool {
	return Imports(cluster) && strings.HasSuffix(cluster, "-"+hash(name))
}

// mustJoin reports whether the node can start only by joining a peer's cluster. That is so if the cluster's running members
// have all its writes between them, or if the node is one of its founders and not yet a member of any cluster.
func (n Node) mustJoin(cluster string, hasAllWrites bool) bool {
	if cluster == "" || cluster == n.Cluster {
		return false
	}
	return hasAllWrites || (n.Cluster == "" && n.Founded(cluster))
}

// decide returns the cluster that self may start in. Otherwise it returns why not: a permanent error, or what self is
// waiting for. It updates self.Proposal.
func decide(self *Node, peers []Peer) (cluster string, err error) {
	self.Proposal = ""
	members := map[string][]string{} // names by cluster
	var absent []string
	for _, p := range peers {
		switch {
		case p.Name == self.Name:
			return "", permanent.Errorf("the node at %s is also named %q: give each node its own -name", p.Addr, p.Name)
		case p.Name == "":
			absent = append(absent, p.Addr)
		case p.Cluster != "":
			members[p.Cluster] = append(members[p.Cluster], p.Name)
		}
	}
	// Half of the nodes overlap every quorum, so between them they have every acknowledged write.
	half := len(peers)/2 + 1
	for _, p := range peers {
		hasAllWrites := len(members[p.Cluster]) >= half
		if !self.mustJoin(p.Cluster, hasAllWrites) {
			continue
		}
		names := strings.Join(members[p.Cluster], ", ")
		switch {
		case self.Cluster != "":
			return "", permanent.Errorf("this data directory is from another cluster than the running nodes (%s): "+
				"correct -data or -peers, or join them with an empty directory", names)
		case self.Digest != "" && !strings.Contains(p.Cluster, fromSeparator+self.Digest):
			return "", permanent.Errorf("this data directory contains a log that the running cluster (%s) did not start from: "+
				"join with an empty directory or, to use this log instead, stop those nodes and give them empty directories", names)
		default:
			return p.Cluster, nil
		}
	}
	if self.Cluster != "" {
		return self.Cluster, nil
	}
	for _, p := range peers {
		if p.Cluster != "" {
			return "", fmt.Errorf("only %d of %d listed nodes (%s) hold the cluster's log, and joining needs %d: start the others. "+
				"If their data is lost, stop a survivor, run server backup on its directory, and restore the file into a new one",
				len(members[p.Cluster]), len(peers)+1, strings.Join(members[p.Cluster], ", "), half)
		}
	}
	if len(absent) > 0 {
		return "", fmt.Errorf("no response from %s; a new cluster starts when all nodes in -peers are running", strings.Join(absent, ", "))
	}
	return foundCluster(self, peers)
}

// foundCluster returns the name of a new cluster, once all its nodes propose the same one.
func foundCluster(self *Node, peers []Peer) (string, error) {
	all := []Node{*self}
	for _, p := range peers {
		all = append(all, p.Node)
	}
	slices.SortFunc(all, func(a, b Node) int { return strings.Compare(a.Name, b.Name) })
	name, source := "cardverse", Node{}
	for _, n := range all {
		name += "-" + n.founderID()
		if source.Digest == "" {
			source = n
		} else if n.Digest != "" && n.Digest != source.Digest {
			err := fmt.Errorf("the nodes %s and %s have different logs, and a cluster starts from one: "+
				"keep the log that you want, and start the other nodes with empty directories", source.Name, n.Name)
			if self.Digest != "" {
				err = permanent.Errorf("%w", err)
			}
			return "", err
		}
	}
	if source.Digest != "" {
		name += fromSeparator + source.Digest + "-" + hash(source.Name)
	}
	self.Proposal = name
	if slices.ContainsFunc(peers, func(p Peer) bool { return p.Proposal != name }) {
		return "", errors.New("the nodes do not all see each other yet; each must list all nodes in -peers")
	}
	return name, nil
}
