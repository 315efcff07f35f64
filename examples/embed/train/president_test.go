package train

import (
	"context"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// presidentRow is a reference encoder. It builds an observation field by field from the seat's view and observations, using
// only the field descriptions.
func presidentRow(v president.View, past []president.Observation, chosen cards.Set) (row []uint8) {
	rules := v.Rules()
	n := rules.Players
	number := func(x int) { row = append(row, uint8(min(x, 255))) }
	flag := func(on bool) {
		if on {
			number(1)
		} else {
			number(0)
		}
	}
	ranks := func(f func(r cards.Rank)) {
		for r := cards.Three; r <= cards.Two; r++ {
			f(r)
		}
	}
	seats := func(f func(seat cards.Seat)) {
		for i := range n {
			f((v.Seat() + cards.Seat(i)) % cards.Seat(n))
		}
	}
	ranks(func(r cards.Rank) {
		for size := range 4 {
			flag((v.Hand() &^ chosen).OfRank(r).Len() > size)
		}
	})
	top, owner := v.Top()
	var given, taken cards.Set
	if partner := v.Partner(); partner != cards.Nobody {
		given, taken = v.Known(partner)|chosen, v.Got()&v.Hand()&^chosen
	}
	for _, set := range []cards.Set{top, given, taken} {
		ranks(func(r cards.Rank) { number(set.OfRank(r).Len()) })
	}
	flag(v.Phase() == president.Returning)
	flag(v.Reversed())
	number(v.Round() - 1)
	number(rules.Rounds - v.Round())
	seats(func(s cards.Seat) { flag(s == v.Pending().First()) })
	seats(func(s cards.Seat) { flag(s == owner) })
	seats(func(s cards.Seat) { flag(v.Passed().Has(s)) })
	seats(func(s cards.Seat) { flag(s == v.Skipped()) })
	seats(func(s cards.Seat) { number(v.Points(s) - pointsOfRound(v, s)) })
	seats(func(s cards.Seat) {
		number(v.Count(s))
		number(v.Places().Of(s))
		number(int(v.Role(s)))
		ranks(func(r cards.Rank) { number(v.Shown(s).OfRank(r).Len()) })
	})

	// The view has no pass history, so rebuild it from the observations.
	declined := map[cards.Seat]*[8]int{}
	seats(func(s cards.Seat) { declined[s] = new([8]int) })
	reversed, toBeat := false, cards.Set(0)
	for _, o := range past {
		switch o.Kind {
		case president.Dealt:
			clear(declined[o.Seat][:])
			reversed = false
		case president.Played:
			toBeat = o.Cards
		case president.Revolution:
			reversed = o.Reversed
		case president.Passed:
			at, ranks := toBeat.Len()-1, 14-int(toBeat.Lowest().Rank())
			if reversed {
				at, ranks = at+4, int(toBeat.Lowest().Rank())
			}
			declined[o.Seat][at] = max(declined[o.Seat][at], ranks)
		}
	}
	seats(func(s cards.Seat) {
		for _, x := range declined[s] {
			number(x)
		}
	})
	return row
}

// pointsOfRound returns a seat's points for the final round if the match is over, and 0 otherwise.
func pointsOfRound(v president.View, seat cards.Seat) int {
	if v.Phase() != president.Over {
		return 0
	}
	return president.PointsOf(v.Places().Of(seat), v.Rules().Players)
}

// presidentMask builds a view's action mask from the table in the package documentation.
func presidentMask(v president.View, chosen cards.Set) []uint8 {
	row := make([]uint8, 105)
	if v.Phase() == president.Returning {
		for c := range (v.Hand() &^ chosen).All() {
			row[53+4*(c.Rank()-1)+cards.Rank(c.Suit())] = 1
		}
		return row
	}
	for _, a := range v.AppendDistinct(nil) {
		if a.Kind() == president.KindPass {
			row[0] = 1
			continue
		}
		row[1+4*(int(a.Cards().Lowest().Rank())-1)+a.Cards().Len()-1] = 1
	}
	return row
}

// TestPresident_Arrays plays random matches under random rules, and compares every seat's observation and each mask with the
// engine's View and Observations.
func TestPresident_Arrays(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	covered, multiRoundMatches := map[any]bool{}, 0
	for range 25 {
		rules := optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN)
		rules.Rounds = min(rules.Rounds, 3)
		for _, value := range []any{rules.Players, rules.Opener, rules.Equal} {
			covered[value] = true
		}
		if rules.Rounds > 1 { // cycle through the options for later rounds, because 25 random draws would miss some
			rules.Leader, rules.Exchange = president.Leader(multiRoundMatches/3%3), president.Exchange(multiRoundMatches%3)
			multiRoundMatches++
			covered[rules.Leader], covered[rules.Exchange] = true, true
		}
		for name, on := range map[string]bool{
			"no revolution": !rules.Revolution, "reenter": rules.Reenter, "enders": rules.Enders != 0, "penalty": rules.Penalty,
		} {
			if on {
				covered[name] = true
			}
		}
		m, err := NewPresident(rules, Options{Rows: 2, Seed: random.Uint64()})
		require.NoError(t, err, rules)
		a := arraysOf(m)
		actions := make([]int64, 2)
		for ended, step := 0, 0; ended < 2; step++ {
			require.NoError(t, m.Look(Arrays{Observations: a.Observations, Masks: a.Masks, Seats: a.Seats}))
			for row := range 2 {
				if (step+row)%4 != 0 && m.tables[row].(*presidentTable).state.Phase() == president.Playing {
					continue // replaying the record at every step is slow
				}
				table := m.tables[row].(*presidentTable)
				state, past := replayRow(t, m, row)
				v := state.View(cards.Seat(a.Seats[row]))
				require.Equal(t, presidentMask(v, table.chosen), rowOf(a.Masks, row, m.shape.Actions))
				require.Equal(t, presidentRow(v, past[a.Seats[row]], table.chosen), rowOf(a.Observations, row, m.shape.Observation), state.Notation())
				for seat := range cards.Seat(rules.Players) {
					var chosen cards.Set
					if seat == v.Seat() {
						chosen = table.chosen
					}
					got := make([]uint8, m.shape.Observation)
					require.NoError(t, m.Observe(row, int(seat), got))
					require.Equal(t, presidentRow(state.View(seat), past[seat], chosen), got, state.Notation())
				}
			}
			require.NoError(t, m.Sample(actions))
			require.NoError(t, m.Step(context.Background(), actions, a))
			for row, over := range a.Over {
				if over == 0 {
					continue
				}
				ended++
				text, err := m.Record(row, true)
				require.NoError(t, err)
				record, err := president.ParseRecord(text)
				require.NoError(t, err)
				require.NoError(t, record.Validate())
				state, _ := record.State()
				result, _ := state.Result()
				final := rowOf(a.Final, row, rules.Players*m.shape.Observation)
				for seat := range cards.Seat(rules.Players) {
					transcript, _ := record.For(seat)
					require.Equal(t, presidentRow(transcript.View, transcript.Observations, 0), rowOf(final, int(seat), m.shape.Observation))
					require.EqualValues(t, result.Points[seat], rowOf(a.Rewards, row, rules.Players)[seat])
				}
			}
		}
	}
	require.Len(t, covered, 4+2+3+3+3+4, "every value of every option must be covered") // players, opener, equal, leader, exchange, four switches
}

// replayRow returns the state of a row and what each seat has observed, from the record of the match.
func replayRow(t *testing.T, m *Matches, row int) (president.State, [][]president.Observation) {
	text, err := m.Record(row, false)
	require.NoError(t, err)
	record, err := president.ParseRecord(text)
	require.NoError(t, err)
	state, err := record.State()
	require.NoError(t, err)
	var past [][]president.Observation
	for seat := range cards.Seat(record.Rules.Players) {
		transcript, _ := record.For(seat)
		past = append(past, transcript.Observations)
	}
	position, err := m.Position(row)
	require.NoError(t, err)
	require.Equal(t, state.Notation(), position)
	return state, past
}
