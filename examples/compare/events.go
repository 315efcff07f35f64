package main

// This file checks the details of the events that an engine announces. A Comparison cannot tell a field that is omitted
// from one that is 0 or false, so they are compared as JSON.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/narrate"
)

// fields is a JSON object.
type fields = map[string]any

// eventKind is a game's EventKind.
type eventKind interface {
	~uint8
	fmt.Stringer
}

// event is a game's Event.
type event[K, O any] interface {
	Kind() K
	Seat() cards.Seat
	For(cards.Seat) O
}

// observations returns a function that compares the details of announced events with those of the last action. It leaves
// their kinds and seats to the Comparison, as observations made by newObservation.
func observations[E event[K, O], K eventKind, O json.Marshaler](last *[]E, newObservation func(K, cards.Seat) O) func([]json.RawMessage) []O {
	return func(announced []json.RawMessage) (list []O) {
		for _, text := range announced {
			head := decode[struct {
				Type string
				Seat *int8
			}]("event", text)
			kind, seat := kindOf[K](head.Type), optionalSeat(head.Seat)
			for _, e := range *last {
				if e.Kind() != kind || e.Seat() != seat && e.Seat() != cards.Nobody {
					continue
				}
				if want := must(e.For(e.Seat()).MarshalJSON()); !bytes.Equal(text, want) {
					checkFields(head.Type, decode[fields]("event", text), decode[fields]("event", want))
				}
			}
			list = append(list, newObservation(kind, seat))
		}
		return list
	}
}

// checkFields panics unless got agrees with want in every field that both have.
func checkFields(path string, got, want fields) {
	isRoundOrResult := want["played"] != nil || want["wins"] != nil
	if isRoundOrResult && want["winner"] == nil {
		want["winner"] = nil // adds the key, which CORE7 omits in a tie, so that the loop rejects an announced winner
	}
	for _, name := range slices.Sorted(maps.Keys(want)) {
		value, given := got[name]
		if !given || value == nil && name != "winner" {
			continue
		}
		gotObject, _ := value.(fields)
		if wantObject, _ := want[name].(fields); gotObject != nil && wantObject != nil {
			checkFields(path+"."+name, gotObject, wantObject)
		} else if !reflect.DeepEqual(normalized(name, value), normalized(name, want[name])) {
			text := narrate.Printable(string(must(json.Marshal(value))))
			panic(failf(badResponse, "the event field %s.%s is %.200s, want %s", path, name, text, must(json.Marshal(want[name]))))
		}
	}
}

// normalized sorts the value of a field whose order does not matter.
func normalized(name string, value any) any {
	if list, ok := value.([]any); ok && (name == "cards" || name == "hand") {
		return slices.SortedFunc(slices.Values(list), func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
	}
	return value
}

// kindOf returns the kind of event with the given name.
func kindOf[K eventKind](name string) K {
	for kind := K(1); kind != 0; kind++ {
		if kind.String() == name {
			return kind
		}
	}
	panic(failf(badResponse, "the engine announced an event of the unknown type %.40q", name))
}

// optionalSeat returns a seat, or cards.Nobody if it is null or omitted.
func optionalSeat(seat *int8) cards.Seat {
	if seat == nil {
		return cards.Nobody
	}
	return cards.Seat(*seat)
}
