package compact_test

import (
	"fmt"

	"github.com/cardverse/rules/cards/compact"
	"github.com/cardverse/rules/core7"
)

func ExampleGameOf() {
	data, _ := core7.Record{}.MarshalBinary()
	text, _ := core7.Record{}.MarshalText()
	fmt.Printf("%q %q\n", compact.GameOf(data), compact.GameOf(text))
	// Output: "core7" ""
}
