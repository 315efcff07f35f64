package journal

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
)

var (
	appendSeconds = promauto.NewHistogram(prometheus.HistogramOpts{
		Name: "cardverse_append_seconds", Help: "Event log append latency.",
		Buckets: []float64{0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2},
	})
	logBytes = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cardverse_log_bytes", Help: "Size of each event log stream in bytes.",
	}, []string{"stream"})
	streamUnavailable = promauto.NewGaugeVec(prometheus.GaugeOpts{
		Name: "cardverse_log_standing", Help: "1 if the stream is not accepting writes.",
	}, []string{"stream"})
)

// outage is a period in which a stream refuses writes.
type outage struct {
	since         time.Time
	refusedWrites int
}

func (j *Journal) unavailable(stream string) bool {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	return j.outages[stream] != nil
}

// recordOutage probes a failing stream until it recovers. It logs the start and the end once, not per table.
func (j *Journal) recordOutage(at location, cause error) {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	if o := j.outages[at.stream]; o != nil {
		o.refusedWrites++
		return
	}
	o := &outage{time.Now(), 1}
	j.outages[at.stream] = o
	streamUnavailable.WithLabelValues(at.stream).Set(1)
	j.log.Warn("event log is not accepting writes", "stream", at.stream, "error", cause)
	go func() {
		for errors.Is(cause, ErrAway) && !j.js.Conn().IsClosed() {
			time.Sleep(500 * time.Millisecond)
			cause = j.probe(context.Background(), at)
		}
		j.mutex.Lock()
		defer j.mutex.Unlock()
		delete(j.outages, at.stream)
		streamUnavailable.WithLabelValues(at.stream).Set(0)
		if !j.js.Conn().IsClosed() {
			j.log.Info("event log is accepting writes again", "stream", at.stream, "after", time.Since(o.since).Round(time.Millisecond), "refused", o.refusedWrites)
		}
	}()
}

// probe writes a message of typical size. It is unconditional, so the probes of several servers cannot conflict.
func (j *Journal) probe(ctx context.Context, at location) error {
	return j.rollup(ctx, at, make([]byte, 1000))
}

// documentInfo returns the record store's element of infos, which is in the order of streams(), with that store last.
func documentInfo(infos []*jetstream.StreamInfo) *jetstream.StreamInfo { return infos[len(infos)-1] }

// checkDocuments returns ErrFull if the record store has no room for a typical record, or for the last one refused.
// If info is nil, it returns the previous result.
func (j *Journal) checkDocuments(info *jetstream.StreamInfo) error {
	if info != nil {
		const typicalRecordBytes = 16 << 10
		limit := info.Config.MaxBytes
		reserve := min(typicalRecordBytes, limit/8) // the cap keeps a small store from counting as full too early
		full := limit > 0 && int64(info.State.Bytes)+reserve+j.refusedSize.Load() > limit
		j.mutex.Lock()
		defer j.mutex.Unlock()
		switch was := j.documentsFull.Swap(full); {
		case full && !was:
			streamUnavailable.WithLabelValues(documentStream).Set(1)
			j.log.Warn("record store is full; raise -most or lower -keep", "stream", documentStream, "limit", limit)
		case was && !full:
			streamUnavailable.WithLabelValues(documentStream).Set(0)
			j.refusedSize.Store(0)
			j.log.Info("record store has room again", "stream", documentStream)
		}
	}
	if j.documentsFull.Load() {
		return errors.Join(ErrAway, ErrFull)
	}
	return nil
}

// ErrBehind is returned by Healthy while this server's replica is catching up.
var ErrBehind = errors.New("this server's log replica is still catching up")

// Healthy returns nil if a shard accepts writes, no store is full or damaged, and this server's replica, if any, is
// current. Other replicas may be missing.
func (j *Journal) Healthy(ctx context.Context) error {
	if err := j.checkDamage(); err != nil {
		return err
	}
	if e := nodeOf(j.js.Conn()); e != nil && e.lacksClient.Load() {
		return ErrAway // the disk is full, even if a probe would still fit into a block's last page
	}
	all := locations("")
	if !j.sharded.Load() {
		all = all[:1]
	}
	errs := make([]error, len(all))
	var wait sync.WaitGroup
	for i, at := range all {
		wait.Go(func() { errs[i] = j.probe(ctx, at) })
	}
	infos, behind := j.survey(ctx)
	wait.Wait()
	if err := j.checkDocuments(documentInfo(infos)); err != nil {
		return err
	}
	for _, err := range errs {
		if errors.Is(err, ErrFull) {
			return err
		}
	}
	if behind {
		return ErrBehind
	}
	if len(errs) > 1 {
		errs = errs[1:] // the legacy stream takes no new tables
	}
	if slices.Contains(errs, nil) { // a shard without a leader affects all servers equally
		return nil
	}
	return errs[0]
}

// name returns the name of this server in its cluster.
func (j *Journal) name() string {
	if e := nodeOf(j.js.Conn()); e != nil {
		return e.config.ServerName
	}
	return j.js.Conn().Opts.Name
}
