package presidentbot_test

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// A hint's interval contains the mean of repeated hints 95% of the time. The intervals of one hint share their samples,
// so a few hundred hints measure that share only to within about three percentage points.
func TestAssess_IntervalsCover95Percent(t *testing.T) {
	t.Run("round 1", func(t *testing.T) { checkCoverage(t, 1) })
	t.Run("round 2", func(t *testing.T) { checkCoverage(t, 2) })
}

func checkCoverage(t *testing.T, round int) {
	const repeats = 8
	positions := 12
	if fulltest.Enabled() {
		positions = 60
	}
	b, err := presidentbot.New(ai.Expert, rand.New(rand.NewPCG(1, 1)).IntN)
	require.NoError(t, err)
	covered, total := 0, 0
	for _, p := range laterPositions(t, positions, round) {
		estimates := map[president.Action][]presidentbot.Assessment{}
		for range repeats {
			list, err := b.Assess(background, p.state.View(p.seat), p.past)
			require.NoError(t, err)
			for _, a := range list {
				estimates[a.Action] = append(estimates[a.Action], a)
			}
		}
		for _, list := range estimates {
			c, n := countCovered(list)
			covered, total = covered+c, total+n
		}
	}
	require.Greater(t, total, 2*positions*repeats)
	t.Logf("%d of %d intervals contain the mean", covered, total)
	require.InDelta(t, 0.95, float64(covered)/float64(total), 0.035)
}

// countCovered returns how many of an action's repeated estimates have their mean in the interval, and how many count.
// None counts if they are all equal, because any interval would then cover.
func countCovered(list []presidentbot.Assessment) (covered, total int) {
	n, sum, varies := float64(len(list)), 0.0, false
	for _, a := range list {
		sum += a.Points
		varies = varies || a.Points != list[0].Points
	}
	if !varies {
		return 0, 0
	}
	for _, a := range list {
		// An estimate is part of the mean, so it is closer to that than to the true value, by this factor.
		truth := a.Points + (sum/n-a.Points)*math.Sqrt(n/(n-1))
		if a.Low <= truth && truth <= a.High {
			covered++
		}
	}
	return covered, len(list)
}

// laterPositions returns one decision from the last round of each of n matches between Hard bots, at three to six seats.
// It comes after four to six plays or passes per seat, because inference from these is what correlates Expert's samples.
func laterPositions(t *testing.T, n, rounds int) (list []position) {
	random := rand.New(rand.NewPCG(2, 2))
	hard := newBot(t, ai.Hard, 1)
	step := func(match *president.Host) { // a Table would put this slow test under the race detector
		actions := match.State().Shuffled(random.IntN)
		if seat := match.Pending().First(); seat != cards.Chance {
			a, err := hard.Choose(background, match.View(seat), nil)
			require.NoError(t, err)
			actions = []president.Action{a}
		}
		_, err := match.Apply(actions...)
		require.NoError(t, err)
	}
	for len(list) < n {
		rules := president.Default(3 + len(list)%4)
		rules.Rounds = rounds
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		for match.State().Round() < rounds || match.State().Phase() != president.Playing {
			step(match)
		}
		for skip := 4*rules.Players + random.IntN(2*rules.Players); match.Pending() != 0; skip-- {
			seat := match.Pending().First()
			if skip <= 0 && len(match.View(seat).AppendDistinct(nil)) > 1 {
				list = append(list, position{state: match.State(), seat: seat, past: match.Observations(seat, 0)})
				break
			}
			step(match)
		}
	}
	return list
}

// Only the points for going out are certain. Equal rollouts do not prove that, and one rollout says nothing about the error.
func TestAssess_IntervalsOfFewOutcomes(t *testing.T) {
	hands := []cards.Set{parseSet(t, "2c2d"), parseSet(t, "4c5c6c"), parseSet(t, "4d5d6d")}
	state, err := presidenttest.Late(president.Default(len(hands)), hands, 0)
	require.NoError(t, err)
	intervals := func(worlds int) (goingOut, single [2]float64) {
		b, err := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: worlds})
		require.NoError(t, err)
		list, err := b.Assess(background, state.View(0), nil)
		require.NoError(t, err)
		require.Len(t, list, 2)
		for _, a := range list {
			require.Equal(t, 3.0, a.Points)
			if a.Action.Cards() == hands[0] {
				goingOut = [2]float64{a.Low, a.High}
			} else {
				single = [2]float64{a.Low, a.High}
			}
		}
		return goingOut, single
	}
	goingOut, single := intervals(24)
	require.Equal(t, [2]float64{3, 3}, goingOut)
	require.InDeltaSlice(t, []float64{2.912, 3}, single[:], 0.001) // as if one of 24 had differed by a point
	goingOut, single = intervals(1)
	require.Equal(t, [2]float64{3, 3}, goingOut)
	require.Equal(t, [2]float64{1, 3}, single)
}
