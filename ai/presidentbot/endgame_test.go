package presidentbot_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/president"
)

// TestExpertNeverLosesAWonEndgame plays two-player endgames against a random opponent. Once Expert reports a forced
// win, it must go out first. The solver's own tests cover lost positions.
func TestExpertNeverLosesAWonEndgame(t *testing.T) {
	random := rand.New(rand.NewPCG(17, 2))
	b, err := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: 1, Nodes: 200_000})
	require.NoError(t, err)
	won, lost := 0, 0
	for range 1000 {
		s := randomEndgame(t, random, 3+random.IntN(4))
		me, points := s.Turn(), 1.0
		for s.Phase() == president.Playing {
			var action president.Action
			if s.Turn() == me {
				list, err := b.Assess(background, s.View(me), nil)
				require.NoError(t, err)
				require.True(t, list[0].Exact)
				require.GreaterOrEqual(t, list[0].Points, points, "%s", s.Notation())
				action, points = list[0].Action, list[0].Points
			} else {
				list := s.AppendDistinct(nil, s.Turn())
				action = list[random.IntN(len(list))]
			}
			s, err = s.Next(action)
			require.NoError(t, err)
		}
		if s.Hand(me) == 0 {
			require.Equal(t, 2.0, points)
			won++
		} else {
			require.Equal(t, 1.0, points)
			lost++
		}
	}
	require.Greater(t, won, 300)
	require.Greater(t, lost, 50)
}

// randomEndgame returns a random two-player endgame with 5 to 16 cards left.
func randomEndgame(t testing.TB, random *rand.Rand, players int) president.State {
	for {
		s, err := president.New(president.Rules{Players: players, Rounds: 1, Revolution: random.IntN(4) > 0})
		require.NoError(t, err)
		for _, a := range s.Shuffled(random.IntN) {
			s, err = s.Next(a)
			require.NoError(t, err)
		}
		for s.Places().Len() < players-2 {
			list := s.AppendDistinct(nil, s.Turn())
			s, err = s.Next(list[random.IntN(len(list))])
			require.NoError(t, err)
		}
		n := 0
		for seat := range s.Pending().All() {
			n += s.Hand(seat).Len() + s.View(seat).Unseen().Len()
		}
		if n >= 5 && n <= 16 {
			return s
		}
	}
}
