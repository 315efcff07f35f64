package presidenttest

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/vectortest"
	"github.com/cardverse/rules/president"
)

// possiblePairs returns every pair of effects that the rules do not exclude.
func possiblePairs() (p pairs) {
	const (
		play     = lastLeads - 1
		fours    = playsFour | reverses
		sizes    = playsPair | playsTriple | fours
		equal    = equals | equalSkips
		out      = goesOut | outOnHighest | outOnLowest | outOnEnder
		trickEnd = endsTrick | winnerOut | leaderSatOut
		roundEnd = endsRound | endsMatch | tiedStandings
		leaders  = lastLeads | presidentLeads | seat0Leads
		giving   = exchangesTwo | exchangesOne | exchangesNone
	)
	for i := range p {
		p[i] = 1<<numEffects - 1
	}
	for _, never := range [][2]effects{
		{play, ^play},
		{sizes, sizes}, {equal, equal}, {leaders, leaders}, {giving, giving}, {outOnHighest, outOnLowest}, {passHolds, clearsPasses},
		{endsRound, endsMatch | tiedStandings},
		{passes, leads | sizes | opens | clearsPasses | equal | playsEnder | out | roundEnd},
		{leads, passHolds | clearsPasses | nextPassed | duringSkip | equal | endsTrick | leaderSatOut}, // a new trick has cleared them
		{opens, play &^ (leads | sizes | playsEnder)},                                                  // nothing has happened yet
		{playsFour, inRevolution},                                                                      // revolution is off
		{equal | duringSkip, playsTriple | fours},                                                      // one deck has no two equal sets of three
		{equals, duringSkip},                                                                           // they need different options
		{equal | endsTrick, playsEnder | outOnEnder},                                                   // such a rank ends the trick at once
		{roundEnd, trickEnd},                                                                           // the last trick has no end (P18)
		{tiedGift, leaders | laterOpener | exchangesNone | returnsGift | viceReturnsLast},              // giving comes before the returns
		{returnsGift, exchangesNone},
		{viceReturnsLast, exchangesOne | exchangesNone | threePlayers},
	} {
		for i := range p {
			self := effects(1) << i
			p[i] &^= (never[1].when(never[0]&self != 0) | never[0].when(never[1]&self != 0)) &^ self
		}
	}
	return p
}

func pairsOf(r president.Record) (p pairs) {
	before, _ := president.New(r.Rules)
	for step := range r.Replay() {
		p.add(effectsOf(&r.Rules, &before, step.Action, &step.State))
		before = step.State
	}
	return p
}

var sampleCases = sync.OnceValue(func() (list []president.Record) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 800 {
		list = append(list, Case(random.IntN))
	}
	return list
})

// Case promises each pair in 100 cases with a probability of 95%, which requires it in 3% of the cases.
func TestCase_CoversEveryPair(t *testing.T) {
	fulltest.Only(t)
	var count [numEffects][numEffects]int
	official, players := 0, map[int]bool{}
	for _, r := range sampleCases() {
		require.NoError(t, r.Validate())
		require.True(t, r.Tags.Finished)
		p := pairsOf(r)
		for i, j := range p.all {
			count[i][j]++
		}
		if players[r.Rules.Players] = true; r.Rules == (president.Rules{Players: r.Rules.Players, Rounds: r.Rules.Rounds, Revolution: true, Leader: r.Rules.Leader}) {
			official++
		}
	}
	possible, cases := possiblePairs(), len(sampleCases())
	for i := range count {
		for j, n := range count[i][:i+1] {
			if isPossible := possible[i]&(1<<j) != 0; isPossible && n < cases*3/100 || !isPossible && n > 0 {
				t.Errorf("%s with %s occurs in %d of %d cases; possible: %v", effectTexts[1<<i].name, effectTexts[1<<j].name, n, cases, isPossible)
			}
		}
	}
	require.Greater(t, official, cases/20)
	require.Len(t, players, 4)
}

func TestCase_PicksFourTimes(t *testing.T) {
	var bounds []int
	Case(func(n int) int { bounds = append(bounds, n); return 0 })
	require.Equal(t, []int{256, 256, 256, 256}, bounds)
}

func BenchmarkCase(b *testing.B) {
	random := rand.New(rand.NewPCG(1, 2))
	for b.Loop() {
		Case(random.IntN)
	}
}

// pairs.json contains a case for every pair of effects that the other vectors do not cover.
func TestConformancePairs(t *testing.T) {
	update := flag.Lookup("update").Value.String() == "true"
	if !update {
		fulltest.Only(t)
	}
	var covered pairs
	for _, c := range vectortest.Read[president.Action](t, "pairs.json") {
		if c.After == nil {
			continue
		}
		var a president.Action
		require.NoError(t, a.UnmarshalJSON(c.Action))
		before, err := president.ParseState(c.Before.Notation)
		require.NoError(t, err)
		after, _ := before.Next(a)
		covered.add(effectsOf(new(before.Rules()), &before, a, &after))
	}
	// For each combination of effects, the prefix of a match that reaches it soonest.
	var order []effects
	shortest := map[effects]president.Record{}
	for _, r := range sampleCases() {
		before, _ := president.New(r.Rules)
		for step := range r.Replay() {
			e := effectsOf(&r.Rules, &before, step.Action, &step.State)
			if old, ok := shortest[e]; !ok || step.Index < len(old.Actions)-1 {
				if shortest[e] = (president.Record{Rules: r.Rules, Actions: r.Actions[:step.Index+1]}); !ok {
					order = append(order, e)
				}
			}
			before = step.State
		}
	}
	var list []vector
	for covered != possiblePairs() {
		best := slices.MaxFunc(order, func(a, b effects) int { return covered.countMissing(a) - covered.countMissing(b) })
		require.Positive(t, covered.countMissing(best), "no generated case covers the remaining pairs")
		covered.add(best)
		r := shortest[best]
		v := vectorOf(r, len(r.Actions)-1, best)
		v.Name = fmt.Sprint("pair ", len(list)+1)
		list = append(list, v)
	}
	file, err := conformance.Generate(list)
	require.NoError(t, err)
	gametest.Golden(t, vectortest.Dir+"pairs.json", string(file), update)
}
