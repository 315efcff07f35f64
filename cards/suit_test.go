package cards_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// TestSuit checks every value of the underlying type.
func TestSuit(t *testing.T) {
	for v := range 256 {
		s := cards.Suit(v)
		text := "?"
		if v < len(suitTexts) {
			text = suitTexts[v]
		}
		require.Equal(t, v < len(suitTexts), s.Valid(), "suit %d", v)
		require.Equal(t, text, s.String(), "suit %d", v)
	}
	require.EqualValues(t, len(suitTexts), cards.NumSuits)
	require.Equal(t, "cdhs", cards.Clubs.String()+cards.Diamonds.String()+cards.Hearts.String()+cards.Spades.String())
}
