package presidenttest_test

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// FuzzMatch checks a property on one match for each input, and prints a minimized record if it fails.
func FuzzMatch(f *testing.F) {
	f.Add([]byte("seed"))
	f.Fuzz(func(t *testing.T, data []byte) {
		pick := rand.New(rand.NewChaCha8(sha256.Sum256(data))).IntN
		record := presidenttest.Case(pick)
		fails := func(r president.Record) bool { return checkProperty(r) != nil }
		if fails(record) {
			record = presidenttest.Minimize(record, fails)
			t.Fatalf("%v\n%s", checkProperty(record), record.Notation())
		}
	})
}

// checkProperty checks that a seat that goes out has no cards left. Replace it with your own property.
func checkProperty(record president.Record) error {
	for step, err := range record.Replay() {
		if err != nil {
			return err
		}
		for _, event := range step.Events {
			if hand := step.State.Hand(event.Seat()); event.Kind() == president.WentOut && hand.Len() > 0 {
				return fmt.Errorf("seat %v went out with %v in hand", event.Seat(), hand)
			}
		}
	}
	return nil
}

// A fuzz target. Copy FuzzMatch and checkProperty into a test file, and run go test -fuzz FuzzMatch. For fixed
// rules, replace Case(pick) with Match(rules, pick).
//
// The target seeds its choices with a hash of the input, so that every input gives a new match. The alternatives miss
// bugs: one byte for each choice soon runs out, the fuzzer barely changes an integer seed, and rapid.MakeFuzz skips
// an input that is too short for its draws, and then passes.
func Example_fuzzing() {
	_ = FuzzMatch // the documentation shows only the functions that an example refers to
	fmt.Println(checkProperty(presidenttest.Case(nil)))
	// Output: <nil>
}
