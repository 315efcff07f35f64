package table

import (
	"fmt"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Tape is a seekable history of a match, seen from a fixed list of viewpoints. It stores the actions and periodic
// snapshots, so even a thousand rounds need little memory. It is not safe for concurrent use.
type Tape struct {
	viewpoints []cards.Seat
	round      func(match.View) int
	steps      []stepInfo  // the first is the initial position
	snapshots  []string    // the position at each multiple of snapshotInterval
	last       match.Match // the match at the last step
	endedEarly bool        // the match ended early, as part of the last step

	current    int         // the number of the current step
	shown      match.Match // the match at the current step
	restoredAt int         // the step of the snapshot that shown was restored from; shown has no earlier observations
}

// snapshotInterval is the number of steps between snapshots. It exceeds the number of log lines on any screen.
const snapshotInterval = 500

// stepInfo holds what is known about a step without replaying it.
type stepInfo struct {
	action   match.Action // the action that led to this step
	observed int          // the number of observations so far
	round    int
	dealing  bool // the chance seat acts next
}

// NewTape returns a tape of m, positioned at its last step. It needs at least one viewpoint. The function round extracts
// the round number from a view.
func NewTape(m match.Match, round func(match.View) int, viewpoints ...cards.Seat) *Tape {
	t := &Tape{viewpoints: slices.Clone(viewpoints), round: round, last: m.At(0)}
	t.recordStep(nil)
	t.shown = t.restore(0)
	for _, a := range m.Actions() {
		t.add(a)
	}
	t.endedEarly = m.Tags().Termination.Cause == cards.EndedEarly
	if t.endedEarly {
		endEarly(t.last)
		last := &t.steps[t.End()]
		last.observed, last.dealing = t.last.Look(viewpoints[0]).Observed(), false
	}
	t.Show(t.End())
	return t
}

// Add appends a step. If follow is set, it also seeks to it. Steps must be added in the order in which the table sent
// them: Add panics if the step is illegal at the end of the tape.
func (t *Tape) Add(s Step, follow bool) {
	t.add(s.action)
	if follow {
		t.Show(t.End())
	}
}

func (t *Tape) add(a match.Action) {
	if err := t.last.Apply(a); err != nil {
		panic(fmt.Errorf("table: step %d is out of order: %w", len(t.steps), err))
	}
	t.recordStep(a)
}

// recordStep appends the position of t.last to the steps.
func (t *Tape) recordStep(a match.Action) {
	look := t.last.Look(t.viewpoints[0])
	t.steps = append(t.steps, stepInfo{
		action:   a,
		observed: look.Observed(),
		round:    t.round(look.View()),
		dealing:  t.last.Pending().Has(cards.Chance),
	})
	if t.End()%snapshotInterval == 0 {
		t.snapshots = append(t.snapshots, t.last.Position())
		t.last = t.restore(t.End())
	}
}

// restore returns the match at a snapshot step, without earlier observations.
func (t *Tape) restore(step int) match.Match {
	m, _ := t.last.Game().Restore(t.snapshots[step/snapshotInterval], t.steps[step].observed) // Position produced this text
	return m
}

// Show seeks to a step, clamped to the range of the tape.
func (t *Tape) Show(step int) {
	step = min(max(step, 0), t.End())
	// This bounds the observations that shown keeps. A restore leaves the step less than two intervals past restoredAt,
	// so a third allows a whole interval of steps forward before the next one.
	const maxReplayed = 3 * snapshotInterval
	if step < t.current || step > t.restoredAt+maxReplayed {
		// Start one snapshot earlier than necessary, so that Seen can return the preceding steps.
		t.restoredAt = max(step/snapshotInterval-1, 0) * snapshotInterval
		t.shown, t.current = t.restore(t.restoredAt), t.restoredAt
	}
	for ; t.current < step; t.current++ {
		_ = t.shown.Apply(t.steps[t.current+1].action)
	}
	if t.endedEarly && step == t.End() {
		endEarly(t.shown)
	}
}

// endEarly repeats a recorded early end, which can fail only if m is over already.
func endEarly(m match.Match) { _ = m.Terminate(cards.Termination{Cause: cards.EndedEarly}) }

// At returns the number of the current step.
func (t *Tape) At() int { return t.current }

// End returns the number of the last step.
func (t *Tape) End() int { return len(t.steps) - 1 }

// Eyes returns the number of viewpoints.
func (t *Tape) Eyes() int { return len(t.viewpoints) }

// View returns the view at the current step for the viewpoint with the given index.
func (t *Tape) View(viewpoint int) match.View { return t.shown.Look(t.viewpoints[viewpoint]).View() }

// Seen returns a viewpoint's observations of a step, which must not be later than the current one. It may return nil
// for a step 500 or more steps back.
func (t *Tape) Seen(viewpoint, step int) []match.Document {
	if step <= t.restoredAt {
		return nil
	}
	from := t.steps[step-1].observed
	return t.shown.Look(t.viewpoints[viewpoint]).Observations(from)[:t.steps[step].observed-from]
}

// Round returns the round number of a step.
func (t *Tape) Round(step int) int { return t.steps[step].round }

// Dealing reports whether the chance seat acts after a step.
func (t *Tape) Dealing(step int) bool { return t.steps[step].dealing }
