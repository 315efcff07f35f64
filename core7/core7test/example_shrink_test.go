package core7test_test

import (
	"fmt"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// winner is the code under test. It has a deliberate bug: it lets every cycle color beat gray, although gray ties with
// all colors (C5).
func winner(r core7.Rules, a, b core7.Color) cards.Seat {
	switch {
	case r.Beats(a, b), a != core7.Gray && b == core7.Gray:
		return 0
	case r.Beats(b, a), b != core7.Gray && a == core7.Gray:
		return 1
	}
	return cards.Nobody
}

// disagreement replays a match and describes the first round in which winner and the engine disagree, or returns "".
func disagreement(record core7.Record) string {
	for step, err := range record.Replay() {
		if err != nil {
			return err.Error()
		}
		for _, event := range step.Events {
			number, round := event.Round()
			if number == 0 {
				continue
			}
			if w := winner(record.Rules, round.Played[0], round.Played[1]); w != round.Winner {
				// A prefix of the match is also a record, useful for a bug report or a test.
				record.Actions, record.Tags.Finished = record.Actions[:step.Index+1], false
				return fmt.Sprintf("round %d: winner says %v, the engine %v\n%s", number, w, round.Winner, record.Notation())
			}
		}
	}
	return ""
}

// sameWinner is the property that winner agrees with the engine in every round of every match.
func sameWinner(t *rapid.T) {
	// Draw each choice separately, as an index into a list, so that rapid can shrink by removing choices or lowering
	// them toward 0, the first entry. A drawn seed for a random generator would not shrink.
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	if text := disagreement(core7test.Match(core7.Default(), pick)); text != "" {
		t.Fatal(text)
	}
}

// The rapid library shrinks a failing match to a short, simple one. In your own test, write
//
//	func TestSameWinner(t *testing.T) { rapid.Check(t, sameWinner) }
//
// The reported failure is printed below: both hands are the first in order, except for one gray card, which is played
// immediately.
func Example_shrinking() {
	fmt.Println(rapidtest.Shrink(1, rapid.Check, sameWinner)) // calls rapid.Check with this seed
	// Output:
	// round 1: winner says 0, the engine nobody
	// [Game "core7/1"]
	// [Revision "1.0.0"]
	// [Rules "RGB"]
	//
	// 0:choose=RRRRRRR
	// 1:choose=RRRRRRX
	// 0:lock=R
	// 1:lock=X
}
