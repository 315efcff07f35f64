package journal

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
	"github.com/cardverse/rules/examples/server/internal/membership"
	"github.com/cardverse/rules/examples/server/internal/shard"
)

// Backup writes a copy of the log, which may be in use. Each stream is consistent in itself. It fails unless the copy
// has every stream, and each of them up to its end.
//
// If NATS can no longer read some messages, Backup writes all others and returns an error that matches [ErrDamaged]. That
// copy can be restored.
func Backup(ctx context.Context, nc *nats.Conn, to io.Writer) error {
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	var loss backupfile.LossError
	switch err := (&Journal{js: js}).backup(ctx, to, &loss); {
	case err != nil && nc.FlushTimeout(timeout) != nil:
		return fmt.Errorf("the server stopped or is unreachable: %w", err)
	case err != nil:
		return err
	case len(loss.Lost) > 0:
		return errors.Join(ErrDamaged, &loss)
	}
	return nil
}

// backup writes all streams, and adds their unreadable messages to loss.
func (j *Journal) backup(ctx context.Context, to io.Writer, loss *backupfile.LossError) error {
	legacy, err := j.awaitLeader(ctx, legacyStream) // look for the log before the marker; checkRestored explains why
	if err != nil {
		return err
	}
	if marker, err := j.awaitLeader(ctx, restoreMarker); err != nil {
		return err
	} else if marker != nil {
		return errRestoring
	}
	file := tar.NewWriter(to)
	var names []string
	// Documents come first, so that no table snapshot is newer than the entries in the backup.
	for _, at := range append([]location{{stream: documentStream, subject: snapshotSubjects}}, locations("*")...) {
		found, err := j.backupStream(ctx, file, at, loss)
		if err != nil {
			return fmt.Errorf("%s: %w", at.stream, err)
		}
		if found {
			names = append(names, at.stream)
		} else if e := nodeOf(j.js.Conn()); e != nil && e.dir.HasStream(at.stream) {
			return fmt.Errorf("%s: NATS cannot open the stream's files", at.stream)
		}
	}
	if missing := shard.MissingStreams(names, false); len(missing) > 0 && len(names) > 0 {
		return fmt.Errorf("the event log lacks the streams %s; to accept that, start a server on it once", strings.Join(missing, ", "))
	}
	if legacy == nil {
		return errors.New("no event log found")
	}
	return file.Close()
}

// backupStream writes a stream if it exists, and adds its unreadable messages to loss.
func (j *Journal) backupStream(ctx context.Context, file *tar.Writer, at location, loss *backupfile.LossError) (found bool, err error) {
	info, err := j.awaitLeader(ctx, at.stream)
	if info == nil {
		return false, err
	}
	listed, err := j.listSubjects(ctx, info, at.subject)
	if err != nil {
		return false, err
	}
	s, err := j.snapshot(ctx, at.stream)
	if s == nil {
		return false, err
	}
	seen := tally{}
	if opaque, err := writeSnapshot(file, at.stream, s, seen.add); opaque || err != nil {
		return true, err
	}
	lost, err := j.lostSubjects(ctx, listed, seen, s)
	for _, subject := range lost {
		loss.Lost = append(loss.Lost, at.stream+" "+subject)
	}
	if nc := j.js.Conn(); len(lost) > 0 && clustered(nc) && s.leader != nc.ConnectedServerName() {
		loss.Node = membership.NodeName(s.leader)
	}
	return true, err
}

// writeSnapshot writes a stream's directory. It decodes the snapshot meanwhile with [backupfile.Scan], because NATS
// delivers chunks at most once and does not report every failure.
func writeSnapshot(file *tar.Writer, stream string, s *snapshot, visit func(subject string, seq uint64)) (opaque bool, err error) {
	defer s.Close()
	write := func(name string, text []byte) error {
		header := &tar.Header{Name: path.Join(stream, name), Mode: 0o600, Size: int64(len(text)), ModTime: time.Now()}
		if name == backupfile.AboutFile {
			header.Format = tar.FormatPAX // keeps the fraction of a second, for backupfile.StartedAfter
		}
		if err := file.WriteHeader(header); err != nil {
			return err
		}
		_, err := file.Write(text)
		return err
	}
	n := 0
	s.tee = func(chunk []byte) error {
		n++
		return write(fmt.Sprintf("%06d", n), chunk)
	}
	text, err := json.Marshal(s.about)
	if err == nil {
		err = write(backupfile.AboutFile, text)
	}
	if err == nil {
		opaque, err = backupfile.Scan(s, s.state, visit)
	}
	if err == nil {
		_, err = io.Copy(io.Discard, s)
	}
	return opaque, s.cause(err)
}
