package president_test

import (
	"encoding/xml"
	"math"
	"path"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// These tests cover classes of bugs that are common in card game engines, where no clause test or conformance vector
// does.

// edgeValues returns values of the game's types for use as receivers and arguments. Most are invalid. A sample
// has fewer numbers.
func edgeValues() (list []any) {
	sample := testing.Short() || !fulltest.Enabled()
	for n := -128; n <= 127; n++ {
		if sample && !slices.Contains([]int{-128, -3, -2, -1, 0, 1, 2, 3, 6, 15, 127}, n) {
			continue
		}
		seat, unsigned := cards.Seat(n), int(uint8(n))
		list = append(list, president.Deal(seat, 1<<4|1<<9), president.Deal(seat, ^cards.Set(0)), president.Play(seat, 0),
			president.Play(seat, 1<<8), president.Play(seat, 1<<63), president.Pass(seat), president.Return(seat, 1<<6|1<<10),
			president.Kind(n), president.EventKind(n), president.Phase(n), president.Leader(n), president.Opener(n), president.Equal(n), president.Exchange(n), president.Role(n), president.Clause(n),
			president.Reason(n), president.Rules{Players: unsigned, Rounds: unsigned * unsigned, Leader: president.Leader(n), Enders: cards.Ranks(unsigned * unsigned)})
	}
	return append(list, cards.Set(0), cards.Deck, ^cards.Set(0), (*president.Host)(nil), new(president.Host), xml.Name{}, president.Action{}, []president.Action(nil), make([]president.Action, 1),
		president.State{}, []president.Event(nil), []president.Observation(nil), []president.Observation{{}, {Kind: 99, Seat: -128}},
		president.View{}, president.Event{}, president.Observation{}, president.Places{}, president.Result{}, president.Record{},
		president.Transcript{}, president.Rules{Players: math.MinInt, Rounds: math.MaxInt, Leader: 77},
		president.Observation{Kind: 99, Seat: -128, To: 127, Cards: ^cards.Set(0), Count: -1, Number: -1},
		president.Observation{Kind: president.Ended, Result: president.Result{Players: math.MaxInt32}},
		president.Result{By: 99, Players: 99, Points: [president.MaxPlayers]int{-1, math.MaxInt32}},
		president.Result{Players: math.MinInt},
		president.Record{Rules: president.Rules{Players: 200}, Actions: make([]president.Action, 3)},
		president.Record{Rules: president.Default(3), Actions: []president.Action{president.Play(-99, 1<<63)},
			Tags: president.Tags{Players: []string{"\xff"}}},
		president.IllegalError{}, president.IllegalError{Action: president.Play(-99, ^cards.Set(0)), Reason: 200, Pending: 0xffff},
		president.InvalidError{Clause: 200}, president.ReplayError{Index: -99, Err: president.ErrOver}, president.ParseError{})
}

// No exported function or method panics on unknown seats or kinds, invalid card bits, out-of-range picks or zero
// values.
func TestNothingPanics(t *testing.T) {
	values := slices.DeleteFunc(edgeValues(), func(x any) bool { return path.Base(reflect.TypeOf(x).PkgPath()) != "president" })
	for _, s := range append(newPhaseFixtures(t).all(), afterRounds(t, "6x2-seat0", "501234")) {
		values = append(values, s, s.View(0), s.View(2), s.View(cards.Spectator), s.Places())
	}
	s, events := applyDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	_, more := applyActions(t, s, bothReturns)
	_, last := applyActions(t, endgame(t, "3x1+last 7c7d7h7sRc/5c6c/6d8c9c 0"),
		"0:play=7c7d7h7s 1:pass 2:pass 0:play=Rc 1:play=6c 2:pass 1:play=5c")
	kinds := map[president.EventKind]bool{}
	for _, e := range slices.Concat(events, more, last) {
		values = append(values, e, e.For(0), e.For(3))
		kinds[e.Kind()] = true
	}
	require.Len(t, kinds, int(president.Ended)) // all but Skipped
	deal := president.Record{Rules: president.Default(3), Actions: newState(t, "3x1+last").Shuffled(nil)}
	values = append(values, (*president.IllegalError)(nil), (*president.InvalidError)(nil),
		(*president.ReplayError)(nil), president.State{}, president.Step{}, deal,
		president.Deal, president.Default, president.New, president.NewHost, president.ParseAction, president.ParseLeader, president.ParseReason,
		president.ParseRecord, president.ParseRules, president.ParseState, president.Pass, president.Play, president.PointsOf,
		president.Reasons, president.ReadRecords, president.RecordOf, president.Revisions, president.Return, president.RoleOf)
	gametest.Calls(t, append([]any{strings.NewReader("[{")}, edgeValues()...), values...)
	require.Empty(t, gametest.Uncalled(t, ".", values...))
}

// The caller may modify the slices that AppendDistinct, Shuffled and Reasons return.
func TestReturnedSlicesAreCopies(t *testing.T) {
	for _, s := range newPhaseFixtures(t).all() {
		for seat := cards.Chance; seat < 4; seat++ {
			distinct, deals := s.AppendDistinct(nil, seat), s.Shuffled(nil)
			want := slices.Concat(distinct, deals)
			clear(distinct)
			clear(deals)
			require.Equal(t, want, slices.Concat(s.AppendDistinct(nil, seat), s.Shuffled(nil)))
		}
	}
	clear(president.Reasons())
	require.Equal(t, president.ErrPlayers, president.Reasons()[0])
}

// A state equals the one parsed from its notation. Equality does not depend on the order of returns or on how the
// played cards were grouped.
func TestStateEquality(t *testing.T) {
	lead := afterActions(t, endgame(t, "3x1+last 9c4c/3cRc/3d4d 0"), "0:play=9c 1:pass 2:pass")
	requireLead(t, lead, 0)
	m := newPhaseFixtures(t)
	for _, s := range append(m.all(), lead) {
		requireState(t, s, parseState(t, s.Notation()))
	}
	requireState(t, afterActions(t, m.returning, "0:return=2d 2:return=3h4h"), afterActions(t, m.returning, "2:return=3h4h 0:return=2d"))
	s := endgame(t, "3x1+last 9c9d4c/3cRc/3d4d 0")
	requireState(t, afterActions(t, s, "0:play=9d 1:pass 2:pass 0:play=9c 1:pass 2:pass"), afterActions(t, s, "0:play=9c9d 1:pass 2:pass"))
}

func TestOutputHasNoHiddenCards(t *testing.T) {
	rapid.Check(rapidtest.Checks(t, 20), outputHasNoHiddenCards)
}
