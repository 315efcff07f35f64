package train

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// arraysOf allocates the output arrays for a batch.
func arraysOf(m *Matches) Arrays {
	s := m.Shape()
	return Arrays{
		Observations: make([]uint8, s.Rows*s.Observation), Masks: make([]uint8, s.Rows*s.Actions), Seats: make([]int8, s.Rows),
		Rewards: make([]float32, s.Rows*s.Seats), Over: make([]uint8, s.Rows), Final: make([]uint8, s.Rows*s.Seats*s.Observation),
	}
}

func (a Arrays) clone() Arrays {
	return Arrays{
		Observations: slices.Clone(a.Observations), Masks: slices.Clone(a.Masks), Seats: slices.Clone(a.Seats),
		Rewards: slices.Clone(a.Rewards), Over: slices.Clone(a.Over), Final: slices.Clone(a.Final),
	}
}

// scriptedDeal is a deal in which seats 0 to 3 take places 1 to 4 if the leader plays all cards of its lowest rank and
// every other seat passes. That takes 35 actions.
const scriptedDeal = `[Game "president/1"]
[Revision "1.1.0"]
[Rules "4x1+last"]

0:deal=3c3d3h3s4c4d4h4s5c5d5h5s6c
1:deal=6d6h6s7c7d7h7s8c8d8h8s9c9d
2:deal=9h9s10c10d10h10sVcVdVhVsDcDdDh
3:deal=DsRcRdRhRsAcAdAhAs2c2d2h2s
`

// scriptedAction returns the action of the strategy described at scriptedDeal.
func scriptedAction(mask []uint8) int64 {
	n := slices.Index(mask, 1)
	for n > 0 && n%4 != 0 && mask[n+1] == 1 { // one more card of the rank
		n++
	}
	return int64(n)
}

func fourPlayers(t *testing.T, o Options) (*Matches, Arrays) {
	m, err := NewPresident(president.Default(4), o)
	require.NoError(t, err)
	a := arraysOf(m)
	require.NoError(t, m.Look(a))
	return m, a
}

// The step that ends a match rewards every seat, including those that went out earlier, and returns the first position of the
// next match, to which the next action applies. A second row plays at the same time.
func TestStep_EndOfMatch(t *testing.T) {
	m, a := fourPlayers(t, Options{Rows: 2, Seed: 1})
	require.NoError(t, m.Set(0, scriptedDeal))
	require.NoError(t, m.Look(a))
	require.Equal(t, 13, sum(rowOf(a.Masks, 0, 105)))
	var totalRewards [4]float32
	lastStepBySeat := map[int8]int{}
	for step := 1; step <= 35; step++ {
		lastStepBySeat[a.Seats[0]] = step
		actions := []int64{scriptedAction(rowOf(a.Masks, 0, 105)), scriptedAction(rowOf(a.Masks, 1, 105))}
		require.NoError(t, m.Step(context.Background(), actions, a))
		if step == 1 {
			require.Equal(t, 1, sum(rowOf(a.Masks, 0, 105)), "nothing beats four 3s")
		}
		require.Equal(t, step == 35, a.Over[0] == 1)
		for seat := range totalRewards {
			totalRewards[seat] += a.Rewards[seat]
		}
	}
	require.Equal(t, map[int8]int{0: 13, 1: 26, 2: 35, 3: 34}, lastStepBySeat)
	require.Equal(t, [4]float32{4, 3, 2, 1}, totalRewards)
	require.Equal(t, []float32{4, 3, 2, 1}, rowOf(a.Rewards, 0, 4))

	state, _ := replayRow(t, m, 0)
	require.Equal(t, presidentRow(state.View(0), nil, 0), rowOf(a.Observations, 0, m.shape.Observation))
	require.Equal(t, 13, state.Hand(0).Len())
	text, err := m.Record(0, true)
	require.NoError(t, err)
	record, err := president.ParseRecord(text)
	require.NoError(t, err)
	require.Len(t, record.Actions, 4+35)
	require.Contains(t, text, scriptedDeal[strings.Index(scriptedDeal, "0:deal"):])

	require.NoError(t, m.Step(context.Background(), []int64{scriptedAction(rowOf(a.Masks, 0, 105)), scriptedAction(rowOf(a.Masks, 1, 105))}, a))
	require.Equal(t, []float32{0, 0, 0, 0}, rowOf(a.Rewards, 0, 4))
	require.Zero(t, a.Over[0])
	after, _ := replayRow(t, m, 0)
	require.NotZero(t, after.Shown(0), "the next action must apply to the new match")
}

