package journal

import (
	"context"
	"errors"
	"log/slog"
	"strconv"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Options say how much the log keeps, where a new one is made.
type Options struct {
	Replicas int           // on how many servers of a cluster; 0 for 3, or 1 without a cluster
	Keep     time.Duration // how long snapshots and records are kept; 0 for ever
	Most     int64         // the greatest size of all in bytes; 0 or less for no bound

	// Change has those of them that a log which exists is given, too. It belongs to all servers, so nobody changes it by the way.
	Change Change

	Log *slog.Logger // nil for none
}

// Change says which settings a log that exists is given.
type Change struct{ Replicas, Keep, Most bool }

// Open opens the log, and makes it if it is not there.
func Open(ctx context.Context, nc *nats.Conn, o Options) (*Journal, error) {
	js, err := jetstream.New(nc)
	if err != nil {
		return nil, err
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Most <= 0 {
		o.Most = -1
	}
	j := &Journal{js: js, log: o.Log, options: o, standing: map[string]*standstill{}}
	first, err := j.stream(ctx, legacyStream)
	if err != nil {
		return nil, err
	}
	newer, err := j.stream(ctx, locateIn("1", "*").stream)
	if err != nil {
		return nil, err
	}
	if first != nil && newer == nil { // a server of the first release may be running
		j.sharded.Store(false)
	} else if err := j.enableSharding(ctx); err != nil {
		return nil, err
	}
	if err := j.ensure(ctx, jetstream.StreamConfig{
		Name: documentStream, Subjects: []string{"snapshot.*", "record.*.*"}, MaxMsgsPerSubject: 1, MaxAge: o.Keep,
	}); err != nil {
		return nil, err
	}
	if err := j.ensure(ctx, j.tables(locations("*")[0], "told.{{wildcard(1)}}")); err != nil {
		return nil, err
	}
	go j.watch()
	return j, nil
}

// stream returns what is known of a stream, nil if there is none.
func (j *Journal) stream(ctx context.Context, name string, about ...jetstream.StreamInfoOpt) (info *jetstream.StreamInfo, err error) {
	err = j.retry(ctx, func(ctx context.Context) error {
		s, err := j.js.Stream(ctx, name)
		if err != nil {
			return err
		}
		if info = s.CachedInfo(); len(about) > 0 {
			info, err = s.Info(ctx, about...)
		}
		return err
	})
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return info, nil
}

// tables returns how a stream for tables is made.
func (j *Journal) tables(at location, told string) jetstream.StreamConfig {
	return jetstream.StreamConfig{
		Name: at.stream, Subjects: []string{at.subject, at.confirm}, AllowRollup: true, AllowDirect: at.stream != legacyStream,
		Discard: jetstream.DiscardNew, // a full log refuses entries, and loses none
		// Entries are told to all servers as soon as they are stored.
		RePublish: &jetstream.RePublish{Source: at.subject, Destination: told},
	}
}

// spread lets new tables spread over several streams.
func (j *Journal) enableSharding(ctx context.Context) error {
	for i := range shards {
		n := strconv.Itoa(i + 1)
		if err := j.ensure(ctx, j.tables(locateIn(n, "*"), "told."+n+".{{wildcard(1)}}")); err != nil {
			return err
		}
	}
	j.sharded.Store(true)
	return nil
}

// ensure makes a stream if there is none. Otherwise only what was asked for changes.
func (j *Journal) ensure(ctx context.Context, c jetstream.StreamConfig) error {
	o := j.options
	share := o.Most
	if j.sharded.Load() || c.AllowDirect {
		share = max(-1, o.Most/(shards+2)) // all streams together have no more
	}
	there, err := j.stream(ctx, c.Name)
	if err != nil {
		return err
	}
	if there == nil {
		c.MaxBytes = share
		if c.Replicas, err = j.replicas(ctx); err != nil {
			return err
		}
		_, err = j.js.CreateStream(ctx, c)
		if errors.Is(err, jetstream.ErrStreamNameAlreadyInUse) { // another server was faster
			return nil
		}
		return err
	}
	now := there.Config
	if o.Change.Replicas {
		now.Replicas = o.Replicas
	}
	if o.Change.Keep && c.Name == documentStream {
		now.MaxAge = o.Keep
	}
	if o.Change.Most {
		now.MaxBytes = share
		if share > 0 {
			now.MaxBytes = max(share, 2*int64(there.State.Bytes)) // nothing that is there stops because of it
		}
	}
	if now.Replicas == there.Config.Replicas && now.MaxAge == there.Config.MaxAge && now.MaxBytes == there.Config.MaxBytes {
		return nil
	}
	_, err = j.js.UpdateStream(ctx, now)
	return err
}

// replicas returns on how many servers a new stream is stored.
func (j *Journal) replicas(ctx context.Context) (int, error) {
	if !j.options.Change.Replicas {
		first, err := j.stream(ctx, legacyStream)
		if err != nil {
			return 0, err
		}
		if first != nil { // as what is there
			return first.Config.Replicas, nil
		}
	}
	switch {
	case j.options.Replicas > 0:
		return j.options.Replicas, nil
	case j.js.Conn().ConnectedClusterName() == "":
		return 1, nil
	}
	return 3, nil
}
