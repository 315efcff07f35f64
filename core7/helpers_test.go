package core7_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// This file contains the helpers and fixtures that several test files share.

// parseState returns the state for a position in notation.
func parseState(t testing.TB, text string) core7.State {
	t.Helper()
	s, err := core7.ParseState(text)
	require.NoError(t, err, text)
	return s
}

// newState returns the initial state under the default rules.
func newState(t testing.TB) core7.State {
	t.Helper()
	s, err := core7.New(core7.Default())
	require.NoError(t, err)
	return s
}

// initialState returns the initial state for the given rules.
func initialState(t require.TestingT, r core7.Rules) core7.State {
	s, err := core7.New(r)
	require.NoError(t, err)
	return s
}

// parseHand returns the hand for its notation.
func parseHand(t testing.TB, text string) core7.Hand {
	t.Helper()
	h, err := core7.ParseHand(text)
	require.NoError(t, err, text)
	return h
}

// parseActions parses actions separated by spaces.
func parseActions(t testing.TB, text string) (list []core7.Action) {
	t.Helper()
	for word := range strings.FieldsSeq(text) {
		a, err := core7.ParseAction(word)
		require.NoError(t, err, word)
		list = append(list, a)
	}
	return list
}

// afterActions returns the state after the actions, which are separated by spaces and must be legal.
func afterActions(t testing.TB, s core7.State, text string) core7.State {
	t.Helper()
	s, _ = applyActions(t, s, text)
	return s
}

// applyActions is like afterActions but also returns the events. It also replays the actions under every symmetry
// (C17), so a test written for seat 0 and red covers seat 1, the other colors and the other cycle as well.
func applyActions(t testing.TB, s core7.State, text string) (core7.State, []core7.Event) {
	t.Helper()
	list := parseActions(t, text)
	for _, y := range symmetries() {
		y.requireEquivalent(t, s, list)
	}
	var all []core7.Event
	for _, a := range list {
		next, events, err := s.Apply(a)
		require.NoError(t, err, "%v after %v", a, s.Notation())
		s, all = next, append(all, events...)
	}
	return s, all
}

// statesOf returns the initial state of a record and the state after each action. All actions must be legal.
func statesOf(t require.TestingT, r core7.Record) []core7.State {
	list := []core7.State{initialState(t, r.Rules)}
	for _, a := range r.Actions {
		next, err := list[len(list)-1].Next(a)
		require.NoError(t, err, "%v at %v", a, list[len(list)-1].Notation())
		list = append(list, next)
	}
	return list
}

// These positions cover every phase.
const (
	oneChosen   = "core7/1 RGB RRRGBBX/- -/- -"
	allChosen   = "core7/1 RGB RRRGBBX/GGGGBBX -/- -"
	oneLocked   = "core7/1 RGB RRRGBBX/GGGGBBX R/- -"
	discardDue  = "core7/1 RGB RRGBBX/GGGBBX -/- RG" // by seat 1
	matchIsOver = "core7/1 RGB RXXX/XX -/- RG:B,RG:B,RG"
)

var sampleTags = core7.Tags{
	Players: []string{"Ann", "\"Bo\"\n\u0e01"}, Date: "2026-11-30", Event: "Test", Finished: true,
	Extra: []cards.Tag{{Name: "Place", Value: "here"}, {Name: "b_2", Value: ""}},
}

var allColors = []core7.Color{core7.Red, core7.Green, core7.Blue, core7.Gray}

// viewers lists both players, the spectator, and then seat numbers that must be treated as spectators.
var viewers = []cards.Seat{0, 1, cards.Spectator, cards.Chance, cards.Nobody, 2, 9, 127, -128}

// observationStrings returns a seat's observations of the events, in notation.
func observationStrings(events []core7.Event, seat cards.Seat) (list []string) {
	for _, e := range events {
		list = append(list, e.For(seat).String())
	}
	return list
}

func observationsFor(events []core7.Event, seat cards.Seat) (list []core7.Observation) {
	for _, e := range events {
		list = append(list, e.For(seat))
	}
	return list
}

// legalStrings returns a seat's legal actions, in notation.
func legalStrings(s core7.State, seat cards.Seat) (list []string) {
	for a := range s.Legal(seat) {
		list = append(list, a.String())
	}
	return list
}

// roundsOf returns the face-up pile.
func roundsOf(s core7.State) []core7.Round { return slices.Collect(s.Rounds()) }

func marshalJSON(t require.TestingT, x any) string {
	data, err := json.Marshal(x)
	require.NoError(t, err)
	return string(data)
}

// withKind overwrites the kind of an action, to build values that no constructor returns.
func withKind(kind core7.Kind, a core7.Action) core7.Action {
	field, _ := reflect.TypeFor[core7.Action]().FieldByName("kind")
	*(*core7.Kind)(unsafe.Add(unsafe.Pointer(&a), field.Offset)) = kind
	return a
}

func isChoose(a core7.Action) bool { return a.Kind() == core7.KindChoose }

func isLock(a core7.Action) bool { return a.Kind() == core7.KindLock }

func isDiscard(a core7.Action) bool { return a.Kind() == core7.KindDiscard }

// history is the record of a match so far, with all its states.
type history struct {
	record core7.Record
	states []core7.State
}

func historyOf(t require.TestingT, r core7.Record) history { return history{r, statesOf(t, r)} }

// match converts the history for package gametest.
func (h history) match() gametest.Match[core7.State, core7.Action] {
	return gametest.Match[core7.State, core7.Action]{Start: h.states[0], Players: core7.NumSeats, Actions: h.record.Actions}
}

// last returns the current state.
func (h history) last() core7.State { return h.states[len(h.states)-1] }

// apply appends a legal action.
func (h *history) apply(t require.TestingT, a core7.Action) {
	next, err := h.last().Next(a)
	require.NoError(t, err, "%v at %v", a, h.last().Notation())
	h.record.Actions = append(slices.Clone(h.record.Actions), a)
	h.states = append(slices.Clone(h.states), next)
}

// rapidPick returns a pick function whose choices rapid can shrink.
func rapidPick(t *rapid.T) func(n int) int {
	return func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
}

// pickRules generates rules with any options, including those that the kit never draws.
func pickRules(pick func(n int) int) core7.Rules {
	return optiontest.Draw(core7.Rules{Cycle: core7.Cycle(pick(2))}, pick)
}

func drawRules(t *rapid.T) core7.Rules { return pickRules(rapidPick(t)) }

// drawMatch draws a complete match, biased toward rare endings.
func drawMatch(t *rapid.T) core7.Record {
	return core7test.Match(drawRules(t), rapidPick(t))
}

// requireState asserts that two states are equal. On failure it prints their notation, including hidden cards.
func requireState(t require.TestingT, want, got core7.State, context ...any) {
	if want != got {
		require.Equal(t, want.Notation(), got.Notation(), context...)
		require.Fail(t, "states differ but have the same notation", want.Notation())
	}
}
