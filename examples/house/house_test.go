package house_test

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Bots of all levels obey the rule, and every document reports the early end. The record replays under the same rule;
// the unmodified engine reads it as ended early.
func TestGame(t *testing.T) {
	type state = house.State[noLastTwo]
	game := house.Game[noLastTwo]()
	require.Equal(t, match.PresidentDefinition().BotRevision, game.BotRevision())
	rules := president.Default(4)
	rules.Rounds = 50
	m, err := house.New[noLastTwo](rules)
	require.NoError(t, err)
	random := rand.New(rand.NewPCG(1, 2)).IntN
	bots := match.Bots{Levels: ai.Levels()[:4], Pick: func(cards.Seat) func(int) int { return random }}
	for acted := true; acted; {
		for seat := range cards.Seat(4) {
			me := m.Look(seat)
			written, err := me.View().MarshalJSON()
			require.NoError(t, err)
			var decoded struct{ Legal []president.Action }
			require.NoError(t, json.Unmarshal(written, &decoded))
			require.Len(t, decoded.Legal, len(me.Choices()))
			again, err := game.Look(written)
			require.NoError(t, err)
			require.Equal(t, me.View(), again.View())
		}
		acted, err = m.Step(t.Context(), bots)
		require.NoError(t, err)
	}
	view := m.Look(0).View().(house.View[noLastTwo]).Engine
	require.Equal(t, president.Over, view.Phase())
	require.Less(t, view.Round(), 11)
	require.Len(t, m.Look(0).Scores(), 4)

	record := m.Record().Notation()
	again, err := match.Read([]byte(record), game)
	require.NoError(t, err)
	require.Equal(t, m.Position(), again.Position())
	require.Equal(t, record, again.Record().Notation())
	require.NoError(t, m.Record().(president.Record).Validate())
	plain, err := match.Read([]byte(record), match.President())
	require.NoError(t, err)
	require.Equal(t, m.Position(), plain.Position())
	released := strings.Replace(record, `[Status "early"]`, `[Status "finished"]`, 1) // as v1.1 and v1.2 wrote it
	require.NotEqual(t, record, released)
	again, err = match.Read([]byte(released), game)
	require.NoError(t, err)
	require.Equal(t, record, again.Record().Notation())

	suite := gametest.Game[state, house.View[noLastTwo], president.Action, president.Event, president.Observation]{
		Notation: func(s state) string { return s.Engine.Notation() },
	}
	first, err := president.New(rules)
	require.NoError(t, err)
	played := gametest.Match[state, president.Action]{Start: state{Engine: first}, Players: 4}
	for _, a := range m.Actions() {
		played.Actions = append(played.Actions, a.(president.Action))
	}
	suite.Play(t, played)
}

// The README shows the rule that is tested here.
func TestREADME(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	require.NoError(t, err)
	example, err := os.ReadFile("example_test.go")
	require.NoError(t, err)
	_, rule, _ := strings.Cut(string(example), "// noLastTwo is")
	rule, _, found := strings.Cut(rule, "// A forbidden action")
	require.True(t, found)
	require.True(t, strings.Contains(string(readme), strings.TrimSpace(rule)), "the README's rule differs from that in example_test.go")
}

// A forbidden action is legal if the seat has no other, so a match cannot stall.
func TestForbiddenActionIsLegalIfForced(t *testing.T) {
	s, err := presidenttest.Late(president.Default(3), []cards.Set{cards.SetOf(two), cards.SetOf(four, jack), cards.SetOf(six)}, 0)
	require.NoError(t, err)
	next, err := house.State[noLastTwo]{Engine: s}.Next(president.Play(0, cards.SetOf(two)))
	require.NoError(t, err)
	require.Equal(t, cards.Seat(0), next.Engine.Places().At(1))
}

// noClubLeads forbids leading a set that contains a club.
type noClubLeads struct{ house.Sheet }

func (noClubLeads) Forbid(v president.View, a president.Action) *house.Reason {
	if top, _ := v.Top(); top == 0 && strings.Contains(a.Cards().String(), "c") {
		return &house.Reason{Code: "club_lead"}
	}
	return nil
}

// The engine evaluates only the lowest suits, which a rule may forbid.
func TestRuleThatForbidsASuit(t *testing.T) {
	club, diamond := cards.SetOf(cards.CardOf(cards.Five, cards.Clubs)), cards.SetOf(cards.CardOf(cards.Five, cards.Diamonds))
	s, err := presidenttest.Late(president.Default(3), []cards.Set{club | diamond, cards.SetOf(four, jack), cards.SetOf(six)}, 0)
	require.NoError(t, err)
	m, err := house.Game[noClubLeads]().Restore(s.Notation(), 0)
	require.NoError(t, err)
	me, want := m.Look(0), president.Play(0, diamond)
	require.Equal(t, []match.Action{want}, me.Choices())

	hint, err := me.Hint(t.Context(), match.Question{Worlds: 10})
	require.NoError(t, err)
	require.Len(t, hint.Choices, 1)
	require.Equal(t, want, hint.Choices[0].Action)
	require.True(t, hint.Choices[0].Known)

	a, err := match.ParseMove(me, "5d")
	require.NoError(t, err)
	require.Equal(t, want, a)
	_, err = match.ParseMove(me, "5c")
	require.ErrorAs(t, err, new(*house.Refusal))
}

// noPairs is a rule whose reason has no clause.
type noPairs struct{ house.Sheet }

func (noPairs) Forbid(_ president.View, a president.Action) *house.Reason {
	if a.Kind() == president.KindPlay && a.Cards().Len() == 2 {
		return &house.Reason{Code: "pair", Sentence: "Pairs are not allowed."}
	}
	return nil
}

func TestFaultWithoutClause(t *testing.T) {
	record := presidenttest.Random(president.Default(3), rand.New(rand.NewPCG(1, 2)).IntN)
	_, err := match.Read([]byte(record.Notation()), house.Game[noPairs]())
	require.ErrorAs(t, err, new(*match.Fault))
	require.Regexp(t, `: Pairs are not allowed\.$`, err.Error())
}
