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
	"github.com/cardverse/rules/examples/server/internal/shard"
)

// Backup writes a copy of the log, which may be in use. Each stream is consistent in itself. It fails unless the copy
// has every stream, and each of them up to its end.
func Backup(ctx context.Context, nc *nats.Conn, to io.Writer) error {
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	j := &Journal{js: js}
	legacy, err := j.awaitLeader(ctx, legacyStream) // before the marker, as in checkRestored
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
	for _, at := range append([]location{{stream: documentStream}}, locations("*")...) {
		s, err := j.snapshot(ctx, at.stream)
		if e := nodeOf(nc); err == nil && s == nil && e != nil && e.dir.HasStream(at.stream) {
			err = errors.New("NATS cannot open the stream's files")
		} else if s != nil {
			names, err = append(names, at.stream), writeSnapshot(file, at.stream, s)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", at.stream, err)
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

// writeSnapshot writes a stream's directory. It decodes the snapshot meanwhile, because NATS delivers chunks at most
// once and does not report every failure.
func writeSnapshot(file *tar.Writer, stream string, s *snapshot) error {
	defer s.Close()
	write := func(name string, text []byte) error {
		if err := file.WriteHeader(&tar.Header{Name: path.Join(stream, name), Mode: 0o600, Size: int64(len(text)), ModTime: time.Now()}); err != nil {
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
		err = backupfile.Scan(s, s.state, func(string) {})
	}
	if err == nil {
		_, err = io.Copy(io.Discard, s)
	}
	return err
}
