package match_test

import (
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// A human on seat 0 plays against a bot. The loop narrates new observations before it checks whether the match is over,
// so that the ending is narrated too. Package examples/play is the interactive version of this program.
func Example() {
	m, err := match.NewCore7(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	random := rand.New(rand.NewPCG(1, 2)).IntN // against people, leave Bots.Pick nil, which is unpredictable
	levels := slices.Repeat([]ai.Level{ai.Easy}, m.Players())
	levels[0] = 0 // the human
	bots := match.Bots{Levels: levels, Pick: func(cards.Seat) func(int) int { return random }}
	for seen := 0; ; {
		if _, err := m.Step(context.Background(), bots); err != nil {
			log.Fatal(err)
		}
		me := m.Look(0)
		for _, sentence := range me.Sentences(seen, narrate.English, "Ann", "Ben") {
			fmt.Println(sentence)
		}
		seen = me.Observed()
		if m.Pending() == 0 {
			return
		}
		if choices := me.Choices(); len(choices) > 0 { // the human's turn
			if _, err := m.Submit(0, me.Made(), choices[len(choices)/2]); err != nil {
				log.Fatal(err)
			}
		}
	}
	// Output:
	// Ben chooses seven cards in secret.
	// Ann chooses a hand: 1 red, 4 green, 1 blue, 1 gray.
	// Ben locks a card.
	// Ann locks a blue card.
	// Round 1: Ann and Ben both play blue, a tie.
	// Ben locks a card.
	// Ann locks a green card.
	// Round 2: Ann and Ben both play green, a tie.
	// Ben locks a card.
	// Ann locks a green card.
	// Round 3: Ann and Ben both play green, a tie.
	// Ben locks a card.
	// Ann locks a green card.
	// Round 4: Ann and Ben both play green, a tie.
	// Ben locks a card.
	// Ann locks a green card.
	// Round 5: Ann and Ben both play green, a tie.
	// Ben locks a card.
	// Ann locks a gray card.
	// Round 6: Ann and Ben both play gray, a tie.
	// Ben locks a card.
	// Ann locks a red card.
	// Round 7: Ann plays red, Ben plays gray; gray makes it a tie.
	// Ann wins the match by Final Gray: when both are on their last card, gray loses to any other color.
}

// Read resumes a match from the valid prefix of its record, and reports the error and its location.
func ExampleRead() {
	record := `[Game "core7/1"]
[Revision "1.0.0"]
[Rules "RGB"]

0:choose=RRRGGBB
1:choose=GGGGBBX
0:lock=R
1:lock=R
`
	m, err := match.Read([]byte(record), match.Core7(), match.President())
	fmt.Println(err)
	if m != nil { // nil if the tags are unreadable or name another game
		fmt.Println(len(m.Actions()), "actions, to act:", m.Pending())
	}
	// Output:
	// line 8, column 1, action 4, 1:lock=R: You have no card of that color. (C4)
	// 3 actions, to act: 1
}

func ExampleMatch_terminate() {
	m, err := match.NewCore7(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	if err := m.Apply(m.Look(0).Choices()[0]); err != nil { // in President, a seat has no choices until m.Deal
		log.Fatal(err)
	}
	if err := m.SetComment(0, "a bold hand"); err != nil {
		log.Fatal(err)
	}
	if err := m.Terminate(cards.Termination{Cause: cards.Resigned, Seat: 1}); err != nil {
		log.Fatal(err)
	}

	loaded, err := match.Read([]byte(m.Record().Notation()), match.Core7())
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(narrate.English.Termination(loaded.Tags().Termination, "Ann", "Ben"))
	fmt.Println(len(loaded.Look(1).Choices()), "choices;", loaded.Comments()[0].Text)
	// Output:
	// Ben resigns.
	// 0 choices; a bold hand
}
