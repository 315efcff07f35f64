package journal

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/membership"
)

// restoreMarker is an empty stream that exists during a restore, so that nothing mistakes part of a log for all of it.
const restoreMarker = "RESTORING"

var errRestoring = errors.New("a backup is being restored; if that was interrupted, delete the streams KEPT, TABLES* and " +
	restoreMarker + ", and restore it again")

// Restore creates a log from a backup. It refuses a truncated backup or an existing log before it writes anything, and
// deletes what it has written after any other failure. Input that cannot seek is copied to a temporary file.
//
// In a cluster, each stream gets three replicas, or as many as the backup had if that is more, servers permitting.
func Restore(ctx context.Context, nc *nats.Conn, from io.Reader) error {
	file, seekable := from.(io.ReadSeeker)
	var start int64
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	if seekable {
		start, err = file.Seek(0, io.SeekCurrent) // fails for a pipe
	}
	if !seekable || err != nil {
		temp, err := os.CreateTemp("", "cardverse-restore-")
		if err != nil {
			return err
		}
		defer os.Remove(temp.Name())
		defer temp.Close()
		file, from, start = temp, io.TeeReader(from, temp), 0
	}
	if err := verifyBackup(from); err != nil {
		return err
	}
	if _, err := file.Seek(start, io.SeekStart); err != nil {
		return err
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
	created, err := j.restoreMarked(ctx, file, rand.Text())
	if err == nil {
		return nil
	}
	if version := nc.ConnectedServerVersion(); older(version, archiveNATS) && strings.Contains(err.Error(), "tar") {
		err = fmt.Errorf("this backup needs NATS %s or newer, not %s: %w", archiveNATS, version, err)
	}
	slices.Reverse(created) // the marker goes last
	return errors.Join(err, j.deleteStreams(context.WithoutCancel(ctx), created...))
}

// restoreMarked restores a verified backup while the marker exists. It returns the streams that it created.
// It takes over a marker with the same owner, and fails if there is another.
func (j *Journal) restoreMarked(ctx context.Context, from io.Reader, owner string) (created []string, err error) {
	marker := jetstream.StreamConfig{Name: restoreMarker, Description: owner, MaxBytes: 1 << 10}
	err = j.withReplicas(1, func(n int) error {
		marker.Replicas = n
		_, err := j.js.CreateStream(ctx, marker)
		return err
	})
	if err != nil {
		return nil, err
	}
	created = []string{restoreMarker}
	if err := j.restoreStreams(ctx, from, func(stream string) { created = append(created, stream) }); err != nil {
		return created, err
	}
	for _, name := range created[1:] { // NATS restores a stream on one server, and replicates it afterwards
		for {
			info, _ := j.stream(ctx, name)
			if info != nil && 2*countReplicas(info).Current > info.Config.Replicas {
				break
			}
			if !sleep(ctx, 50*time.Millisecond) {
				return created, ctx.Err()
			}
		}
	}
	// The log is whole, so a failure from here on must not delete it: servers may already be using it.
	for err = j.deleteStreams(ctx, restoreMarker); err != nil && sleep(ctx, time.Second); {
		err = j.deleteStreams(ctx, restoreMarker)
	}
	return nil, err
}

// withReplicas calls create with the default number of replicas, or with least if that is more. If the cluster has too
// few servers it tries fewer, but not a single one.
func (j *Journal) withReplicas(least int, create func(replicas int) error) error {
	if !clustered(j.js.Conn()) {
		return create(1)
	}
	for n := max(least, defaultReplicas(j.js.Conn())); ; n-- {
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
	if exists && e != nil && e.cluster != "" && !e.joining() {
		return nil // it has seen the whole log before, and this check would need a quorum of all nodes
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

// verifyBackup checks for the end-of-archive marker, which archive/tar does not require.
func verifyBackup(from io.Reader) error {
	const marker = 2 * 512
	counter := &io.LimitedReader{R: from, N: 1 << 62}
	file := tar.NewReader(counter)
	if first, err := file.Next(); err != nil || path.Base(first.Name) != "about.json" {
		return errors.New("not a backup file")
	}
	for {
		_, err := io.Copy(io.Discard, file)
		before := counter.N
		if err == nil {
			_, err = file.Next()
		}
		if err == io.EOF && before-counter.N >= marker {
			return nil
		}
		if err != nil {
			return fmt.Errorf("incomplete backup: cannot read past byte %d (%w); nothing was restored", 1<<62-counter.N, err)
		}
	}
}

// restoreStreams sends a verified backup to NATS, and calls started for each stream that NATS agrees to create.
func (j *Journal) restoreStreams(ctx context.Context, from io.Reader, started func(stream string)) error {
	nc := j.js.Conn()
	stream, to := "", "" // the current stream, and the subject for its chunks
	send := func(chunk []byte) error {
		if stream == "" {
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		response, err := nc.RequestWithContext(ctx, to, chunk)
		if err != nil {
			return fmt.Errorf("%s: %w", stream, err)
		}
		var failure struct{ Error *jetstream.APIError }
		if len(response.Data) > 0 && json.Unmarshal(response.Data, &failure) == nil && failure.Error != nil {
			return fmt.Errorf("%s: %w", stream, failure.Error)
		}
		return nil
	}
	file := tar.NewReader(from)
	for {
		header, err := file.Next()
		if errors.Is(err, io.EOF) && stream != "" {
			return send(nil)
		}
		if err != nil {
			return fmt.Errorf("not a backup file: %w", err)
		}
		text, err := io.ReadAll(file)
		if err != nil {
			return fmt.Errorf("incomplete backup: %w", err)
		}
		if path.Base(header.Name) != "about.json" {
			if err := send(text); err != nil {
				return err
			}
			continue
		}
		if err := send(nil); err != nil { // ends the previous stream
			return err
		}
		stream = path.Dir(header.Name)
		if to, err = j.restore(ctx, stream, text); err != nil {
			return fmt.Errorf("%s: %w", stream, err)
		}
		started(stream)
	}
}

// restore starts restoring a stream, and returns the subject for its chunks.
func (j *Journal) restore(ctx context.Context, stream string, text []byte) (to string, err error) {
	var about struct {
		Config map[string]any  `json:"config"`
		State  json.RawMessage `json:"state"`
	}
	numbers := json.NewDecoder(bytes.NewReader(text))
	numbers.UseNumber()
	if err := numbers.Decode(&about); err != nil {
		return "", err
	}
	number, ok := about.Config["num_replicas"].(json.Number)
	if !ok {
		return "", errors.New("not a backup file: about.json has no stream configuration")
	}
	replicas, _ := number.Int64()
	var response struct {
		To string `json:"deliver_subject"`
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	err = j.withReplicas(int(min(replicas, server.StreamMaxReplicas)), func(n int) error {
		about.Config["num_replicas"] = n
		return j.requestOnce(ctx, "STREAM.RESTORE."+stream, about, &response)
	})
	return response.To, err
}
