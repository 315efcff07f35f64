package core7test

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
)

// Option changes how [Minimize] works.
type Option uint8

// FromBeginning rules out a new start position, for code that can only play a match from the choice of hands. A
// failure at the end of the match then keeps that whole match.
const FromBeginning Option = 1

type match = gametest.Match[core7.State, core7.Action]

// Minimize returns a small valid record for which fails is still true, usually a start position and one action. It cuts
// off the actions after the failure, replaces those before it with a position, and prefers the default rules. The same
// record and predicate give the same result.
//
// The result has no tags, termination or comments. If r does not fail without them, or has an illegal action, Minimize
// returns r.
func Minimize(r core7.Record, fails func(core7.Record) bool, options ...Option) core7.Record {
	m, err := matchOf(r)
	if err != nil || fails == nil || !fails(recordOf(m)) {
		return r
	}
	return recordOf(minimize(m, slices.Contains(options, FromBeginning), func(c match) bool { return fails(recordOf(c)) }))
}

// matchOf returns the start and the actions of a record, or an error if one is illegal.
func matchOf(r core7.Record) (m match, err error) {
	if _, err := r.State(); err != nil {
		return m, err
	}
	m = match{Start: r.Start, Players: core7.NumSeats, Actions: r.Actions}
	if r.Start.IsZero() {
		m.Start, err = core7.New(r.Rules)
	}
	return m, err
}

func recordOf(m match) core7.Record {
	r := core7.Record{Rules: m.Start.Rules(), Actions: slices.Clone(m.Actions)}
	if initial, _ := core7.New(r.Rules); m.Start != initial {
		r.Start = m.Start
	}
	last, _ := r.State()
	r.Tags.Finished = last.Phase() == core7.Over
	return r
}

func minimize(m match, fromBeginning bool, fails func(match) bool) match {
	return gametest.Minimize(m, fromBeginning, fails, func(m match, try func(match) bool) {
		for _, removeOption := range []func(match) match{withDefaultCycle, withoutFewerGrays} {
			if simpler := removeOption(m); simpler.Start != m.Start && try(simpler) {
				m = simpler
			}
		}
	})
}

// withDefaultCycle returns an equivalent match under the default cycle. Swapping green and blue turns one cycle into the
// other, and keeps every outcome (C17).
func withDefaultCycle(m match) match {
	if m.Start.Rules().Cycle == core7.RedGreenBlue {
		return m
	}
	swap := strings.NewReplacer("G", "B", "B", "G").Replace
	start, _ := core7.ParseState(swap(m.Start.Notation()))
	swapped := match{Start: start, Players: m.Players}
	for _, a := range m.Actions {
		a, _ = core7.ParseAction(swap(a.String()))
		swapped.Actions = append(swapped.Actions, a)
	}
	return swapped
}

// withoutFewerGrays returns the same actions without that option, which changes only the result.
func withoutFewerGrays(m match) match {
	rules := m.Start.Rules()
	rules.FewerGrays = false
	m.Start, _ = core7.ParseState(strings.Replace(m.Start.Notation(), m.Start.Rules().String(), rules.String(), 1))
	return m
}
