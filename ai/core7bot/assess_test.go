package core7bot_test

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// At every opponent level, Assess lists each legal action, best first, with the gain from exploit.Choices and Expert's
// probability.
func TestAssess(t *testing.T) {
	ctx, random := context.Background(), rand.New(rand.NewPCG(7, 8))
	expert, err := core7bot.Policy(ai.Expert)
	require.NoError(t, err)
	for _, level := range ai.Levels() {
		policy, err := core7bot.Policy(level)
		require.NoError(t, err)
		s, err := core7.New(allRules[random.IntN(len(allRules))])
		require.NoError(t, err)
		for s.Phase() != core7.Over {
			seat := s.Pending().First()
			view := s.View(seat)
			if seat == 0 {
				s, err = s.Next(chosenAction(t, level, view, random.IntN))
				require.NoError(t, err)
				continue
			}
			list, err := core7bot.Assess(ctx, level, view)
			require.NoError(t, err)
			gains, chances, sum := map[core7.Action]float64{}, map[core7.Action]float64{}, 0.0
			for i, a := range list {
				require.True(t, i == 0 || a.Gain <= list[i-1].Gain)
				gains[a.Action], chances[a.Action] = a.Gain, a.Chance
				sum += a.Chance
			}
			require.Len(t, gains, len(view.AppendLegal(nil)))
			require.InDelta(t, 1, sum, 1e-9)
			shares := expert.Moves(view)
			for _, share := range shares {
				require.InDelta(t, float64(share.Weight)/float64(shares[0].Weight), chances[share.Action]/chances[shares[0].Action], 1e-9)
			}
			if view.NumRounds() > 0 || level > ai.Easy { // package exploit tests the opening against Easy
				choices, err := exploit.Choices(ctx, policy, view)
				require.NoError(t, err)
				for _, c := range choices {
					gain, _ := c.Gain.Float64()
					require.Equal(t, gain, gains[c.Action])
				}
			}
			s, err = s.Next(list[random.IntN(len(list))].Action)
			require.NoError(t, err)
		}
	}
}

// With only grays left, a lead of one card is a forced win: the opponent runs out of cards first.
func TestAssess_ForcedWin(t *testing.T) {
	s, err := core7.ParseState("core7/1 RGB XXXXXX/XXXXXX -/- RG")
	require.NoError(t, err)
	lost, err := core7bot.Assess(context.Background(), ai.Easy, s.View(1))
	require.NoError(t, err)
	require.Equal(t, []core7bot.Assessment{{Action: core7.Discard(1, core7.Gray), Gain: -1, Chance: 1}}, lost)
	s, err = s.Next(core7.Discard(1, core7.Gray))
	require.NoError(t, err)
	won, err := core7bot.Assess(context.Background(), ai.Easy, s.View(0))
	require.NoError(t, err)
	require.Equal(t, []core7bot.Assessment{{Action: core7.Lock(0, core7.Gray), Gain: 1, Chance: 1}}, won)
}

func TestAssess_Errors(t *testing.T) {
	ctx, end := context.WithCancel(context.Background())
	s, err := core7.ParseState("core7/1 RGB RR/XX -/- RX,RX,RX,RX,RX")
	require.NoError(t, err)
	_, err = core7bot.Assess(ctx, 0, s.View(1))
	require.ErrorIs(t, err, core7bot.ErrLevel)
	for _, view := range []core7.View{{}, s.View(cards.Spectator)} {
		_, err = core7bot.Assess(ctx, ai.Hard, view)
		require.ErrorIs(t, err, core7bot.ErrNothing)
	}
	_, err = core7bot.Assess(ctx, ai.Hard, s.View(1))
	require.ErrorIs(t, err, exploit.ErrView, "Hard has at most four colored cards")
	end()
	_, err = core7bot.Assess(ctx, ai.Easy, s.View(1))
	require.ErrorIs(t, err, context.Canceled)
}
