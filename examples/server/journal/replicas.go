package journal

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/cardverse/rules/examples/server/internal/membership"
	"github.com/cardverse/rules/examples/server/internal/redundancy"
)

const (
	maxDefaultReplicas = 3
	// membersKey takes the place of a stream name where the members of an embedded cluster are counted. Like each stream,
	// the cluster needs a majority.
	membersKey = "cluster"
)

var (
	currentReplicas = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cardverse_log_replicas_current", Help: "Up-to-date replicas of each event log stream; 0 if it has no leader.",
	}, []string{"stream"})
	wantedReplicas = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cardverse_log_replicas_wanted", Help: "Configured replicas of each event log stream.",
	}, []string{"stream"})
)

// replicaStatus is what this server has found out about a stream.
type replicaStatus struct {
	redundancy.Count
	changedAt   time.Time // when Count last changed
	loggedCount redundancy.Count
	targetSeq   uint64 // the leader's last sequence when this server first asked
	caughtUp    bool   // this server's replica has reached targetSeq
}

func clustered(nc *nats.Conn) bool {
	if e := nodeOf(nc); e != nil {
		return e.Listen != ""
	}
	return !nc.IsConnected() || nc.ConnectedClusterName() != "" // when in doubt, assume the stricter case
}

// defaultReplicas returns one per server, up to three. The size of an external cluster is unknown.
func defaultReplicas(nc *nats.Conn) int {
	if !clustered(nc) {
		return 1
	}
	if e := nodeOf(nc); e != nil && e.server.Load() != nil {
		return min(e.size, maxDefaultReplicas)
	}
	return maxDefaultReplicas
}

func hasLeader(info *jetstream.StreamInfo) bool {
	return info.Cluster == nil || info.Cluster.Leader != ""
}

// upToDate reports whether a follower responds and lacks no more than the writes that are always in flight.
func upToDate(p *jetstream.PeerInfo) bool {
	return !p.Offline && (p.Current || p.Lag <= 100 && p.Active > 0 && p.Active < 3*time.Second)
}

func followers(info *jetstream.StreamInfo) []*jetstream.PeerInfo {
	if info.Cluster == nil {
		return nil
	}
	return info.Cluster.Replicas
}

// remainingFollowers returns the followers that are members. A stream's leader may still list one that was removed.
func remainingFollowers(info *jetstream.StreamInfo, members []membership.Member) []*jetstream.PeerInfo {
	return slices.DeleteFunc(slices.Clone(followers(info)), func(p *jetstream.PeerInfo) bool {
		return !slices.ContainsFunc(members, func(m membership.Member) bool { return m.ID == p.Peer })
	})
}

func countReplicas(info *jetstream.StreamInfo) redundancy.Count {
	count := redundancy.Count{Wanted: info.Config.Replicas}
	if hasLeader(info) {
		count.Current = 1
		for _, p := range followers(info) {
			if upToDate(p) && count.Current < count.Wanted { // a stream has extra replicas while NATS moves or removes one
				count.Current++
			}
		}
		// Until NATS has finished changing the members, it may not recover from the loss of one.
		if info.Cluster != nil && info.Cluster.Desired != nil {
			count.Current = min(count.Current, max(1, count.Wanted-1))
		}
	}
	return count
}

// survey returns the state of each of streams(), or nil where there is none, and reports whether a replica on this
// server is catching up. It publishes the replica counts to the metrics, the log and the report in ctx.
func (j *Journal) survey(ctx context.Context) (infos []*jetstream.StreamInfo, behind bool) {
	c, ok := j.takeCensus(ctx)
	if !ok {
		return c.infos, false
	}
	report := redundancy.FromContext(ctx)
	complete := true // no replica and no member is missing

	j.mutex.Lock()
	defer j.mutex.Unlock()
	for i, name := range streams() {
		info := c.infos[i]
		if info == nil && c.errs[i] == nil { // a shard that does not exist yet
			continue
		}
		count, missing := j.countStream(c, info)
		status := j.publishCount(name, count, missing, report)
		complete = complete && status.Complete()
		if c.lacksReplica(status, info) {
			behind = true
		}
	}
	if c.node.inCluster() {
		count, missing := countMembers(c.members)
		j.publishCount(membersKey, count, missing, report)
		complete = complete && count.Complete()
		behind = behind || c.mayHavePredecessor()
	}
	if c.node != nil && !behind {
		if err := c.node.recordCaughtUp(c.infos, complete); err != nil {
			c.node.Log.Warn("cannot record that this node has caught up", "error", err)
		}
	}
	return c.infos, behind
}

