// Package backupfile reads backups and compares them with their copies.
//
// A backup is a tar file with a directory per stream: about.json, then the chunks of a NATS stream snapshot.
package backupfile

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/shard"
)

// AboutFile is the name of the entry that starts a stream's directory.
const AboutFile = "about.json"

// About describes a stream at the time of its snapshot. The fields are kept as NATS wrote them.
type About struct {
	Config map[string]json.RawMessage `json:"config"`
	State  json.RawMessage            `json:"state"`
}

// Parse returns the configuration and the state.
func (a About) Parse() (info jetstream.StreamInfo, err error) {
	text, err := json.Marshal(a)
	if err == nil {
		err = json.Unmarshal(text, &info)
	}
	if err == nil && info.Config.Name == "" {
		err = errors.New(AboutFile + " has no stream configuration")
	}
	return info, err
}

// Stream is a stream in a backup.
type Stream struct {
	jetstream.StreamInfo
	About  About
	chunks []io.SectionReader
}

// Open returns a reader of the stream's snapshot.
func (s Stream) Open() io.Reader {
	var readers []io.Reader
	for _, chunk := range s.chunks {
		readers = append(readers, &chunk)
	}
	return io.MultiReader(readers...)
}

// List returns the streams of a backup without reading their snapshots. After an error it returns those that it found.
func List(file *io.SectionReader) (streams []Stream, err error) {
	const block = 512
	archive := tar.NewReader(file)
	for end := int64(0); ; { // end is the offset at which the previous entry ends
		header, err := archive.Next()
		at, _ := file.Seek(0, io.SeekCurrent)
		switch {
		case len(streams) == 0 && (err != nil || path.Base(header.Name) != AboutFile):
			return nil, errors.New("not a backup file")
		case err == io.EOF && at-end >= 2*block: // archive/tar does not require the end marker
			return streams, nil
		case err == nil && path.Base(header.Name) == AboutFile:
			var s Stream
			if err = json.NewDecoder(archive).Decode(&s.About); err == nil {
				s.StreamInfo, err = s.About.Parse()
			}
			if err == nil {
				streams = append(streams, s)
			}
		case err == nil:
			s := &streams[len(streams)-1]
			s.chunks = append(s.chunks, *io.NewSectionReader(file, at, header.Size))
		}
		if err != nil {
			return streams, fmt.Errorf("incomplete backup: cannot read past byte %d (%w)", min(at, file.Size()), err)
		}
		end = at + header.Size
	}
}

// StartedAfter reports whether the first header of a backup shows that it was started after t.
func StartedAfter(file io.Reader, t time.Time) bool {
	header, err := tar.NewReader(file).Next()
	if err != nil {
		return false
	}
	started := header.ModTime
	if started.Nanosecond() == 0 { // releases up to v1.8 rounded the time to the nearest second
		started = started.Add(-time.Second / 2)
	}
	isPlausible := !started.After(time.Now()) // otherwise the clock has been set back
	return isPlausible && started.After(t)
}

// Read is like List, but also checks that every snapshot is whole and that no stream is missing.
func Read(file *io.SectionReader) ([]Stream, error) {
	streams, err := List(file)
	if err != nil {
		return nil, err
	}
	var names []string
	sharded := false // v1.3 could omit all shards, which only the IDs in the record store reveal
	for _, s := range streams {
		names = append(names, s.Config.Name)
		_, err := Scan(s.Open(), s.State, func(subject string, _ uint64) {
			sharded = sharded || slices.ContainsFunc(strings.Split(subject, "."), func(id string) bool { return len(shard.Of(id)) == 1 })
		})
		if err != nil {
			return nil, fmt.Errorf("damaged backup: stream %s: %w", s.Config.Name, err)
		}
	}
	if missing := shard.MissingStreams(names, sharded); len(missing) > 0 {
		return nil, fmt.Errorf("incomplete backup: it lacks the streams %s", strings.Join(missing, ", "))
	}
	return streams, nil
}
