package core7test

import (
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// Case generates rules and a finished match for a property test. Rare endings are as likely as common ones, including
// those in which two clauses apply at once, such as a third Round Win with the last card. A run of 100 cases contains
// each such pair with a probability of at least 95%.
//
// Case calls pick four times, so a testing library has few draws to print. Shrink a failing case with [Minimize].
// It never sets FewerGrays; pass rules with that option to [Match] or [Ending].
//
// With a nil pick, every call returns the same match.
func Case(pick func(n int) int) core7.Record { return restrictedCase(nil, pick) }

// candidates is the number of matches generated for each case, of which one is kept.
const candidates = 300

// restrictedCase generates a case whose rules have been passed through restrict, if that is not nil.
func restrictedCase(restrict func(core7.Rules) core7.Rules, pick func(n int) int) core7.Record {
	var seed uint64
	for range 4 {
		seed = seed<<8 | uint64(cards.Pick(pick, 256))
	}
	random := rand.New(rand.NewPCG(seed, 0)).IntN
	rules := core7.Rules{Cycle: core7.Cycle(random(2))}
	if restrict != nil {
		rules = restrict(rules)
	}
	start, err := core7.New(rules)
	if err != nil {
		return core7.Record{Rules: rules}
	}
	// Weighted reservoir sampling among the candidates whose last action has a pair of effects not seen before. A pair that
	// first appears late is probably rare, so later candidates get more weight.
	var chosen core7.Record
	var seen pairSet
	weight, total := 4, 0
	for range candidates {
		r, last := playCandidate(start, random)
		e := last &^ (reversedCycle | seat1First | seat0Wins | seat1Wins)
		if hasNewPair := seen.add(e); hasNewPair {
			weight++
			total += weight
			if random(total) < weight {
				chosen = r
			}
		}
	}
	return chosen
}

// pairSet is a set of pairs of effects. Element i contains the effects that have occurred together with effect i.
type pairSet [numEffects]effects

// add adds all pairs of the effects in e, and reports whether any was new.
func (p *pairSet) add(e effects) (hasNewPair bool) {
	for i := range p {
		if e&(1<<i) != 0 && e&^p[i] != 0 {
			p[i] |= e
			hasNewPair = true
		}
	}
	return hasNewPair
}

// playCandidate picks the outcome of each round first, and then gives each seat the cards that those outcomes require.
// It returns the match and the effects of its last action.
func playCandidate(s core7.State, pick func(n int) int) (core7.Record, effects) {
	r := core7.Record{Tags: core7.Tags{Finished: true}, Rules: s.Rules(), Actions: make([]core7.Action, 0, 16)}
	var spent [core7.NumSeats][]core7.Color // in the order in which they are locked or discarded
	// In this match, a round has a winner with a probability of 10, 30, 50, 70 or 90 percent.
	decisiveTenths := 1 + 2*pick(5)
	for len(spent[0]) < core7.HandSize || len(spent[1]) < core7.HandSize {
		seat, color := pick(core7.NumSeats), colors[pick(3)]
		played := [...][2]core7.Color{{color, color}, {color, core7.Gray}, {core7.Gray, core7.Gray}}[pick(3)]
		if pick(10) < decisiveTenths {
			played[0], played[1] = color, colors[slices.IndexFunc(colors, func(c core7.Color) bool { return r.Rules.Beats(color, c) })]
		}
		spent[seat], spent[1-seat] = append(spent[seat], played[0]), append(spent[1-seat], played[1])
		if r.Rules.Beats(played[0], played[1]) {
			spent[1-seat] = append(spent[1-seat], colors[pick(len(colors))])
		}
	}
	before := s
	for inProgress(s, r) {
		seat := pickSeat(s.Pending(), pick)
		numSpent := core7.HandSize - s.Hand(seat).Len() // once the hand is chosen
		var a core7.Action
		switch s.Phase() {
		case core7.Choosing:
			a = core7.Choose(seat, core7.HandOf(spent[seat][:core7.HandSize]...))
		case core7.Locking:
			a = core7.Lock(seat, spent[seat][numSpent])
		case core7.Discarding:
			a = core7.Discard(seat, spent[seat][numSpent])
		}
		r.Actions = append(r.Actions, a)
		before = s
		s, _ = s.Next(a)
	}
	return r, effectsOf(before, r.Actions[len(r.Actions)-1], s)
}

// lastEffects returns the effects of the last action of a match.
func lastEffects(r core7.Record) effects {
	last := r.Actions[len(r.Actions)-1]
	r.Actions = r.Actions[:len(r.Actions)-1]
	before, _ := r.State()
	after, _ := before.Next(last)
	return effectsOf(before, last, after)
}
