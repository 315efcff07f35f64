package journal

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Restore creates a log from a backup. It refuses a truncated backup or an existing log before it writes anything, and
// deletes what it has written after any other failure. Input that cannot seek is copied to a temporary file.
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
	for _, at := range append(locations("*"), location{stream: documentStream}) {
		if info, err := j.stream(ctx, at.stream); err != nil {
			return err
		} else if info != nil {
			return fmt.Errorf("stream %s already exists; restore needs an empty event log", at.stream)
		}
	}
	var created []string
	if err = j.restoreStreams(ctx, file, func(stream string) { created = append(created, stream) }); err != nil {
		for _, stream := range created {
			if failed := js.DeleteStream(context.WithoutCancel(ctx), stream); !errors.Is(failed, jetstream.ErrStreamNotFound) {
				err = errors.Join(err, failed)
			}
		}
	}
	return err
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
	if j.js.Conn().ConnectedClusterName() == "" && about.Config != nil {
		about.Config["num_replicas"] = 1
	}
	var response struct {
		To string `json:"deliver_subject"`
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	err = j.requestOnce(ctx, "STREAM.RESTORE."+stream, about, &response)
	return response.To, err
}
