package compact_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards/compact"
	"github.com/cardverse/rules/core7"
)

func ExampleGameOf() {
	data, err := core7.Record{}.MarshalBinary()
	if err != nil {
		log.Fatal(err)
	}
	text, err := core7.Record{}.MarshalText()
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%q %q\n", compact.GameOf(data), compact.GameOf(text))
	// Output: "core7" ""
}
