package presidenttest_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// set reads cards as in 3c4d; - is none.
func set(t require.TestingT, text string) cards.Set {
	set, err := cards.ParseSet(text, "")
	require.NoError(t, err, text)
	return set
}

// row reads the cards of each seat, as in 3c4d/-/2s.
func row(t require.TestingT, text string) []cards.Set {
	var list []cards.Set
	for _, word := range strings.Split(text, "/") {
		list = append(list, set(t, word))
	}
	return list
}

// requireAgree asserts that engine and model are in the same position and list the same actions, for all seats.
func requireAgree(t require.TestingT, m *presidenttest.Model, s president.State) {
	if want, got := m.Notation(), s.Notation(); want != got {
		require.Equal(t, want, got)
	}
	for _, seat := range []cards.Seat{0, 1, 2, 3, 4, 5, cards.MaxSeat, cards.Spectator, cards.Chance, cards.Nobody} {
		if want, got := m.Legal(seat), s.AppendLegal(nil, seat); !slices.Equal(want, got) {
			require.Equal(t, want, got, "seat %v at %v", seat, s.Notation())
		}
		if want, got := m.Plays(seat), s.AppendDistinct(nil, seat); !slices.Equal(want, got) {
			require.Equal(t, want, got, "seat %v at %v", seat, s.Notation())
		}
	}
}

// play plays actions with engine and model; each must be legal for both, and both must agree all the way.
func play(t require.TestingT, s president.State, m *presidenttest.Model, list []president.Action) president.State {
	for _, a := range list {
		next, err := s.Next(a)
		require.NoError(t, err, a.String())
		require.True(t, m.Apply(a), a.String())
		s = next
		requireAgree(t, m, s)
	}
	return s
}

// late returns engine and model in a position.
func late(t require.TestingT, p presidenttest.Position) (president.State, *presidenttest.Model) {
	s, err := p.State()
	require.NoError(t, err)
	m, err := p.Model()
	require.NoError(t, err)
	requireAgree(t, m, s)
	return s, m
}

// A refused action changes nothing, and a clone shares nothing with its model.
func TestModel(t *testing.T) {
	random := rand.New(rand.NewPCG(9, 9))
	leaders := map[president.Leader]bool{}
	for i := range 12 {
		record := presidenttest.Match(options(7 * i)[i%4], random.IntN)
		if record.Rules.Rounds > 1 {
			leaders[record.Rules.Leader] = true
		}
		m, err := presidenttest.NewModel(record.Rules)
		require.NoError(t, err)
		for _, a := range record.Actions {
			before, again := m.Clone(), m.Clone()
			for _, bad := range []president.Action{{}, president.Pass(7), president.Deal(a.Seat(), 1), president.Return(a.Seat(), 0)} {
				require.False(t, m.Apply(bad), bad)
				require.Equal(t, before, m, bad)
			}
			require.True(t, m.Apply(a))
			require.Equal(t, before, again, "the clone changed with the model")
			require.True(t, again.Apply(a))
			require.Equal(t, m, again)
		}
		require.True(t, m.Over())
	}
	require.Len(t, leaders, 3)
	m, err := presidenttest.NewModel(badOnes)
	require.ErrorIs(t, err, president.ErrPlayers)
	require.Nil(t, m)
}
