package ai_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// twosSaver is a bot: it takes the first action in the list, but gives up twos only when nothing else is legal.
type twosSaver struct{}

func (twosSaver) Choose(_ context.Context, view president.View, _ []president.Observation) (president.Action, error) {
	choices := view.AppendDistinct(nil) // sets by size and rank, then a pass
	for _, action := range choices {
		if action.Cards().OfRank(cards.Two) == 0 {
			return action, nil
		}
	}
	if len(choices) == 0 {
		return president.Action{}, ai.ErrNothing
	}
	return choices[0], nil
}

// Custom bots play a match. The table needs a Deal function, because the
// engine has no random source. Fallback moves for a bot that fails.
func ExampleTable() {
	rules := president.Default(4)
	random := rand.New(rand.NewPCG(1, 2))
	failures, last := 0, error(nil)
	table := presidentbot.Table{
		Deal:     func(s president.State) []president.Action { return s.Shuffled(random.IntN) },
		Fallback: twosSaver{},
		Failed:   func(failure *ai.BotError) { failures, last = failures+1, failure },
	}
	for range rules.Players - 1 {
		table.Bots = append(table.Bots, twosSaver{})
	}
	// The last bot has a bug: it always plays the three of clubs.
	three := cards.SetOf(cards.CardOf(cards.Three, cards.Clubs))
	table.Bots = append(table.Bots, presidentbot.Func(
		func(_ context.Context, view president.View, _ []president.Observation) (president.Action, error) {
			return president.Play(view.Seat(), three), nil
		}))

	match, err := president.NewHost(rules)
	if err != nil {
		log.Fatal(err)
	}
	if err := table.Play(context.Background(), match); err != nil {
		log.Fatal(err)
	}
	result, _ := match.State().Result()
	fmt.Println(len(match.Actions()), "actions, the places:", result.Places)
	fmt.Println(failures, "failures, the last one:", last)
	// Output:
	// 83 actions, the places: 1302
	// 21 failures, the last one: ai: the bot on seat 3: president: not all of those cards are in the hand
}
