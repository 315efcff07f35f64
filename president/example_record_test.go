package president_test

import (
	"fmt"
	"log"
	"math/rand/v2"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Parse a stored record and replay it.
func ExampleParseRecord() {
	const text = `[Game "president/1"]
[Revision "1.1.0"]
[Rules "3x1+last"]
[Seat0 "Ann"]
[Seat1 "Bo"]
[Seat2 "Cy"]

0:deal=3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s7c7d7h
1:deal=7s8c8d8h8s9c9d9h9s10c10d10h10sVcVdVhVs
2:deal=3cDcDdDhDsRcRdRhRsAcAdAhAs2c2d2h2s
0:play=4c4d4h4s
1:pass
2:pass
0:play=7c7d7h
`
	record, err := president.ParseRecord(text)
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
	case over:
		fmt.Println("final points:", result.Points[:result.Players])
	case record.Tags.Termination.Cause != "":
		fmt.Println("terminated:", record.Tags.Termination)
	case state.Phase() == president.Dealing:
		fmt.Println("a deal is due")
	default:
		if top, owner := state.Top(); top != 0 {
			fmt.Println("to beat:", top, "of", name(owner), "- reversed:", state.Reversed())
		}
		for seat := range state.Pending().All() {
			fmt.Println("to act:", name(seat))
		}
	}
	fmt.Println("the same text:", record.Notation() == text)
	// Output:
	// to beat: 7c 7d 7h of Ann - reversed: true
	// to act: Bo
	// the same text: true
}

// Save and resume a match with one line of text. The line includes hidden cards but not the seats' observations; store
// the Record if you need those.
func ExampleState_Notation() {
	match, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	for _, action := range match.Shuffled(rand.New(rand.NewPCG(1, 2)).IntN) { // to deal to people, pass rand.IntN
		if match, err = match.Next(action); err != nil {
			log.Fatal(err)
		}
	}
	if match, err = match.Next(match.AppendLegal(nil, match.Turn())[0]); err != nil {
		log.Fatal(err)
	}
	saved := match.Notation()
	fmt.Println(saved)

	// Later, possibly in another process.
	again, err := president.ParseState(saved)
	fmt.Println(again == match, err)
	_, events, err := again.Apply(again.AppendLegal(nil, again.Turn())[0])
	fmt.Println(events, err)
	// Output:
	// president/1 3x1+last 1:playing 5c6c7c8d9c10dVdVhDhRdRhRsAhAs2c2h2s/3c3h4h5d5h6d6h7d7s8s9d10hVcVsDcAcAd/3d4c4d4s5s6s7h8c8h9h9s10c10sDdDsRc2d 3s/-/- 0=3s 1 - n - - 0/0/0 -
	// true <nil>
	// [1:played=4h] <nil>
}

// A record can start from any position, and keeps comments and a resignation.
func ExampleRecordOf_resignation() {
	state, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	for _, deal := range state.Shuffled(nil) { // the same hands every time; to deal to people, pass rand.IntN
		if state, err = state.Next(deal); err != nil {
			log.Fatal(err)
		}
	}
	host, err := president.Record{Rules: state.Rules(), Start: state}.Host()
	if err != nil {
		log.Fatal(err)
	}
	if _, err := host.Apply(state.AppendLegal(nil, state.Turn())[0]); err != nil {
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
	state, err := president.New(president.Default(3))
	if err != nil {
		log.Fatal(err)
	}
	for _, deal := range state.Shuffled(nil) { // the same hands every time; to deal to people, pass rand.IntN
		if state, err = state.Next(deal); err != nil {
			log.Fatal(err)
		}
	}
	view := state.View(1) // sent to the client once

	state, events, err := state.Apply(state.AppendLegal(nil, state.Turn())[0])
	if err != nil {
		log.Fatal(err)
	}
	var update []president.Observation
	for _, event := range events {
		update = append(update, event.For(1))
	}

	view, err = view.Advance(update...)
	fmt.Println(update, view == state.View(1), err)
	_, err = view.Advance(update...) // delivered twice
	fmt.Println(err)
	// Output:
	// [0:played=3d] true <nil>
	// game: the observations cannot follow this view
}

func ExampleTranscript_Replay() {
	record := presidenttest.Random(president.Default(6), nil)
	transcript, err := record.For(0)
	if err != nil {
		log.Fatal(err)
	}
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
	state, err := president.New(record.Rules) // if a record has a Start position, begin there instead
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
	fmt.Println(loaded.UnmarshalBinary(data[:len(data)-1])) // truncated
	// Output:
	// [0:deal=3c4c5c6c7c8c9cVcDc]
	// offset 10: the binary record is truncated or corrupt: wrong checksum (syntax)
}
