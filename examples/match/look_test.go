package match_test

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/examples/match"
)

// Check returns the same error as Submit, including the pending seats.
func TestLook_Check(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	lock := core7.Lock(0, core7.Red)
	_, want := m.Submit(0, 0, lock)
	require.Equal(t, want, m.Look(0).Check(lock))
	var illegal *core7.IllegalError
	require.ErrorAs(t, m.Look(1).Check(lock), &illegal)
	require.Equal(t, core7.IllegalError{Action: lock, Reason: core7.ErrNotYours, Pending: m.Pending()}, *illegal)
	require.NoError(t, m.Look(0).Check(m.Look(0).Choices()[0]))
}

// games lists the games of the general tests: the built-in ones, a house rule and the template.
var games = map[string]match.Game{
	"core7": match.Core7(), "president": match.President(), "house": house.Game[noTriples](), "goofspiel": goofspiel.Game(),
}

// Match.At(Acted()) returns the match as it was when the Look was taken, and views and actions survive JSON.
func TestLook_Acted(t *testing.T) {
	for name, g := range games {
		m, err := g.New(3, nil)
		require.NoError(t, err)
		random := rand.New(rand.NewPCG(1, 2)).IntN
		bots := match.Bots{Levels: []ai.Level{ai.Easy, ai.Easy, ai.Easy}, Pick: func(cards.Seat) func(int) int { return random }}
		for m.Pending() != 0 {
			before := m.Look(1)
			require.Len(t, m.Actions(), before.Acted())
			acted, err := m.Step(t.Context(), bots)
			require.True(t, acted)
			require.NoError(t, err)
			require.Equal(t, before.View(), m.At(before.Acted()).Look(1).View())
			view, _ := before.View().MarshalJSON()
			remote, err := g.Look(view)
			require.NoError(t, err, name)
			require.Equal(t, before.View(), remote.View())
			action, _ := m.Actions()[before.Acted()].MarshalJSON()
			parsed, err := g.Action(action)
			require.NoError(t, err, name)
			require.Equal(t, m.Actions()[before.Acted()], parsed)
		}
		require.Len(t, m.Look(0).Scores(), m.Players(), name)
	}
}

// Hint assumes the requested opponent level, even the lowest one.
func TestLook_Hint(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	for _, choice := range []int{0, 1} {
		require.NoError(t, m.Apply(m.Look(m.Pending().First()).Choices()[choice]))
	}
	h, err := m.Look(0).Hint(t.Context(), match.Question{Against: ai.Random})
	require.NoError(t, err)
	require.Equal(t, ai.Random, h.Against)
	require.True(t, h.Choices[0].Exact)
}

// An invalid action is a ParseError in every game, including one that uses encoding/json.
func TestGame_Documents(t *testing.T) {
	for _, g := range games {
		_, err := g.Action([]byte(`{"seat":"x"}`))
		require.ErrorAs(t, err, new(*cards.ParseError), g.Name())
	}
	_, err := goofspiel.Game().Action([]byte("0:bid=1"))
	require.ErrorAs(t, err, new(*cards.ParseError))
	require.ErrorContains(t, err, "Action.UnmarshalText")
}

// wordState and wordView only complete the type parameters for wordAction.
type (
	wordState interface {
		game.State[wordState, wordView, wordAction, goofspiel.Event]
	}
	wordView interface {
		game.View[wordAction]
		match.Document
	}
)

// wordAction is a bid whose notation has no seat number.
type wordAction struct{ goofspiel.Action }

func (a *wordAction) UnmarshalText(text []byte) error {
	a.Action = goofspiel.Bid(0, 1)
	if string(text) != "low" {
		return goofspiel.ErrBid
	}
	return nil
}

// Notation need not begin with a seat number, which the chance seat lacks.
func TestGame_ActionWithoutSeat(t *testing.T) {
	g := match.Define(match.Definition[wordState, wordView, wordAction, goofspiel.Event, goofspiel.Observation]{})
	a, err := g.Action([]byte("low"))
	require.NoError(t, err)
	require.Equal(t, wordAction{goofspiel.Bid(0, 1)}, a)
	_, err = g.Action([]byte("high"))
	require.ErrorAs(t, err, new(*cards.ParseError))
	_, err = g.Look([]byte(`{}`))
	require.ErrorIs(t, err, match.ErrGame, "the view has no UnmarshalJSON")
}

// A league names the function that a game lacks.
func TestLeague_Missing(t *testing.T) {
	noDeal, noScore := match.PresidentDefinition(), match.PresidentDefinition()
	noDeal.Deal, noScore.Score = nil, nil
	for name, g := range map[string]match.Game{"Definition.Deal": match.Define(noDeal), "Definition.Score": match.Define(noScore)} {
		m, err := g.New(3, nil)
		require.NoError(t, err)
		_, err = match.League{Levels: []ai.Level{ai.Easy, ai.Easy, ai.Easy}, Deals: 1}.Play(t.Context(), m)
		require.ErrorIs(t, err, match.ErrGame)
		require.ErrorContains(t, err, name)
	}
}
