package narrate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Players type the words that they read, so ParseMove accepts the colors, hands and cards of every language.
func TestPrintedMovesCanBeTyped(t *testing.T) {
	for _, lang := range narrate.Languages() {
		for step, err := range core7test.Random(core7.Default(), nil).Replay() {
			require.NoError(t, err)
			for seat := range cards.Seat(core7.NumSeats) {
				v := step.State.View(seat)
				for want := range v.Legal() {
					text := lang.Color(want.Color())
					if want.Kind() == core7.KindChoose {
						text = lang.Core7Hand(want.Hand())
					}
					got, err := v.ParseMove(text)
					require.NoError(t, err, text)
					require.Equal(t, want, got, text)
				}
			}
		}
	}
	pass := strings.TrimPrefix(narrate.Thai.President(observationOf(president.Passed, 0, 0), "Ann"), "Ann ")
	for step, err := range presidenttest.Random(president.Default(4), nil).Replay() {
		require.NoError(t, err)
		for seat := range cards.Seat(4) {
			v := step.State.View(seat)
			for want := range v.Legal() {
				text := narrate.Thai.PresidentCards(want.Cards())
				if want.Kind() == president.KindPass {
					text = pass
				}
				got, err := v.ParseMove(text)
				require.NoError(t, err, text)
				require.Equal(t, want, got, text)
			}
		}
	}
}
