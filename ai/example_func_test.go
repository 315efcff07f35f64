package ai_test

import (
	"context"
	"fmt"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/core7"
)

// Func turns a function into a bot. One CORE7 player takes the first legal action. The other reads its observations and
// locks the color that beats the opponent's last card.
func ExampleFunc() {
	type bot = ai.Func[core7.View, core7.Observation, core7.Action]
	first := bot(func(_ context.Context, view core7.View, _ []core7.Observation) (core7.Action, error) {
		return view.AppendLegal(nil)[0], nil
	})
	watcher := bot(func(_ context.Context, view core7.View, past []core7.Observation) (core7.Action, error) {
		if view.Phase() == core7.Choosing {
			hand, err := core7.ParseHand("RRGGBBX")
			return core7.Choose(view.Seat(), hand), err
		}
		choices := view.AppendLegal(nil)
		for _, seen := range past {
			if seen.Kind != core7.Revealed {
				continue
			}
			for _, action := range choices {
				if view.Rules().Beats(action.Color(), seen.Round.Played[1-view.Seat()]) {
					choices[0] = action // later rounds overwrite earlier ones
				}
			}
		}
		return choices[0], nil
	})

	table := ai.Table[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
		Bots: []ai.Bot[core7.View, core7.Observation, core7.Action]{first, watcher},
	}
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		fmt.Println(err)
		return
	}
	if err := table.Play(context.Background(), match); err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(match.State().Result())
	fmt.Println(match.State().Notation())
	// Output:
	// {1 C11 [1 2]} true
	// core7/1 RGB -/X -/- RR,RB:R,RB:R,RR,RG:G
}
