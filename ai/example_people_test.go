package ai_test

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/president"
)

// A human on seat 0, marked by a nil bot, plays against two bots. Step deals
// and moves for the bots; the human's actions go through Host.Submit.
func ExampleTable_Step() {
	random := rand.New(rand.NewPCG(1, 2))
	hard, err := presidentbot.New(ai.Hard, random.IntN)
	if err != nil {
		fmt.Println(err)
		return
	}
	table := presidentbot.Table{
		Bots: []presidentbot.Player{nil, hard, hard},
		Deal: func(s president.State) []president.Action { return s.Shuffled(random.IntN) },
	}
	match, err := president.NewHost(president.Default(3))
	if err != nil {
		fmt.Println(err)
		return
	}
	for match.Pending() != 0 {
		moved, err := table.Step(context.Background(), match)
		if err != nil {
			fmt.Println(err)
			return
		}
		if moved {
			continue
		}
		// A server would wait for the client here. This example takes the first legal
		// action.
		choices := match.View(0).AppendDistinct(nil)
		if _, err := match.Submit(0, match.Made(0), choices[0]); err != nil {
			fmt.Println(err)
			return
		}
	}
	result, _ := match.State().Result()
	fmt.Println("the person has made", match.Made(0), "actions and has place", result.Places.Of(0))
	// Output: the person has made 18 actions and has place 1
}
