package gametest_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/goofspiel"
)

// The generic types, instantiated for Goofspiel.
type (
	state  = goofspiel.State
	view   = goofspiel.View
	action = goofspiel.Action
	seen   = goofspiel.Observation
	player = ai.Bot[view, seen, action]
	table  = ai.Table[state, view, action, goofspiel.Event, seen]
	search = ai.Search[state, view, action, goofspiel.Event, seen]
	suite  = gametest.Game[state, view, action, goofspiel.Event, seen]
)

// searching returns a bot that needs nothing but the rules.
func searching(pick func(n int) int) player {
	return search{
		Pick: pick, Worlds: 50,
		Play:  func(v view) action { legal := v.AppendLegal(nil); return legal[len(legal)-1] },
		Value: func(s state, seat cards.Seat) int { return s.Points(seat) - s.Points(1-seat) },
	}
}

// The generic host, bots and arena work with any game that implements the
// cards/game interfaces. This example uses examples/goofspiel.
func Example() {
	// A match between a bot and a human, who always bids the highest card.
	host := game.NewHost(goofspiel.New(), 2)
	bots := table{Bots: []player{nil, searching(rand.New(rand.NewPCG(1, 2)).IntN)}}
	for host.Pending() != 0 {
		made := host.Made(0)
		if _, err := host.Submit(0, made, goofspiel.Bid(0, 4-made)); err != nil {
			fmt.Println(err)
		}
		if _, err := bots.Step(context.Background(), host); err != nil {
			fmt.Println(err)
		}
	}
	fmt.Println("seen by all:", host.Observations(cards.Spectator, 0))
	fmt.Println("points:", host.State().Points(0), host.State().Points(1))

	// A tournament.
	highest := ai.Func[view, seen, action](func(_ context.Context, v view, _ []seen) (action, error) {
		legal := v.AppendLegal(nil)
		return legal[len(legal)-1], nil
	})
	matches := arena.Arena[state, view, action, goofspiel.Event, seen]{
		Start: goofspiel.New(), Deals: 50, Seed: 1,
		Score: func(s state) []arena.Score {
			return []arena.Score{{Points: s.Points(0)}, {Points: s.Points(1)}}
		},
		Seats: []arena.Entrant[view, seen, action]{
			{Name: "search", New: searching},
			{Name: "highest", New: func(func(int) int) player { return highest }},
		},
	}
	report, err := matches.Run(context.Background())
	mean, _ := report.Mean(0)
	fmt.Printf("search wins %.1f of 10 points, %v\n", mean, err)
	// Output:
	// seen by all: [{0 [0 0]} {1 [4 1]} {0 [0 0]} {1 [3 3]} {0 [0 0]} {1 [2 2]} {0 [0 0]} {1 [1 4]}]
	// points: 1 4
	// search wins 7.4 of 10 points, <nil>
}

// positionText formats a position. The State itself prints no hidden bid.
func positionText(s state) string { return fmt.Sprint(s.View(0), s.View(1)) }

// drawMatch generates a possibly unfinished match. It picks indices into the legal actions, so that a failing match
// shrinks.
func drawMatch(pick func(n int) int) gametest.Match[state, action] {
	m := gametest.Match[state, action]{Start: goofspiel.New()}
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
		Tries: func(state) (list []action) {
			for seat := cards.Seat(-3); seat < 4; seat++ {
				for card := -1; card < 7; card++ {
					list = append(list, goofspiel.Bid(seat, card))
				}
			}
			return list
		},
	}
	rapid.Check(t, func(t *rapid.T) {
		pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
		m := drawMatch(pick)
		all.Play(t, m)
		host, client := game.NewHost(m.Start, 2), game.Client[view, seen]{}
		for _, a := range m.Actions { // a client follows the match over JSON
			_, err := host.Apply(a)
			require.NoError(t, err)
			sent, err := json.Marshal(host.Update(0, client.Cursor))
			require.NoError(t, err)
			var update game.Update[view, seen]
			require.NoError(t, json.Unmarshal(sent, &update))
			client, err = client.Apply(update)
			require.NoError(t, err)
			require.Equal(t, host.View(0), client.View)
		}
		if n := len(m.Actions); n%2 == 1 { // one bid is hidden: replace it
			other := m
			other.Actions = append([]action{}, m.Actions...)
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
