package core7_test

import (
	"encoding/xml"
	"math"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// These tests cover classes of bugs that are common in card game engines, where no clause test or conformance vector
// does.

// The legal list and Check agree on every action in trials, in every phase, for states and for views.
func TestLegalListAndCheckAgree(t *testing.T) {
	for _, text := range []string{
		"", "core7/1 RGB -/- -/- -", oneChosen, allChosen, oneLocked, discardDue, matchIsOver,
		"core7/1 RBG R/GB -/B XX,XX,XX,XX,RG:B", "core7/1 RBG RRGGBX/RRGBBX -/- GB",
	} {
		var s core7.State
		if text != "" {
			s = parseState(t, text)
		}
		for _, trial := range trials {
			requireLegality(t, s, trial)
		}
	}
	require.Equal(t, core7.View{}, core7.State{}.View(0))
}

// edgeValues returns values of the game's types for use as receivers and arguments. Most are invalid. A sample
// has fewer numbers.
func edgeValues() (list []any) {
	full := core7.HandOf(slices.Repeat(allColors, 20)...)
	for n := -128; n <= 127; n++ {
		if !fulltest.Enabled() && !slices.Contains([]int{-128, -3, -2, -1, 0, 1, 2, 3, 6, 15, 127}, n) {
			continue
		}
		seat := cards.Seat(n)
		list = append(list, core7.Choose(seat, full), core7.Choose(seat, core7.HandOf(1, 1, 2, 2, 3, 3, 4)), core7.Lock(seat, core7.Red),
			core7.Lock(seat, 255), core7.Discard(seat, core7.Gray), core7.Kind(n), core7.EventKind(n), core7.Phase(n), core7.Cycle(n),
			core7.Clause(n), core7.Reason(n), core7.Rules{Cycle: core7.Cycle(n)})
	}
	for _, c := range []core7.Color{0, 1, 2, 3, 4, 5, 8, 127, 128, 255} {
		list = append(list, c)
	}
	return append(list, full, core7.Hand{}, core7.Action{}, []core7.Color{1, 4, 200}, (*core7.Host)(nil), new(core7.Host), xml.Name{}, []core7.Action(nil), make([]core7.Action, 1),
		core7.State{}, []core7.Event(nil), []core7.Observation(nil), []core7.Observation{{}, {Kind: 99, Seat: -128}},
		core7.View{}, core7.Event{}, core7.Observation{}, core7.Result{}, core7.Record{}, core7.Transcript{},
		core7.Observation{Kind: 99, Seat: -128, Hand: full, Color: 99, Number: -1},
		core7.Result{Winner: 99, By: 99, Wins: [2]int{math.MinInt, math.MaxInt}},
		core7.Record{Rules: core7.Rules{Cycle: 200}, Actions: make([]core7.Action, 3)},
		core7.Record{Actions: []core7.Action{core7.Lock(-99, 99)}, Tags: core7.Tags{Players: []string{"\xff"}}},
		core7.IllegalError{}, core7.IllegalError{Action: core7.Lock(-99, 99), Reason: 200, Pending: 0xffff},
		core7.InvalidError{Clause: 200}, core7.ReplayError{Index: -99, Err: core7.ErrOver}, core7.ParseError{})
}

// No exported function or method panics on unknown seats, colors or kinds, out-of-range picks or zero values.
func TestNothingPanics(t *testing.T) {
	values := slices.DeleteFunc(edgeValues(), func(x any) bool { return path.Base(reflect.TypeOf(x).PkgPath()) != "core7" })
	for _, text := range []string{
		"core7/1 RGB -/- -/- -", oneChosen, allChosen, oneLocked, discardDue, matchIsOver, "core7/1 RBG -/- -/- RR,RR,RR,RR,RR,RR,RR",
	} {
		s := parseState(t, text)
		values = append(values, s, s.View(0), s.View(1), s.View(cards.Spectator))
	}
	_, events := applyActions(t, newState(t), "0:choose=RRRRGBX 1:choose=GGGGGGG 0:lock=R 1:lock=G 1:discard=G")
	for _, e := range events {
		values = append(values, e, e.For(0))
	}
	values = append(values, (*core7.IllegalError)(nil), (*core7.InvalidError)(nil), (*core7.ReplayError)(nil),
		core7.State{}, core7.Step{}, core7.Round{}, wholeMatches[0].record(t),
		core7.Choose, core7.Default, core7.Discard, core7.HandOf, core7.Hands, core7.Lock, core7.New, core7.NewHost, core7.ParseAction,
		core7.ParseColor, core7.ParseCycle, core7.ParseHand, core7.ParseReason, core7.ParseRecord, core7.ParseRules, core7.ParseState,
		core7.Reasons, core7.ReadRecords, core7.RecordOf, core7.Revisions)
	gametest.Calls(t, append([]any{strings.NewReader("[{")}, edgeValues()...), values...)
	require.Empty(t, gametest.Uncalled(t, ".", values...))
	for _, size := range []int{math.MinInt, -1, 8, math.MaxInt} {
		require.Empty(t, slices.Collect(core7.Hands(size)))
	}
}

// The caller may modify the slice that Reasons returns.
func TestReasonsReturnsACopy(t *testing.T) {
	clear(core7.Reasons())
	require.Len(t, core7.Reasons(), int(core7.ErrNotHeld))
	require.Equal(t, core7.ErrCycle, core7.Reasons()[0])
}

// A Hand holds at most 15 cards of a color. A 16th is ignored and does not overflow into the next color.
func TestHand_NoSixteenthCardOfAColor(t *testing.T) {
	for c := core7.Red; c <= core7.Gray; c++ {
		full := core7.HandOf(slices.Repeat([]core7.Color{c}, 15)...)
		require.Equal(t, 15, full.Count(c))
		require.Equal(t, full, full.With(c), "%v", c)
		require.Equal(t, 15, full.Len())
	}
}

func TestAppendLegalAppends(t *testing.T) { rapid.Check(t, appendLegalAppends) }

// appendLegalAppends checks that AppendLegal overwrites neither the elements of dst nor the spare capacity beyond the
// appended actions.
func appendLegalAppends(t *rapid.T) {
	foreign := core7.Discard(9, core7.Gray) // never legal
	for _, s := range statesOf(t, drawMatch(t)) {
		for seat := range cards.Seat(3) {
			list := s.AppendLegal(nil, seat)
			want := slices.Concat([]core7.Action{foreign}, list, []core7.Action{foreign, foreign})
			for _, appendTo := range []func([]core7.Action) []core7.Action{
				func(dst []core7.Action) []core7.Action { return s.AppendLegal(dst, seat) }, s.View(seat).AppendLegal,
			} {
				array := slices.Repeat([]core7.Action{foreign}, len(want))
				require.Equal(t, want[:1+len(list)], appendTo(array[:1]))
				require.Equal(t, want, array, "seat %v at %v", seat, s.Notation())
			}
		}
	}
}
