package core7test_test

import (
	"flag"
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

var update = flag.Bool("update", false, "rewrite the tables in testdata")

const perftFile = "testdata/perft.txt"

// parseStart returns the state and the model for a line of perftFile, whose first fields are the cycle and two hands.
func parseStart(t *testing.T, fields []string) (core7.State, *core7test.Model) {
	s, err := core7.ParseState("core7/1 " + fields[0] + " -/- -/- -")
	require.NoError(t, err)
	m, err := core7test.NewModel(s.Rules())
	require.NoError(t, err)
	for seat, text := range fields[1:3] {
		if text == "-" {
			continue
		}
		hand, err := core7.ParseHand(text)
		require.NoError(t, err)
		a := core7.Choose(cards.Seat(seat), hand)
		s, err = s.Next(a)
		require.NoError(t, err)
		require.True(t, m.Apply(a))
	}
	return s, m
}

// compareSequences plays every sequence of up to depth actions that the model lists, and asserts that the engine agrees.
func compareSequences(t *testing.T, s core7.State, m *core7test.Model, depth int) {
	requireAgree(t, m, s)
	if depth == 0 {
		return
	}
	list := m.Legal(0)
	if len(list) == 0 {
		list = m.Legal(1)
	}
	for _, a := range list {
		next, err := s.Next(a)
		after := m.Clone()
		if !after.Apply(a) || err != nil {
			require.Fail(t, "a legal action was rejected", "%v at %s: %v", a, s.Notation(), err)
		}
		compareSequences(t, next, after, depth-1)
	}
}

// Perft returns the counts in perftFile, and the engine agrees with the model in every state that it counts. A sample
// checks all counts, but compares the states of the smaller lines only.
func TestPerft(t *testing.T) {
	data, err := os.ReadFile(perftFile)
	require.NoError(t, err)
	maxNodes := uint64(math.MaxUint64) // of a line that is compared with the model
	if !*update && (testing.Short() || !fulltest.Enabled()) {
		maxNodes = 100_000
	}
	lines := strings.Split(string(data), "\n")
	for i, line := range lines {
		if line == "" || line[0] == '#' {
			continue
		}
		fields := strings.Fields(line)
		name := strings.Join(fields[:3], " ")
		t.Run(name, func(t *testing.T) {
			s, m := parseStart(t, fields)
			longest := 14 // as many actions as there are cards
			if s.Phase() == core7.Choosing {
				longest = 4 // there are too many longer ones
			}
			counts, sum := name, uint64(0)
			for depth := range longest + 1 {
				n := core7test.Perft(s, depth)
				if n == 0 {
					break
				}
				counts, sum = counts+fmt.Sprint(" ", n), sum+n
			}
			if sum < maxNodes {
				compareSequences(t, s, m, longest)
			}
			if *update {
				lines[i] = counts
			}
			require.Equal(t, lines[i], counts)
		})
	}
	if *update && !t.Failed() {
		require.NoError(t, os.WriteFile(perftFile, []byte(strings.Join(lines, "\n")), 0o644))
	}
}
