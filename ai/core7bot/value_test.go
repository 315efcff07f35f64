package core7bot

import (
	"math/big"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/core7"
)

var allRules = optiontest.Combinations(core7.Rules{Cycle: core7.RedGreenBlue}, core7.Rules{Cycle: core7.RedBlueGreen})

func policyOf(t *testing.T, level ai.Level) exploit.Policy {
	p, err := Policy(level)
	require.NoError(t, err)
	return p
}

func outcomeOf(t *testing.T, p, q exploit.Policy) exploit.Outcome {
	o, err := exploit.Meet(t.Context(), core7.Default(), p, q)
	require.NoError(t, err)
	return o
}

// The best response gains nothing against Hard and Expert, under any rules and in either seat.
func TestExploitability(t *testing.T) {
	for _, level := range []ai.Level{ai.Hard, ai.Expert} {
		for _, r := range allRules {
			answer, err := exploit.Best(t.Context(), r, inBothSeats(t, policyOf(t, level)))
			require.NoError(t, err)
			require.Equal(t, "0", answer.Value.RatString(), "%v needs an unexploitable style under %v", level, r)
		}
	}
}

// inBothSeats returns p with a check that seat 1 would play each view as seat 0 does. exploit.Best asks only seat 0.
func inBothSeats(t *testing.T, p exploit.Policy) exploit.Policy {
	checked := map[core7.View][]exploit.Share{}
	sameMove := func(a, b exploit.Share) bool {
		return a.Weight == b.Weight && a.Action.Color() == b.Action.Color() && a.Action.Hand() == b.Action.Hand()
	}
	return exploit.Policy{Recall: p.Recall, Moves: func(v core7.View) []exploit.Share {
		if checked[v] == nil {
			checked[v] = p.Moves(v)
			if !slices.EqualFunc(checked[v], p.Moves(swapSeats(t, v)), sameMove) {
				t.Fatalf("seat 1 plays %v differently", v)
			}
		}
		return checked[v]
	}}
}

// swapSeats returns seat 1's counterpart of a view of seat 0 in which no card is locked.
func swapSeats(t *testing.T, v core7.View) core7.View {
	fields := strings.Fields(v.Sample(nil).Notation())
	own, other, _ := strings.Cut(fields[2], "/")
	fields[2] = other + "/" + own
	rounds := strings.Split(fields[4], ",")
	for i, round := range rounds[:v.NumRounds()] {
		rounds[i] = round[1:2] + round[:1] + round[2:]
	}
	fields[4] = strings.Join(rounds, ",")
	s, err := core7.ParseState(strings.Join(fields, " "))
	require.NoError(t, err)
	return s.View(1)
}

func TestExploitabilityOfNormal(t *testing.T) {
	for _, r := range allRules {
		answer, err := exploit.Best(t.Context(), r, policyOf(t, ai.Normal))
		require.NoError(t, err)
		want := "13/48"
		if r.FewerGrays {
			want = "697/2160"
		}
		require.Equal(t, want, answer.Value.RatString(), "under %v", r)
	}
}

// The exploitability of Easy, and so of Random, comes from easyOpening, which the tests of package exploit verify.
func TestExploitabilityOfEasy(t *testing.T) {
	for r, want := range map[core7.Rules]string{{}: "808243/1492992", {FewerGrays: true}: "1320541/2488320"} {
		start, err := core7.New(r)
		require.NoError(t, err)
		best := slices.MaxFunc(againstEasy(start.View(0)), func(a, b exploit.Choice) int { return a.Gain.Cmp(b.Gain) })
		require.Equal(t, want, best.Gain.RatString())
		require.Equal(t, "RGBXXXX", best.Action.Hand().String())
	}
}

// Under the default rules, Normal, Hard and Expert open with gray half the time, and with each color one time in six.
func TestFirstCard(t *testing.T) {
	start, err := core7.New(core7.Default())
	require.NoError(t, err)
	for _, level := range []ai.Level{ai.Normal, ai.Hard, ai.Expert} {
		p, chances := policyOf(t, level), map[core7.Color]*big.Rat{}
		hands := p.Moves(start.View(0))
		for _, hand := range hands {
			s, err := start.Next(hand.Action)
			require.NoError(t, err)
			s, err = s.Next(core7.Choose(1, hand.Action.Hand()))
			require.NoError(t, err)
			for _, first := range p.Moves(s.View(0)) {
				chance := new(big.Rat).Mul(probabilityOf(hand, hands), probabilityOf(first, p.Moves(s.View(0))))
				if sum := chances[first.Action.Color()]; sum != nil {
					chance.Add(chance, sum)
				}
				chances[first.Action.Color()] = chance
			}
		}
		for c, want := range map[core7.Color]string{core7.Red: "1/6", core7.Green: "1/6", core7.Blue: "1/6", core7.Gray: "1/2"} {
			require.Equal(t, want, chances[c].RatString(), "%v opens with %v", level, c)
		}
	}
}

// probabilityOf returns the probability of one action in a list.
func probabilityOf(one exploit.Share, of []exploit.Share) *big.Rat {
	sum := int64(0)
	for _, share := range of {
		sum += share.Weight
	}
	return big.NewRat(one.Weight, sum)
}

