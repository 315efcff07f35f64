package core7test_test

import (
	"fmt"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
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
//			record := core7test.Match(core7.Default(), picks(data))
//			...
//		})
//	}
//
// To fuzz a rapid property, use f.Fuzz(rapid.MakeFuzz(property)).
func Example_fuzzing() {
	record := core7test.Random(core7.Default(), picks([]byte("any bytes are a match")))
	fmt.Println(record.Actions)
	// Output:
	// [1:choose=GBXXXXX 0:choose=RRRRRRG 0:lock=R 1:lock=B 0:discard=R 1:lock=X 0:lock=R 1:lock=G 0:lock=G 0:lock=R 1:lock=X 1:lock=X 0:lock=R 0:lock=R 1:lock=X]
}
