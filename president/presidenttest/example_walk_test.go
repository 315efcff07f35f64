package presidenttest_test

import (
	"errors"
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Check two claims about every continuation of an endgame.
func ExampleWalk() {
	var hands []cards.Set
	for _, text := range []string{"5c 2c", "9d", "7h"} {
		hand, _ := cards.ParseSet(text, " ")
		hands = append(hands, hand)
	}
	start, err := presidenttest.Late(president.Default(3), hands, 0)
	if err != nil {
		panic(err)
	}

	fmt.Println(presidenttest.Walk(start, func(s president.State, _ []president.Action) error {
		return s.Validate()
	}))

	_, err = presidenttest.Walk(start, func(s president.State, _ []president.Action) error {
		if s.Places().At(1) == 2 {
			return errors.New("seat 2 goes out first")
		}
		return nil
	})
	fmt.Println(err)
	// Output:
	// 26 <nil>
	// after actions [0:play=5c 1:pass 2:play=7h]: seat 2 goes out first
}
