package table

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Tape is a seekable history of a match, seen from a fixed list of viewpoints. It stores the actions and periodic
// snapshots, so even a thousand rounds need little memory. It is not safe for concurrent use.
type Tape struct {
	eyes     []cards.Seat
	round    func(match.View) int
	steps    []moment    // the first is the initial position
	kept     []string    // a snapshot every apart steps
	last     match.Match // at the last step
	shown    match.Match // at step at, with the observations since step from
	at, from int         // the current step, and the snapshot that shown was restored from
	early    bool        // the match ended early, as part of the last step
}

// apart is the number of steps between snapshots. It exceeds the number of log lines on any screen.
const apart = 500

// moment holds what is known about a step without replaying it.
type moment struct {
	action   match.Action // the action that led to this step
	observed int          // the number of observations so far
	round    int
	dealing  bool // the chance seat acts next
}

// NewTape returns a tape of m, positioned at its last step. Eyes lists the viewpoints, at least one; round extracts
// the round number from a view.
func NewTape(m match.Match, round func(match.View) int, eyes ...cards.Seat) *Tape {
	t := &Tape{eyes: eyes, round: round, last: m.At(0)}
	t.note(nil)
	t.shown = t.restore(0)
	for _, a := range m.Actions() {
		t.add(a)
	}
	t.early = m.Tags().Termination.Cause == cards.EndedEarly
	if t.early {
		endEarly(t.last)
		last := &t.steps[t.End()]
		last.observed, last.dealing = t.last.Look(eyes[0]).Observed(), false
	}
	t.Show(t.End())
	return t
}

// Add appends a step. If follow is set, it also seeks to it.
func (t *Tape) Add(s Step, follow bool) {
	t.add(s.action)
	if follow {
		t.Show(t.End())
	}
}

func (t *Tape) add(a match.Action) {
	_ = t.last.Apply(a) // already applied once, so it is legal
	t.note(a)
}

// note appends the position of t.last to the steps.
func (t *Tape) note(a match.Action) {
	me := t.last.Look(t.eyes[0])
	t.steps = append(t.steps, moment{a, me.Observed(), t.round(me.View()), t.last.Pending().Has(cards.Chance)})
	if t.End()%apart == 0 {
		t.kept = append(t.kept, t.last.Position())
		t.last = t.restore(t.End())
	}
}

// restore returns the match at a snapshot step, without earlier observations.
func (t *Tape) restore(step int) match.Match {
	m, _ := t.last.Game().Restore(t.kept[step/apart], t.steps[step].observed) // Position produced this text
	return m
}

// Show seeks to a step, clamped to the range of the tape.
func (t *Tape) Show(step int) {
	step = min(max(step, 0), t.End())
	if step < t.at || step > t.from+3*apart {
		t.from = max(step/apart-1, 0) * apart
		t.shown, t.at = t.restore(t.from), t.from
	}
	for ; t.at < step; t.at++ {
		_ = t.shown.Apply(t.steps[t.at+1].action)
	}
	if t.early && step == t.End() {
		endEarly(t.shown)
	}
}

// endEarly repeats a recorded early end, which can fail only if m is over already.
func endEarly(m match.Match) { _ = m.Terminate(cards.Termination{Cause: cards.EndedEarly}) }

// At returns the number of the current step.
func (t *Tape) At() int { return t.at }

// End returns the number of the last step.
func (t *Tape) End() int { return len(t.steps) - 1 }

// Eyes returns the number of viewpoints.
func (t *Tape) Eyes() int { return len(t.eyes) }

// View returns the view at the current step for the viewpoint with index eye.
func (t *Tape) View(eye int) match.View { return t.shown.Look(t.eyes[eye]).View() }

// Seen returns a viewpoint's observations of a step, which must not be later than the current one. It may return nil
// for a step 500 or more steps back.
func (t *Tape) Seen(eye, step int) []match.Document {
	if step <= t.from {
		return nil
	}
	from := t.steps[step-1].observed
	return t.shown.Look(t.eyes[eye]).Observations(from)[:t.steps[step].observed-from]
}

// Round returns the round number of a step.
func (t *Tape) Round(step int) int { return t.steps[step].round }

// Dealing reports whether the chance seat acts after a step.
func (t *Tape) Dealing(step int) bool { return t.steps[step].dealing }
