package presidentbot_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// winnersOf is the reference definition of the winners in a hand; see ai/README.md.
func winnersOf(v president.View) (winners cards.Set) {
	rules, highest := v.Rules(), cards.Two
	if v.Reversed() {
		highest = cards.Three
	}
	if rules.Equal == president.EqualNever || rules.Penalty {
		winners = v.Hand().OfRank(highest)
	}
	for rank := range rules.Enders.All() {
		winners |= v.Hand().OfRank(rank)
	}
	return winners
}

// hasWinnersAndOneRank reports whether a seat is to play, with winners and only one other rank in hand.
func hasWinnersAndOneRank(v president.View) bool {
	others := v.Hand() &^ winnersOf(v)
	return v.Phase() == president.Playing && others != 0 && others != v.Hand() && others == others.OfRank(others.Lowest().Rank())
}

func canPlayWinner(v president.View) bool {
	return slices.ContainsFunc(v.AppendDistinct(nil), func(a president.Action) bool { return a.Cards()&winnersOf(v) != 0 })
}

// canReverse reports whether a set contains a four that would reverse the order.
func canReverse(rules president.Rules, set cards.Set) bool {
	return rules.Revolution && slices.ContainsFunc(slices.Collect(set.All()), func(c cards.Card) bool { return set.OfRank(c.Rank()).Len() == 4 })
}

func anyRules(pick func(int) int) president.Rules {
	return optiontest.Draw(presidenttest.Rules(pick), pick)
}

// With winners and one other rank, Normal plays a winner if it can. Otherwise, it keeps a safe card under the penalty.
func TestP30_PlaysWinnersFirst(t *testing.T) {
	played, tempted := 0, 0
	forEachPositionWith(t, 30, fulltest.Size(300, 2000), anyRules, func(p position) {
		v := p.state.View(p.seat)
		if !hasWinnersAndOneRank(v) {
			return
		}
		lastSafeCards := president.Play(p.seat, v.Hand()&^winnersOf(v))
		switch a := chosenAction(t, ai.Normal, 1, v); {
		case canPlayWinner(v):
			require.NotZero(t, a.Cards()&winnersOf(v), "%v in %s", a, p.state.Notation())
			played++
		case v.Rules().Penalty && v.Check(lastSafeCards) == nil && v.Check(president.Pass(p.seat)) == nil:
			require.Equal(t, president.Pass(p.seat), a, p.state.Notation())
			tempted++
		}
	})
	require.Greater(t, played, 300)
	require.Greater(t, tempted, 2)
}

// Where no equal rank may follow, such a hand takes the best free place, whatever the opponents do.
func TestP30_P31_TakeASureWin(t *testing.T) {
	random, seen := rand.New(rand.NewPCG(30, 31)), map[string]bool{}
	withoutEqual := func(pick func(int) int) president.Rules {
		rules := anyRules(pick)
		rules.Equal = president.EqualNever
		return rules
	}
	forEachPositionWith(t, 31, fulltest.Size(300, 3000), withoutEqual, func(p position) {
		v, rules := p.state.View(p.seat), p.state.Rules()
		top, _ := v.Top()
		// Following a four takes four winners, which reverse the order. No win is sure after that.
		if !hasWinnersAndOneRank(v) || !canPlayWinner(v) || canReverse(rules, top) {
			return
		}
		best := 1
		for v.Places().At(best) != cards.Nobody {
			best++
		}
		require.Equal(t, best, placeTaken(t, ai.Normal, p, random), "Normal in %s", p.state.Notation())
		if !canReverse(rules, v.Hand()) {
			require.Equal(t, best, placeTaken(t, ai.Hard, p, random), "Hard in %s", p.state.Notation())
		}
		for name, applies := range map[string]bool{
			fmt.Sprint(rules.Players, " seats"): true, "later round": v.Round() > 1, "reversed": v.Reversed(), "following": top != 0,
			"penalty": rules.Penalty, "enders": rules.Enders != 0, "four winners": canReverse(rules, winnersOf(v)),
		} {
			if applies {
				seen[name] = true
			}
		}
	})
	require.Len(t, seen, 10, "four seat counts and six situations")
}

// placeTaken returns the place that a level takes from a position, against opponents that follow whenever they can.
func placeTaken(t *testing.T, level ai.Level, p position, random *rand.Rand) int {
	s := p.state
	for s.Places().Of(p.seat) == 0 {
		legal := s.AppendDistinct(nil, s.Turn())
		a := legal[random.IntN(max(len(legal)-1, 1))] // a pass is last
		if s.Turn() == p.seat {
			a = chosenAction(t, level, 1, s.View(p.seat))
		}
		next, err := s.Next(a)
		require.NoError(t, err)
		s = next
	}
	return s.Places().Of(p.seat)
}
