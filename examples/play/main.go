// Play is a minimal interactive game against bots, meant to be copied. It plays President, or CORE7 with the argument
// core7.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

func main() {
	m, err := match.NewPresident(president.Default(4))
	intro, example := "You are Ann. V, D and R are jack, queen and king.", "5 5, kk, play 5 or pass"
	if len(os.Args) > 1 && strings.EqualFold(os.Args[1], "core7") {
		m, err = match.NewCore7(core7.Default())
		intro, example = "You are Ann.", "RRGGBBX or red"
	}
	if err != nil {
		log.Fatal(err)
	}
	names := []string{"Ann", "Ben", "Cleo", "Dan", "Eve", "Finn"} // by seat
	// Level 0 marks the human player. Every other seat needs a bot, or the match would wait for it forever.
	bots := match.Bots{Levels: []ai.Level{0}}
	levels := []ai.Level{ai.Easy, ai.Normal, ai.Hard}
	for i := range m.Players() - 1 {
		bots.Levels = append(bots.Levels, levels[i%len(levels)])
	}
	fmt.Println(intro, "Type the number of your choice, or a move such as", example+".")
	input := bufio.NewScanner(os.Stdin)
	for seen := 0; ; {
		if _, err := m.Step(context.Background(), bots); err != nil { // deal, or let a bot act
			log.Fatal(err)
		}
		me := m.Look(0) // only what seat 0 may see
		for _, sentence := range me.Sentences(seen, narrate.English, names...) {
			fmt.Println(sentence)
		}
		seen = me.Observed()
		if m.Pending() == 0 {
			return
		}
		choices := me.Choices()
		if len(choices) == 0 {
			continue
		}
		fmt.Println("Your cards:", me.Hand(narrate.English))
		for i, action := range choices {
			fmt.Printf("%3d  %s\n", i+1, me.Say(action, narrate.English, names...))
		}
		if !input.Scan() {
			if err := input.Err(); err != nil {
				log.Fatal(err)
			}
			return
		}
		action, err := choose(me, input.Text())
		if err != nil {
			fmt.Println(explain(m.Game(), err))
			fmt.Println("Enter a number from the list, or a move.")
			continue
		}
		// Over a network, retry with this number and action. Parsing the text again could select other cards.
		if _, err := m.Submit(0, me.Made(), action); err != nil {
			log.Fatal(err)
		}
	}
}

// choose returns the action for a line of input: a number from the list of choices, or a move.
func choose(me match.Look, line string) (match.Action, error) {
	n, err := strconv.Atoi(strings.TrimSpace(line))
	if err != nil {
		return match.ParseMove(me, line)
	}
	if choices := me.Choices(); n >= 1 && n <= len(choices) {
		return choices[n-1], nil
	}
	return nil, errors.New("no choice has that number; to play by rank, write play first, as in play 10")
}

// explain tells the player why a move was rejected.
func explain(g match.Game, err error) string {
	if refusal, ok := g.Explain(err, narrate.English); ok {
		return refusal.Sentence
	}
	if unreadable, ok := errors.AsType[*cards.ParseError](err); ok {
		return unreadable.Msg
	}
	return err.Error()
}
