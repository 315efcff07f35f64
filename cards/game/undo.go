package game

import (
	"errors"
	"slices"
	"strconv"

	"github.com/cardverse/rules/cards"
)

var errCounters = errors.New("game: cannot undo: the sequence numbers would exceed 2^30")

// Undo takes back the last n actions with their comments, and any termination. Undo(0) removes only a termination, and
// does nothing without one. It fails if n exceeds the length of [Host.Actions] or if a sequence number would exceed
// 2^30, and then changes nothing. It replays the actions that remain, so its cost grows with the length of the match.
//
// Every seat's [Host.Made] jumps ahead, so [Host.Submit] returns [ErrStale] for any move that was chosen before the
// undo, even one that was kept. The record stores this in Tags.Prior. [Host.Observed] goes back, so a match whose
// randomness depends on it continues as if the actions had never happened. Slices returned earlier stay valid.
//
// A deal is several actions. To avoid undoing part of one, go back to a player's move: count back in
// [Host.Actions] to one that is not by cards.Chance, or to the Action of that move's [Receipt].
//
// In CORE7, a fair takeback of a reveal removes both locks. After "0:lock=R 1:lock=G", Undo(1) would hold seat 0 to a
// red that seat 1 has seen; use Undo(2).
func (h *Host[S, V, A, E, O]) Undo(n int) error {
	m := h.match()
	switch {
	case n < 0 || n > len(m.actions):
		return errors.New("game: cannot undo " + strconv.Itoa(n) + " of " + strconv.Itoa(len(m.actions)) + " actions")
	case n == 0 && !m.terminated():
		return nil
	}
	kept, tags := len(m.actions)-n, m.tags
	tags.Termination, tags.Prior = cards.Termination{}, h.counters()
	tags.Prior.Observed = m.prior.Observed
	for seat := range tags.Prior.Made {
		tags.Prior.Made[seat]++ // a move in flight has the old Made
	}
	comments := slices.DeleteFunc(h.Comments(), func(c cards.Comment) bool { return c.Action >= kept })
	undone, err := Load(m.start, h.Players(), m.actions[:kept], tags, comments)
	if err != nil {
		return err
	}
	if (cards.Tags{Prior: undone.counters()}).Validate(h.Players()) != nil {
		return errCounters
	}
	*m = *undone.match()
	return nil
}

// Snapshot returns an independent Host at the same point, with the tags, the counters and any termination, but without
// the history and its comments. Its record is a start position, whatever the length of the match.
//
// Clients keep their cursors and sequence numbers. Retrying an action from before the snapshot returns [ErrStale], and
// those actions cannot be undone. Receipt.Action counts from 0 again. Bots lose the earlier observations too, from which
// President's Expert infers the hands, so it is best to take snapshots between rounds.
func (h *Host[S, V, A, E, O]) Snapshot() *Host[S, V, A, E, O] {
	m, tags := h.match(), h.Tags()
	start := m.stateAfter(len(m.actions))
	_, ending, _ := terminate(start, m.termination.Cause) // it has succeeded before, and Load repeats it
	tags.Prior = h.counters()
	tags.Prior.Observed -= len(ending)
	snapshot, _ := Load(start, h.Players(), nil, tags, nil)
	return snapshot
}

// counters returns the current values of Observed and Made.
func (h *Host[S, V, A, E, O]) counters() cards.Counters {
	c := cards.Counters{Observed: h.Observed(), Made: make([]int, h.Players())}
	for seat := range c.Made {
		c.Made[seat] = h.Made(cards.Seat(seat))
	}
	return c
}
