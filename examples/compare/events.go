package main

// This file reads the events that an engine announces. Unlike an observation, an event may omit any field but its type
// and seat, and may be impossible.

import (
	"encoding/json"
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// observations returns a function that decodes and converts a list of events.
func observations[E, O any](convert func(E) O) func([]json.RawMessage) []O {
	return func(events []json.RawMessage) (list []O) {
		for _, text := range events {
			list = append(list, convert(decode[E]("event", text)))
		}
		return list
	}
}

// kindOf returns the kind of event with the given name.
func kindOf[K interface {
	~uint8
	fmt.Stringer
}](name string) K {
	for kind := K(1); kind != 0; kind++ {
		if kind.String() == name {
			return kind
		}
	}
	panic(fmt.Sprintf("the engine announced an event of the unknown type %.40q", name))
}

// optionalSeat returns a seat, or cards.Nobody if it is null or omitted.
func optionalSeat(seat *int8) cards.Seat {
	if seat == nil {
		return cards.Nobody
	}
	return cards.Seat(*seat)
}

type presidentEvent struct {
	Type                string
	Seat, To            *int8
	Cards               cards.Set
	Count, Round, Place int
	Reversed            bool
	Places              president.Places
	Result              president.Result
}

func (e presidentEvent) observation() president.Observation {
	o := president.Observation{
		Kind: kindOf[president.EventKind](e.Type), Seat: optionalSeat(e.Seat), To: optionalSeat(e.To),
		Cards: e.Cards, Count: e.Count, Places: e.Places, Result: e.Result,
	}
	switch o.Kind { // an engine may put the round or the order in every event
	case president.Began, president.RoundEnded:
		o.Number = e.Round
	case president.WentOut:
		o.Number = e.Place
	case president.Revolution:
		o.Reversed = e.Reversed
	}
	return o
}

type core7Event struct {
	Type         string
	Seat, Winner *int8
	Hand         core7.Hand
	Color        core7.Color
	Round        int
	Played       *[core7.NumSeats]core7.Color
	Result       core7.Result
}

func (e core7Event) observation() core7.Observation {
	o := core7.Observation{Kind: kindOf[core7.EventKind](e.Type), Seat: optionalSeat(e.Seat), Hand: e.Hand, Color: e.Color, Result: e.Result}
	if o.Kind == core7.Revealed {
		if o.Number = e.Round; e.Played != nil {
			o.Round = core7.Round{Played: *e.Played, Winner: optionalSeat(e.Winner)}
		} else if e.Winner != nil {
			o.Round.Winner = optionalSeat(e.Winner)
		}
	}
	return o
}
