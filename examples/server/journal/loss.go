package journal

// NATS omits from a snapshot the messages that it cannot read, and reports no error. Its total falls as if they had been
// deleted, but its count per subject does not, so a backup is compared with those counts. A restart can reset them;
// markLoggedLoss covers that case.

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// tally counts the messages of a stream's snapshot.
type tally struct {
	listed  *jetstream.StreamInfo // with NATS's counts of the subjects to check
	seen    map[string]uint64     // the snapshot's counts
	records uint64                // the snapshot's records that were stored before the listing
}

// listSubjects returns a stream's current state, with the count of each subject that matches a filter.
func (j *Journal) listSubjects(ctx context.Context, stream *jetstream.StreamInfo, filter string) (info *jetstream.StreamInfo, err error) {
	err = j.retryLong(ctx, stream.State, func(ctx context.Context) error {
		s, err := j.js.Stream(ctx, stream.Config.Name)
		if err == nil {
			info, err = s.Info(ctx, jetstream.WithSubjectFilter(filter))
		}
		return err
	})
	return info, err
}

// see counts a message of the snapshot.
func (t *tally) see(subject string, seq uint64) {
	t.seen[subject]++
	if strings.HasPrefix(subject, "record.") && seq <= t.listed.State.LastSeq {
		t.records++
	}
}

// lacksRecords reports whether the snapshot of the documents has fewer records than the stream had. They are the subjects
// that were not listed: there can be millions, and NATS accepts no write while it lists them.
func (t *tally) lacksRecords() bool {
	state := t.listed.State
	return t.listed.Config.Name == documentStream && t.records+uint64(len(state.Subjects)) < state.NumSubjects
}

// lostSubjects returns the subjects that the snapshot lacks messages of, although those were never removed.
func (j *Journal) lostSubjects(ctx context.Context, t *tally, s *snapshot) (lost []string, err error) {
	listed := t.listed
	if t.lacksRecords() { // find out which; they may only have expired
		if listed, err = j.listSubjects(ctx, listed, ">"); err != nil {
			return nil, err
		}
	}
	for subject, count := range listed.State.Subjects {
		if t.seen[subject] >= count {
			continue
		}
		if removed, err := j.wasRemoved(ctx, listed, s, subject); err != nil {
			return nil, err
		} else if !removed {
			lost = append(lost, subject)
		}
	}
	slices.Sort(lost)
	return lost, nil
}

// wasRemoved reports whether a subject was rewritten after the snapshot, or was purged or expired after its listing.
func (j *Journal) wasRemoved(ctx context.Context, listed *jetstream.StreamInfo, s *snapshot, subject string) (bool, error) {
	stream := listed.Config.Name
	if stream == documentStream { // a table's entries are never replaced
		replaced, err := j.next(ctx, stream, subject, s.state.LastSeq, func(string, uint64, nats.Header, []byte) {})
		if replaced || err != nil {
			return replaced, err
		}
	}
	switch now, err := j.stream(ctx, stream, jetstream.WithSubjectFilter(subject)); {
	case now == nil:
		return false, cmp.Or(err, error(jetstream.ErrStreamNotFound))
	case now.State.Subjects[subject] < listed.State.Subjects[subject]:
		return true, nil
	case leaderOf(now) != s.leader || leaderOf(listed) != s.leader: // the counts are those of another replica
		return false, errNewLeader
	}
	return false, nil
}
