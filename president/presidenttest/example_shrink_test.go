package presidenttest_test

import (
	"fmt"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// beats is the code under test: it reports whether set outranks top. It has a deliberate bug: it uses the normal order
// even after a revolution (P13).
func beats(set, top cards.Set) bool { return set.Lowest().Rank() > top.Lowest().Rank() }

// sameOrder is the property that, in every position, beats agrees with the engine about each rank in the acting seat's
// hand.
func sameOrder(t *rapid.T) {
	// Draw each choice separately, as an index into a list, so that rapid can shrink by removing choices or lowering
	// them toward 0, the first entry. A drawn seed for a random generator would not shrink.
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }

	record := presidenttest.Match(president.Default(3), pick)
	for step, err := range record.Replay() {
		if err != nil {
			t.Fatal(err)
		}
		view := step.State.View(step.State.Turn())
		top, _ := view.Top()
		for rank := cards.Three; rank <= cards.Two; rank++ {
			set := view.Hand().OfRank(rank)
			if top == 0 || set.Len() != top.Len() {
				continue
			}
			if legal := view.Check(president.Play(view.Seat(), set)) == nil; legal != beats(set, top) {
				// A prefix of the match is also a record, useful for a bug report or a test.
				record.Actions, record.Tags.Finished = record.Actions[:step.Index+1], false
				t.Fatalf("%v to beat %v: beats says %v, the engine %v\n%s", set, top, !legal, legal, record.Notation())
			}
		}
	}
}

// The rapid library shrinks a failing match to a short, simple one. In your own test, write
//
//	func TestSameOrder(t *testing.T) { rapid.Check(t, sameOrder) }
//
// The reported failure is printed below: a minimally shuffled deal and one play. Shrinking operates on the choices, so
// some failures keep a few simple tricks before the relevant one.
func Example_shrinking() {
	fmt.Println(rapidtest.Shrink(94, rapid.Check, sameOrder)) // calls rapid.Check with this seed
	// Output:
	// 8c 8d 8h 8s to beat 4c 4d 4h 4s: beats says true, the engine false
	// [Game "president/1"]
	// [Revision "1.1.0"]
	// [Rules "3x1+last"]
	//
	// 0:deal=3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s7c7d7h
	// 1:deal=7s8c8d8h8s9c9d9h9s10c10d10h10sVcVdVhVs
	// 2:deal=3cDcDdDhDsRcRdRhRsAcAdAhAs2c2d2h2s
	// 0:play=4c4d4h4s
}
