package core7_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

func TestObservation_GoString(t *testing.T) {
	for want, o := range map[string]core7.Observation{
		"{Kind:none, Seat:0}":                 {},
		"{Kind:locked, Seat:1, Color:red}":    {Kind: core7.Locked, Seat: 1, Color: core7.Red},
		"{Kind:chosen, Seat:0, Hand:RRGGBBX}": {Kind: core7.Chosen, Hand: parseHand(t, "RRGGBBX")},
		"{Kind:99, Seat:-9, Color:5}":         {Kind: 99, Seat: -9, Color: 5},
		"{Kind:ended, Seat:nobody, Result:{Winner:1, By:C13, Wins:[1 2]}}": {
			Kind: core7.Ended, Seat: cards.Nobody, Result: core7.Result{Winner: 1, By: core7.C13, Wins: [2]int{1, 2}},
		},
	} {
		require.Equal(t, "core7.Observation"+want, fmt.Sprintf("%#v", o))
	}
}

// The secrecy tests compare observations under %#v, so they would miss a leak that GoString does not print.
func TestObservation_GoStringDistinguishes(t *testing.T) {
	hands := rapid.Map(rapid.SliceOf(rapid.Make[core7.Color]()), func(c []core7.Color) core7.Hand { return core7.HandOf(c...) })
	rapid.Check(t, func(t *rapid.T) {
		drawBits := func() uint64 { return rapid.Uint64().Draw(t, "bits") }
		drawHand := func() core7.Hand { return hands.Draw(t, "hand") }
		require.NoError(t, rapidtest.CheckGoString[core7.Observation](drawBits, drawHand))
	})
}

// A leak could be in any field of a View, including one that String does not show.
func TestView_GoStringDistinguishes(t *testing.T) {
	for _, seat := range []cards.Seat{0, 1, cards.Spectator} {
		require.NoError(t, rapidtest.CheckGoStringFields(parseState(t, oneLocked).View(seat)))
	}
}

func TestGoString_UsesNotation(t *testing.T) {
	require.Equal(t, "core7.Action(0:lock=R) core7.Clause(C14) core7.View(seat 1: core7/1 RGB 7/GGGGBBX */- -)",
		fmt.Sprintf("%#v %#v %#v", core7.Lock(0, core7.Red), core7.C14, parseState(t, oneLocked).View(1)))
}
