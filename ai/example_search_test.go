package ai_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Search needs only a rollout policy, here the first distinct action, and a
// value for final states. Seat 0 leads its nines, then the five, and goes out
// with the unbeatable 2.
func ExampleSearch() {
	search := ai.Search[president.State, president.View, president.Action, president.Event, president.Observation]{
		Pick:    rand.New(rand.NewPCG(1, 2)).IntN,
		Worlds:  100,
		Choices: func(view president.View) []president.Action { return view.AppendDistinct(nil) },
		Play:    func(view president.View) president.Action { return view.AppendDistinct(nil)[0] },
		Value:   func(s president.State, seat cards.Seat) int { return s.Points(seat) },
	}
	var hands []cards.Set
	for _, text := range []string{"5c9d9h2s", "6c8hAc", "7d10sRd"} {
		hand, err := cards.ParseSet(text, "")
		if err != nil {
			log.Fatal(err)
		}
		hands = append(hands, hand)
	}
	state, err := presidenttest.Late(president.Default(len(hands)), hands, 0)
	if err != nil {
		log.Fatal(err)
	}
	for state.Phase() == president.Playing {
		action, err := search.Choose(context.Background(), state.View(state.Turn()), nil)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(action)
		if state, err = state.Next(action); err != nil {
			log.Fatal(err)
		}
	}
	// Output:
	// 0:play=9d9h
	// 1:pass
	// 2:pass
	// 0:play=5c
	// 1:play=6c
	// 2:play=7d
	// 0:play=2s
	// 1:pass
	// 2:pass
	// 1:play=8h
	// 2:play=10s
	// 1:play=Ac
}
