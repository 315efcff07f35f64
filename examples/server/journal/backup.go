package journal

import (
	"archive/tar"
	"bytes"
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

// A backup is a tar file. For each stream it has a folder: about.json, and what NATS calls a snapshot, in pieces.

// Backup writes all that the log has at the moment. The log can be in use.
func Backup(ctx context.Context, nc *nats.Conn, to io.Writer) error {
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	j := &Journal{js: js}
	file := tar.NewWriter(to)
	n := 0
	// The snapshots of tables come first: a table without the newest one is read from an older one, but a snapshot without its
	// table is of no use.
	for _, at := range append([]location{{stream: documentStream}}, locations("*")...) {
		pieces, about, err := j.snapshot(ctx, at.stream)
		if err == nil && pieces == nil {
			continue
		}
		if err == nil {
			err = j.backup(ctx, at.stream, pieces, about, file)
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

// snapshot asks for a copy of a stream, and returns where its pieces arrive; nil if there is no such stream. Where a server has just
// died, nobody answers until there is a new leader, so it asks again. It gives more time then: all is written to disk first.
func (j *Journal) snapshot(ctx context.Context, stream string) (pieces *nats.Subscription, about map[string]json.RawMessage, err error) {
	nc := j.js.Conn()
	for wait := 4 * time.Second; ; wait *= 2 {
		info, err := j.stream(ctx, stream)
		if err == nil && info == nil {
			return nil, nil, nil
		}
		if err == nil {
			if pieces, err = nc.SubscribeSync(nc.NewInbox()); err != nil { // a new one: the copy before may still arrive
				return nil, nil, err
			}
			once, cancel := context.WithTimeout(ctx, wait)
			err = j.requestOnce(once, "STREAM.SNAPSHOT."+stream, map[string]any{"deliver_subject": pieces.Subject, "no_consumers": true}, &about)
			if cancel(); err == nil {
				return pieces, about, nil
			}
			_ = pieces.Unsubscribe()
		}
		if ctx.Err() != nil || wait > time.Minute || !errors.Is(err, context.DeadlineExceeded) {
			return nil, nil, err
		}
	}
}

// backup writes the pieces of a stream into a file.
func (j *Journal) backup(ctx context.Context, stream string, pieces *nats.Subscription, about map[string]json.RawMessage, file *tar.Writer) error {
	defer func() { _ = pieces.Unsubscribe() }()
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
		piece, err := j.receive(ctx, pieces)
		if err != nil {
			return err
		}
		if len(piece.Data) == 0 {
			if status := piece.Header.Get("Status"); status != "" && status != "204" {
				return errors.New(piece.Header.Get("Description"))
			}
			return nil
		}
		if err := write(fmt.Sprintf("%06d", i), piece.Data); err != nil {
			return err
		}
		if piece.Reply != "" {
			if err := piece.Respond(nil); err != nil { // which asks for more
				return err
			}
		}
	}
}

// Restore makes a log from a backup, where there is none.
func Restore(ctx context.Context, nc *nats.Conn, from io.Reader) error {
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}
	j := &Journal{js: js}
	stream, to := "", "" // the one that is being restored, and where its pieces go
	send := func(piece []byte) error {
		if stream == "" {
			return nil
		}
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		answer, err := nc.RequestWithContext(ctx, to, piece)
		if err != nil {
			return fmt.Errorf("%s: %w", stream, err)
		}
		var fault struct{ Error *jetstream.APIError }
		if len(answer.Data) > 0 && json.Unmarshal(answer.Data, &fault) == nil && fault.Error != nil {
			return fmt.Errorf("%s: %w", stream, fault.Error)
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
		if err := send(nil); err != nil { // the end of the one before
			return err
		}
		stream = path.Dir(header.Name)
		if to, err = j.restore(ctx, stream, text); err != nil {
			return fmt.Errorf("%s: %w", stream, err)
		}
	}
}

// restore begins to restore a stream. It returns where its pieces go.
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
	if j.js.Conn().ConnectedClusterName() == "" {
		about.Config["num_replicas"] = 1
	}
	var answer struct {
		To string `json:"deliver_subject"`
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	err = j.requestOnce(ctx, "STREAM.RESTORE."+stream, about, &answer)
	return answer.To, err
}
