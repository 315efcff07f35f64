package gametest_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/goofspiel"
)

// suite is the test suite, instantiated for Goofspiel.
type suite = gametest.Game[goofspiel.State, goofspiel.View, goofspiel.Action, goofspiel.Event, goofspiel.Observation]

// positionText formats a position. The State itself prints no hidden bid.
func positionText(s goofspiel.State) string { return fmt.Sprint(s.View(0), s.View(1)) }

// drawMatch generates a possibly unfinished match. It picks indices into the legal actions, so that a failing match
// shrinks.
func drawMatch(pick func(n int) int) gametest.Match[goofspiel.State, goofspiel.Action] {
	m := gametest.Match[goofspiel.State, goofspiel.Action]{Start: goofspiel.New()}
	s := m.Start
	for range pick(9) {
		seat := s.Pending().First()
		if s.Pending().Len() == 2 {
			seat = cards.Seat(pick(2))
		}
		legal := s.View(seat).AppendLegal(nil)
		a := legal[pick(len(legal))]
		s, _ = s.Next(a)
		m.Actions = append(m.Actions, a)
	}
	return m
}

// TestGoofspiel checks the state machine invariants, the updates of a client, and that bids stay hidden.
func TestGoofspiel(t *testing.T) {
	all := suite{
		Notation: positionText,
		Tries: func(goofspiel.State) (list []goofspiel.Action) {
			for seat := cards.Seat(-3); seat < 4; seat++ {
				for card := -1; card < 7; card++ {
					list = append(list, goofspiel.Bid(seat, card))
				}
			}
			return list
		},
	}
	rapid.Check(t, func(t *rapid.T) {
		// Do not use this pick with rapid.MakeFuzz, which skips an input that is too short for its draws, and passes.
		// To fuzz, use rand.New(rand.NewChaCha8(sha256.Sum256(data))).IntN.
		pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
		m := drawMatch(pick)
		all.Play(t, m)
		host, client := game.NewHost(m.Start, 2), game.Client[goofspiel.View, goofspiel.Observation]{}
		for _, a := range m.Actions { // a client follows the match over JSON
			_, err := host.Apply(a)
			require.NoError(t, err)
			sent, err := json.Marshal(host.Update(0, client.Cursor))
			require.NoError(t, err)
			var update game.Update[goofspiel.View, goofspiel.Observation]
			require.NoError(t, json.Unmarshal(sent, &update))
			client, err = client.Apply(update)
			require.NoError(t, err)
			require.Equal(t, host.View(0), client.View)
		}
		if n := len(m.Actions); n%2 == 1 { // one bid is hidden: replace it
			other := m
			other.Actions = append([]goofspiel.Action{}, m.Actions...)
			last := &other.Actions[n-1]
			before := m.Start
			for _, a := range m.Actions[:n-1] {
				before, _ = before.Next(a)
			}
			legal := before.View(last.By()).AppendLegal(nil)
			*last = legal[pick(len(legal))]
			all.Alike(t, 1-last.By(), m, other)
			all.Alike(t, cards.Spectator, m, other)
			all.Discreet(t, m, other)
		}
	})
	require.Equal(t, cards.Seats(0).With(0).With(1), goofspiel.New().Pending())
}
