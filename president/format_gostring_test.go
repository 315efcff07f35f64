package president_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

func TestObservation_GoString(t *testing.T) {
	for want, o := range map[string]president.Observation{
		"{Kind:none, Seat:0, To:0}":                          {},
		"{Kind:99, Seat:-9, To:0, Cards:cards.Set(- | 0x1)}": {Kind: 99, Seat: -9, Cards: 1},
		"{Kind:played, Seat:1, To:nobody, Cards:cards.Set(5c 5d), Count:2}": {
			Kind: president.Played, Seat: 1, To: cards.Nobody, Cards: parseSet(t, "5c5d"), Count: 2,
		},
	} {
		require.Equal(t, "president.Observation"+want, fmt.Sprintf("%#v", o))
	}
}

// The secrecy tests compare observations under %#v, so they would miss a leak that GoString does not print.
func TestObservation_GoStringDistinguishes(t *testing.T) {
	places := rapid.Custom(func(t *rapid.T) (p president.Places) {
		seats := rapid.Permutation([]byte("012345.....")).Draw(t, "seats")
		require.NoError(t, p.UnmarshalText(seats[:rapid.IntRange(1, president.MaxPlayers).Draw(t, "length")]))
		return p
	})
	rapid.Check(t, func(t *rapid.T) {
		drawBits := func() uint64 { return rapid.Uint64().Draw(t, "bits") }
		drawPlaces := func() president.Places { return places.Draw(t, "places") }
		require.NoError(t, rapidtest.CheckGoString[president.Observation](drawBits, drawPlaces))
	})
}

// A leak could be in any field of a View, including one that String does not show.
func TestView_GoStringDistinguishes(t *testing.T) {
	for _, seat := range []cards.Seat{0, 1, cards.Spectator} {
		require.NoError(t, rapidtest.CheckGoStringFields(newPhaseFixtures(t).returned0.View(seat)))
	}
}

func TestGoString_UsesNotation(t *testing.T) {
	require.Equal(t, "president.Action(0:play=6h) president.Clause(P8) cards.Seats(0 2)",
		fmt.Sprintf("%#v %#v %#v", parseAction(t, "0:play=6h"), president.P8, cards.SeatsOf(0, 2)))
}
