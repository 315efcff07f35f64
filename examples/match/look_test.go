package match_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/match"
)

// Check returns the same error as Submit, including the pending seats.
func TestLook_Check(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	lock := core7.Lock(0, core7.Red)
	_, want := m.Submit(0, 0, lock)
	require.Equal(t, want, m.Look(0).Check(lock))
	var other *core7.IllegalError
	require.ErrorAs(t, m.Look(1).Check(lock), &other)
	require.Equal(t, core7.IllegalError{Action: lock, Reason: core7.ErrNotYours, Pending: m.Pending()}, *other)
	require.NoError(t, m.Look(0).Check(m.Look(0).Choices()[0]))
}

// Match.At(Acted()) returns the match as it was when the Look was taken.
func TestLook_Acted(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	random := rand.New(rand.NewPCG(1, 2)).IntN
	bots := match.Bots{Levels: []ai.Level{ai.Easy, ai.Easy}, Pick: func(cards.Seat) func(int) int { return random }}
	for m.Pending() != 0 {
		before := m.Look(1)
		require.Len(t, m.Actions(), before.Acted())
		acted, err := m.Step(t.Context(), bots)
		require.True(t, acted)
		require.NoError(t, err)
		require.Equal(t, before.View(), m.At(before.Acted()).Look(1).View())
	}
}

// Hint assumes the requested opponent level, even the lowest one.
func TestLook_Hint(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	for _, seat := range []int{0, 1} {
		require.NoError(t, m.Apply(m.Look(m.Pending().First()).Choices()[seat]))
	}
	h, err := m.Look(0).Hint(t.Context(), match.Question{Against: ai.Random})
	require.NoError(t, err)
	require.Equal(t, ai.Random, h.Against)
	require.True(t, h.Choices[0].Exact)
}

// An invalid action is a ParseError in every game, including one that uses encoding/json. A game that cannot parse
// views returns ErrGame.
func TestGame_Documents(t *testing.T) {
	for _, g := range []match.Game{match.Core7(), match.President(), goofspiel.Game()} {
		_, err := g.Action([]byte(`{"seat":"x"}`))
		require.ErrorAs(t, err, new(*cards.ParseError), g.Name())
	}
	_, err := goofspiel.Game().Look([]byte(`{}`))
	require.ErrorIs(t, err, match.ErrGame)
}
