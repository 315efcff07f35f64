package gametest

import (
	"fmt"
	"slices"
	"strings"
)

// Output is a value that an engine under test reports, with the right one.
type Output struct {
	Field string
	Arg   any // the argument of that function, such as a seat, or nil
	// Got and Want are comparable values, or slices of legal actions.
	Got, Want any
	Clause    string
	// Slices may be in any order unless Ordered is set, and may repeat an action unless Ordered or Unique is.
	Ordered, Unique bool
	// Parts names the space-separated fields of a string, and is separated by spaces too.
	Parts string
}

// EventsOutput returns the Output of an engine that may announce any of the events that happened, each at most once.
func EventsOutput[O, E any](announced []O, happened []E, matches func(O, E) bool) Output {
	rest := slices.Clone(happened)
	for _, o := range announced {
		same := func(e E) bool { return matches(o, e) }
		i := slices.IndexFunc(rest, same)
		if i >= 0 {
			rest = slices.Delete(rest, i, i+1)
			continue
		}
		got := fmt.Sprint("a list with ", o)
		if slices.ContainsFunc(happened, same) {
			got += " twice"
		} else if slices.ContainsFunc(happened, func(e E) bool { return fmt.Sprint(e) == fmt.Sprint(o) }) {
			got += ", whose winner, round or other details are wrong"
		}
		return Output{Field: "Events", Got: got, Want: fmt.Sprint("some of ", happened)}
	}
	return Output{Field: "Events"}
}

// differingPart returns a line about the first of the named parts that is wrong, if any.
func (o Output) differingPart() string {
	got, want := strings.Fields(fmt.Sprint(o.Got)), strings.Fields(fmt.Sprint(o.Want))
	for i, name := range strings.Fields(o.Parts) {
		if i < min(len(got), len(want)) && got[i] != want[i] {
			return fmt.Sprintf("The field %s is %s, want %s.\n", name, got[i], want[i])
		}
	}
	return ""
}
