package president_test

import (
	"fmt"
	"log"
	"strings"

	"github.com/cardverse/rules/president"
)

func ExampleReadRecords() {
	file := strings.NewReader(`[Game "president/1"] [Revision "1.1.0"] [Rules "6x1+last"]
0

[Game "president/1"] [Revision "1.1.0"] [Rules "6x1+last"]
0:deal=3c4c5c6c7c8c9cVcDc
`)
	for record, err := range president.ReadRecords(file) {
		if err != nil {
			fmt.Println(err)
			continue
		}
		fmt.Println(record.Actions)
	}
	// Output:
	// line 2, column 2: an action is written as seat:kind=what (unexpected_end)
	// [0:deal=3c4c5c6c7c8c9cVcDc]
}

func ExampleRecord_MarshalBinary() {
	record, err := president.ParseRecord(`[Game "president/1"] [Revision "1.1.0"] [Rules "6x1+last"] 0:deal=3c4c5c6c7c8c9cVcDc`)
	if err != nil {
		log.Fatal(err)
	}
	data, err := record.MarshalBinary()
	if err != nil {
		log.Fatal(err)
	}

	var loaded president.Record
	if err := loaded.UnmarshalBinary(data); err != nil {
		log.Fatal(err)
	}
	fmt.Println(loaded.Actions)
	fmt.Println(loaded.UnmarshalBinary(data[:10]))
	// Output:
	// [0:deal=3c4c5c6c7c8c9cVcDc]
	// offset 6: the binary record is truncated or corrupt: wrong checksum (syntax)
}
