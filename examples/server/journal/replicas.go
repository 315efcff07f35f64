package journal

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/cardverse/rules/examples/server/internal/datadir"
	"github.com/cardverse/rules/examples/server/internal/redundancy"
)

const maxDefaultReplicas = 3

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
	since    time.Time // of the count
	logged   redundancy.Count
	target   uint64 // the leader's last sequence when this server first asked
	caughtUp bool   // its own replica has reached the target, or it has none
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

func countReplicas(info *jetstream.StreamInfo) redundancy.Count {
	count := redundancy.Count{Wanted: info.Config.Replicas}
	if hasLeader(info) {
		count.Current = 1
		for _, p := range followers(info) {
			if upToDate(p) && count.Current < count.Wanted { // there are more while NATS moves or removes one
				count.Current++
			}
		}
	}
	return count
}

// survey returns the state of each of streams(), or nil where there is none, and reports whether a replica on this
// server is catching up. It publishes the replica counts to the metrics, the log and the report in ctx.
func (j *Journal) survey(ctx context.Context) (infos []*jetstream.StreamInfo, behind bool) {
	names := streams()
	infos, errs := make([]*jetstream.StreamInfo, len(names)), make([]error, len(names))
	var wait sync.WaitGroup
	for i, name := range names {
		wait.Go(func() { infos[i], errs[i] = j.stream(ctx, name) })
	}
	wait.Wait()
	if ctx.Err() != nil || j.js.Conn().IsClosed() { // that says nothing about the replicas
		return infos, false
	}
	e := nodeOf(j.js.Conn())
	local, joining := e.lastSequences(), e != nil && e.joining()
	report, complete := redundancy.FromContext(ctx), true

	j.mutex.Lock()
	defer j.mutex.Unlock()
	for i, name := range names {
		if infos[i] == nil && errs[i] == nil { // a shard that does not exist yet
			continue
		}
		if j.replicas[name] == nil {
			j.replicas[name] = new(replicaStatus)
		}
		status := j.replicas[name]
		j.publishCount(name, status, infos[i])
		if report != nil {
			report[name] = status.Count
		}
		complete = complete && status.Current > 0 && status.Current >= status.Wanted
		if infos[i] != nil && hasLeader(infos[i]) {
			behind = status.behind(infos[i], j.name(), local) || behind
		} else { // without a leader to compare with, only a node that has had the data before is ready
			behind = behind || joining && !status.caughtUp
		}
	}
	if e != nil && !behind {
		e.caughtUp(complete)
	}
	return infos, behind
}

// behind reports whether the replica on the named server lacks messages. The leader's view of a follower can be stale or
// show only its Raft log, so an embedded node also compares its own store, whose last sequences are in local.
func (s *replicaStatus) behind(info *jetstream.StreamInfo, name string, local map[string]uint64) bool {
	i := slices.IndexFunc(followers(info), func(p *jetstream.PeerInfo) bool { return p.Name == name || p.Peer == datadir.PeerID(name) })
	if i < 0 {
		s.caughtUp = true
		return false
	}
	if s.target == 0 {
		s.target = info.State.LastSeq
	}
	me := followers(info)[i]
	if last, stored := local[info.Config.Name]; local == nil || stored && last >= s.target && upToDate(me) {
		s.caughtUp = true
	}
	return !s.caughtUp || !me.Current && me.Lag > 100
}

// publishCount updates a stream's metrics, and logs a change. Info is nil if the stream did not respond.
func (j *Journal) publishCount(name string, status *replicaStatus, info *jetstream.StreamInfo) {
	before, missing := status.Count, []string(nil)
	if status.Current = 0; info != nil {
		status.Count = countReplicas(info)
		for _, p := range followers(info) {
			if upToDate(p) {
				continue
			}
			if strings.Contains(p.Name, " ") { // NATS forgets the name of an absent server when all others have restarted
				missing = append(missing, p.Peer)
			} else {
				missing = append(missing, p.Name)
			}
		}
	}
	currentReplicas.WithLabelValues(name).Set(float64(status.Current))
	wantedReplicas.WithLabelValues(name).Set(float64(status.Wanted))
	if status.Count != before {
		status.since = time.Now()
	}
	// Every change of leader makes the followers look behind for a moment.
	if status.Count == status.logged || !clustered(j.js.Conn()) || status.Current < status.Wanted && time.Since(status.since) < 2*time.Second {
		return
	}
	status.logged = status.Count
	log := j.log.With("stream", name, "current", status.Current, "wanted", status.Wanted)
	switch {
	case status.Current == 0:
		log.Warn("stream has no leader: start a majority of its nodes")
	case status.Current < status.Wanted:
		log.Warn("stream lacks replicas: start the missing nodes; if one was replaced under a new name, run server remove with the old name",
			"missing", strings.Join(missing, ","))
	case status.Wanted == 1:
		log.Warn("stream has a single replica; -replicas 0 restores the default")
	default:
		log.Info("stream has all its replicas")
	}
}

// lastSequences returns the last sequence of each stream that an embedded node stores, or nil for an external log.
func (e *embeddedNode) lastSequences() map[string]uint64 {
	if e == nil || e.cluster == "" {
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

// caughtUp records that the node has its replicas. Complete means that all other nodes have theirs.
func (e *embeddedNode) caughtUp(complete bool) {
	e.mutex.Lock()
	defer e.mutex.Unlock()
	if err := e.dir.CaughtUp(); err != nil {
		e.Log.Warn("cannot update the data directory's identity", "error", err)
	}
	if !complete || e.cluster == "" || e.originalLogged {
		return
	}
	e.originalLogged = true
	original := filepath.Join(e.Dir, datadir.Original)
	if _, err := os.Stat(original); err == nil {
		e.Log.Info("the cluster holds the whole log that it started from; you may delete the original", "directory", original)
	}
}
