package president_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// A record can start from any position, and keeps comments and a resignation.
func ExampleRecordOf_resignation() {
	state, _ := president.New(president.Default(3))
	for _, deal := range state.Shuffled(nil) {
		state, _ = state.Next(deal)
	}
	host, err := president.Record{Rules: state.Rules(), Start: state}.Host()
	if err != nil {
		log.Fatal(err)
	}
	if _, err := host.Apply(state.AppendLegal(nil, 0)[0]); err != nil {
		log.Fatal(err)
	}
	if err := host.SetComment(0, "too cautious"); err != nil {
		log.Fatal(err)
	}
	if err := host.Terminate(cards.Termination{Cause: cards.Resigned, Seat: 1}); err != nil {
		log.Fatal(err)
	}
	fmt.Print(president.RecordOf(host).Notation())
	// Output:
	// [Game "president/1"]
	// [Revision "1.1.0"]
	// [Rules "3x1+last"]
	// [Start-Position "president/1 3x1+last 1:playing 3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s7c7d7h/7s8c8d8h8s9c9d9h9s10c10d10h10sVcVdVhVs/3cDcDdDhDsRcRdRhRsAcAdAhAs2c2d2h2s - - 0 - n - - 0/0/0 -"]
	// [Status "resigned 1"]
	//
	// 0:play=3d [Comment "too cautious"]
}

// A client computes its next view from observations alone.
func ExampleView_Advance() {
	state, _ := president.New(president.Default(3))
	for _, deal := range state.Shuffled(nil) {
		state, _ = state.Next(deal)
	}
	view := state.View(1) // sent to the client once

	state, events, _ := state.Apply(state.AppendLegal(nil, 0)[0])
	var update []president.Observation
	for _, event := range events {
		update = append(update, event.For(1))
	}

	view, err := view.Advance(update...)
	fmt.Println(update, view == state.View(1), err)
	_, err = view.Advance(update...) // delivered twice
	fmt.Println(err)
	// Output:
	// [0:played=3d] true <nil>
	// game: the observations cannot follow this view
}

func ExampleTranscript_Replay() {
	record := presidenttest.Random(president.Default(6), nil)
	transcript, _ := record.For(0)
	var hand cards.Set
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
	// 3d 3h 3s 4c 4d 4h 4s 5c 5d
	// 3h 3s 4c 4d 4h 4s 5c 5d
	// 3h 3s 4d 4h 4s 5c 5d
	// 3s 4d 4h 4s 5c 5d
	// 4d 4h 4s 5c 5d
	// 4h 4s 5c 5d
	// 4s 5c 5d
}

func ExampleState_AppendApply() {
	record := presidenttest.Random(president.Default(4), nil)
	state, err := president.New(record.Rules)
	if err != nil {
		log.Fatal(err)
	}
	var events []president.Event // reused for every action
	for _, action := range record.Actions {
		if state, events, err = state.AppendApply(events[:0], action); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println(events)
	// Output:
	// [1:played=9h 1:went_out=3 round_ended=3210 ended]
}
