package president_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// These properties hold for every legal match. Each is one function, which runs both under rapid and as a fuzz target.

func TestLegalityMatchesOracle(t *testing.T) { rapid.Check(t, legalityMatchesOracle) }
func FuzzLegalityMatchesOracle(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(legalityMatchesOracle))
}
func TestEventsMatchStateChanges(t *testing.T) { rapid.Check(t, eventsMatchStateChanges) }
func FuzzEventsMatchStateChanges(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(eventsMatchStateChanges))
}

// legalityMatchesOracle checks, at a random state, that the engine accepts an action exactly when expectedReason returns
// 0. It also checks that presidenttest.Model accepts the same deals; TestSuite compares the other kinds of action.
func legalityMatchesOracle(t *rapid.T) {
	record := drawMatch(t)
	states := statesOf(t, record)
	n := pickStateIndex(states, rapidPick(t))
	model, err := presidenttest.NewModel(record.Rules)
	require.NoError(t, err)
	for _, a := range record.Actions[:n] {
		require.True(t, model.Apply(a))
	}
	for _, seat := range append(viewersOf(record.Rules), nonPlayerSeats...) {
		requireLegality(t, states[n], seat)
		for _, a := range candidateActions(states[n], seat) {
			if isDeal(a) && model.Clone().Apply(a) != (states[n].Check(a) == nil) {
				require.Fail(t, "the model and the engine disagree on a deal", "%v at %v", a, states[n].Notation())
			}
		}
	}
}

// eventModel is the state of a match, reconstructed from its events alone.
type eventModel struct {
	rules        president.Rules
	hands, shown [president.MaxPlayers]cards.Set
	points       [president.MaxPlayers]int
	top          cards.Set
	owner, turn  cards.Seat // turn is tracked only for a lead
	passed       cards.Seats
	skipped      cards.Seat
	reversed     bool
	places       string // the seats by place, as in Places.String; a dot is a free place (H5)
	round        int
	result       president.Result
}

// apply updates the model with an event, and checks that the event has exactly the fields of its kind.
func (m *eventModel) apply(t require.TestingT, e president.Event) {
	seat, to, set := e.Seat(), e.To(), e.Cards()
	want := president.Observation{Kind: e.Kind(), Seat: seat, To: cards.Nobody} // each case adds the fields of its kind
	switch e.Kind() {
	case president.Dealt:
		if seat == 0 {
			*m = eventModel{rules: m.rules, points: m.points, round: m.round, owner: cards.Nobody, skipped: cards.Nobody}
		}
		m.hands[seat], want.Cards = set, set
	case president.Gave, president.Returned:
		require.Equal(t, set, m.hands[seat]&set)
		m.hands[seat] &^= set
		m.hands[to] |= set
		want.To, want.Cards = to, set
	case president.Began:
		m.round++
		m.turn, want.Number = seat, m.round
	case president.Played:
		require.Equal(t, set, m.hands[seat]&set)
		m.hands[seat] &^= set
		m.shown[seat] |= set
		m.top, m.owner, want.Cards = set, seat, set
		m.skipped = cards.Nobody // H3
		if m.rules.Reenter {     // H2
			m.passed = 0
		}
	case president.Passed:
		m.passed = m.passed.With(seat)
	case president.Revolution:
		m.reversed = !m.reversed
		want.Reversed = m.reversed
	case president.WentOut:
		want.Number = e.Number()
		row := []byte(m.places + strings.Repeat(".", max(want.Number-len(m.places), 0)))
		require.EqualValues(t, '.', row[want.Number-1], "the place is free")
		row[want.Number-1] = seat.String()[0]
		m.places = string(row)
	case president.Skipped:
		m.skipped = seat
	case president.TrickEnded:
		require.Equal(t, m.owner, seat)
		if m.rules.Enders.Has(m.top.Lowest().Rank()) { // H4
			want.Cards = m.top
		}
		m.top, m.owner, m.passed, m.skipped, m.turn, want.To = 0, cards.Nobody, 0, cards.Nobody, to, to
	case president.RoundEnded:
		m.places = e.Places().String()
		for i, digit := range m.places {
			m.points[digit-'0'] += len(m.places) - i // P20, for place i+1
		}
		m.top, m.owner, m.passed, m.skipped, m.reversed = 0, cards.Nobody, 0, cards.Nobody, false
		want.Seat, want.Number, want.Places = cards.Nobody, m.round, e.Places()
	case president.Ended:
		m.result = e.Result()
		want.Seat, want.Result = cards.Nobody, m.result
	}
	want.Count = want.Cards.Len()
	viewer := seat
	if viewer == cards.Nobody {
		viewer = 0
	}
	require.Equal(t, want, e.For(viewer), "an observation must have exactly the fields of its kind")
}

// eventsMatchStateChanges checks that the events are enough to reconstruct every state.
func eventsMatchStateChanges(t *rapid.T) {
	record := drawMatch(t)
	s := initialState(t, record.Rules)
	model := eventModel{rules: record.Rules, owner: cards.Nobody, skipped: cards.Nobody}
	for _, a := range record.Actions {
		next, events, err := s.Apply(a)
		require.NoError(t, err)
		for _, e := range events {
			model.apply(t, e)
		}
		want := eventModel{
			reversed: next.Reversed(), passed: next.Passed(), places: strings.Trim(next.Places().String(), "-"),
			round: model.round, turn: model.turn, skipped: next.Skipped(), rules: next.Rules(),
		}
		want.top, want.owner = next.Top()
		want.result, _ = next.Result()
		for seat := range cards.Seat(record.Rules.Players) {
			want.hands[seat], want.shown[seat], want.points[seat] = next.Hand(seat), next.Shown(seat), next.Points(seat)
		}
		if next.Phase() == president.Playing {
			want.round = next.Round()
			if want.top == 0 {
				want.turn = next.Turn()
			}
		}
		require.Equal(t, want, model, next.Notation())
		s = next
	}
}
