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
	diff := *o.diff
	calls := strings.Split(diff.Calls, "\n")
	last := calls[len(calls)-1]
	if f := o.failure(); f != nil {
		diff.Message = f.message
		if f.inApply {
			diff.Message = fmt.Sprintf("Apply(%s): %s", last, f.message)
		}
	}
	byName := probes.byName()
	if p, ok := byName[last]; ok && diff.Field == "Apply" {
		diff.Clause = p.clause.String()
	}
	text := diff.Error()
	for _, call := range calls {
		if p, ok := byName[call]; ok {
			text = strings.ReplaceAll(text, call, p.String())
		}
	}
	return text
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
	if e.game == "president" && slices.Contains(checked, "sees") && !e.sawCard.Load() { // in CORE7, sees lists only leaks
		fmt.Fprintln(stderr, `compare: warning: no card was recognized in sees, so leaks were not checked; write cards as strings, such as "10h"`)
		checked = slices.DeleteFunc(checked, func(name string) bool { return name == "sees" })
	}
	scope := cmp.Or(e.checkFile, fmt.Sprintf("-n %d -seed %d", e.cases, e.seed))
	fmt.Fprintf(stdout, "No difference in %s (%s).\n", strings.Join(checked, ", "), scope)
}
