package game_test

import (
	"fmt"
	"log"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
)

// Clients send each action with their seat's sequence number. A retried action
// is applied only once, and a rejected action changes nothing.
func ExampleHost() {
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	hand, err := core7.ParseHand("RRGGBBX")
	if err != nil {
		log.Fatal(err)
	}
	for _, sent := range []struct {
		seat   cards.Seat
		made   int
		action core7.Action
	}{
		{0, 0, core7.Choose(0, hand)},
		{0, 0, core7.Choose(0, hand)}, // a retry after a lost response
		{1, 0, core7.Choose(0, hand)}, // for the other seat
		{0, 1, core7.Lock(0, core7.Red)},
		{1, 0, core7.Choose(1, hand)},
		{0, 1, core7.Lock(0, core7.Red)},
	} {
		receipt, err := match.Submit(sent.seat, sent.made, sent.action)
		fmt.Println("seat", sent.seat, "again:", receipt.Repeated, err)
	}
	fmt.Println("seat 1 has seen", match.Observations(1, 0))
	// Output:
	// seat 0 again: false <nil>
	// seat 0 again: true <nil>
	// seat 1 again: false game: the action is not for your seat
	// seat 0 again: false core7: both players must choose a hand first (0:lock=R), C3; to act: 1
	// seat 1 again: false <nil>
	// seat 0 again: false <nil>
	// seat 1 has seen [0:chosen 1:chosen=RRGGBBX 0:locked]
}

// A server that stores a snapshot instead of the full record also stores the
// counters, so that clients can continue with their sequence numbers.
func ExampleHost_CountFrom() {
	match, err := core7.ParseState("core7/1 RGB RRGGBX/RRGGBX -/- BB")
	if err != nil {
		log.Fatal(err)
	}
	host := game.NewHost(match, core7.NumSeats)
	host.CountFrom(5, []int{2, 2}) // the values of Observed and Made at the time of the snapshot

	_, err = host.Submit(1, 2, core7.Lock(1, core7.Red)) // seat 1 had chosen a hand and locked a card
	fmt.Println(host.Made(1), host.Observed(), host.Observations(0, 5), err)
	// Output: 3 6 [1:locked] <nil>
}

// Player names are saved in the record and restored with the match.
func ExampleHost_SetTags() {
	match, err := core7.NewHost(core7.Default())
	if err != nil {
		log.Fatal(err)
	}
	match.SetTags(core7.Tags{Players: []string{"Ann", "Bo"}, Event: "League"})
	kept := core7.RecordOf(match).Notation()

	record, err := core7.ParseRecord(kept)
	if err != nil {
		log.Fatal(err)
	}
	again, err := record.Host()
	fmt.Println(again.Tags().Players, core7.RecordOf(again).Notation() == kept, err)
	// Output: [Ann Bo] true <nil>
}
