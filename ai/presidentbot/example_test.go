package presidentbot_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// A match of three rounds between bots of four levels.
func ExampleNew() {
	random := rand.New(rand.NewPCG(1, 2)) // to deal to people, use an unpredictable source such as rand.IntN
	table := presidentbot.Table{
		Deal: func(s president.State) []president.Action { return s.Shuffled(random.IntN) },
	}
	for _, level := range []ai.Level{ai.Random, ai.Easy, ai.Normal, ai.Hard} {
		bot, err := presidentbot.New(level, random.IntN)
		if err != nil {
			log.Fatal(err)
		}
		table.Bots = append(table.Bots, bot)
	}
	rules := president.Default(len(table.Bots))
	rules.Rounds = 3
	match, err := president.NewHost(rules)
	if err != nil {
		log.Fatal(err)
	}
	if err := table.Play(context.Background(), match); err != nil {
		log.Fatal(err)
	}
	result, _ := match.State().Result()
	fmt.Println("points:", result.Points[:result.Players])
	// Output: points: [3 12 9 6]
}

// Assess gives hints: the expected points of each action in this round. With
// two players and few cards left, the values are exact.
func ExampleBot_Assess() {
	var hands []cards.Set
	for _, text := range []string{"4c7dRs", "6c9h", "-"} {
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
	bot, err := presidentbot.New(ai.Expert, rand.New(rand.NewPCG(1, 2)).IntN)
	if err != nil {
		log.Fatal(err)
	}
	list, err := bot.Assess(context.Background(), state.View(state.Turn()), nil)
	if err != nil {
		log.Fatal(err)
	}
	for _, a := range list {
		fmt.Printf("%v brings %.2f points, exactly: %v\n", a.Action, a.Points, a.Exact)
	}
	// Output:
	// 0:play=7d brings 2.00 points, exactly: true
	// 0:play=4c brings 2.00 points, exactly: true
	// 0:play=Rs brings 1.00 points, exactly: true
}
