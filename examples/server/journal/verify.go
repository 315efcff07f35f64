package journal

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/cardverse/rules/examples/server/internal/backupfile"
)

// verify compares the replicas of a restored stream with the backup: a majority of them, and all that respond.
//
// NATS may acknowledge a restore and then delete it, and it calls a replica current that has only the Raft log. Only a
// leader can be read, so each replica is made the leader in turn.
func (j *Journal) verify(ctx context.Context, source backupfile.Stream) error {
	verified, nextLeader := map[string]bool{}, ""
	for progressAt, lastLag := time.Now(), uint64(0); sleep(ctx, 100*time.Millisecond); {
		info, err := j.awaitLeader(ctx, source.Config.Name)
		if info == nil {
			return errors.Join(errors.New("NATS has no usable copy"), err)
		}
		if !verified[leaderOf(info)] {
			var leader string
			if leader, err = j.compare(ctx, source, info.State.FirstSeq); errors.Is(err, backupfile.ErrDifferent) {
				return err
			} else if err == nil {
				verified[leader], progressAt = true, time.Now()
			}
		}
		unverified := slices.DeleteFunc(followers(info), func(p *jetstream.PeerInfo) bool { return verified[p.Name] || p.Offline || p.Active > timeout })
		var lag uint64
		for _, p := range unverified {
			lag += p.Lag
		}
		if lag != lastLag {
			progressAt, lastLag = time.Now(), lag
		}
		stuck := time.Since(progressAt) > twoElections
		if 2*len(verified) > info.Config.Replicas && (len(unverified) == 0 || stuck) {
			return nil
		} else if stuck {
			return errors.Join(fmt.Errorf("only %d of %d replicas could be verified", len(verified), info.Config.Replicas), err)
		}
		// A follower reports its lag only a moment after the restore, and a new leader would interrupt its catching up.
		// So a follower becomes the leader only if it is ready in two consecutive rounds; nextLeader remembers it from the first.
		switch {
		case len(unverified) == 0 || lag > 0 || !unverified[0].Current || !verified[leaderOf(info)]:
			nextLeader = ""
		case nextLeader != unverified[0].Name:
			nextLeader = unverified[0].Name
		default:
			_ = j.transferLeadership(ctx, source.Config.Name, nextLeader) // the next round retries
			nextLeader = ""
		}
	}
	return ctx.Err()
}

// compare compares the leader's replica of a stream, which begins at the sequence first, with the backup. It returns the
// leader's name.
func (j *Journal) compare(ctx context.Context, source backupfile.Stream, first uint64) (leader string, err error) {
	comparison, err := source.StartComparison(first)
	if err != nil {
		return "", err
	}
	s, err := j.snapshot(ctx, source.Config.Name)
	if s == nil {
		return "", errors.Join(jetstream.ErrStreamNotFound, err)
	}
	defer s.Close()
	return s.leader, s.cause(comparison.Finish(s, s.state))
}

// markVerified records in a stream that it was verified in a cluster. The update also ends the restore in NATS's metadata.
// Without an update, the server that received the stream may ignore a later change of its members.
func (j *Journal) markVerified(ctx context.Context, stream, cluster string) error {
	return j.reconfigure(ctx, stream, func(c *jetstream.StreamConfig) { c.Metadata = withMetadata(c.Metadata, verifiedKey, cluster) })
}
