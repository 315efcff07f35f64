package main

import (
	"encoding/json"
	"errors"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// core7Refusal attempts a probably illegal action and returns the error, if any. Some attempts are checked against the
// sender's view, as a server would, and some against an invalid state.
func core7Refusal(state core7.State, pick func(n int) int) (json.Marshaler, bool) {
	a := core7Attempt(pick)
	view := state.View(cards.Seat(pick(core7.NumSeats)))
	var reason core7.Reason
	if pick(4) == 0 && errors.As(view.Check(a), &reason) {
		return &core7.IllegalError{Action: a, Reason: reason, Pending: view.Pending()}, true
	}
	if pick(32) == 0 {
		state = core7.State{}
	}
	_, _, err := state.Apply(a)
	var refusal *core7.IllegalError
	return refusal, errors.As(err, &refusal)
}

// core7Attempt picks an action of any kind or the zero action, possibly with an invalid seat or color.
func core7Attempt(pick func(n int) int) core7.Action {
	seat, color := cards.Seat(pick(4))-1, core7.Color(pick(core7.NumColors+2))
	switch pick(7) {
	case 0:
		return core7.Action{}
	case 1, 2:
		var hand core7.Hand
		for range core7.HandSize - 1 + pick(3) {
			hand = hand.With(core7.Red + core7.Color(pick(core7.NumColors)))
		}
		return core7.Choose(seat, hand)
	case 3, 4:
		return core7.Lock(seat, color)
	default:
		return core7.Discard(seat, color)
	}
}

// presidentRefusal is core7Refusal for President.
func presidentRefusal(state president.State, pick func(n int) int) (json.Marshaler, bool) {
	a := presidentAttempt(state, pick)
	view := state.View(cards.Seat(pick(state.Rules().Players)))
	var reason president.Reason
	if pick(4) == 0 && errors.As(view.Check(a), &reason) {
		return &president.IllegalError{Action: a, Reason: reason, Pending: view.Pending()}, true
	}
	if pick(32) == 0 {
		state = president.State{}
	}
	_, _, err := state.Apply(a)
	var refusal *president.IllegalError
	return refusal, errors.As(err, &refusal)
}

// presidentAttempt picks an action of any kind or the zero action, usually for a pending seat and with cards that it
// holds.
func presidentAttempt(state president.State, pick func(n int) int) president.Action {
	seat := cards.Seat(pick(state.Rules().Players+2)) - 1
	if turn := state.Turn(); turn != cards.Nobody && pick(3) > 0 {
		seat = turn
	}
	if state.Phase() == president.Returning && pick(2) == 0 { // this phase is rare
		return president.Return(seat, someOf(state.Hand(seat), pick(4), pick))
	}
	switch pick(10) {
	case 0:
		return president.Action{}
	case 1, 2:
		return presidentDeal(state, pick)
	case 3:
		return president.Pass(seat)
	case 4, 5:
		return president.Return(seat, someOf(state.Hand(seat), pick(4), pick))
	case 6:
		return president.Play(seat, someOf(state.Hand(seat), pick(4), pick))
	case 7:
		return president.Play(seat, []cards.Set{^cards.Deck, someOf(cards.Deck, 1+pick(2), pick)}[pick(2)])
	default:
		first := someOf(state.Hand(seat), 1, pick)
		same := state.Hand(seat).OfRank(first.Lowest().Rank())
		return president.Play(seat, first|someOf(same, pick(4), pick))
	}
}

// presidentDeal picks one hand from a new fair deal, sometimes with a card missing.
func presidentDeal(state president.State, pick func(n int) int) president.Action {
	start, err := president.New(state.Rules())
	if err != nil {
		return president.Action{}
	}
	deals := start.Shuffled(pick)
	deal := deals[pick(len(deals))]
	if pick(3) == 0 {
		deal = president.Deal(deal.Seat(), deal.Cards().Without(deal.Cards().Lowest()))
	}
	return deal
}

// someOf picks n cards of a set, or all if it has fewer.
func someOf(set cards.Set, n int, pick func(n int) int) cards.Set {
	list := slices.Collect(set.All())
	cards.Shuffle(list, pick)
	return cards.SetOf(list[:min(n, len(list))]...)
}