// census contains the responses on which one survey is based.
type census struct {
	infos   []*jetstream.StreamInfo // for each of streams(); nil if the stream does not exist or did not respond
	errs    []error                 // for each stream, why it did not respond
	members []membership.Member     // of an embedded cluster; nil if they are unknown

	server              string            // the name of this server
	node                *embeddedNode     // nil for an external log
	localSeqs           map[string]uint64 // the node's lastSequences
	isJoining           bool              // the node has never caught up
	predecessorsRemoved bool              // the node's predecessors were removed before the members were listed
}

// takeCensus queries the streams and the members concurrently. It reports false if it was interrupted, since missing
// responses then reveal nothing about the replicas.
func (j *Journal) takeCensus(ctx context.Context) (c *census, ok bool) {
	names := streams()
	c = &census{infos: make([]*jetstream.StreamInfo, len(names)), errs: make([]error, len(names)), node: nodeOf(j.js.Conn())}
	var wait sync.WaitGroup
	for i, name := range names {
		wait.Go(func() { c.infos[i], c.errs[i] = j.stream(ctx, name) })
	}
	if c.node.inCluster() {
		c.predecessorsRemoved = c.node.predecessorsRemoved.Load()
		c.members, _ = membership.Members(ctx, c.node.system)
	}
	wait.Wait()
	if ctx.Err() != nil || j.js.Conn().IsClosed() {
		return c, false
	}
	c.server = j.name()
	c.localSeqs = c.node.lastSequences()
	c.isJoining = c.node != nil && c.node.isJoining()
	return c, true
}

// inCluster reports whether e, which is nil for an external log, is a node of an embedded cluster.
func (e *embeddedNode) inCluster() bool { return e != nil && e.cluster != "" }

// countStream counts the replicas of a stream, and names the nodes that lag. If the cluster has outgrown the stream, it
// also schedules another replica.
func (j *Journal) countStream(c *census, info *jetstream.StreamInfo) (count redundancy.Count, missing []string) {
	if info == nil {
		return count, nil
	}
	count = countReplicas(info)
	if c.node.hasOutgrown(info.Config, c.members) {
		count.Wanted = maxDefaultReplicas
		j.pendingReplicas.Store(info.Config.Name, count.Wanted)
	}
	for _, p := range followers(info) {
		if !upToDate(p) {
			missing = append(missing, membership.DisplayName(p.Name, p.Peer))
		}
	}
	return count, missing
}

// countMembers counts the running members, and names the others. A node counts once, because a new leader reports its
// predecessor as running at first.
func countMembers(members []membership.Member) (count redundancy.Count, missing []string) {
	count.Wanted = len(members)
	counted := map[string]bool{}
	for _, m := range members {
		if m.Running && !counted[m.Name] {
			counted[m.Name] = true
			count.Current++
		} else {
			missing = append(missing, m.Name)
		}
	}
	return count, missing
}

// lacksReplica reports whether this server is still waiting for its copy of a stream.
func (c *census) lacksReplica(status *replicaStatus, info *jetstream.StreamInfo) bool {
	if info == nil || !hasLeader(info) { // with nothing to compare with, only a node that has had the data before is ready
		return c.isJoining && !status.caughtUp
	}
	// NATS assigns a new node its replicas a moment after the previous holder has been removed.
	awaitsAssignment := c.isJoining && 1+len(remainingFollowers(info, c.members)) < status.Wanted
	return status.behind(info, c.server, c.localSeqs) || awaitsAssignment
}

// mayHavePredecessor reports whether another member may still hold replicas under this node's name. An established node
// does not wait for that to be settled while the members are unknown.
func (c *census) mayHavePredecessor() bool {
	return !c.predecessorsRemoved && (c.isJoining || c.members != nil)
}

