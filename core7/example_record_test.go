package core7_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// A record can start from any position, and keeps comments and a resignation.
func ExampleRecordOf_resignation() {
	state, _ := core7.ParseState("core7/1 RGB RRGBX/GGBX R/- RG:B,XX")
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
	state, _ := core7.ParseState("core7/1 RGB RRGBX/GGBX R/- RG:B,XX")
	view := state.View(1) // sent to the client once

	state, events, _ := state.Apply(core7.Lock(1, core7.Green))
	var update []core7.Observation
	for _, event := range events {
		update = append(update, event.For(1))
	}

	view, err := view.Advance(update...)
	fmt.Println(update, view == state.View(1), err)
	_, err = view.Advance(update...) // delivered twice
	fmt.Println(err)
	// Output:
	// [1:locked=G revealed=RG] true <nil>
	// game: the observations cannot follow this view
}

func ExampleTranscript_Replay() {
	record := core7test.Random(core7.Default(), nil)
	transcript, _ := record.For(0)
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
	state, err := core7.New(record.Rules)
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