// The record of an abandoned match is not marked finished.
func TestReset_Record(t *testing.T) {
	core7Batch, err := NewCore7(core7.Default(), Options{Rows: 1})
	require.NoError(t, err)
	presidentBatch, err := NewPresident(president.Default(4), Options{Rows: 1})
	require.NoError(t, err)
	for _, m := range []*Matches{core7Batch, presidentBatch} {
		require.NoError(t, m.Reset(0))
		text, err := m.Record(0, true)
		require.NoError(t, err)
		_, err = match.Read([]byte(text), match.Core7(), match.President())
		require.NoError(t, err)
	}
}

// A seat that returns two cards acts twice in a row. Only that seat sees the first choice, the order does not matter, and the
// record contains a single return of both cards.
func TestStep_TwoCardReturn(t *testing.T) {
	rules := president.Default(4)
	rules.Rounds = 2
	m, err := NewPresident(rules, Options{Rows: 2})
	require.NoError(t, err)
	a, actions := arraysOf(m), make([]int64, 2)
	twoRounds := strings.Replace(scriptedDeal, "4x1", "4x2", 1)
	for row := range 2 {
		require.NoError(t, m.Set(row, twoRounds))
	}
	require.NoError(t, m.Look(a))
	for range 35 {
		for row := range actions {
			actions[row] = scriptedAction(rowOf(a.Masks, row, 105))
		}
		require.NoError(t, m.Step(context.Background(), actions, a))
	}
	record, err := m.Record(0, false)
	require.NoError(t, err)
	firstRound := record[:strings.LastIndex(record, "0:deal")] // the second round has the same deal
	for row := range 2 {
		require.NoError(t, m.Set(row, firstRound+twoRounds[strings.Index(twoRounds, "0:deal"):]))
	}
	require.NoError(t, m.Look(a))
	require.Equal(t, []int8{0, 0}, a.Seats)
	require.Equal(t, 15, sum(rowOf(a.Masks, 0, 105)))
	observations := func(row int) [][]uint8 {
		list := make([][]uint8, 4)
		for seat := range list {
			list[seat] = make([]uint8, m.shape.Observation)
			require.NoError(t, m.Observe(row, seat, list[seat]))
		}
		return list
	}
	before := observations(0)
	require.NoError(t, m.Step(context.Background(), []int64{returning, returning + 4}, a)) // 3c in row 0, 4c in row 1
	require.Equal(t, []int8{0, 0}, a.Seats)
	require.Equal(t, 14, sum(rowOf(a.Masks, 0, 105)))
	require.Zero(t, rowOf(a.Masks, 0, 105)[returning])
	require.NotEqual(t, before[0], observations(0)[0])
	require.Equal(t, before[1:], observations(0)[1:])
	require.NoError(t, m.Step(context.Background(), []int64{returning + 4, returning}, a))
	require.Equal(t, []int8{1, 1}, a.Seats)
	require.Equal(t, 14, sum(rowOf(a.Masks, 0, 105)), "seat 1 has 14 cards and owes one")
	require.Equal(t, rowOf(a.Observations, 0, m.shape.Observation), rowOf(a.Observations, 1, m.shape.Observation))
	record0, _ := m.Record(0, false)
	record1, _ := m.Record(1, false)
	require.Equal(t, record0, record1)
	require.True(t, strings.HasSuffix(record0, "\n0:return=3c4c\n"))
}

func sum(row []uint8) (n int) {
	for _, x := range row {
		n += int(x)
	}
	return n
}

// One illegal action fails the step for all rows and changes nothing.
func TestStep_IllegalAction(t *testing.T) {
	m, a := fourPlayers(t, Options{Rows: 1000, Seed: 3})
	actions := make([]int64, 1000)
	require.NoError(t, m.Sample(actions))
	before := a.clone()
	for _, bad := range []int64{0, 53, -1, 105, 128, 1_000_000, math.MinInt64, math.MaxInt64, 1 << 32} {
		good := actions[3]
		actions[3] = bad
		err := m.Step(context.Background(), actions, a)
		require.Equal(t, &IllegalError{3, 0, bad}, err)
		require.ErrorContains(t, err, "row 3: seat 0")
		require.Equal(t, before, a)
		actions[3] = good
	}
	after := arraysOf(m)
	require.NoError(t, m.Look(after))
	require.Equal(t, before, after)
	require.ErrorIs(t, m.Step(context.Background(), actions[1:], a), ErrArrays)
	require.ErrorIs(t, m.Step(context.Background(), actions, Arrays{Over: make([]uint8, 999)}), ErrArrays)
	require.NoError(t, m.Step(context.Background(), actions, Arrays{Over: a.Over}))
}

