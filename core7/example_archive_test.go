package core7_test

import (
	"fmt"
	"log"
	"strings"

	"github.com/cardverse/rules/core7"
)

func ExampleReadRecords() {
	file := strings.NewReader(`[Game "core7/1"] [Revision "1.0.0"] [Rules "RGB"]
0

[Game "core7/1"] [Revision "1.0.0"] [Rules "RGB"]
0:choose=RRRGGBX
`)
	for record, err := range core7.ReadRecords(file) {
		if err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Println(record.Actions)
	}
	// Output:
	// line 2, column 2: an action is written as seat:kind=what (unexpected_end)
	// [0:choose=RRRGGBX]
}

func ExampleRecord_MarshalBinary() {
	record, err := core7.ParseRecord(`[Game "core7/1"] [Revision "1.0.0"] [Rules "RGB"] 0:choose=RRRGGBX`)
	if err != nil {
		log.Fatal(err)
	}
	data, err := record.MarshalBinary()
	if err != nil {
		log.Fatal(err)
	}

	var loaded core7.Record
	if err := loaded.UnmarshalBinary(data); err != nil {
		log.Fatal(err)
	}
	fmt.Println(loaded.Actions)
	fmt.Println(loaded.UnmarshalBinary(data[:10]))
	// Output:
	// [0:choose=RRRGGBX]
	// offset 6: the binary record is truncated or corrupt: wrong checksum (syntax)
}
