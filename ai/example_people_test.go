package ai_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/president"
)

// A human on seat 0, marked by a nil bot, plays against bots. Step deals
// and moves for the bots; the human's actions go through Host.Submit.
func ExampleTable_Step() {
	rules := president.Default(3)
	random := rand.New(rand.NewPCG(1, 2)) // to deal to people, use an unpredictable source such as rand.IntN
	hard, err := presidentbot.New(ai.Hard, random.IntN)
	if err != nil {
		log.Fatal(err)
	}
	table := presidentbot.Table{
		Bots: slices.Repeat([]presidentbot.Player{hard}, rules.Players),
		Deal: func(s president.State) []president.Action { return s.Shuffled(random.IntN) },
	}
	table.Bots[0] = nil
	match, err := president.NewHost(rules)
	if err != nil {
		log.Fatal(err)
	}
	for match.Pending() != 0 {
		moved, err := table.Step(context.Background(), match)
		if err != nil {
			log.Fatal(err)
		}
		if moved {
			continue
		}
		// A server would wait for the client here. This example takes the first legal
		// action.
		choices := match.View(0).AppendDistinct(nil)
		if _, err := match.Submit(0, match.Made(0), choices[0]); err != nil {
			log.Fatal(err)
		}
	}
	result, _ := match.State().Result()
	fmt.Println("the person has made", match.Made(0), "actions and has place", result.Standing(0))
	// Output: the person has made 18 actions and has place 1
}
