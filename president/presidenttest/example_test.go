package presidenttest_test

import (
	"fmt"
	"log"
	"math/rand/v2"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Wrap Match in a generator for the rapid library. In a test, rapid.Check(t, property) checks a property on many
// matches; property takes a *rapid.T and draws a match from this generator.
//
// Do not pass that property to rapid.MakeFuzz, which would skip nearly every input as too short, and pass. To fuzz, copy
// the package's example Fuzzing.
func ExampleMatch() {
	matches := rapid.Custom(func(t *rapid.T) president.Record {
		pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
		return presidenttest.Match(president.Default(4), pick)
	})
	record := matches.Example(1)
	fmt.Println("finished:", record.Tags.Finished)
	// Output: finished: true
}

// Generate a match using only the standard library.
func ExampleRandom() {
	random := rand.New(rand.NewPCG(1, 2))
	record := presidenttest.Random(president.Default(5), random.IntN)
	last, err := record.State()
	fmt.Println(last.Phase(), err)
	// Output: over <nil>
}

// A match in which one four of a kind beats another, which is rare in random play. Each one reverses the rank order.
func ExampleSituated() {
	random := rand.New(rand.NewPCG(1, 2))
	record, err := presidenttest.Situated(president.Default(4), presidenttest.CounterRevolution, random.IntN)
	if err != nil {
		log.Fatal(err)
	}
	var top cards.Set // the set to beat before each action
	for step, err := range record.Replay() {
		if err != nil {
			log.Fatal(err)
		}
		if top.Len() == 4 && step.Action.Kind() == president.KindPlay {
			fmt.Println(step.Action.Cards(), "beats", top)
		}
		top, _ = step.State.Top()
	}
	// Output:
	// 3c 3d 3h 3s beats 4c 4d 4h 4s
	// 2c 2d 2h 2s beats 3c 3d 3h 3s
	// 10c 10d 10h 10s beats 2c 2d 2h 2s
}

// Count the action sequences of each length from an endgame, for comparison with another engine.
func ExamplePerft() {
	hands := []cards.Set{}
	for _, text := range []string{"4c8hRc", "3cRh9s", "3dDc10h", "6h6s"} {
		hand, err := cards.ParseSet(text, "")
		if err != nil {
			log.Fatal(err)
		}
		hands = append(hands, hand)
	}
	s, err := presidenttest.Late(president.Default(len(hands)), hands, 0)
	if err != nil {
		log.Fatal(err)
	}
	for depth := range 8 {
		fmt.Print(presidenttest.Perft(s, depth), " ")
	}
	fmt.Println()
	// Output: 1 3 7 15 17 34 54 98
}

// Seat 3 goes out on a six, and seat 0 beats it with its next-to-last card. The others have passed, so nobody is
// eligible to follow: the trick ends on a play, and seat 0 leads (P10).
func ExampleLate() {
	hands := []cards.Set{}
	for _, text := range []string{"4c8h9h", "3cRc", "3dDc", "6h"} {
		hand, err := cards.ParseSet(text, "")
		if err != nil {
			log.Fatal(err)
		}
		hands = append(hands, hand)
	}
	s, err := presidenttest.Late(president.Default(len(hands)), hands, 0)
	if err != nil {
		log.Fatal(err)
	}
	for _, text := range []string{"0:play=4c", "1:pass", "2:pass", "3:play=6h", "0:play=8h"} {
		a, err := president.ParseAction(text)
		if err != nil {
			log.Fatal(err)
		}
		next, events, err := s.Apply(a)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(events)
		s = next
	}
	// Output:
	// [0:played=4c]
	// [1:passed]
	// [2:passed]
	// [3:played=6h 3:went_out=1]
	// [0:played=8h 0:trick_ended>0]
}

// A position in the third round: the order is reversed, the set to beat is a pair of fives, and seat 1 has passed.
func ExamplePosition() {
	hands := []cards.Set{}
	for _, text := range []string{"3c3d9h", "4c4dVc", "5c5dAs", "-"} {
		hand, err := cards.ParseSet(text, "")
		if err != nil {
			log.Fatal(err)
		}
		hands = append(hands, hand)
	}
	top, err := cards.ParseSet("5h5s", "")
	if err != nil {
		log.Fatal(err)
	}
	s, err := presidenttest.Position{
		Rules: president.Rules{Players: len(hands), Rounds: 3, Revolution: true},
		Hands: hands, Turn: 0, Top: top, Owner: 2, Passed: []cards.Seat{1}, Reversed: true,
		Round: 3, Before: []cards.Seat{1, 0, 3, 2},
	}.State()
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(s.AppendLegal(nil, s.Turn()))
	// Output: [0:play=3c3d 0:pass]
}
