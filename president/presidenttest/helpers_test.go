package presidenttest_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

var invalidRules = president.Rules{Players: 7, Rounds: 1}

// officialRules returns rules without house rules for each number of players. i selects the other options; any 18
// consecutive values cover all combinations.
func officialRules(i int) []president.Rules {
	var list []president.Rules
	for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
		list = append(list, president.Rules{
			Players: players, Rounds: 1 + i%3, Revolution: i/3%2 == 0, Leader: president.Leader(i / 6 % 3),
		})
	}
	return list
}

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
		{"random", rand.New(rand.NewPCG(7, 7)).IntN, 4},
	}
}

// replaySteps returns the steps of a record, all of whose actions must be legal.
func replaySteps(t require.TestingT, r president.Record) []president.Step {
	var list []president.Step
	for step, err := range r.Replay() {
		require.NoError(t, err)
		list = append(list, step)
	}
	require.Len(t, list, len(r.Actions))
	return list
}

// requireFinished asserts that a record is a finished match.
func requireFinished(t require.TestingT, r president.Record) {
	require.True(t, r.Tags.Finished)
	s, err := r.State()
	require.NoError(t, err)
	require.Equal(t, president.Over, s.Phase())
}

// parseSet parses cards such as 3c4d, or - for none.
func parseSet(t require.TestingT, text string) cards.Set {
	set, err := cards.ParseSet(text, "")
	require.NoError(t, err, text)
	return set
}

// parseHands parses one hand per seat, such as 3c4d/-/2s.
func parseHands(t require.TestingT, text string) []cards.Set {
	var list []cards.Set
	for _, word := range strings.Split(text, "/") {
		list = append(list, parseSet(t, word))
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

// applyToBoth applies legal actions to the state and the model, and asserts that they agree after each.
func applyToBoth(t require.TestingT, s president.State, m *presidenttest.Model, list []president.Action) president.State {
	for _, a := range list {
		next, err := s.Next(a)
		require.NoError(t, err, a.String())
		require.True(t, m.Apply(a), a.String())
		s = next
		requireAgree(t, m, s)
	}
	return s
}

// stateAndModel returns the state and the model for a position.
func stateAndModel(t require.TestingT, p presidenttest.Position) (president.State, *presidenttest.Model) {
	s, err := p.State()
	require.NoError(t, err)
	m, err := p.Model()
	require.NoError(t, err)
	requireAgree(t, m, s)
	return s, m
}

// compareTree applies every legal action in every position reachable from start to both the engine and the model, and
// compares the resulting positions and legal actions. A position that several paths reach is expanded once. A negative
// depth means no limit.
func compareTree(t *testing.T, start president.State, model *presidenttest.Model, depth int) uint64 {
	var models sync.Map // president.State to *presidenttest.Model
	nodes, err := presidenttest.Walk(start, func(s president.State, path []president.Action) error {
		m := model
		if last := len(path) - 1; last >= 0 {
			parent := start
			for _, a := range path[:last] {
				parent, _ = parent.Next(a) // Walk has already applied these
			}
			stored, _ := models.Load(parent)
			if m = stored.(*presidenttest.Model).Clone(); !m.Apply(path[last]) {
				return errors.New("the model rejects the last action")
			}
		}
		if got, want := s.Notation(), m.Notation(); got != want {
			return fmt.Errorf("got position %s, want %s", got, want)
		}
		for seat := range cards.Seat(s.Rules().Players) {
			got, want := s.AppendLegal(nil, seat), m.Legal(seat)
			if !slices.Equal(got, want) || s.Pending().Has(seat) != (len(want) > 0) {
				return fmt.Errorf("seat %v: got actions %v with seats %v pending, want %v", seat, got, s.Pending(), want)
			}
		}
		if _, seen := models.LoadOrStore(s, m); seen || len(path) == depth {
			return gametest.ErrSkipSubtree
		}
		return nil
	})
	require.NoError(t, err, "from %s", start.Notation())
	return nodes
}

// occurs reports whether a match contains the situation. It uses the events, so it is independent of the detection in Situated.
func occurs(match []president.Step, situation presidenttest.Situation) bool {
	n := cards.Seat(match[0].State.Rules().Players)
	var dealt [president.MaxPlayers]cards.Set
	var given cards.Set             // the cards given to the president
	var receiver cards.Seat         // the president
	var out cards.Seats             // the seats that have gone out in this round
	var fours int                   // consecutive sets of four in this trick
	var played int                  // sets played in this trick
	reversed, ended := false, false // whether the order is reversed now, and was at the end of the last round
	for _, step := range match {
		for _, e := range step.Events {
			seat, set := e.Seat(), e.Cards()
			switch e.Kind() {
			case president.Dealt:
				dealt[seat] = set
			case president.Gave:
				if situation == presidenttest.ReversedExchange && ended {
					return true
				}
				if set.Len() == 2 {
					given, receiver = set, e.To()
				}
				kept := dealt[seat] &^ set
				if situation == presidenttest.TiesAmongBest && kept.OfRank(set.Lowest().Rank()) != 0 {
					return true
				}
			case president.Returned:
				if situation == presidenttest.GiftsComeBack && seat == receiver && set == given {
					return true
				}
			case president.Began:
				out, reversed, fours, played = 0, false, 0, 0
			case president.Played:
				if situation == presidenttest.FourOfAKind && set.Len() == 4 {
					return true
				}
				if fours++; set.Len() != 4 {
					fours = 0
				}
				played++
			case president.Revolution:
				reversed = e.Reversed()
				if situation == presidenttest.Revolution && reversed ||
					situation == presidenttest.CounterRevolution && fours > 1 && !reversed {
					return true
				}
			case president.WentOut:
				out = out.With(seat)
				if situation == presidenttest.OutOnLead && played == 1 || situation == presidenttest.OutOnAnswer && played > 1 {
					return true
				}
				bySize := [...]presidenttest.Situation{
					1: presidenttest.OutOnSingle, 2: presidenttest.OutOnPair, 3: presidenttest.OutOnTriple, 4: presidenttest.OutOnFour,
				}
				if situation == bySize[step.Action.Cards().Len()] {
					return true
				}
			case president.TrickEnded:
				fours, played = 0, 0
				onPlay := step.Action.Kind() == president.KindPlay
				if situation == presidenttest.TrickEndsOnPlay && onPlay {
					return true
				}
				after := (step.Action.Seat() + 1) % n
				for out.Has(after) {
					after = (after + 1) % n
				}
				if situation == presidenttest.LeadAfterWinnerOut && !onPlay && out.Has(seat) && e.To() != after {
					return true
				}
			case president.RoundEnded:
				ended = reversed
			}
		}
	}
	return false
}
