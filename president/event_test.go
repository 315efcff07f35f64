package president_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// This file rebuilds a match from its events, for TestProperty_EventsRebuildState.

func FuzzEventsMatchStateChanges(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(func(t *rapid.T) { eventsRebuildState(t, drawMatch(t)) }))
}

// eventOrder is the order of an action's events.
var eventOrder = []president.EventKind{
	president.Dealt, president.Gave, president.Gave, president.Returned, president.Began, president.Played, president.Passed,
	president.Revolution, president.WentOut, president.Skipped, president.TrickEnded, president.RoundEnded, president.Ended,
}

func eventsRebuildState(t *rapid.T, record president.Record) {
	model := eventModel{rules: record.Rules, owner: cards.Nobody, skipped: cards.Nobody}
	for step := range transitions(t, record) {
		allowed := eventOrder
		for _, e := range step.events {
			i := slices.Index(allowed, e.Kind())
			if i < 0 {
				t.Fatalf("the event %v is repeated or out of order", e)
			}
			allowed = allowed[i+1:]
			model.apply(t, e)
		}
		model.compare(t, step.after)
	}
}

// eventModel is the state of a match, reconstructed from its events alone.
type eventModel struct {
	rules       president.Rules
	layout      layout
	points      [president.MaxPlayers]int
	top         cards.Set
	owner, turn cards.Seat // turn is tracked only for a lead
	passed      cards.Seats
	skipped     cards.Seat
	reversed    bool
	places      string // the seats by place, as in Places.String; a dot is a free place (H5)
	round       int
	result      president.Result
}

// apply updates the model with an event, and checks that the event has exactly the fields of its kind.
func (m *eventModel) apply(t *rapid.T, e president.Event) {
	seat, to, set := e.Seat(), e.To(), e.Cards()
	want := president.Observation{Kind: e.Kind(), Seat: seat, To: cards.Nobody} // each case adds the fields of its kind
	switch e.Kind() {
	case president.Dealt:
		if seat == 0 {
			*m = eventModel{rules: m.rules, points: m.points, round: m.round, owner: cards.Nobody, skipped: cards.Nobody}
		}
		want.Cards = set
	case president.Gave, president.Returned:
		want.To, want.Cards = to, set
	case president.Began:
		m.round++
		m.turn, want.Number = seat, m.round
	case president.Played:
		m.top, m.owner, want.Cards = set, seat, set
		m.skipped = cards.Nobody // H3
		if m.rules.Reenter {     // H2
			m.passed = 0
		}
	case president.Passed:
		m.passed = m.passed.With(seat)
	case president.Revolution:
		m.reversed = !m.reversed
		want.Seat, want.Reversed = m.owner, m.reversed
	case president.WentOut:
		want.Number = e.Number()
		row := []byte(m.places + strings.Repeat(".", max(want.Number-len(m.places), 0)))
		require.EqualValues(t, '.', row[want.Number-1], "the place is free")
		row[want.Number-1] = seat.String()[0]
		m.places = string(row)
	case president.Skipped:
		m.skipped = seat
	case president.TrickEnded:
		expect(t, m.owner, seat, "the winner of the trick")
		if m.rules.Enders.Has(m.top.Lowest().Rank()) { // H4
			want.Cards = m.top
		}
		m.top, m.owner, m.passed, m.skipped, m.turn, want.To = 0, cards.Nobody, 0, cards.Nobody, to, to
	case president.RoundEnded:
		for i, digit := range m.places {
			if digit != '.' {
				expect(t, i+1, e.Places().Of(cards.Seat(digit-'0')), "the final place of a seat that went out")
			}
		}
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
	m.layout.apply(t, e)
	want.Count = want.Cards.Len()
	expect(t, want, e.For(seat), "the event as its seat observes it")
	expect(t, want.Number, e.Number(), "the number of the event", e.Kind())
	expect(t, want.Reversed, e.Reversed(), "the order in the event", e.Kind())
	expect(t, want.Cards, e.Cards(), "the cards of the event", e.Kind())
	expect(t, cmp.Or(want.Places, want.Result.Places), e.Places(), "the places in the event", e.Kind())
}

// compare checks a state against the model.
func (m *eventModel) compare(t *rapid.T, s president.State) {
	top, owner := s.Top()
	result, _ := s.Result()
	expect(t, m.rules, s.Rules(), "the rules")
	expect(t, m.top, top, "the set to beat")
	expect(t, m.owner, owner, "the seat that played last")
	expect(t, m.passed, s.Passed(), "the passed seats")
	expect(t, m.skipped, s.Skipped(), "the skipped seat")
	expect(t, m.reversed, s.Reversed(), "the order is reversed")
	expect(t, m.places, strings.Trim(s.Places().String(), "-"), "the places")
	expect(t, m.result, result, "the result")
	expectList(t, m.points[:m.rules.Players], bySeat(m.rules.Players, s.Points), "the points")
	m.layout.compare(t, s)
	if s.Phase() == president.Playing {
		expect(t, m.round, s.Round(), "the round")
		if top == 0 {
			expect(t, m.turn, s.Turn(), "the leader")
		}
	}
}
