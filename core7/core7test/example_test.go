package core7test_test

import (
	"fmt"
	"log"
	"math/rand/v2"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Wrap Match in a generator for the rapid library. In a test, rapid.Check(t, property) checks a property on many
// matches; property takes a *rapid.T and draws a match from this generator.
//
// Do not pass that property to rapid.MakeFuzz, which would skip nearly every input as too short, and pass. To fuzz, copy
// the package's example Fuzzing.
func ExampleMatch() {
	matches := rapid.Custom(func(t *rapid.T) core7.Record {
		pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
		return core7test.Match(core7.Default(), pick)
	})
	record := matches.Example(1)
	fmt.Println("finished:", record.Tags.Finished)
	// Output: finished: true
}

// Generate a match using only the standard library.
func ExampleRandom() {
	random := rand.New(rand.NewPCG(1, 2))
	record := core7test.Random(core7.Default(), random.IntN)
	last, err := record.State()
	fmt.Println(last.Phase(), err)
	// Output: over <nil>
}

// A match that ends by Final Gray, which is rare in random play.
func ExampleEnding() {
	random := rand.New(rand.NewPCG(1, 2))
	record, err := core7test.Ending(core7.Default(), core7.C14, random.IntN)
	if err != nil {
		log.Fatal(err)
	}
	last, err := record.State()
	if err != nil {
		log.Fatal(err)
	}
	result, _ := last.Result()
	fmt.Println(result.By)
	// Output: C14
}

// Count the action sequences of each length from two hands, for comparison with another engine.
func ExamplePerft() {
	s, err := core7.New(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	for seat := range cards.Seat(core7.NumSeats) {
		hand, err := core7.ParseHand("RRGGBBX")
		if err != nil {
			log.Fatal(err)
		}
		if s, err = s.Next(core7.Choose(seat, hand)); err != nil {
			log.Fatal(err)
		}
	}
	for depth := range 6 {
		fmt.Print(core7test.Perft(s, depth), " ")
	}
	fmt.Println()
	// Output: 1 4 16 60 219 765
}

// Seat 0 has lost two rounds, and its last card beats one of seat 1's three cards. Seat 1 still has a card after its
// discard, so it wins (C11).
func ExampleLate() {
	hands := [core7.NumSeats]core7.Hand{
		core7.HandOf(core7.Red),
		core7.HandOf(core7.Green, core7.Blue, core7.Gray),
	}
	s, err := core7test.Late(core7.Default(), hands, 1, 1)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(s.Notation())
	for _, a := range []core7.Action{
		core7.Lock(0, core7.Red), core7.Lock(1, core7.Green), core7.Discard(1, core7.Gray),
	} {
		if s, err = s.Next(a); err != nil {
			log.Fatal(err)
		}
	}
	if result, over := s.Result(); over {
		fmt.Println(result.Winner, result.By)
	}
	// Output:
	// core7/1 RGB R/GBX -/- XX,XX,GR:X,GR:X
	// 1 C11
}
