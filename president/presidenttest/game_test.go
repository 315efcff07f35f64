package presidenttest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// The generators must terminate on an engine with a bug in the deal, so that the properties can report it.

func TestGame_StopsIfNoDealIsOffered(t *testing.T) {
	g, err := newGame(president.Default(4), nil)
	require.NoError(t, err)
	g.deal(nil)
	require.False(t, g.inProgress())
}

func TestGame_DealStopsWhenHandsAreFull(t *testing.T) {
	g, err := newGame(president.Default(4), nil)
	require.NoError(t, err)
	oneTooMany := slices.Concat(deck, deck[:1])
	require.Equal(t, g.dealOut(hands{}, deck), g.dealOut(hands{}, oneTooMany))
}
