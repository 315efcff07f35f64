package presidenttest_test

import (
	"fmt"

	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// picks returns a pick function that consumes one byte per choice, and returns 0 once data is exhausted. No choice in
// this package has more than 256 options. A small mutation of data thus makes a small change to the match.
func picks(data []byte) func(n int) int {
	return func(n int) int {
		if len(data) == 0 {
			return 0
		}
		k := int(data[0]) % n
		data = data[1:]
		return k
	}
}

// Turn fuzzer input into a match using only the standard library. The fuzz target is
//
//	func FuzzMine(f *testing.F) {
//		f.Fuzz(func(t *testing.T, data []byte) {
//			record := presidenttest.Match(president.Default(3), picks(data))
//			...
//		})
//	}
//
// To fuzz a rapid property, use f.Fuzz(rapid.MakeFuzz(property)).
func Example_fuzzing() {
	record := presidenttest.Random(president.Default(3), picks([]byte("any bytes are a match")))
	fmt.Println("dealt:", record.Actions[0], "and so on,", len(record.Actions), "actions")
	// Output:
	// dealt: 0:deal=3s4c4d4h4s5d5h6c6s7c7d7h10sVdVsRdAcAs and so on, 66 actions
}
