package main

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/president"
)

// TestPuzzles checks the client's puzzles with Expert, which is independent of the generator's solver. Exactly one move
// must win, and each stored continuation must be legal and end with the right winner.
func TestPuzzles(t *testing.T) {
	text, err := os.ReadFile("../page/src/puzzles.txt")
	require.NoError(t, err)
	expert, err := presidentbot.New(ai.Expert, nil)
	require.NoError(t, err)
	shapes := map[string]bool{}
	numObvious := 0
	for line := range strings.Lines(string(text)) {
		e, lines, err := parse(line)
		require.NoError(t, err)
		require.False(t, shapes[e.shape()], "%s is a duplicate", e)
		shapes[e.shape()] = true
		if _, obvious := e.kind(lines); obvious {
			numObvious++
		}
		st, err := e.state()
		require.NoError(t, err, line)
		choices, err := expert.Assess(context.Background(), st.View(0), nil)
		require.NoError(t, err)
		require.Len(t, lines, len(choices), line)
		for i, choice := range choices {
			require.True(t, choice.Exact)
			require.Equal(t, i == 0, choice.Points == 2, line) // the winner takes second place of three, for 2 points
			at := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line+".", formatMove(choice.Action)+".") })
			require.Equal(t, i == 0, at == 0, line)
			require.Equal(t, i == 0, playerWins(t, st, lines[at]), "%s: %s", e, lines[at])
		}
	}
	require.Less(t, 3*numObvious, len(shapes), "too many can be solved by playing the lowest or the highest cards")
}

// playerWins plays a continuation, and reports whether the player goes out first.
func playerWins(t *testing.T, st president.State, line string) bool {
	for _, move := range strings.Split(line, ".") {
		actions := st.AppendDistinct(nil, st.Turn())
		at := slices.IndexFunc(actions, func(a president.Action) bool { return formatMove(a) == move })
		require.GreaterOrEqual(t, at, 0, "%s of %s", move, line)
		var err error
		st, err = st.Next(actions[at])
		require.NoError(t, err)
	}
	require.Equal(t, president.Over, st.Phase(), line)
	return st.Hand(0) == 0
}
