package core7test_test

import (
	"errors"
	"fmt"
	"log"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Check two claims about every continuation of an endgame. To cover all matches, start from core7.New instead.
func ExampleWalk() {
	start, err := core7test.Late(core7.Default(), [2]core7.Hand{
		core7.HandOf(core7.Red, core7.Gray), core7.HandOf(core7.Green, core7.Blue),
	})
	if err != nil {
		log.Fatal(err)
	}

	fmt.Println(core7test.Walk(start, func(s core7.State, _ []core7.Action) error {
		if result, over := s.Result(); over && result.Draw() {
			return errors.New("a draw")
		}
		return nil
	}))

	_, err = core7test.Walk(start, func(s core7.State, _ []core7.Action) error {
		if result, over := s.Result(); over && result.Winner == 1 {
			return errors.New("seat 1 wins")
		}
		return nil
	})
	fmt.Println(err)
	// Output:
	// 13 <nil>
	// after actions [0:lock=R 1:lock=B 0:discard=X]: seat 1 wins
}
