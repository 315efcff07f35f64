package match

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// markPenalty returns past[i], prepared by [narrate.MarkPenalty] if it is an observation of President. It checks the
// type, not the game, so wrappers of President explain the penalty too. The prelude precedes past.
func markPenalty[O any](prelude, past []O, i int) O {
	o := past[i]
	if out, ok := any(&o).(*president.Observation); ok && out.Kind == president.WentOut {
		before := any(past[:i]).([]president.Observation)
		if !slices.ContainsFunc(before, func(o president.Observation) bool { return o.Kind == president.Began }) {
			before = slices.Concat(any(prelude).([]president.Observation), before)
		}
		*out = narrate.MarkPenalty(before, *out)
	}
	return o
}

// placesView is a view of President or of a variant.
type placesView interface{ Places() president.Places }

// preludeOf synthesizes the observations that markPenalty needs and a restored match of President lacks: the start of
// the round and the places taken. It returns nil for a view without places.
func preludeOf[O any](start View) []O {
	v, ok := start.(placesView)
	if !ok {
		return nil
	}
	list := []president.Observation{{Kind: president.Began}}
	for seat := range cards.Seat(president.MaxPlayers) {
		if place := v.Places().Of(seat); place != 0 {
			list = append(list, president.Observation{Kind: president.WentOut, Seat: seat, Number: place})
		}
	}
	prelude, _ := any(list).([]O)
	return prelude
}
