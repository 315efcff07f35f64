package train

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// core7Row is a reference encoder that builds a view's observation field by field.
func core7Row(v core7.View) (row []uint8) {
	flag := func(on bool) {
		if on {
			row = append(row, 1)
		} else {
			row = append(row, 0)
		}
	}
	color := func(c core7.Color) {
		for _, other := range []core7.Color{core7.Red, core7.Green, core7.Blue, core7.Gray} {
			flag(c == other)
		}
	}
	for _, c := range []core7.Color{core7.Red, core7.Green, core7.Blue, core7.Gray} {
		row = append(row, uint8(v.Hand().Count(c)))
	}
	color(v.Lock())
	for _, phase := range []core7.Phase{core7.Choosing, core7.Locking, core7.Discarding} {
		flag(v.Phase() == phase)
	}
	seats := []cards.Seat{v.Seat(), 1 - v.Seat()}
	for _, seat := range seats {
		row = append(row, uint8(v.Count(seat)), uint8(v.Wins(seat)))
		flag(v.Chosen(seat))
		flag(v.Locked(seat))
	}
	rounds := slices.Collect(v.Rounds())
	for i := range 7 {
		r := core7.Round{Winner: cards.Nobody}
		if i < len(rounds) {
			r = rounds[i]
		}
		color(r.Played[seats[0]])
		color(r.Played[seats[1]])
		color(r.Discarded)
		flag(r.Winner == seats[0])
		flag(r.Winner == seats[1])
	}
	return row
}

func core7Mask(v core7.View) []uint8 {
	row := make([]uint8, 128)
	hands := slices.Collect(core7.Hands(7))
	for _, a := range v.AppendLegal(nil) {
		switch a.Kind() {
		case core7.KindChoose:
			row[slices.Index(hands, a.Hand())] = 1
		case core7.KindLock:
			row[120+a.Color()-core7.Red] = 1
		case core7.KindDiscard:
			row[124+a.Color()-core7.Red] = 1
		}
	}
	return row
}

// TestCore7_Arrays plays random matches, and compares both seats' observations, the masks and the rewards with the engine's
// View and Result.
func TestCore7_Arrays(t *testing.T) {
	for _, rules := range optiontest.Combinations(core7.Default(), core7.Rules{Cycle: core7.RedBlueGreen}) {
		const rows = 50
		m, err := NewCore7(rules, Options{Rows: rows, Seed: 5})
		require.NoError(t, err)
		a, actions := arraysOf(m), make([]int64, rows)
		require.NoError(t, m.Look(a))
		for range 60 {
			for row := range rows {
				text, err := m.Position(row)
				require.NoError(t, err)
				state, err := core7.ParseState(text)
				require.NoError(t, err)
				v := state.View(cards.Seat(a.Seats[row]))
				require.Equal(t, core7Mask(v), rowOf(a.Masks, row, m.shape.Actions))
				require.Equal(t, core7Row(v), rowOf(a.Observations, row, m.shape.Observation), text)
				got := make([]uint8, m.shape.Observation)
				require.NoError(t, m.Observe(row, int(1-v.Seat()), got))
				require.Equal(t, core7Row(state.View(1-v.Seat())), got, text)
			}
			require.NoError(t, m.Sample(actions))
			require.NoError(t, m.Step(context.Background(), actions, a))
			for row, over := range a.Over {
				if over == 0 {
					require.Equal(t, []float32{0, 0}, rowOf(a.Rewards, row, 2))
					continue
				}
				text, err := m.Record(row, true)
				require.NoError(t, err)
				record, err := core7.ParseRecord(text)
				require.NoError(t, err)
				require.NoError(t, record.Validate())
				state, _ := record.State()
				result, _ := state.Result()
				for seat, got := range rowOf(a.Rewards, row, 2) {
					want := map[cards.Seat]float32{cards.Seat(seat): 1, cards.Seat(1 - seat): -1, cards.Nobody: 0}[result.Winner]
					require.Equal(t, want, got, text)
					final := rowOf(rowOf(a.Final, row, 2*m.shape.Observation), seat, m.shape.Observation)
					require.Equal(t, core7Row(state.View(cards.Seat(seat))), final)
				}
			}
		}
	}
}

// Two players who each choose and lock seven reds draw, and both get a reward of 0.
func TestCore7_Draw(t *testing.T) {
	m, err := NewCore7(core7.Default(), Options{Rows: 1})
	require.NoError(t, err)
	a := arraysOf(m)
	for n := 1; n <= 16; n++ { // each seat chooses a hand and locks seven cards
		action := int64(locking)
		if n <= 2 {
			action = choosing
		}
		require.NoError(t, m.Step(context.Background(), []int64{action}, a))
		require.Equal(t, n == 16, a.Over[0] == 1)
		require.Equal(t, []float32{0, 0}, a.Rewards)
	}
}
