package archive_test

import (
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards/archive"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func ExampleSplit() {
	file := strings.NewReader(core7.Record{}.Notation() + president.Record{Rules: president.Default(4)}.Notation())
	for entry, err := range archive.Split(file) {
		switch {
		case err != nil:
			fmt.Println(err)
		case entry.Game() == "core7":
			record, err := archive.Decode[core7.Record](entry)
			fmt.Println(entry.Line, record.Rules, err)
		default:
			record, err := archive.Decode[president.Record](entry)
			fmt.Println(entry.Line, record.Rules, err)
		}
	}
	// Output:
	// 1 RGB <nil>
	// 5 4x1+last <nil>
}