// TestGains checks the table in ai/README.md: each level's expected result against another, and the probability of a
// draw.
func TestGains(t *testing.T) {
	for _, known := range []struct {
		first, second ai.Level
		gain, draw    string
	}{
		{ai.Easy, ai.Easy, "0", "26944656509/773967052800"},
		{ai.Normal, ai.Easy, "86592619/447897600", "17567/1036800"},
		{ai.Normal, ai.Normal, "0", "143/1440"},
		{ai.Hard, ai.Easy, "288335929/1343692800", "6852671/167961600"},
		{ai.Hard, ai.Normal, "11/540", "91/810"},
		{ai.Hard, ai.Hard, "0", "91/810"},
		{ai.Expert, ai.Easy, "47569057/201553920", "1375453/25194240"},
		{ai.Expert, ai.Normal, "79/3645", "19/135"},
		{ai.Expert, ai.Hard, "0", "19/135"},
		{ai.Expert, ai.Expert, "0", "362/2187"},
	} {
		o := outcomeOf(t, policyOf(t, known.first), policyOf(t, known.second))
		require.Equal(t, known.gain, o.Gain().RatString(), "%v against %v", known.first, known.second)
		require.Equal(t, known.draw, o.Draw.RatString(), "draws of %v and %v", known.first, known.second)
	}
}

// TestGains_FewerGrays checks the table for that option in ai/README.md.
func TestGains_FewerGrays(t *testing.T) {
	for _, known := range []struct {
		first, second ai.Level
		gain, draw    string
	}{
		{ai.Normal, ai.Easy, "168271459/895795200", "427709/99532800"},
		{ai.Hard, ai.Easy, "320167757/1813985280", "677801/201553920"},
		{ai.Hard, ai.Normal, "221/3240", "0"},
		{ai.Expert, ai.Normal, "221/3240", "0"},
		{ai.Expert, ai.Hard, "0", "5/486"},
	} {
		o, err := exploit.Meet(t.Context(), core7.Rules{FewerGrays: true}, policyOf(t, known.first), policyOf(t, known.second))
		require.NoError(t, err)
		require.Equal(t, known.gain, o.Gain().RatString(), "%v against %v", known.first, known.second)
		require.Equal(t, known.draw, o.Draw.RatString(), "draws of %v and %v", known.first, known.second)
	}
}

// weakPolicies lists predictable opponents, with the expected results of Normal, Hard and Expert against them.
var weakPolicies = []struct {
	name   string
	policy exploit.Policy
	gains  [3]string
}{
	{"cycle colors only", exploit.Policy{Moves: colorsOnly, Recall: noRecall}, [3]string{"297973/2799360", "7/54", "4/27"}},
	{"one cycle color", exploit.Policy{Moves: oneColor, Recall: noRecall}, [3]string{"1/8", "7/54", "4/27"}},
	{"repeats its color", exploit.Policy{Moves: repeater, Recall: recallLast}, [3]string{"568571/3110400", "898121/4665600", "293459/1399680"}},
	{"gray only at last", exploit.Policy{Moves: grayLast, Recall: noRecall}, [3]string{"258781/777600", "5179/16200", "4541/12960"}},
}

func TestGainsFromWeakPolicies(t *testing.T) {
	for _, w := range weakPolicies {
		for i, level := range []ai.Level{ai.Normal, ai.Hard, ai.Expert} {
			require.Equal(t, w.gains[i], outcomeOf(t, policyOf(t, level), w.policy).Gain().RatString(), "%v from %s", level, w.name)
		}
	}
}

func colorsOnly(v core7.View) []exploit.Share {
	return uniformWhere(v, func(a core7.Action) bool { return v.Phase() != core7.Choosing || !a.Hand().Has(core7.Gray) })
}

func oneColor(v core7.View) []exploit.Share {
	return uniformWhere(v, func(a core7.Action) bool {
		h := a.Hand()
		return v.Phase() != core7.Choosing || h.Count(core7.Red) == 7 || h.Count(core7.Green) == 7 || h.Count(core7.Blue) == 7
	})
}

// repeater locks the color that it locked last while it has one.
func repeater(v core7.View) []exploit.Share {
	last := recallLast(v)
	return uniformWhere(v, func(a core7.Action) bool { return v.Phase() == core7.Locking && uint64(a.Color()) == last })
}

func recallLast(v core7.View) (last uint64) {
	for round := range v.Rounds() {
		last = uint64(round.Played[v.Seat()])
	}
	return last
}

// grayLast plays a gray only when it holds nothing else.
func grayLast(v core7.View) []exploit.Share {
	return uniformWhere(v, func(a core7.Action) bool { return v.Phase() == core7.Choosing || a.Color() != core7.Gray })
}

// uniformWhere gives equal weight to the legal actions that satisfy keep, or to all of them if none does.
func uniformWhere(v core7.View, keep func(core7.Action) bool) []exploit.Share {
	var list []exploit.Share
	for _, share := range uniform(v) {
		if keep(share.Action) {
			list = append(list, share)
		}
	}
	if list == nil {
		return uniform(v)
	}
	return list
}
