package core7bot_test

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/core7"
)

// A match between two bots.
func ExampleNew() {
	random := rand.New(rand.NewPCG(1, 2))
	hard, err := core7bot.New(ai.Hard, random.IntN)
	if err != nil {
		fmt.Println(err)
		return
	}
	easy, err := core7bot.New(ai.Easy, random.IntN)
	if err != nil {
		fmt.Println(err)
		return
	}
	table := core7bot.Table{Bots: []core7bot.Player{hard, easy}}
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		fmt.Println(err)
		return
	}
	err = table.Play(context.Background(), match)
	result, over := match.State().Result()
	fmt.Println(over, result.Winner, result.By, err)
	// Output: true 1 C11 <nil>
}

// A hint for a player who is about to lock the first card against Easy.
func ExampleAssess() {
	match, err := core7.ParseState("core7/1 RGB RGBXXXX/RRGGBBX -/- -")
	if err != nil {
		fmt.Println(err)
		return
	}
	list, err := core7bot.Assess(context.Background(), ai.Easy, match.View(0))
	if err != nil {
		fmt.Println(err)
		return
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
	hard, _ := core7bot.Policy(ai.Hard)
	easy, _ := core7bot.Policy(ai.Easy)
	answer, err := exploit.Best(context.Background(), core7.Default(), hard)
	if err != nil {
		fmt.Println(err)
		return
	}
	outcome, err := exploit.Meet(context.Background(), core7.Default(), hard, easy)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println("gained against hard:", answer.Value.RatString())
	fmt.Println("hard gains from easy:", outcome.Gain().FloatString(4))
	// Output:
	// gained against hard: 0
	// hard gains from easy: 0.2146
}
