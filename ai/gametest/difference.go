package gametest

import (
	"cmp"
	"fmt"
	"strings"
)

// Difference is the first point at which an engine under test disagrees with this module's.
type Difference struct {
	Field   string // the function of the engine under test, such as Turn or Apply, or "panic" or "timeout"
	Message string // the actual and expected results
	Clause  string // the rule that applies, such as P8, if there is one
	Record  string // the text of a legal record that ends at the difference

	// Cause is the action that caused the difference, in notation. It is the last one applied, unless an illegal action
	// changed the engine although it was rejected. It is empty if the engine differs from the start.
	Cause string
	// Calls lists the actions that show the difference on a fresh engine, one per line: those of Record, and the illegal
	// ones that matter.
	Calls string
	// Position describes the position in which Cause was applied, for people.
	Position string
	// Unreliable is set if the engine did not fail the same way each time, so that Record may pass on a fresh one.
	Unreliable bool
	// Panic is the value that the engine panicked with, if it did. An adapter can use it to pass on an error of its own.
	Panic any `json:"-"`

	explanation string // lines after the message, such as the rejected actions that changed the engine
	layout      string // Record in fewer lines
}

// Error returns the message, the clause, the position and the record, on several lines. The record comes last, in a
// form that the game's ParseRecord reads.
func (d *Difference) Error() string {
	if d == nil {
		return "<nil>"
	}
	text := d.Message
	if d.Clause != "" {
		text += " (" + d.Clause + ")"
	}
	text += "\n" + d.explanation
	if d.Unreliable {
		text += "This report may not reproduce: the engine is flaky, or keeps state from one match to the next.\n"
	}
	if d.Position != "" && d.Cause != "" {
		text += "Before " + d.Cause + ":\n"
	}
	return text + d.Position + "The difference is at the end of this record:\n" + cmp.Or(d.layout, d.Record)
}

// diagnosis is the result of investigating a difference.
type diagnosis struct {
	needed     map[check]bool // the checks without which the match would pass, if they are known
	unreliable bool
	expired    bool // minimizing reached its time limit
}

// report completes the difference that a trial found in a match.
func (d Differential[S, A]) report(m Match[S, A], t *trial[S, A], found diagnosis) *Difference {
	m.Actions = m.Actions[:t.applied]
	diff := new(*t.diff)
	diff.Record, diff.Unreliable = d.Record(m), found.unreliable
	h := t.history(m, found.needed)
	diff.Cause, diff.Calls = h.cause, strings.Join(h.calls, "\n")
	if len(h.changes) > 0 && !found.unreliable {
		diff.explanation += "The engine was changed by " + strings.Join(h.changes[:min(len(h.changes), 3)], ", and by ") + ".\n"
	}
	if found.expired {
		diff.explanation += "Minimizing reached its time limit; checking this record again may shorten it.\n"
	}
	if d.Describe != nil {
		diff.Position = d.Describe(h.position)
	}
	if d.Layout != nil {
		diff.layout = d.Layout(m)
	}
	return diff
}

// callHistory lists the calls that lead to a difference.
type callHistory[S any] struct {
	calls    []string // the names of the actions, legal or not
	changes  []string // descriptions of the checks that passed, but changed the engine
	cause    string   // the last action up to the first change
	position S        // the position in which cause was applied
}

// add appends an action that was applied in the position s.
func (h *callHistory[S]) add(name string, s S) {
	h.calls = append(h.calls, name)
	if len(h.changes) == 0 {
		h.cause, h.position = name, s
	}
}

// history merges the actions of a match with the trial's checks that are needed or have failed.
func (t *trial[S, A]) history(m Match[S, A], needed map[check]bool) callHistory[S] {
	h := callHistory[S]{position: m.Start}
	s, applied := m.Start, 0
	advanceTo := func(step int) {
		for ; applied < step; applied++ {
			h.add(t.Name(m.Actions[applied]), s)
			s, _ = s.Next(m.Actions[applied])
		}
	}
	for i, c := range t.checks {
		failed := t.inCheck && i == len(t.checks)-1
		if !needed[c] && !failed {
			continue
		}
		advanceTo(c.step)
		change := "reporting its state"
		if !c.isReading() {
			name := t.Name(t.probed[i])
			h.add(name, s)
			change = "rejecting " + name
		}
		if !failed {
			h.changes = append(h.changes, change+" "+c.when(len(m.Actions)))
		}
	}
	advanceTo(len(m.Actions))
	return h
}

// when describes the place of a check in a record with a number of actions.
func (c check) when(actions int) string {
	if c.step == actions {
		return "at the end of the record"
	}
	return fmt.Sprintf("after %d of the record's %d actions", c.step, actions)
}
