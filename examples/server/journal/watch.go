package journal

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

var watchInterval = 10 * time.Second

// watch does periodic maintenance until the connection is closed.
func (j *Journal) watch() {
	closed := j.js.Conn().StatusChanged(nats.CLOSED)
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 4*timeout)
		if !j.sharded.Load() {
			j.trySharding(ctx)
		}
		infos, _ := j.survey(ctx)
		for i, info := range infos {
			if info != nil {
				logBytes.WithLabelValues(info.Config.Name).Set(float64(info.State.Bytes))
				j.balanceLeadership(ctx, i, info)
				j.raiseReplicas(ctx, info.Config)
			}
		}
		j.assignMissingReplicas(ctx, infos)
		_, _ = j.checkDocuments(documentInfo(infos)), j.checkDamage() // called only for their metrics and log lines
		cancel()
		select {
		case <-closed:
			return
		case <-time.After(watchInterval):
		}
	}
}

// raiseReplicas retries a change to the default number of replicas.
func (j *Journal) raiseReplicas(ctx context.Context, old jetstream.StreamConfig) {
	if wanted, pending := j.pendingReplicas.Load(old.Name); pending && old.Replicas < wanted.(int) && old.Metadata[replicasKey] == "" {
		c := old
		c.Replicas = wanted.(int)
		_ = j.update(ctx, old, c) // the next round retries
	} else {
		j.pendingReplicas.Delete(old.Name)
	}
}

// balanceLeadership takes the leadership of this server's share of the streams, so that losing one server stalls only some tables.
func (j *Journal) balanceLeadership(ctx context.Context, i int, info *jetstream.StreamInfo) {
	if info.Cluster == nil || info.Cluster.Leader == "" || len(info.Cluster.Replicas) == 0 {
		return
	}
	names, current := []string{info.Cluster.Leader}, false
	for _, p := range info.Cluster.Replicas {
		names = append(names, p.Name)
		current = current || p.Name == j.name() && p.Current
	}
	slices.Sort(names)
	if !current || names[i%len(names)] != j.name() {
		return
	}
	if err := j.transferLeadership(ctx, info.Config.Name, j.name()); err == nil {
		j.log.Info("leading shard", "stream", info.Config.Name)
	}
}

// transferLeadership asks a stream's leader to hand over to a server.
func (j *Journal) transferLeadership(ctx context.Context, stream, server string) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return j.requestOnce(ctx, "STREAM.LEADER.STEPDOWN."+stream, map[string]any{"placement": map[string]string{"preferred": server}}, &struct{}{})
}

// trySharding enables sharding once no v1 server is left, because v1 cannot find sharded tables.
func (j *Journal) trySharding(ctx context.Context) {
	firstShard, err := j.stream(ctx, locateIn("1", "*").stream)
	if err == nil && firstShard == nil {
		var hasV1 bool
		hasV1, err = j.hasV1Server(ctx)
		if hasV1 {
			return
		}
	}
	if err == nil {
		err = j.configure(ctx, true)
	}
	if err != nil && !j.js.Conn().IsClosed() {
		j.log.Warn("cannot enable sharding yet", "error", err)
	}
}

// hasV1Server reports whether a v1 server uses the log. Only v1 creates a consumer when notified of an unknown table,
// so this sends such a notification and listens.
func (j *Journal) hasV1Server(ctx context.Context) (bool, error) {
	nc, id := j.js.Conn(), nats.NewInbox()[len(nats.InboxPrefix):]
	consumerRequests, err := nc.SubscribeSync("$JS.API.CONSUMER.CREATE." + legacyStream + ".*.table." + id)
	if err != nil {
		return false, err
	}
	defer func() { _ = consumerRequests.Unsubscribe() }()
	msg := nats.NewMsg("told." + id)
	msg.Header.Set(jetstream.SequenceHeader, "2")
	msg.Header.Set(jetstream.LastSequenceHeader, "1")
	if err := nc.PublishMsg(msg); err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_, err = consumerRequests.NextMsgWithContext(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		return false, nil
	}
	return err == nil, err
}