// TestObserve_Hidden replaces the state with determinizations of a seat's view, in every phase. The seat's observation and
// legal actions must not change.
func TestObserve_Hidden(t *testing.T) {
	rules := president.Default(4)
	rules.Rounds = 2
	m, err := NewPresident(rules, Options{Rows: 1, Seed: 8})
	require.NoError(t, err)
	table := m.tables[0].(*presidentTable)
	actions := make([]int64, 1)
	row, resampled := make([]uint8, m.shape.Observation), make([]uint8, m.shape.Observation)
	phases := map[president.Phase]int{}
	for seat := table.seat; seat != cards.Nobody; seat = table.act(int(actions[0])) {
		m.pending[0] = pendingDecision{table.legal(), seat}
		require.NoError(t, m.Sample(actions))
		phases[table.state.Phase()]++
		restore := table.checkpoint()
		for viewer := range cards.Seat(4) {
			table.observe(viewer, row)
			for range 20 {
				table.state = table.state.View(viewer).Sample(table.random.pick)
				table.cacheHands()
				table.cacheTurn()
				table.observe(viewer, resampled)
				require.Equal(t, row, resampled)
				if viewer == seat && table.chosen == 0 {
					require.Equal(t, m.pending[0].legal, table.legal())
				}
				restore()
			}
		}
	}
	require.Equal(t, 3, phases[president.Returning], "the president returns two cards and the vice-president one")

	// In CORE7, the opponent must not see the chosen hand or the locked card.
	core7Batch, err := NewCore7(core7.Default(), Options{Rows: 4, Seed: 8})
	require.NoError(t, err)
	a := arraysOf(core7Batch)
	for _, actions := range [][]int64{{0, 1, 60, 119}, {120, 121, 122, 123}} {
		if actions[0] == locking {
			for row := range 4 {
				require.NoError(t, core7Batch.Set(row, "core7/1 RGB RRGGBBX/RRGGBBX -/- -"))
			}
		}
		require.NoError(t, core7Batch.Step(context.Background(), actions, a))
		require.Equal(t, []int8{1, 1, 1, 1}, a.Seats)
		for row := 1; row < 4; row++ {
			require.Equal(t, rowOf(a.Observations, 0, core7Batch.shape.Observation), rowOf(a.Observations, row, core7Batch.shape.Observation))
			require.Equal(t, rowOf(a.Masks, 0, core7Actions), rowOf(a.Masks, row, core7Actions))
		}
	}
}

// The same seed and actions produce the same arrays on any machine and with any number of threads.
func TestStep_Deterministic(t *testing.T) {
	for _, threads := range []int{1, 8} {
		m, a := fourPlayers(t, Options{Rows: 1024, Seed: 7, Threads: threads})
		digest, actions := sha256.New(), make([]int64, 1024)
		for step := range 1000 {
			for row := range actions {
				legal := m.pending[row].legal
				actions[row] = legal.at(step % legal.len())
			}
			require.NoError(t, m.Step(context.Background(), actions, a))
			for _, array := range []any{a.Observations, a.Masks, a.Seats, a.Rewards, a.Over, a.Final} {
				require.NoError(t, binary.Write(digest, binary.LittleEndian, array))
			}
		}
		require.Equal(t, "c48d9b0058d6742f33c93af229b4ceef746358a5b466ef68edfd85d16e688a83", hex.EncodeToString(digest.Sum(nil)))
	}
}

