package presidentbot_test

import (
	"fmt"
	"hash/fnv"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// decisions holds the checksums of each Revision's decisions. Never change an existing line. Those of revisions 0 and 1
// also cover the intervals of the assessments.
var decisions = []string{
	"random e5ef6dca, easy 1a339487, normal 525d2d76, hard 81e0d9ec, expert b3c7b224, house rules c2bc33d9",
	"random e5ef6dca, easy 1a339487, normal 525d2d76, hard 7cc978f2, expert ce14c581, house rules 25d8e0fc",
	"random e5ef6dca, easy 1a339487, normal 525d2d76, hard 5500f178, expert 691e1798, house rules 580fcf20",
	"random e5ef6dca, easy 1a339487, normal 176719e0, hard 5500f178, expert 1054081f, house rules 2a11ba89",
	"random e5ef6dca, easy 1a339487, normal 176719e0, hard 5500f178, expert 1054081f, house rules 474d2352",
}

// Each level makes the same decisions as when its strength was measured. A sample leaves out Expert, the last
// level, and the house rules, whose checksum includes it.
func TestDecisions(t *testing.T) {
	const changed = "The bots' decisions changed. If intended, increment Revision, add a line and measure their strength again."
	want := decisions[len(decisions)-1]
	assert.Len(t, decisions, presidentbot.Revision+1, "one line for each Revision") // continue, to print the missing line
	sums, house := "", fnv.New32a()
	for _, level := range ai.Levels() {
		hash, matches := fnv.New32a(), 300
		if level == ai.Expert {
			if !fulltest.Enabled() {
				want, _, _ = strings.Cut(want, level.String())
				require.Equal(t, want, sums, changed+" CARDVERSE_FULL_TESTS=1 prints the whole line.")
				return
			}
			matches = 12
		}
		forEachView(t, matches, officialRules, decisionWriter(t, level, hash))
		forEachView(t, matches/6, houseRules, decisionWriter(t, level, house))
		sums += fmt.Sprintf("%v %08x, ", level, hash.Sum(nil))
	}
	require.Equal(t, want, sums+fmt.Sprintf("house rules %08x", house.Sum(nil)), changed)
}

// decisionWriter returns a function that writes a level's decision in a view. For Expert it writes only the returns and
// every 20th decision, with the assessments of all actions. It leaves out their intervals, which are no part of a decision.
func decisionWriter(t *testing.T, level ai.Level, to io.Writer) func(president.View, []president.Observation) {
	b, err := presidentbot.NewWith(level, rand.New(rand.NewPCG(1, 1)).IntN, presidentbot.Budget{Worlds: 40, Nodes: 500})
	require.NoError(t, err)
	n := 0
	return func(v president.View, past []president.Observation) {
		if level != ai.Expert {
			a, err := b.Choose(background, v, past)
			require.NoError(t, err)
			fmt.Fprintln(to, a)
		} else if n++; n%20 == 0 || v.Phase() == president.Returning {
			list, err := b.Assess(background, v, past)
			require.NoError(t, err)
			chosen, err := b.Choose(background, v, past)
			require.NoError(t, err)
			fmt.Fprintln(to, chosen)
			for _, a := range list {
				fmt.Fprintf(to, "%v %.6f %d %t\n", a.Action, a.Points, a.Worlds, a.Exact)
			}
		}
	}
}

func officialRules(n int, _ func(int) int) president.Rules {
	return president.Rules{Players: 3 + n%4, Rounds: 2, Revolution: n%8 < 6}
}

// houseRules draws the rules behind the "house rules" checksums. Never change it, even for a new option. It does not
// call presidenttest.Rules, so that only a change in the bots can ask for a new Revision.
func houseRules(_ int, pick func(int) int) president.Rules {
	r := president.Rules{Players: 3 + pick(4), Rounds: 1 + pick(3), Revolution: pick(2) == 0, Leader: president.Leader(pick(3))}
	enders := []cards.Ranks{
		cards.RanksOf(cards.Three), cards.RanksOf(cards.Two), cards.RanksOf(cards.Eight), cards.RanksOf(cards.Eight, cards.Two),
		cards.RanksOf(cards.Five, cards.Ten, cards.King), 1<<cards.NumRanks - 1,
	}
	options := []func(){
		func() { r.Opener = president.OpenerThree },
		func() { r.Reenter = true },
		func() { r.Equal = president.EqualAnswers + president.Equal(pick(2)) },
		func() { r.Enders = enders[pick(len(enders))] },
		func() { r.Penalty = true },
		func() { r.Exchange = president.ExchangeOne + president.Exchange(pick(2)) },
	}
	if official := pick(2) == 0; official {
		return r
	}
	if single := pick(2) == 0; single {
		options[pick(len(options))]()
		return r
	}
	for _, set := range options {
		if pick(2) == 1 {
			set()
		}
	}
	return r
}