// behind reports whether the replica on the named server lacks messages. The leader's view of a follower can be stale or
// show only its Raft log, so an embedded node also compares its own store, whose last sequences are in localSeqs.
func (s *replicaStatus) behind(info *jetstream.StreamInfo, name string, localSeqs map[string]uint64) bool {
	i := slices.IndexFunc(followers(info), func(p *jetstream.PeerInfo) bool { return p.Name == name || p.Peer == membership.PeerID(name) })
	if i < 0 { // the server is the leader, or has no replica
		s.caughtUp = s.caughtUp || info.Cluster == nil || info.Cluster.Leader == name
		return false
	}
	if s.targetSeq == 0 {
		s.targetSeq = info.State.LastSeq
	}
	me := followers(info)[i]
	if last, stored := localSeqs[info.Config.Name]; localSeqs == nil || stored && last >= s.targetSeq && upToDate(me) {
		s.caughtUp = true
	}
	return !s.caughtUp || !me.Current && me.Lag > 100
}

// publishCount updates a stream's metrics and its entry in the report, and logs a change. The count is zero if the
// stream did not respond.
func (j *Journal) publishCount(name string, count redundancy.Count, missing []string, report redundancy.Report) *replicaStatus {
	if j.replicas[name] == nil {
		j.replicas[name] = new(replicaStatus)
	}
	status := j.replicas[name]
	before := status.Count
	status.Count = redundancy.Count{Current: count.Current, Wanted: cmp.Or(count.Wanted, before.Wanted)}
	if report != nil {
		report[name] = status.Count
	}
	currentReplicas.WithLabelValues(name).Set(float64(status.Current))
	wantedReplicas.WithLabelValues(name).Set(float64(status.Wanted))
	if status.Count != before {
		status.changedAt = time.Now()
	}
	// Every change of leader makes the followers look behind for a moment.
	if status.Count == status.loggedCount || !clustered(j.js.Conn()) || status.Current < status.Wanted && time.Since(status.changedAt) < 2*time.Second {
		return status
	}
	status.loggedCount = status.Count
	log := j.log.With("stream", name, "current", status.Current, "wanted", status.Wanted)
	switch {
	case status.Current == 0:
		log.Warn("stream has no leader: start a majority of its nodes")
	case status.Current < status.Wanted:
		log.Warn("stream lacks replicas: start the missing nodes, or run server remove for one that is gone for good",
			"missing", strings.Join(missing, ","))
	case status.Wanted == 1:
		log.Warn("stream has a single replica; -replicas 0 restores the default")
	default:
		log.Info("stream has all its replicas")
	}
	return status
}

// lastSequences returns the last sequence of each stream that an embedded node stores, or nil for an external log.
func (e *embeddedNode) lastSequences() map[string]uint64 {
	if !e.inCluster() {
		return nil
	}
	last := map[string]uint64{}
	info, err := e.server.Load().Jsz(&server.JSzOptions{Account: server.DEFAULT_GLOBAL_ACCOUNT, Accounts: true, Streams: true})
	if err == nil && len(info.AccountDetails) > 0 {
		for _, s := range info.AccountDetails[0].Streams {
			last[s.Name] = s.State.LastSeq
		}
	}
	return last
}

// recordCaughtUp records that the node has its replicas, once they are on disk. Complete means that all other members are
// running and have theirs.
func (e *embeddedNode) recordCaughtUp(infos []*jetstream.StreamInfo, complete bool) (err error) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	if e.dir.Nonce != "" {
		err = e.flush()
	}
	if err == nil {
		err = e.dir.CaughtUp()
	}
	if err == nil && complete && e.cluster != "" && !e.originalReported {
		e.originalReported = true
		e.reportOriginal(infos)
	}
	return err
}

// hasOutgrown reports whether a stream has two replicas only because its cluster began with two nodes, and has more now.
func (e *embeddedNode) hasOutgrown(c jetstream.StreamConfig, members []membership.Member) bool {
	return e != nil && c.Replicas == 2 && c.Metadata[replicasKey] == "" && membership.Founders(e.cluster) == 2 && membership.Running(members) > 2
}
