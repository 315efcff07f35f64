package ai_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
)

func TestLevels(t *testing.T) {
	for i, l := range ai.Levels() {
		require.Equal(t, ai.Level(i+1), l)
		parsed, err := ai.ParseLevel(l.String())
		require.NoError(t, err)
		require.Equal(t, l, parsed)
	}
	for _, bad := range []string{"", "none", "Easy", "hard ", "god"} {
		_, err := ai.ParseLevel(bad)
		var parseErr *cards.ParseError
		require.ErrorAs(t, err, &parseErr)
	}
	require.Equal(t, "none", ai.Level(0).String())
	require.Equal(t, "none", (ai.Expert + 1).String())
}
