package journal

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
	"github.com/cardverse/rules/examples/server/internal/membership"
)

// restoreMarker is an empty stream that exists during a restore, so that nothing mistakes part of a log for all of it.
const restoreMarker = "RESTORING"

var errRestoring = errors.New("a backup is being restored; if that was interrupted, delete the streams KEPT, TABLES* and " +
	restoreMarker + ", and restore it again")

// Restore creates a log from a backup, and compares it with the backup before any server can open it. It refuses an
// incomplete backup or an existing log before it writes anything, and deletes what it has written after any other
// failure. Input without random access is copied to a temporary file.
//
// In a cluster, each stream gets three replicas, or as many as the backup had if that is more, servers permitting.
func Restore(ctx context.Context, nc *nats.Conn, from io.Reader) error {
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	file, ok := section(from)
	if !ok {
		temp, err := os.CreateTemp("", "cardverse-restore-")
		if err != nil {
			return err
		}
		defer os.Remove(temp.Name())
		defer temp.Close()
		size, err := io.Copy(temp, from)
		if err != nil {
			return err
		}
		file = io.NewSectionReader(temp, 0, size)
	}
	backup, err := backupfile.Read(file)
	if err != nil {
		return fmt.Errorf("%w; nothing was restored", err)
	}
	j := &Journal{js: js}
	for _, name := range append([]string{restoreMarker}, streams()...) {
		switch info, err := j.stream(ctx, name); {
		case err != nil:
			return err
		case info != nil && name == restoreMarker:
			return errRestoring
		case info != nil:
			return fmt.Errorf("stream %s already exists; restore needs an empty event log: "+
				"stop the servers and, if you do not need their data, delete the streams KEPT and TABLES* with a NATS client", name)
		}
	}
	if err := j.createMarker(ctx, rand.Text()); err != nil {
		return err
	}
	if err = j.restoreVerified(ctx, backup, "restored"); err == nil {
		return j.deleteMarker(ctx) // a failure from here on must not delete the log: servers may already be using it
	}
	if version := nc.ConnectedServerVersion(); older(version, archiveNATS) && slices.ContainsFunc(backup, backupfile.Stream.IsArchive) {
		err = fmt.Errorf("this backup needs NATS %s or newer, not %s: %w", archiveNATS, version, err)
	}
	return errors.Join(err, j.deleteStreams(context.WithoutCancel(ctx), append(streams(), restoreMarker)...))
}

// section returns the unread part of a reader with random access.
func section(r io.Reader) (*io.SectionReader, bool) {
	file, ok := r.(interface {
		io.ReaderAt
		io.Seeker
	})
	if !ok {
		return nil, false
	}
	start, err1 := file.Seek(0, io.SeekCurrent) // fails for a pipe
	end, err2 := file.Seek(0, io.SeekEnd)
	return io.NewSectionReader(file, start, end-start), err1 == nil && err2 == nil
}

// createMarker creates the marker. It takes over a marker with the same owner, and fails if there is another.
func (j *Journal) createMarker(ctx context.Context, owner string) error {
	return j.withReplicas(1, func(n int) error {
		return j.retry(ctx, func(ctx context.Context) error {
			_, err := j.js.CreateStream(ctx, jetstream.StreamConfig{Name: restoreMarker, Description: owner, MaxBytes: 1 << 10, Replicas: n})
			return err
		})
	})
}

// deleteMarker deletes the marker. It retries until ctx ends.
func (j *Journal) deleteMarker(ctx context.Context) error {
	for {
		if err := j.deleteStreams(ctx, restoreMarker); err == nil || !sleep(ctx, time.Second) {
			return err
		}
	}
}

// restoreVerified restores the streams of a backup, and then repeats those that it cannot verify. The caller holds the
// marker. The argument cluster names the target for markVerified.
func (j *Journal) restoreVerified(ctx context.Context, backup []backupfile.Stream, cluster string) error {
	const attempts = 5
	errs := make([]error, len(backup))
	for attempt := 1; ; attempt++ {
		for i, s := range backup {
			if attempt > 1 && errs[i] == nil {
				continue
			}
			errs[i] = j.deleteStreams(ctx, s.Config.Name)
			if errs[i] == nil {
				errs[i] = j.restoreStream(ctx, s)
			}
			if errs[i] == nil {
				errs[i] = j.replicate(ctx, s)
			}
		}
		var all sync.WaitGroup
		for i, s := range backup {
			all.Go(func() {
				if errs[i] == nil {
					errs[i] = j.verify(ctx, s)
				}
				if errs[i] == nil {
					errs[i] = j.markVerified(ctx, s.Config.Name, cluster)
				}
				if errs[i] != nil {
					errs[i] = fmt.Errorf("%s: %w", s.Config.Name, errs[i])
				}
			})
		}
		all.Wait()
		err := cmp.Or(errs...)
		if err == nil || attempt == attempts || ctx.Err() != nil {
			return err
		}
		if j.log != nil {
			j.log.Warn("restoring a stream again", "error", err)
		}
		// NATS removes a failed copy in the background. Until then, another restore fails or is removed with it.
		if !sleep(ctx, time.Second) {
			return errors.Join(err, ctx.Err())
		}
	}
}

