package presidenttest_test

import (
	"errors"
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Check two claims about every continuation of an endgame.
func ExampleWalk() {
	var hands []cards.Set
	for _, text := range []string{"5c 2c", "9d", "7h"} {
		hand, err := cards.ParseSet(text, " ")
		if err != nil {
			log.Fatal(err)
		}
		hands = append(hands, hand)
	}
	start, err := presidenttest.Late(president.Default(len(hands)), hands, 0)
	if err != nil {
		log.Fatal(err)
	}

	fmt.Println(presidenttest.Walk(start, func(s president.State, _ []president.Action) error {
		return s.Validate()
	}))

	_, err = presidenttest.Walk(start, func(s president.State, _ []president.Action) error {
		if s.Places().At(1) == 2 {
			return errors.New("seat 2 takes first place")
		}
		return nil
	})
	fmt.Println(err)
	// Output:
	// 26 <nil>
	// after actions [0:play=5c 1:pass 2:play=7h]: seat 2 takes first place
}
