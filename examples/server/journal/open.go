package journal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"reflect"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Options configure a new log.
type Options struct {
	Replicas int           // copies of each entry; 0 means one per server, up to 3
	Keep     time.Duration // retention time of snapshots and records; 0 means forever
	Most     int64         // maximum total size in bytes; 0 or less means unlimited

	// Change selects the options that also apply to an existing log. All servers share the log, so one server's defaults
	// must not overwrite its settings.
	Change Change

	Log *slog.Logger // optional
}

// Change selects fields of [Options].
type Change struct{ Replicas, Keep, Most bool }

// Open opens the log, creating it if necessary. It fails while a cluster has no quorum or is still receiving its log, so
// callers retry. Every server of an external cluster must be NATS 2.11.7 or newer.
func Open(ctx context.Context, nc *nats.Conn, o Options) (*Journal, error) {
	if err := nodeOf(nc).checkStarted(); err != nil {
		return nil, err
	}
	if err := checkServers(ctx, nc); err != nil {
		return nil, err
	}
	js, err := jetstream.New(nc)
	if err != nil {
		return nil, err
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	j := &Journal{js: js, log: o.Log, options: o, outages: map[string]*outage{}, replicas: map[string]*replicaStatus{}}
	legacy, err := j.stream(ctx, legacyStream)
	if err != nil {
		return nil, err
	}
	if err := j.checkRestored(ctx, legacy != nil); err != nil {
		return nil, err
	}
	var shard *jetstream.StreamInfo
	for i := 1; i <= shards && shard == nil; i++ { // a damaged log may lack the first shard
		if shard, err = j.stream(ctx, locateIn(strconv.Itoa(i), "*").stream); err != nil {
			return nil, err
		}
	}
	// An existing log without shards stays unsharded for now, because a v1 server may be using it.
	err = j.configure(ctx, legacy == nil || shard != nil)
	if err == nil && legacy == nil && o.Change != (Change{}) {
		err = j.configure(ctx, true) // a server that created a stream at the same time may have replaced its options
	}
	if err != nil {
		return nil, err
	}
	if e := nodeOf(nc); e != nil {
		e.openFinished.Store(true)
		e.recordStreams() // the manifest must list the streams before the first write
	} else if err := j.checkLeaders(ctx); err != nil {
		return nil, err
	}
	_ = j.checkDamage() // called only to log any damage at startup
	go j.watch()
	return j, nil
}

// stream returns a stream's configuration and state, or nil if it does not exist.
func (j *Journal) stream(ctx context.Context, name string, options ...jetstream.StreamInfoOpt) (info *jetstream.StreamInfo, err error) {
	err = j.retry(ctx, func(ctx context.Context) error {
		s, err := j.js.Stream(ctx, name)
		if err != nil {
			return err
		}
		info = s.CachedInfo()
		if len(options) > 0 {
			info, err = s.Info(ctx, options...)
		}
		return err
	})
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil, nil
	}
	return info, err
}

// entryStreamConfig returns the configuration of a stream of entries.
func (j *Journal) entryStreamConfig(at location, notifySubject string) jetstream.StreamConfig {
	return jetstream.StreamConfig{
		Name: at.stream, Subjects: []string{at.subject, at.confirm}, AllowRollup: true, AllowDirect: at.stream != legacyStream,
		// This notifies all servers of each stored entry.
		RePublish: &jetstream.RePublish{Source: at.subject, Destination: notifySubject},
	}
}

// configure creates or updates all streams. Each gets an equal share of the size limit; the legacy stream also gets the
// shares of shards that do not exist yet.
func (j *Journal) configure(ctx context.Context, sharded bool) error {
	share := max(1, j.options.Most/(shards+2))
	var configs []jetstream.StreamConfig
	for i := 1; sharded && i <= shards; i++ {
		n := strconv.Itoa(i)
		configs = append(configs, j.entryStreamConfig(locateIn(n, "*"), "told."+n+".{{wildcard(1)}}"))
	}
	configs = append(configs, jetstream.StreamConfig{
		Name: documentStream, Subjects: []string{snapshotSubjects, recordSubjects}, MaxMsgsPerSubject: 1, MaxAge: j.options.Keep,
	}, j.entryStreamConfig(locations("*")[0], "told.{{wildcard(1)}}"))
	for _, c := range configs {
		c.MaxBytes = share
		if j.options.Most <= 0 {
			c.MaxBytes = -1
		} else if !sharded && c.Name == legacyStream {
			c.MaxBytes *= shards + 1
		}
		c.Discard = jetstream.DiscardNew // a full stream refuses writes and loses nothing
		if err := j.ensureStream(ctx, c); err != nil {
			return fmt.Errorf("configure stream %s: %w", c.Name, err)
		}
	}
	if !j.sharded.Swap(sharded) && sharded {
		j.log.Info("sharding enabled for new tables")
	}
	return nil
}

// ensureStream creates a stream, or applies the selected options to an existing one.
func (j *Journal) ensureStream(ctx context.Context, want jetstream.StreamConfig) error {
	info, err := j.stream(ctx, want.Name)
	if err != nil {
		return err
	}
	if want.Replicas, err = j.wantedReplicas(ctx); err != nil {
		return err
	}
	if j.options.Replicas > 0 {
		want.Metadata = map[string]string{replicasKey: strconv.Itoa(j.options.Replicas)}
	}
	if info == nil {
		return j.create(ctx, want)
	}
	return j.applyOptions(ctx, info, want)
}

