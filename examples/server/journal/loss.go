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

// tally describes the messages of a stream's snapshot, by subject.
type tally map[string]subjectTally

type subjectTally struct{ count, lastSeq uint64 }

func (t tally) add(subject string, seq uint64) { t[subject] = subjectTally{t[subject].count + 1, seq} }

// hasRecord reports whether the subject is that of a record in the snapshot, at the sequence first or later.
func (t tally) hasRecord(subject string, first uint64) bool {
	return strings.HasPrefix(subject, "record.") && t[subject].lastSeq >= first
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

// lacksRecords reports whether NATS counts more records than are in a snapshot of the documents or were stored after its
// last sequence, end. It does not list the records: there can be millions, and NATS accepts no write while it lists them.
func (j *Journal) lacksRecords(ctx context.Context, documents *jetstream.StreamInfo, seen tally, end uint64) (bool, error) {
	now, err := j.listSubjects(ctx, documents, snapshotSubjects)
	if err != nil {
		return false, err
	}
	first, last := now.State.FirstSeq, now.State.LastSeq // earlier records have expired
	// Start with the number of records: NumSubjects counts all subjects, and Subjects lists only those that match the filter.
	missing := int(now.State.NumSubjects) - len(now.State.Subjects)
	for subject := range seen {
		if seen.hasRecord(subject, first) {
			missing--
		}
	}
	for after, found := end, true; found && after < last; {
		found, err = j.next(ctx, documentStream, recordSubjects, after, func(subject string, seq uint64, _ nats.Header, _ []byte) {
			after = seq
			if seq <= last && !seen.hasRecord(subject, first) {
				missing--
			}
		})
	}
	return missing > 0, err
}

// lostSubjects returns the subjects that the snapshot lacks messages of, although those were never removed. The argument
// listed has NATS's counts from before the snapshot, except those of records.
func (j *Journal) lostSubjects(ctx context.Context, listed *jetstream.StreamInfo, seen tally, s *snapshot) (lost []string, err error) {
	if listed.Config.Name == documentStream {
		lacks, err := j.lacksRecords(ctx, listed, seen, s.state.LastSeq)
		if err == nil && lacks { // list all subjects, to identify the missing records
			listed, err = j.listSubjects(ctx, listed, ">")
		}
		if err != nil {
			return nil, err
		}
	}
	for subject, count := range listed.State.Subjects {
		if seen[subject].count >= count {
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
	if rewritten, err := j.wasRewritten(ctx, stream, subject, s); rewritten || err != nil {
		return rewritten, err
	}
	switch now, err := j.stream(ctx, stream, jetstream.WithSubjectFilter(subject)); {
	case now == nil:
		return false, cmp.Or(err, error(jetstream.ErrStreamNotFound))
	case now.State.Subjects[subject] < listed.State.Subjects[subject]:
		return true, nil
	case leaderOf(now) != s.leader || leaderOf(listed) != s.leader: // the counts are those of another replica
		return false, errNewLeader
	}
	// Check again: the document may have been absent at the first check, and stored again before it was counted.
	return j.wasRewritten(ctx, stream, subject, s)
}

// wasRewritten reports whether a subject is that of a document that was stored after the snapshot.
func (j *Journal) wasRewritten(ctx context.Context, stream, subject string, s *snapshot) (bool, error) {
	if stream != documentStream { // a table's entries are never replaced
		return false, nil
	}
	return j.next(ctx, stream, subject, s.state.LastSeq, func(string, uint64, nats.Header, []byte) {})
}
