package arena_test

import (
	"context"
	"fmt"
	"log"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// A bot that plays whenever it can faces two random bots over 50 deals, each played in every seat rotation.
func ExampleArena_Run() {
	eager := func(func(n int) int) presidentbot.Player {
		return presidentbot.Func(func(_ context.Context, view president.View, _ []president.Observation) (president.Action, error) {
			return view.AppendDistinct(nil)[0], nil // a pass is listed last
		})
	}
	random := func(pick func(n int) int) presidentbot.Player { // pick is its only random source
		return presidentbot.Func(func(_ context.Context, view president.View, _ []president.Observation) (president.Action, error) {
			choices := view.AppendDistinct(nil)
			return choices[pick(len(choices))], nil
		})
	}
	seats := []arena.Entrant[president.View, president.Observation, president.Action]{
		{Name: "eager", New: eager}, {Name: "any", New: random}, {Name: "any", New: random},
	}

	start, err := president.New(president.Default(len(seats)))
	if err != nil {
		log.Fatal(err)
	}
	tournament := arena.Arena[president.State, president.View, president.Action, president.Event, president.Observation]{
		Start: start,
		Deal:  func(s president.State, pick func(n int) int) []president.Action { return s.Shuffled(pick) },
		Score: func(s president.State) (scores []arena.Score) {
			result, _ := s.Result()
			for seat := range cards.Seat(result.Players) {
				scores = append(scores, arena.Score{Points: result.Points[seat], Place: result.Standing(seat)})
			}
			return scores
		},
		Seats:        seats,
		ShuffleSeats: true, // otherwise a ranking of three or more different bots depends on their order in seats
		Deals:        50,
		Seed:         1,
	}
	report, err := tournament.Run(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(report.Deals, "deals,", report.Matches, "matches")
	for i, line := range report.Lines {
		mean, width := report.Mean(i)
		fmt.Printf("%-5s %.3f ±%.3f points, %v times first\n", line.Name, mean, width, line.Places[0])
	}
	// Output:
	// 50 deals, 150 matches
	// eager 2.553 ±0.111 points, 100 times first
	// any   1.723 ±0.055 points, 50 times first
}