// create creates a stream. If another server has just done so with its own options, create applies the options that
// Options.Change selects.
func (j *Journal) create(ctx context.Context, want jetstream.StreamConfig) error {
	if _, err := j.js.CreateStream(ctx, want); !errors.Is(err, jetstream.ErrStreamNameAlreadyInUse) {
		return err
	}
	switch info, err := j.stream(ctx, want.Name); {
	case err != nil:
		return err
	case info != nil:
		return j.applyOptions(ctx, info, want)
	case j.options.Change != Change{}:
		return errors.New("another server is creating it")
	}
	return nil
}

// applyOptions applies the options that Options.Change selects to an existing stream.
func (j *Journal) applyOptions(ctx context.Context, info *jetstream.StreamInfo, want jetstream.StreamConfig) error {
	c, change := info.Config, j.options.Change
	c.Discard = want.Discard // earlier releases dropped the oldest records
	if change.Replicas {
		c.Replicas = j.changedReplicas(c.Replicas, want.Replicas)
		c.Metadata = withMetadata(c.Metadata, replicasKey, want.Metadata[replicasKey])
	}
	if change.Keep && c.MaxAge != want.MaxAge {
		c.MaxAge = want.MaxAge
		c.Duplicates = 0 // NATS chooses a deduplication window that fits
	}
	if change.Most {
		c.MaxBytes = j.changedSizeLimit(info, want.MaxBytes)
	}
	return j.update(ctx, info.Config, c)
}

// changedReplicas returns a stream's new number of replicas. The default removes none of the first three, because the
// cluster may have more nodes than this one lists.
func (j *Journal) changedReplicas(current, wanted int) int {
	if j.options.Replicas <= 0 && clustered(j.js.Conn()) {
		return max(wanted, min(current, maxDefaultReplicas))
	}
	return wanted
}

// changedSizeLimit returns a stream's new size limit, given its share of the total.
func (j *Journal) changedSizeLimit(info *jetstream.StreamInfo, share int64) int64 {
	limit := share
	if info.Config.Name == legacyStream {
		limit = legacySizeLimit(info, share)
	}
	if j.wouldTruncate(info, limit) {
		j.log.Warn("size limit not lowered: NATS before 2.15 could delete data", "stream", info.Config.Name, "bytes", info.State.Bytes)
		return info.Config.MaxBytes
	}
	return limit
}

// legacySizeLimit returns more than the legacy stream's share if over half of that is used. v1 gave this stream the whole
// limit, and its matches need room to finish.
func legacySizeLimit(info *jetstream.StreamInfo, share int64) int64 {
	used := int64(info.State.Bytes)
	if share <= 0 || 2*used <= share {
		return share
	}
	room := used + share
	if info.Config.MaxBytes > 0 {
		room = min(room, info.Config.MaxBytes)
	}
	return max(share, room)
}

// update changes a stream's configuration, and logs the changes that delete data or copies of it.
func (j *Journal) update(ctx context.Context, old, c jetstream.StreamConfig) error {
	if reflect.DeepEqual(c, old) {
		return nil
	}
	_, err := j.js.UpdateStream(ctx, c)
	if errorCode(err) == codeNoPeers && j.options.Replicas <= 0 && c.Replicas != old.Replicas {
		if _, logged := j.pendingReplicas.Swap(c.Name, c.Replicas); !logged {
			j.log.Warn("too few servers are running for more replicas; retrying", "stream", c.Name, "replicas", old.Replicas, "wanted", c.Replicas)
		}
		c.Replicas = old.Replicas
		return j.update(ctx, old, c)
	}
	if err != nil {
		return err
	}
	if c.Replicas < old.Replicas {
		j.log.Warn("replicas lowered: copies are being deleted; -replicas 0 restores the default", "stream", c.Name, "from", old.Replicas, "to", c.Replicas)
	} else if c.Replicas > old.Replicas {
		j.pendingReplicas.Delete(c.Name)
		j.log.Info("replicas raised", "stream", c.Name, "from", old.Replicas, "to", c.Replicas)
	}
	if c.MaxAge > 0 && (old.MaxAge == 0 || c.MaxAge < old.MaxAge) {
		j.log.Warn("retention time lowered: older records are being deleted", "stream", c.Name, "from", old.MaxAge, "to", c.MaxAge)
	}
	return nil
}

// wouldTruncate reports whether an old NATS server might delete messages to meet a lower limit. The margin is for
// concurrent writes.
func (j *Journal) wouldTruncate(info *jetstream.StreamInfo, limit int64) bool {
	lower := limit > 0 && (info.Config.MaxBytes < 0 || limit < info.Config.MaxBytes)
	return older(j.js.Conn().ConnectedServerVersion(), archiveNATS) && lower && 2*int64(info.State.Bytes) > limit
}

// wantedReplicas returns the number of replicas for a stream.
func (j *Journal) wantedReplicas(ctx context.Context) (int, error) {
	if !j.options.Change.Replicas {
		first, err := j.stream(ctx, legacyStream)
		if err != nil {
			return 0, err
		}
		if first != nil { // match the existing streams
			return first.Config.Replicas, nil
		}
	}
	if j.options.Replicas > 0 {
		return j.options.Replicas, nil
	}
	return defaultReplicas(j.js.Conn()), nil
}
