package ai_test

// These tests run the code of the examples on other inputs than the examples do.

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestOffer_PassesTheSuite(t *testing.T) {
	suite := gametest.Game[offer, offer, move, move, move]{
		Notation: func(s offer) string { return fmt.Sprint(s) },
		Tries:    func(offer) []move { return []move{{0, -1}, {0, 0}, {0, 1}, {0, 2}, {1, 0}, {cards.Spectator, 0}} },
	}
	for seed := range uint64(20) {
		pick := seededPick(seed)
		table := ai.Table[offer, offer, move, move, move]{
			Bots: []ai.Bot[offer, move, move]{newLookaheadSearch(pick)},
			Deal: func(s offer) []move { return s.turn(pick) },
		}
		_, actions, err := playFrom(t.Context(), &table, offer{})
		require.NoError(t, err)
		suite.Play(t, gametest.Match[offer, move]{Actions: actions})
	}
	for _, card := range []int{0, 11} {
		_, err := offer{}.Next(move{cards.Chance, card})
		require.Error(t, err, "there is no card %d", card)
	}
}

func TestBeatLastCard(t *testing.T) {
	for _, c := range []struct{ position, want string }{
		{"RGB RRRRR/RGGBB -/- RR,GX", "1:lock=R"},
		{"RBG RRRRR/RGGBB -/- RR,GX", "1:lock=B"},
		{"RGB RRRRR/RGGBB -/- RR,XX", "1:lock=R"},   // nothing beats gray
		{"RGB RRRRRR/RRGBBX -/- RG", "1:discard=R"}, // it keeps blue, which beats red
	} {
		state, err := core7.ParseState("core7/1 " + c.position)
		require.NoError(t, err)
		action, err := beatLastCard(t.Context(), state.View(1), nil)
		require.NoError(t, err)
		require.Equal(t, c.want, action.String(), c.position)

		_, err = beatLastCard(t.Context(), state.View(cards.Spectator), nil)
		require.ErrorIs(t, err, ai.ErrNothing)
	}
}

func TestMiser_PlaysUnderAnyRules(t *testing.T) {
	for seed := range uint64(30) {
		pick := seededPick(seed)
		rules := presidenttest.Rules(pick)
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		table := presidentTable{
			Bots: slices.Repeat([]presidentBot{twosSaver{}}, rules.Players),
			Deal: func(s president.State) []president.Action { return s.Shuffled(pick) },
		}
		require.NoError(t, table.Play(t.Context(), match), rules)
		require.Equal(t, president.Over, match.State().Phase(), rules)
	}
}

// A save with any number of seats can be played to its end, and a damaged one yields no match.
func TestResume(t *testing.T) {
	pick := seededPick(1)
	table := tableFor(twosSaver{}, pick)
	for players := 3; players <= president.MaxPlayers; players++ {
		rules := president.Default(players)
		rules.Rounds = 2
		record := president.Record{Rules: rules, Actions: presidenttest.Random(rules, pick).Actions[:20]}
		match, err := resume([]byte(record.Notation()))
		require.NoError(t, err)
		for errors.Is(table.Play(t.Context(), match), ai.ErrSeats) {
			require.True(t, match.Pending().Has(person), "stuck with %d seats", players)
			_, err = match.Apply(firstDistinct(match.View(person)))
			require.NoError(t, err)
		}
		require.Equal(t, president.Over, match.State().Phase())

		record.Actions[10] = record.Actions[players] // those cards have been played
		for _, damaged := range []string{record.Notation(), "no record", ""} {
			match, err = resume([]byte(damaged))
			require.ErrorContains(t, err, "cannot resume")
			require.Nil(t, match)
		}
	}
}
