package ai_test

import (
	"context"
	"fmt"
	"log"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/core7"
)

// firstLegal takes the first legal action.
func firstLegal(_ context.Context, view core7.View, _ []core7.Observation) (core7.Action, error) {
	for action := range view.Legal() {
		return action, nil
	}
	return core7.Action{}, ai.ErrNothing
}

// beatLastCard locks the color that beats the opponent's last card, if it has that color.
func beatLastCard(ctx context.Context, view core7.View, past []core7.Observation) (core7.Action, error) {
	rounds := slices.Collect(view.Rounds())
	for action := range view.Legal() {
		switch {
		case action.Kind() == core7.KindChoose:
			hand, err := core7.ParseHand("RRGGBBX")
			return core7.Choose(view.Seat(), hand), err
		case action.Kind() == core7.KindLock && len(rounds) > 0:
			last := rounds[len(rounds)-1].Played[1-view.Seat()]
			if view.Rules().Beats(action.Color(), last) {
				return action, nil
			}
		}
	}
	return firstLegal(ctx, view, past)
}

// Func turns a function into a bot. core7bot.Func is Func with the types of CORE7.
func ExampleFunc() {
	table := core7bot.Table{Bots: []core7bot.Player{core7bot.Func(firstLegal), core7bot.Func(beatLastCard)}}
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	if err := table.Play(context.Background(), match); err != nil {
		log.Fatal(err)
	}
	fmt.Println(match.State().Result())
	fmt.Println(match.State().Notation())
	// Output:
	// {1 C11 [1 2]} true
	// core7/1 RGB -/X -/- RR,RB:R,RB:R,RR,RG:G
}
