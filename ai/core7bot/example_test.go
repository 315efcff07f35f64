package core7bot_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/core7"
)

// A match between two bots.
func ExampleNew() {
	random := rand.New(rand.NewPCG(1, 2)) // against people, use an unpredictable source such as rand.IntN
	hard, err := core7bot.New(ai.Hard, random.IntN)
	if err != nil {
		log.Fatal(err)
	}
	easy, err := core7bot.New(ai.Easy, random.IntN)
	if err != nil {
		log.Fatal(err)
	}
	table := core7bot.Table{Bots: []core7bot.Player{hard, easy}}
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	if err := table.Play(context.Background(), match); err != nil {
		log.Fatal(err)
	}
	result, _ := match.State().Result()
	fmt.Println("winner:", result.Winner, "by", result.By)
	// Output: winner: 1 by C11
}

// A hint for a player who is about to lock the first card against Easy.
func ExampleAssess() {
	match, err := core7.ParseState("core7/1 RGB RGBXXXX/RRGGBBX -/- -")
	if err != nil {
		log.Fatal(err)
	}
	list, err := core7bot.Assess(context.Background(), ai.Easy, match.View(match.Pending().First()))
	if err != nil {
		log.Fatal(err)
	}
	for _, a := range list {
		fmt.Printf("%v gains %+.3f, chance of Expert %.2f\n", a.Action, a.Gain, a.Chance)
	}
	// Output:
	// 0:lock=X gains +0.541, chance of Expert 0.50
	// 0:lock=R gains +0.342, chance of Expert 0.17
	// 0:lock=G gains +0.342, chance of Expert 0.17
	// 0:lock=B gains +0.342, chance of Expert 0.17
}

// Hard is unexploitable and beats Easy on average.
func ExamplePolicy() {
	rules := core7.Default()
	hard, err := core7bot.Policy(ai.Hard)
	if err != nil {
		log.Fatal(err)
	}
	easy, err := core7bot.Policy(ai.Easy)
	if err != nil {
		log.Fatal(err)
	}
	answer, err := exploit.Best(context.Background(), rules, hard)
	if err != nil {
		log.Fatal(err)
	}
	outcome, err := exploit.Meet(context.Background(), rules, hard, easy)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("gained against hard:", answer.Value.RatString())
	fmt.Println("hard gains from easy:", outcome.Gain().FloatString(4))
	// Output:
	// gained against hard: 0
	// hard gains from easy: 0.2146
}
