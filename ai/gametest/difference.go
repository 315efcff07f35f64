package gametest

import "cmp"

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

	explanation string // why the record alone does not fail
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
