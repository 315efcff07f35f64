package core7test_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

var (
	cycles       = []core7.Rules{{Cycle: core7.RedGreenBlue}, {Cycle: core7.RedBlueGreen}}
	endings      = []core7.Clause{core7.C10, core7.C11, core7.C13, core7.C14, core7.C15, core7.C16}
	invalidRules = core7.Rules{Cycle: 77}
)

// picker is a named pick function, with the number of times that a test should use it.
type picker struct {
	name string
	pick func(n int) int
	runs int
}

// pickers returns constant, out-of-range, nil and random pick functions.
func pickers() []picker {
	return []picker{
		{"first", func(int) int { return 0 }, 1},
		{"last", func(n int) int { return n - 1 }, 1},
		{"too high", func(n int) int { return n }, 1},
		{"negative", func(int) int { return -1 << 31 }, 1},
		{"none", nil, 1},
		{"random", rand.New(rand.NewPCG(7, 7)).IntN, 20},
	}
}

// requireFinished asserts that a record is a finished match under the rules r, and returns its result.
func requireFinished(t *testing.T, r core7.Rules, record core7.Record) core7.Result {
	t.Helper()
	require.True(t, record.Tags.Finished)
	require.Equal(t, r, record.Rules)
	s, err := record.State()
	require.NoError(t, err)
	result, over := s.Result()
	require.True(t, over)
	return result
}

// parseHands parses two hands in notation.
func parseHands(t *testing.T, first, second string) (pair [2]core7.Hand) {
	for seat, text := range []string{first, second} {
		hand, err := core7.ParseHand(text)
		require.NoError(t, err)
		pair[seat] = hand
	}
	return pair
}

// requireAgree asserts that engine and model are in the same position, list the same actions and have the same result.
func requireAgree(t require.TestingT, m *core7test.Model, s core7.State) {
	if want, got := m.Notation(), s.Notation(); want != got {
		require.Equal(t, want, got)
	}
	for _, seat := range []cards.Seat{0, 1, 2, cards.Spectator} {
		if want, got := m.Legal(seat), s.AppendLegal(nil, seat); !slices.Equal(want, got) {
			require.Equal(t, want, got, "seat %v at %v", seat, s.Notation())
		}
	}
	want, ended := m.Result()
	if got, over := s.Result(); got != want || over != ended {
		require.Equal(t, want, got, s.Notation())
		require.Equal(t, ended, over, s.Notation())
	}
}
