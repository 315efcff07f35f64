package journal

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// A backup is a tar file with a directory per stream: about.json, then the chunks of a NATS stream snapshot.

// Backup writes a copy of the log, which may be in use. Each stream is consistent in itself.
func Backup(ctx context.Context, nc *nats.Conn, to io.Writer) error {
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	j := &Journal{js: js}
	if marker, _ := j.stream(ctx, restoreMarker); marker != nil {
		return errRestoring
	}
	file := tar.NewWriter(to)
	n := 0
	// Documents come first, so that no table snapshot is newer than the entries in the backup.
	for _, at := range append([]location{{stream: documentStream}}, locations("*")...) {
		chunks, about, err := j.snapshot(ctx, at.stream)
		if e := nodeOf(nc); err == nil && chunks == nil && e != nil && e.dir.HasStream(at.stream) {
			err = errors.New("NATS cannot open the stream's files")
		} else if err == nil && chunks == nil {
			continue
		}
		if err == nil {
			err = j.backup(ctx, at.stream, chunks, about, file)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", at.stream, err)
		}
		n++
	}
	if n == 0 {
		return errors.New("no event log found")
	}
	return file.Close()
}

// snapshot requests a stream snapshot and returns the subscription for its chunks, or nil if there is no such stream.
// It retries with a growing timeout, to outlast the flush that precedes a snapshot.
func (j *Journal) snapshot(ctx context.Context, stream string) (chunks *nats.Subscription, about map[string]json.RawMessage, err error) {
	nc := j.js.Conn()
	for wait := 4 * time.Second; ; wait *= 2 {
		if exists, err := j.awaitLeader(ctx, stream); !exists || err != nil {
			return nil, nil, err
		}
		if chunks, err = nc.SubscribeSync(nc.NewInbox()); err != nil { // a new inbox, because an earlier attempt may still deliver
			return nil, nil, err
		}
		once, cancel := context.WithTimeout(ctx, wait)
		err = j.requestOnce(once, "STREAM.SNAPSHOT."+stream, map[string]any{"deliver_subject": chunks.Subject, "no_consumers": true}, &about)
		if cancel(); err == nil {
			return chunks, about, nil
		}
		_ = chunks.Unsubscribe()
		if ctx.Err() != nil || wait > time.Minute || !errors.Is(err, context.DeadlineExceeded) {
			return nil, nil, err
		}
	}
}

// awaitLeader waits until a stream has a leader, and reports whether it exists.
func (j *Journal) awaitLeader(ctx context.Context, stream string) (exists bool, err error) {
	const twoElections = 20 * time.Second
	for end := time.Now().Add(twoElections); time.Now().Before(end); {
		info, err := j.stream(ctx, stream)
		if err == nil && (info == nil || hasLeader(info)) || !clustered(j.js.Conn()) {
			return info != nil, err
		}
		if !sleep(ctx, 250*time.Millisecond) {
			return false, ctx.Err()
		}
	}
	return false, errors.New("the cluster has no quorum: start more of its nodes or, if they are lost, stop this one and back up its directory")
}

// backup writes a stream's chunks to the file.
func (j *Journal) backup(ctx context.Context, stream string, chunks *nats.Subscription, about map[string]json.RawMessage, file *tar.Writer) error {
	defer func() { _ = chunks.Unsubscribe() }()
	write := func(name string, text []byte) error {
		if err := file.WriteHeader(&tar.Header{Name: path.Join(stream, name), Mode: 0o600, Size: int64(len(text)), ModTime: time.Now()}); err != nil {
			return err
		}
		_, err := file.Write(text)
		return err
	}
	text, err := json.Marshal(map[string]json.RawMessage{"config": about["config"], "state": about["state"]})
	if err != nil {
		return err
	}
	if err := write("about.json", text); err != nil {
		return err
	}
	for i := 1; ; i++ {
		chunk, err := j.receive(ctx, chunks)
		if err != nil {
			return err
		}
		if len(chunk.Data) == 0 {
			if status := chunk.Header.Get("Status"); status != "" && status != "204" {
				return errors.New(chunk.Header.Get("Description"))
			}
			return nil
		}
		if err := write(fmt.Sprintf("%06d", i), chunk.Data); err != nil {
			return err
		}
		if chunk.Reply != "" {
			if err := chunk.Respond(nil); err != nil { // flow control
				return err
			}
		}
	}
}