// TestBots seats Easy, Random and Hard bots with a learner. They act within the learner's step, and Hard outscores Easy.
func TestBots(t *testing.T) {
	m, a := fourPlayers(t, Options{Rows: 200, Seed: 2, Seats: []ai.Level{ai.Easy, ai.Random, 0, ai.Hard}})
	actions := make([]int64, 200)
	var points [4]float32
	ended := 0
	for ended < 1000 {
		require.NoError(t, m.Sample(actions))
		require.NoError(t, m.Step(context.Background(), actions, a))
		require.Equal(t, slices.Repeat([]int8{2}, 200), a.Seats)
		for row, over := range a.Over {
			ended += int(over)
			for seat := range points {
				points[seat] += a.Rewards[4*row+seat]
			}
		}
	}
	require.Greater(t, points[3], points[0])
	require.Greater(t, points[0], points[2])

	_, err := NewPresident(president.Default(4), Options{Rows: 1, Seats: []ai.Level{ai.Random, ai.Random, ai.Random, ai.Random}})
	require.ErrorIs(t, err, ErrSeats)
	allEnders := president.Default(4)
	allEnders.Enders = 1<<cards.NumRanks - 1 // the leader always goes out, so seat 3 never acts
	_, err = NewPresident(allEnders, Options{Rows: 1, Seats: []ai.Level{ai.Easy, ai.Easy, ai.Easy, 0}})
	require.ErrorIs(t, err, ErrSeats)
}

// A step with Expert bots can be canceled, which rolls back every match.
func TestStep_Canceled(t *testing.T) {
	m, a := fourPlayers(t, Options{Rows: 64, Seed: 2, Seats: []ai.Level{0, ai.Expert, ai.Expert, ai.Expert}})
	actions := make([]int64, 64)
	require.NoError(t, m.Sample(actions))
	before := a.clone()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Millisecond)
	defer cancel()
	require.ErrorIs(t, m.Step(ctx, actions, a), context.DeadlineExceeded)
	require.Equal(t, before, a)
	require.NoError(t, m.Look(a))
	require.Equal(t, before, a)
}

// TestSet loads positions and records, and checks that invalid ones are rejected and leave the row unchanged.
func TestSet(t *testing.T) {
	m, a := fourPlayers(t, Options{Rows: 1, Seed: 2})
	actions := make([]int64, 1)
	for range 200 {
		require.NoError(t, m.Sample(actions))
		require.NoError(t, m.Step(context.Background(), actions, a))
		position, err := m.Position(0)
		require.NoError(t, err)
		record, err := m.Record(0, false)
		require.NoError(t, err)
		other, _ := fourPlayers(t, Options{Rows: 1, Seed: 99})
		for _, text := range []string{record, position} {
			require.NoError(t, other.Set(0, text))
			b := arraysOf(other)
			require.NoError(t, other.Look(b))
			require.Equal(t, a.Masks, b.Masks)
			if text == record {
				require.Equal(t, a.Observations, b.Observations)
				reloaded, err := other.Record(0, false)
				require.NoError(t, err)
				require.Equal(t, record, reloaded)
			}
		}
		_, err = other.Record(0, false)
		require.ErrorIs(t, err, ErrNoRecord)
	}
	before, err := m.Position(0)
	require.NoError(t, err)
	threePlayers, err := NewPresident(president.Default(3), Options{Rows: 1})
	require.NoError(t, err)
	threePlayerPosition, err := threePlayers.Position(0)
	require.NoError(t, err)
	finishedRecord, err := m.Record(0, true)
	require.NoError(t, err)
	require.ErrorIs(t, m.Set(0, threePlayerPosition), ErrRules)
	require.ErrorIs(t, m.Set(0, finishedRecord), ErrOver)
	require.Error(t, m.Set(0, "rubbish"))
	require.ErrorIs(t, m.Set(1, before), ErrNoRow)
	after, err := m.Position(0)
	require.NoError(t, err)
	require.Equal(t, before, after)
}

func TestSet_StartAndTermination(t *testing.T) {
	core7Batch, err := NewCore7(core7.Default(), Options{Rows: 1})
	require.NoError(t, err)
	presidentBatch, _ := fourPlayers(t, Options{Rows: 1})
	for _, m := range []*Matches{core7Batch, presidentBatch} {
		advance := func() (position, record string) {
			actions := make([]int64, 1)
			for range 2 {
				require.NoError(t, m.Sample(actions))
				require.NoError(t, m.Step(t.Context(), actions, arraysOf(m)))
			}
			position, err := m.Position(0)
			require.NoError(t, err)
			record, err = m.Record(0, false)
			require.NoError(t, err)
			return position, record
		}
		start, before := advance()
		want, after := advance()
		head, actions, _ := strings.Cut(after, "\n\n")
		require.ErrorIs(t, m.Set(0, head+"\n[Status \"resigned 1\"]\n\n"+actions), ErrOver)
		require.NoError(t, m.Set(0, head+"\n[Start-Position \""+start+"\"]\n\n"+after[len(before):]))
		got, err := m.Position(0)
		require.NoError(t, err)
		require.Equal(t, want, got)
		_, err = m.Record(0, false)
		require.ErrorIs(t, err, ErrNoRecord)
	}
}

