// Play is a minimal interactive game against bots, meant to be copied. It plays President, or CORE7 with the argument
// core7.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strconv"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

func main() {
	m, err := match.NewPresident(president.Default(4))
	intro := "You are Ann. V, D and R are jack, queen and king."
	if len(os.Args) > 1 && os.Args[1] == "core7" {
		m, err = match.NewCore7(core7.Default())
		intro = "You are Ann."
	}
	if err != nil {
		log.Fatal(err)
	}
	names := []string{"Ann", "Ben", "Cleo", "Dan"}                         // by seat
	bots := match.Bots{Levels: []ai.Level{0, ai.Easy, ai.Normal, ai.Hard}} // 0 marks the human player
	fmt.Println(intro, "Type the number of your choice.")
	input := bufio.NewScanner(os.Stdin)
	for seen := 0; ; {
		if _, err := m.Step(context.Background(), bots); err != nil { // deal, or let a bot act
			log.Fatal(err)
		}
		me := m.Look(0) // only what seat 0 may see
		for _, sentence := range me.Sentences(seen, narrate.English, names...) {
			fmt.Println(sentence)
		}
		if seen = me.Observed(); m.Pending() == 0 {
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
			return
		}
		if n, _ := strconv.Atoi(input.Text()); n < 1 || n > len(choices) {
			fmt.Println("Enter a number from the list.")
		} else if _, err := m.Submit(0, me.Made(), choices[n-1]); err != nil {
			log.Fatal(err)
		}
	}
}
