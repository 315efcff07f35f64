package main

// This file prints the outcome of a search.

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

// printDifference prints the report, after any advice so that the record comes last in combined output.
func (e *engine) printDifference(o outcome, stdout, stderr io.Writer) {
	if o.accepted != "" && !o.diff.Unreliable {
		fmt.Fprintf(stderr, "compare: if the engine allows this action on purpose, use -ignore %s\n", o.accepted)
	}
	if o.timedOut() {
		fmt.Fprintln(stderr, "compare: if the engine is only slow, raise -timeout")
	}
	fmt.Fprint(stdout, o.stderr+describe(o, &e.probes))
}

// describe returns the text of a difference, in terms of the failure and the probes that the Comparison does not know.
func describe(o outcome, probes *probeTable) string {
	diff, byName := *o.diff, probes.byName()
	if o.failure() != nil {
		diff.Message = o.failureWithAction().Error()
	}
	if p, ok := byName[o.lastCall()]; ok && diff.Field == "Apply" {
		diff.Clause = p.clause.String()
	}
	// A Comparison has no hook to name an action, and the sentence on actions that changed the engine is not a field that
	// can be set. So the names of handles are replaced in the finished text, whatever its wording.
	text := diff.Error()
	for call := range strings.SplitSeq(diff.Calls, "\n") {
		if p, ok := byName[call]; ok {
			text = strings.ReplaceAll(text, call, p.String())
		}
	}
	return text
}

// lastCall returns the name of the last action, legal or not, that leads to the difference.
func (o outcome) lastCall() string {
	calls := strings.Split(o.diff.Calls, "\n")
	return calls[len(calls)-1]
}

// failureWithAction returns the outcome's failure, preceded by the action that was being applied, if any.
func (o outcome) failureWithAction() error {
	f := o.failure()
	if f.inApply {
		return fmt.Errorf("Apply(%s): %w", o.lastCall(), f)
	}
	return f
}

// printAgreement lists what was checked, after any warnings.
func (e *engine) printAgreement(o outcome, stdout, stderr io.Writer) {
	if o.exitErr != nil {
		fmt.Fprintf(stderr, "%scompare: warning: %v\n", o.stderr, o.exitErr)
	}
	if e.saved.unreliable {
		fmt.Fprintln(stderr, "compare: this record can pass without a fix; repeat the run that reported it")
	}
	checked := append([]string{"legality"}, e.about.Reports...)
	needsCards := e.game == "president" && slices.Contains(checked, "sees") // in CORE7, sees lists only leaks
	if gap := e.sees.gap(); needsCards && gap != "" {
		fmt.Fprintf(stderr, "compare: warning: %s; write cards as strings, such as \"10h\"\n", gap)
		checked = slices.DeleteFunc(checked, func(name string) bool { return name == "sees" })
	}
	scope := cmp.Or(e.checkFile, fmt.Sprintf("-n %d -seed %d", e.cases, e.seed))
	fmt.Fprintf(stdout, "No difference in %s (%s).\n", strings.Join(checked, ", "), scope)
}
