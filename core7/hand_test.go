package core7_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
)

// A Hand holds at most 15 cards of a color. A 16th is ignored and does not overflow into the next color.
func TestHand_NoSixteenthCardOfAColor(t *testing.T) {
	for c := core7.Red; c <= core7.Gray; c++ {
		full := core7.HandOf(slices.Repeat([]core7.Color{c}, 15)...)
		require.Equal(t, 15, full.Count(c))
		require.Equal(t, full, full.With(c), "%v", c)
		require.Equal(t, 15, full.Len())
	}
}
