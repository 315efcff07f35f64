package presidentbot_test

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// A match of three rounds between bots of four levels.
func ExampleNew() {
	random := rand.New(rand.NewPCG(1, 2))
	table := presidentbot.Table{
		Deal: func(s president.State) []president.Action { return s.Shuffled(random.IntN) },
	}
	for _, level := range []ai.Level{ai.Random, ai.Easy, ai.Normal, ai.Hard} {
		bot, err := presidentbot.New(level, random.IntN)
		if err != nil {
			fmt.Println(err)
			return
		}
		table.Bots = append(table.Bots, bot)
	}
	rules := president.Default(4)
	rules.Rounds = 3
	match, err := president.NewHost(rules)
	if err != nil {
		fmt.Println(err)
		return
	}
	err = table.Play(context.Background(), match)
	result, over := match.State().Result()
	fmt.Println(over, "points:", result.Points[:4], err)
	// Output: true points: [3 12 9 6] <nil>
}

// Assess gives hints: the expected points of each action in this round. With
// two players left, the values are exact.
func ExampleBot_Assess() {
	var hands []cards.Set
	for _, text := range []string{"4c7dRs", "6c9h", "-"} {
		hand, err := cards.ParseSet(text, "")
		if err != nil {
			fmt.Println(err)
			return
		}
		hands = append(hands, hand)
	}
	state, err := presidenttest.Late(president.Default(3), hands, 0)
	if err != nil {
		fmt.Println(err)
		return
	}
	bot, err := presidentbot.New(ai.Expert, rand.New(rand.NewPCG(1, 2)).IntN)
	if err != nil {
		fmt.Println(err)
		return
	}
	list, err := bot.Assess(context.Background(), state.View(0), nil)
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, a := range list {
		fmt.Printf("%v brings %.2f points, exactly: %v\n", a.Action, a.Points, a.Exact)
	}
	// Output:
	// 0:play=7d brings 2.00 points, exactly: true
	// 0:play=4c brings 2.00 points, exactly: true
	// 0:play=Rs brings 1.00 points, exactly: true
}
