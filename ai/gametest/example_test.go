package gametest_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/goofspiel"
)

// The generic types, instantiated for Goofspiel.
type (
	state       = goofspiel.State
	view        = goofspiel.View
	action      = goofspiel.Action
	observation = goofspiel.Observation
	player      = ai.Bot[view, observation, action]
	table       = ai.Table[state, view, action, goofspiel.Event, observation]
	search      = ai.Search[state, view, action, goofspiel.Event, observation]
)

// newSearchBot returns a bot that needs nothing but the rules.
func newSearchBot(pick func(n int) int) player {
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
	pick := rand.New(rand.NewPCG(1, 2)).IntN // against people, use an unpredictable source such as rand.IntN
	bots := table{Bots: []player{nil, newSearchBot(pick)}}
	for host.Pending() != 0 {
		legal := host.View(0).AppendLegal(nil)
		if _, err := host.Submit(0, host.Made(0), legal[len(legal)-1]); err != nil {
			log.Fatal(err)
		}
		if _, err := bots.Step(context.Background(), host); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println("seen by all:", host.Observations(cards.Spectator, 0))
	fmt.Println("points:", host.State().Points(0), host.State().Points(1))

	// A tournament.
	highest := ai.Func[view, observation, action](func(_ context.Context, v view, _ []observation) (action, error) {
		legal := v.AppendLegal(nil)
		return legal[len(legal)-1], nil
	})
	matches := arena.Arena[state, view, action, goofspiel.Event, observation]{
		Start: goofspiel.New(), Deals: 50, Seed: 1,
		Score: func(s state) []arena.Score {
			return []arena.Score{{Points: s.Points(0)}, {Points: s.Points(1)}}
		},
		Seats: []arena.Entrant[view, observation, action]{
			{Name: "search", New: newSearchBot},
			{Name: "highest", New: func(func(int) int) player { return highest }},
		},
	}
	report, err := matches.Run(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	mean, _ := report.Mean(0)
	fmt.Printf("search wins %.1f of 10 points\n", mean)
	// Output:
	// seen by all: [{0 [0 0]} {1 [4 1]} {0 [0 0]} {1 [3 3]} {0 [0 0]} {1 [2 2]} {0 [0 0]} {1 [1 4]}]
	// points: 1 4
	// search wins 7.4 of 10 points
}
