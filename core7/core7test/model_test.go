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

// The zero Model is a match under the default rules. A refused action changes nothing, and a clone shares nothing.
func TestModel(t *testing.T) {
	random := rand.New(rand.NewPCG(9, 9))
	for range 50 {
		m := &core7test.Model{}
		for _, a := range core7test.Match(core7.Default(), random.IntN).Actions {
			before, again := m.Clone(), m.Clone()
			for _, bad := range []core7.Action{{}, core7.Lock(2, core7.Red), core7.Choose(a.Seat(), core7.HandOf(core7.Red))} {
				require.False(t, m.Apply(bad), bad)
				require.Equal(t, before, m, bad)
			}
			require.True(t, m.Apply(a), a)
			require.Equal(t, before, again, "the clone changed with the model")
			require.True(t, again.Apply(a))
			require.Equal(t, m, again)
		}
		require.True(t, m.Over())
	}
}

func TestNewModelRefusesRules(t *testing.T) {
	for n := range 256 {
		r := core7.Rules{Cycle: core7.Cycle(n)}
		m, err := core7test.NewModel(r)
		require.Equal(t, r.Validate(), err)
		require.Equal(t, err == nil, m != nil)
	}
}
