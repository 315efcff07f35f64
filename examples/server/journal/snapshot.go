package journal

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
)

// twoElections is how long a stream may be without a leader although its cluster has a quorum.
const twoElections = 20 * time.Second

// snapshot is a stream snapshot that NATS is sending. It is an [io.ReadCloser].
type snapshot struct {
	about  backupfile.About
	state  jetstream.StreamState
	leader string             // the server that sends it
	tee    func([]byte) error // if set, it receives each chunk that is read

	ctx    context.Context
	chunks *nats.Subscription
	unread []byte
	err    error
}

// snapshot requests a snapshot from a stream's leader, or returns nil if there is no such stream. It retries with a
// growing timeout, to outlast the flush that precedes a snapshot.
func (j *Journal) snapshot(ctx context.Context, stream string) (*snapshot, error) {
	for wait := 4 * time.Second; ; wait *= 2 {
		before, err := j.awaitLeader(ctx, stream)
		if before == nil {
			return nil, err
		}
		s := &snapshot{ctx: ctx, leader: leaderOf(before)}
		// Each attempt gets a new inbox, because an earlier attempt may still deliver chunks.
		if s.chunks, err = j.js.Conn().SubscribeSync(j.js.Conn().NewInbox()); err != nil {
			return nil, err
		}
		attemptCtx, cancel := context.WithTimeout(ctx, wait)
		err = j.requestOnce(attemptCtx, "STREAM.SNAPSHOT."+stream, map[string]any{"deliver_subject": s.chunks.Subject, "no_consumers": true}, &s.about)
		cancel()
		if err == nil {
			// A deposed leader responds until it notices, and lacks the newest messages.
			taken, _ := s.about.Parse()
			after, _ := j.stream(ctx, stream)
			s.state = taken.State
			if after != nil && leaderOf(after) == s.leader && s.state.LastSeq >= before.State.LastSeq {
				return s, nil
			}
			err = errNewLeader
		}
		_ = s.Close()
		if ctx.Err() != nil || wait > time.Minute || !errors.Is(err, context.DeadlineExceeded) && err != errNewLeader {
			return nil, err
		}
	}
}

var errNewLeader = errors.New("its leader keeps changing")

func leaderOf(info *jetstream.StreamInfo) string {
	if info.Cluster == nil {
		return ""
	}
	return info.Cluster.Leader
}

// awaitLeader waits until a stream has a leader, and returns its state, or nil if it does not exist.
func (j *Journal) awaitLeader(ctx context.Context, stream string) (*jetstream.StreamInfo, error) {
	for end := time.Now().Add(twoElections); time.Now().Before(end); {
		info, err := j.stream(ctx, stream)
		if err == nil && (info == nil || hasLeader(info)) || !clustered(j.js.Conn()) {
			return info, err
		}
		if !sleep(ctx, 250*time.Millisecond) {
			return nil, ctx.Err()
		}
	}
	return nil, errors.New("the cluster has no quorum: start more of its nodes or, if they are lost, stop this one and back up its directory")
}

func (s *snapshot) Read(p []byte) (int, error) {
	if len(s.unread) == 0 && s.err == nil {
		s.unread, s.err = s.receive()
	}
	n := copy(p, s.unread)
	s.unread = s.unread[n:]
	return n, s.err
}

// receive returns the next chunk, or io.EOF after the last.
func (s *snapshot) receive() ([]byte, error) {
	ctx, cancel := context.WithTimeout(s.ctx, timeout)
	defer cancel()
	chunk, err := s.chunks.NextMsgWithContext(ctx)
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, fmt.Errorf("the server stopped sending its snapshot: %w", err)
	} else if err != nil {
		return nil, fmt.Errorf("receive snapshot: %w", err)
	}
	switch chunk.Header.Get("Status") {
	case "", "204": // a chunk, or the normal end of the snapshot
	case "408":
		return nil, fmt.Errorf("NATS abandoned the snapshot, because this program or its disk stalled (%s); try again", chunk.Header.Get("Description"))
	default:
		return nil, fmt.Errorf("receive snapshot: %s", chunk.Header.Get("Description"))
	}
	if len(chunk.Data) == 0 {
		return nil, io.EOF
	}
	if s.tee != nil {
		err = s.tee(chunk.Data)
	}
	if err == nil && chunk.Reply != "" {
		err = chunk.Respond(nil) // flow control
	}
	if err != nil {
		return nil, err
	}
	return chunk.Data, nil
}

// cause returns the failure behind an error of decoding the snapshot. NATS's decoder reports every error of its input as
// an invalid archive.
func (s *snapshot) cause(err error) error {
	switch {
	case s.err == nil && backupfile.IsCorrupt(err):
		return fmt.Errorf("the snapshot arrived incomplete or corrupt; try again (%w)", err)
	case err == nil, s.err == nil, errors.Is(err, backupfile.ErrDifferent):
		return err
	case s.err == io.EOF:
		return errors.New("NATS ended the snapshot early; see the server's log")
	}
	return s.err
}

func (s *snapshot) Close() error { return s.chunks.Unsubscribe() }