func TestNew_CopiesSeats(t *testing.T) {
	seats := []ai.Level{0, ai.Easy, ai.Easy, ai.Easy}
	m, a := fourPlayers(t, Options{Rows: 1, Seats: seats})
	slices.Reverse(seats)
	actions := make([]int64, 1)
	m.Sample(actions)
	require.NoError(t, m.Step(t.Context(), actions, a))
	require.Equal(t, []int8{0}, a.Seats)
}

// A step allocates only for deals.
func TestStep_Allocations(t *testing.T) {
	m, a := fourPlayers(t, Options{Rows: 64, Threads: 1})
	require.NoError(t, m.Set(0, scriptedDeal))
	actions := make([]int64, 64)
	var deals int
	total := testing.AllocsPerRun(1, func() { // one run, because an average would be rounded down
		deals = 0
		for range 2000 {
			m.Sample(actions)
			if err := m.Step(context.Background(), actions, a); err != nil {
				t.Fatal(err)
			}
			for _, over := range a.Over {
				deals += int(over)
			}
		}
	})
	require.LessOrEqual(t, int(total), deals+len(actions), "one allocation per deal, and one per row for a growing history")
}

// must returns a function that unwraps the result of a call that returns text.
func must(t *testing.T) func(string, error) string {
	return func(text string, err error) string {
		t.Helper()
		require.NoError(t, err)
		return text
	}
}

func TestStep_CanceledKeepsRandomState(t *testing.T) {
	options := Options{Rows: 1, Seed: 2, Seats: []ai.Level{0, ai.Expert, ai.Easy, ai.Easy}}
	m, a := fourPlayers(t, options)
	untouched, b := fourPlayers(t, options)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, m.Step(ctx, nil, a), context.Canceled)
	require.Equal(t, must(t)(untouched.save(0)), must(t)(m.save(0)))
	require.NoError(t, m.Step(t.Context(), nil, a))
	require.NoError(t, untouched.Step(t.Context(), nil, b))
	require.Equal(t, b, a)
}

// A row loaded during a deal completes it. Its records and copies must agree with it, in later rounds too.
func TestSet_DuringDeal(t *testing.T) {
	rules := president.Default(4)
	rules.Rounds = 2
	actions := presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN).Actions
	for n, next := range actions {
		if next.Kind() != president.KindDeal {
			continue
		}
		record := president.Record{Rules: rules, Actions: actions[:n]}
		state, err := record.State()
		require.NoError(t, err)
		for _, text := range []string{record.Notation(), state.Notation()} {
			m, err := NewPresident(rules, Options{Rows: 1})
			require.NoError(t, err)
			copied, err := NewPresident(rules, Options{Rows: 1})
			require.NoError(t, err)
			require.NoError(t, m.Set(0, text))
			for a := arraysOf(m); a.Over[0] == 0; {
				position := must(t)(m.Position(0))
				require.NoError(t, copied.restore(0, must(t)(m.save(0))), text)
				require.Equal(t, position, must(t)(copied.Position(0)))
				if isRecord(text) {
					replayed, _ := replayRow(t, m, 0)
					require.Equal(t, position, replayed.Notation())
				}
				require.NoError(t, m.Step(t.Context(), nil, a))
			}
		}
	}
}

func TestSet_LeadingWhitespace(t *testing.T) {
	core7Batch, err := NewCore7(core7.Default(), Options{Rows: 1})
	require.NoError(t, err)
	presidentBatch, _ := fourPlayers(t, Options{Rows: 1})
	for _, m := range []*Matches{core7Batch, presidentBatch} {
		require.NoError(t, m.Step(t.Context(), nil, Arrays{}))
		position, record := must(t)(m.Position(0)), must(t)(m.Record(0, false))
		for _, space := range []string{"\ufeff", "\ufeff\r\n", "\u200b"} {
			require.NoError(t, m.Set(0, space+position))
			require.NoError(t, m.Set(0, space+record))
			require.NoError(t, m.restore(0, must(t)(m.save(0))))
			require.Equal(t, record, must(t)(m.Record(0, false)))
		}
	}
}
