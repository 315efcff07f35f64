package core7_test

import (
	"fmt"
	"log"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Parse a stored record and replay it.
func ExampleParseRecord() {
	const text = `[Game "core7/1"]
[Revision "1.0.0"]
[Rules "RGB"]
[Seat0 "Ann"]
[Seat1 "Bo"]
[Date "2026-11-30"]
[Status "finished"]

0:choose=RRRXXXX
1:choose=GGGGGGG
0:lock=R
1:lock=G
1:discard=G
0:lock=R
1:lock=G
1:discard=G
0:lock=R
1:lock=G
`
	record, err := core7.ParseRecord(text)
	if err != nil {
		log.Fatal(err)
	}
	state, err := record.State()
	if err != nil {
		log.Fatal(err)
	}
	name := func(seat cards.Seat) string {
		if names := record.Tags.Players; int(seat) < len(names) && names[seat] != "" {
			return names[seat]
		}
		return "seat " + seat.String() // names are optional
	}
	switch result, over := state.Result(); {
	case record.Tags.Termination.Cause != "":
		fmt.Println("terminated:", record.Tags.Termination)
	case !over:
		fmt.Println("unfinished; to act:", state.Pending())
	case result.Draw():
		fmt.Println("a draw")
	default:
		fmt.Println(name(result.Winner), "won by", result.By)
	}
	fmt.Println("the same text:", record.Notation() == text)
	// Output:
	// Ann won by C10
	// the same text: true
}

// Save and resume a match with one line of text. The line includes hidden cards but not the seats' observations; store
// the Record if you need those.
func ExampleState_Notation() {
	match, err := core7.New(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	for _, text := range []string{"0:choose=RRRGBXX", "1:choose=RGGBBBX", "0:lock=R"} {
		action, err := core7.ParseAction(text)
		if err != nil {
			log.Fatal(err)
		}
		if match, err = match.Next(action); err != nil {
			log.Fatal(err)
		}
	}
	saved := match.Notation()
	fmt.Println(saved)

	// Later, possibly in another process.
	again, err := core7.ParseState(saved)
	fmt.Println(again == match, err)
	_, events, err := again.Apply(core7.Lock(1, core7.Gray))
	fmt.Println(events, err)
	// Output:
	// core7/1 RGB RRRGBXX/RGGBBBX R/- -
	// true <nil>
	// [1:locked revealed=RX] <nil>
}

// A record can start from any position, and keeps comments and a resignation.
func ExampleRecordOf_resignation() {
	state, err := core7.ParseState("core7/1 RGB RRGBX/GGBX R/- RG:B,XX")
	if err != nil {
		log.Fatal(err)
	}
	host, err := core7.Record{Rules: state.Rules(), Start: state}.Host()
	if err != nil {
		log.Fatal(err)
	}
	if _, err := host.Apply(core7.Lock(1, core7.Green)); err != nil {
		log.Fatal(err)
	}
	if err := host.SetComment(0, "too cautious"); err != nil {
		log.Fatal(err)
	}
	if err := host.Terminate(cards.Termination{Cause: cards.Resigned, Seat: 1}); err != nil {
		log.Fatal(err)
	}
	fmt.Print(core7.RecordOf(host).Notation())
	// Output:
	// [Game "core7/1"]
	// [Revision "1.0.0"]
	// [Rules "RGB"]
	// [Start-Position "core7/1 RGB RRGBX/GGBX R/- RG:B,XX"]
	// [Status "resigned 1"]
	//
	// 1:lock=G [Comment "too cautious"]
}

// A client computes its next view from observations alone.
func ExampleView_Advance() {
	state, err := core7.ParseState("core7/1 RGB RRGBX/GGBX R/- RG:B,XX")
	if err != nil {
		log.Fatal(err)
	}
	view := state.View(1) // sent to the client once

	state, events, err := state.Apply(core7.Lock(1, core7.Green))
	if err != nil {
		log.Fatal(err)
	}
	var update []core7.Observation
	for _, event := range events {
		update = append(update, event.For(1))
	}

	view, err = view.Advance(update...)
	fmt.Println(update, view == state.View(1), err)
	_, err = view.Advance(update...) // delivered twice
	fmt.Println(err)
	// Output:
	// [1:locked=G revealed=RG] true <nil>
	// game: the observations cannot follow this view
}

func ExampleTranscript_Replay() {
	record := core7test.Random(core7.Default(), nil)
	transcript, err := record.For(0)
	if err != nil {
		log.Fatal(err)
	}
	var hand core7.Hand
	for view, err := range transcript.Replay() {
		if err != nil {
			log.Fatal(err)
		}
		if view.Hand() != hand {
			hand = view.Hand()
			fmt.Println(hand)
		}
	}
	// Output:
	// RRRRRRR
	// RRRRRR
	// RRRRR
	// RRRR
	// RRR
	// RR
	// R
	// -
}

func ExampleState_AppendApply() {
	record := core7test.Random(core7.Default(), nil)
	state, err := core7.New(record.Rules) // if a record has a Start position, begin there instead
	if err != nil {
		log.Fatal(err)
	}
	var events []core7.Event // reused for every action
	for _, action := range record.Actions {
		if state, events, err = state.AppendApply(events[:0], action); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println(events)
	// Output:
	// [1:locked revealed=RR ended=C16]
}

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
	fmt.Println(loaded.UnmarshalBinary(data[:len(data)-1])) // truncated
	// Output:
	// [0:choose=RRRGGBX]
	// offset 7: the binary record is truncated or corrupt: wrong checksum (syntax)
}
