package journal

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

var (
	appended = promauto.NewHistogram(prometheus.HistogramOpts{
		Name: "cardverse_append_seconds", Help: "Event log append latency.",
		Buckets: []float64{0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2},
	})
	size = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cardverse_log_bytes", Help: "Size of each event log stream in bytes.",
	}, []string{"stream"})
	standing = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cardverse_log_standing", Help: "1 if the stream is not accepting writes.",
	}, []string{"stream"})
)

// standstill is a time in which a stream takes no entries.
type standstill struct {
	since   time.Time
	refused int
}

// stands reports whether a stream takes no entries.
func (j *Journal) stands(stream string) bool {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	return j.standing[stream] != nil
}

// stand notes that a stream takes no entries, and asks it until it does. There is a line about the beginning and one about the
// end, whatever the number of tables.
func (j *Journal) stand(at location, why error) {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	if s := j.standing[at.stream]; s != nil {
		s.refused++
		return
	}
	s := &standstill{time.Now(), 1}
	j.standing[at.stream] = s
	standing.WithLabelValues(at.stream).Set(1)
	j.log.Warn("event log is not accepting writes", "stream", at.stream, "error", why)
	go func() {
		for errors.Is(why, ErrAway) && !j.js.Conn().IsClosed() {
			time.Sleep(500 * time.Millisecond)
			why = j.probe(context.Background(), at)
		}
		j.mutex.Lock()
		defer j.mutex.Unlock()
		delete(j.standing, at.stream)
		standing.WithLabelValues(at.stream).Set(0)
		if !j.js.Conn().IsClosed() {
			j.log.Info("event log is accepting writes again", "stream", at.stream, "after", time.Since(s.since).Round(time.Millisecond), "refused", s.refused)
		}
	}()
}

// probe returns nil if a stream takes entries: one of the usual size has room.
func (j *Journal) probe(ctx context.Context, at location) error {
	at.subject += "-none" // no table
	return j.confirm(ctx, at, 0, make([]byte, 1000))
}

// ErrBehind is returned by Healthy while a server of a cluster still gets what it has missed.
var ErrBehind = errors.New("this server's log replica is still catching up")

// Healthy returns nil if new tables can be opened and, where this server has a copy of the log, that has everything. Then
// another server may stop.
func (j *Journal) Healthy(ctx context.Context) error {
	all := locations("")
	if j.sharded.Load() {
		all = all[1:]
	} else {
		all = all[:1]
	}
	errs := make([]error, len(all))
	var wait sync.WaitGroup
	for i, at := range all {
		wait.Go(func() {
			errs[i] = j.probe(ctx, at)
			if info, err := j.stream(ctx, at.stream); err == nil && info != nil && info.Cluster != nil && slices.ContainsFunc(info.Cluster.Replicas, func(p *jetstream.PeerInfo) bool {
				return p.Name == j.name() && !p.Current && p.Lag > 100 // a few are always on their way
			}) {
				errs[i] = ErrBehind
			}
		})
	}
	wait.Wait()
	away := 0
	for _, err := range errs {
		if errors.Is(err, ErrFull) || errors.Is(err, ErrBehind) {
			return err
		}
		if err != nil {
			away++
		}
	}
	if away < len(all) { // the others stand still until there is a new leader, for all servers alike
		return nil
	}
	return errs[0]
}

// name returns the name of this server in its cluster.
func (j *Journal) name() string { return j.js.Conn().Opts.Name }

// often is how often a server looks after the log.
var watchInterval = 10 * time.Second

// watch does what is due at the log now and then, until the connection is closed.
func (j *Journal) watch() {
	closed := j.js.Conn().StatusChanged(nats.CLOSED)
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 4*timeout)
		if !j.sharded.Load() {
			j.trySharding(ctx)
		}
		for i, at := range append(locations("*"), location{stream: documentStream}) {
			if info, err := j.stream(ctx, at.stream); err == nil && info != nil {
				size.WithLabelValues(at.stream).Set(float64(info.State.Bytes))
				j.lead(ctx, i, info)
			}
		}
		cancel()
		select {
		case <-closed:
			return
		case <-time.After(watchInterval):
		}
	}
}

// lead makes this server the leader of its share of the streams, so that the loss of one touches a part of the tables.
func (j *Journal) lead(ctx context.Context, i int, info *jetstream.StreamInfo) {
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
	var answer struct{}
	if err := j.requestOnce(ctx, "STREAM.LEADER.STEPDOWN."+info.Config.Name, map[string]any{"placement": map[string]string{"preferred": j.name()}}, &answer); err == nil {
		j.log.Info("leading shard", "stream", info.Config.Name)
	}
}

// trySpread lets new tables spread once all servers know how: where one of the first release is left, people could not find them.
func (j *Journal) trySharding(ctx context.Context) {
	newer, err := j.stream(ctx, locateIn("1", "*").stream)
	if err == nil && newer == nil {
		released := false
		if released, err = j.released(ctx); released {
			return
		}
	}
	if err == nil {
		err = j.enableSharding(ctx)
	}
	if err != nil {
		j.log.Warn("cannot enable sharding yet", "error", err)
		return
	}
	j.log.Info("sharding enabled for new tables")
}

// released reports whether a server of the first release uses the log. When such a server is told of a table that it does not
// know, it makes a consumer to read it; newer ones never do. So this tells of a table that is not there, and listens.
func (j *Journal) released(ctx context.Context) (bool, error) {
	nc, id := j.js.Conn(), nats.NewInbox()[len(nats.InboxPrefix):]
	made, err := nc.SubscribeSync("$JS.API.CONSUMER.CREATE." + legacyStream + ".*.table." + id)
	if err != nil {
		return false, err
	}
	defer func() { _ = made.Unsubscribe() }()
	msg := nats.NewMsg("told." + id)
	msg.Header.Set(jetstream.SequenceHeader, "2")
	msg.Header.Set(jetstream.LastSequenceHeader, "1")
	if err := nc.PublishMsg(msg); err != nil {
		return false, err
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_, err = made.NextMsgWithContext(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		return false, nil
	}
	return err == nil, err
}