// replicate gives a restored stream all its replicas.
func (j *Journal) replicate(ctx context.Context, s backupfile.Stream) error {
	return j.withReplicas(min(s.Config.Replicas, server.StreamMaxReplicas), func(n int) error {
		return j.reconfigure(ctx, s.Config.Name, func(c *jetstream.StreamConfig) { c.Replicas = n })
	})
}

// reconfigure changes a stream's configuration once the stream has a leader. NATS deletes all expired messages before it
// responds.
func (j *Journal) reconfigure(ctx context.Context, stream string, change func(*jetstream.StreamConfig)) error {
	info, err := j.awaitLeader(ctx, stream)
	if info == nil {
		return errors.Join(jetstream.ErrStreamNotFound, err)
	}
	change(&info.Config)
	return j.retryLong(ctx, info.State, func(ctx context.Context) error {
		_, err := j.js.UpdateStream(ctx, info.Config)
		return err
	})
}

// restoreStream sends a stream to NATS, as a single replica. With more, the empty followers elect a leader if the receiver
// stalls, and that leader's snapshot crashes the receiver in NATS 2.15.3.
func (j *Journal) restoreStream(ctx context.Context, s backupfile.Stream) error {
	about := backupfile.About{Config: maps.Clone(s.About.Config), State: s.About.State}
	about.Config["metadata"], _ = json.Marshal(withMetadata(s.Config.Metadata, replicasKey, "")) // cannot fail for strings
	var response struct {
		To string `json:"deliver_subject"`
	}
	about.Config["num_replicas"] = json.RawMessage("1")
	request, cancel := context.WithTimeout(ctx, twoElections)
	defer cancel()
	err := j.requestOnce(request, "STREAM.RESTORE."+s.Config.Name, about, &response)
	for from, chunk := s.Open(), make([]byte, 128<<10); err == nil; {
		var n int
		if n, err = io.ReadFull(from, chunk); err == io.EOF {
			return j.sendChunk(ctx, response.To, nil, time.Minute+workTime(s.State)) // NATS may still have to open the stream
		} else if err == nil || err == io.ErrUnexpectedEOF {
			err = j.sendChunk(ctx, response.To, chunk[:n], twoElections)
		}
	}
	return err
}

// sendChunk sends part of a snapshot, or nothing to end it. The receiver's subscription can reach this server later than
// its response did; until then nothing is delivered, so a retry is safe.
func (j *Journal) sendChunk(ctx context.Context, to string, chunk []byte, wait time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	response, err := j.js.Conn().RequestWithContext(ctx, to, chunk)
	for end := time.Now().Add(timeout); errors.Is(err, nats.ErrNoResponders) && time.Now().Before(end) && sleep(ctx, 20*time.Millisecond); {
		response, err = j.js.Conn().RequestWithContext(ctx, to, chunk)
	}
	var failure struct{ Error *jetstream.APIError }
	if err == nil && json.Unmarshal(response.Data, &failure) == nil && failure.Error != nil {
		return failure.Error
	}
	return err
}

// withReplicas calls create with the default number of replicas, or with minimum if that is more. If the cluster has too
// few servers it tries fewer replicas, but never fewer than two.
func (j *Journal) withReplicas(minimum int, create func(replicas int) error) error {
	if !clustered(j.js.Conn()) {
		return create(1)
	}
	for n := max(minimum, defaultReplicas(j.js.Conn())); ; n-- {
		// An embedded node knows the size of its cluster, so its caller waits for the missing servers instead.
		if err := create(n); errorCode(err) != codeNoPeers || n <= 2 || nodeOf(j.js.Conn()) != nil && n <= maxDefaultReplicas {
			return err
		}
	}
}

// deleteStreams deletes those of the streams that exist, in order, and stops at the first failure.
func (j *Journal) deleteStreams(ctx context.Context, names ...string) error {
	for _, name := range names {
		err := j.retry(ctx, func(ctx context.Context) error { return j.js.DeleteStream(ctx, name) })
		if err != nil && !errors.Is(err, jetstream.ErrStreamNotFound) {
			return fmt.Errorf("delete stream %s: %w", name, err)
		}
	}
	return nil
}

// checkRestored returns an error while a restore or import is incomplete. The caller has looked for the log first:
// the marker is created before any stream, so a log that existed without it is whole.
func (j *Journal) checkRestored(ctx context.Context, exists bool) error {
	e := nodeOf(j.js.Conn())
	if exists && e.inCluster() && !e.isJoining() {
		return nil // this node has seen the whole log before, and this check would need a quorum of all nodes
	}
	marker, err := j.stream(ctx, restoreMarker)
	switch {
	case err != nil:
		return err
	case e != nil && membership.Imports(e.cluster) && (marker != nil || !exists):
		return errImporting
	case marker != nil:
		return errRestoring
	}
	return nil
}
