package core7test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/vectortest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// pairs is a set of pairs of effects, and of single effects.
type pairs map[effects]bool

func (p pairs) add(e effects) {
	for first := e; first != 0; first &= first - 1 {
		for second := first; second != 0; second &= second - 1 {
			p[first&-first|second&-second] = true
		}
	}
}

func pairsOf(r core7.Record) pairs {
	p := pairs{}
	before, _ := core7.New(r.Rules)
	for step := range r.Replay() {
		p.add(effectsOf(before, step.Action, step.State))
		before = step.State
	}
	return p
}

// possiblePairs returns every pair of effects that can occur, found by searching all matches. States that agree in
// everything that later effects depend on are expanded once.
var possiblePairs = sync.OnceValue(func() pairs {
	type key struct {
		position
		first cards.Seat
	}
	found := map[effects]bool{}
	for _, cycle := range []core7.Cycle{core7.RedGreenBlue, core7.RedBlueGreen} {
		seen := map[key]bool{}
		var search func(s core7.State, first cards.Seat)
		search = func(s core7.State, first cards.Seat) {
			k := key{positionOf(s), first}
			if first == cards.Nobody {
				k.first = k.last
			}
			if seen[k] && s.Phase() != core7.Discarding { // a discard also depends on the preceding round
				return
			}
			seen[k] = true
			for a := range s.Legal(s.Pending().First()) {
				next, _ := s.Next(a)
				if e := effectsOf(s, a, next); a.Kind() == core7.KindLock && e != 0 {
					found[e|seat1First] = true // the order of the locks changes nothing else
				} else {
					found[e] = true
				}
				search(next, k.first)
			}
		}
		start, _ := core7.New(core7.Rules{Cycle: cycle})
		search(start, cards.Nobody)
	}
	p := pairs{}
	for e := range found {
		p.add(e)
	}
	return p
})

// Case promises each pair in 100 cases with a probability of 95%, which requires it in 3% of the cases. The test demands
// 4% to allow for sampling error.
func TestCase_CoversEveryPair(t *testing.T) {
	fulltest.Only(t)
	const cases = 1000
	random, count := rand.New(rand.NewPCG(1, 2)), map[effects]int{}
	for range cases {
		r := Case(random.IntN)
		require.NoError(t, r.Validate())
		require.True(t, r.Tags.Finished)
		for pair := range pairsOf(r) {
			count[pair]++
		}
	}
	require.Equal(t, len(possiblePairs()), len(count))
	for pair := range possiblePairs() {
		if count[pair] < cases*4/100 {
			t.Errorf("pair %q occurs in only %d of %d cases", pair.names(), count[pair], cases)
		}
	}
	require.True(t, possiblePairs()[thirdWin|bothEmpty] && possiblePairs()[oneGray|loserWonLatest] && possiblePairs()[winnerEmpty|oneEmpty])
}

// pairs.json contains a case for every pair of effects that the other vectors do not cover.
func TestConformancePairs(t *testing.T) {
	covered := pairs{}
	for _, c := range vectortest.Read[core7.Action](t, "pairs.json") {
		var r core7.Record
		var a core7.Action
		if c.After != nil {
			require.NoError(t, r.Rules.UnmarshalJSON(c.Rules))
			require.NoError(t, a.UnmarshalJSON(c.Action))
			r.Actions = append(c.Setup, a)
			if !r.Rules.FewerGrays { // a port may skip those cases
				covered.add(lastEffects(r))
			}
		}
	}
	var pool []core7.Record
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		for r := Case(random.IntN); len(r.Actions) > core7.NumSeats; r.Actions = r.Actions[:len(r.Actions)-1] {
			pool = append(pool, r)
		}
	}
	var list []vector
	for len(covered) < len(possiblePairs()) {
		best, bestGain, tried := core7.Record{}, 0, map[effects]bool{}
		for _, r := range pool {
			e, gain := lastEffects(r), pairs{}
			if !tried[e] {
				tried[e] = true
				gain.add(e)
			}
			for pair := range gain {
				if covered[pair] {
					delete(gain, pair)
				}
			}
			if len(gain) > bestGain {
				best, bestGain = r, len(gain)
			}
		}
		require.Positive(t, bestGain, "no generated case covers the remaining pairs")
		covered.add(lastEffects(best))
		v := lastVector(best)
		v.Name = fmt.Sprint("pair ", len(list)+1)
		list = append(list, v)
	}
	file, err := conformance.Generate(list)
	require.NoError(t, err)
	gametest.Golden(t, vectortest.Dir+"pairs.json", string(file), flag.Lookup("update").Value.String() == "true")
}
