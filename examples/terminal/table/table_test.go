package table_test

import (
	"context"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/terminal/table"
	"github.com/cardverse/rules/president"
)

// serve starts a match between a bot on seat 0 and a human player on seat 1. The tape has only seat 1's viewpoint.
func serve(t *testing.T, m match.Match, afterAction func()) (*table.Table, *table.Tape) {
	t.Helper()
	tape := table.NewTape(m, func(match.View) int { return 1 }, 1)
	return table.Serve(t.Context(), m, []ai.Level{ai.Hard, 0}, rand.New(rand.NewPCG(1, 2)).IntN, afterAction), tape
}

// TestServe plays a match in which the human player sends an action for the other seat before each legal one. It checks
// that the player receives only its own seat's view, and that afterAction is called after each action is applied.
func TestServe(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	actionCounts := make(chan int, 100)
	served, tape := serve(t, m, func() { actionCounts <- len(m.Actions()) })
	var last match.Look
	for step := range served.Steps() {
		tape.Add(step, true)
		require.Equal(t, tape.End(), <-actionCounts)
		view := step.Me.View().(core7.View)
		require.Equal(t, cards.Seat(1), view.Seat())
		require.Equal(t, view, tape.View(0))
		if view.Pending() == cards.SeatsOf(1) {
			served.Acts() <- core7.Lock(0, core7.Red)
			served.Acts() <- step.Me.Choices()[0]
		}
		last = step.Me
	}
	require.NoError(t, served.Stop())
	require.Zero(t, m.Pending())
	require.Equal(t, m.Look(1), last)
}

// TestServe_Goexit checks that a failed assertion in a callback is not reported as a finished match.
func TestServe_Goexit(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	served, _ := serve(t, m, runtime.Goexit)
	<-served.Steps()
	require.ErrorContains(t, served.Stop(), "runtime.Goexit")
}

// TestStop checks that a match stopped midway can be resumed from the same position.
func TestStop(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	served, _ := serve(t, m, func() {})
	require.Equal(t, cards.Seat(0), (<-served.Steps()).By) // the bot has chosen
	require.ErrorIs(t, served.Stop(), context.Canceled)
	require.Error(t, served.Context().Err())
	require.Len(t, m.Actions(), 1)
	_, tape := serve(t, m, func() {})
	require.Equal(t, 1, tape.End())
	require.True(t, tape.View(0).(core7.View).Chosen(0))
	require.Equal(t, []match.Document{core7.Observation{Kind: core7.Chosen, Seat: 0}}, tape.Seen(0, 1))
}

// A cancellation during a deal ends the steps at once, although the receiver is still waiting, and the deal is applied whole.
func TestServe_CanceledDuringDeal(t *testing.T) {
	const players = 6
	for run := range 100 { // a select among ready cases is random
		synctest.Test(t, func(t *testing.T) {
			m, err := match.NewPresident(president.Default(players))
			require.NoError(t, err)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			beforeCancel := run % players
			tape := table.NewTape(m, func(match.View) int { return 1 }, cards.Spectator)
			served := table.Serve(ctx, m, slices.Repeat([]ai.Level{ai.Easy}, players), nil, func() {
				synctest.Wait() // for the receiver
				if len(m.Actions()) > beforeCancel {
					cancel()
				}
			})
			for step := range served.Steps() {
				tape.Add(step, true)
			}
			require.ErrorIs(t, served.Stop(), context.Canceled)
			require.Equal(t, beforeCancel, tape.End())
			require.Len(t, m.Actions(), players)
		})
	}
}

func TestCallerMayReuseSlices(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // fails if the table waits for a human player
		m, err := match.NewCore7(core7.Default())
		require.NoError(t, err)
		levels, viewpoints := []ai.Level{ai.Easy, ai.Easy}, []cards.Seat{1}
		tape := table.NewTape(m, func(match.View) int { return 1 }, viewpoints...)
		served := table.Serve(t.Context(), m, levels, nil, func() {})
		clear(levels)
		clear(viewpoints)
		for step := range served.Steps() {
			tape.Add(step, true)
		}
		require.NoError(t, served.Stop())
		require.Equal(t, m.Look(1).View(), tape.View(0))
	})
}

// TestTape seeks at random during a live match, then checks that sampled steps show what each seat saw at the time.
func TestTape(t *testing.T) {
	rules := president.Default(3)
	rules.Rounds = 40
	m, err := match.NewPresident(rules)
	require.NoError(t, err)
	random := rand.New(rand.NewPCG(3, 4))
	viewpoints := []cards.Seat{cards.Spectator, 0, 1, 2}
	tape := table.NewTape(m, func(v match.View) int { return v.(president.View).Round() }, viewpoints...)
	served := table.Serve(t.Context(), m, []ai.Level{ai.Easy, ai.Random, ai.Easy}, rand.New(rand.NewPCG(5, 6)).IntN, func() {})
	for step := range served.Steps() {
		at, follow := tape.At(), random.IntN(3) > 0
		tape.Add(step, follow)
		if !follow {
			require.Equal(t, at, tape.At(), "Add must not seek unless follow is set")
		}
		if random.IntN(20) == 0 {
			tape.Show(random.IntN(tape.End()+3) - 1)
		}
	}
	require.NoError(t, served.Stop())
	require.Len(t, m.Actions(), tape.End())
	require.Greater(t, tape.End(), 1600)
	rebuilt := table.NewTape(m, func(match.View) int { return 0 }, viewpoints...)
	require.Equal(t, rebuilt.End(), rebuilt.At())
	for range 15 {
		step := random.IntN(tape.End() + 1)
		tape.Show(step)
		rebuilt.Show(step)
		atStep := m.At(step)
		require.Equal(t, atStep.Pending().Has(cards.Chance), tape.Dealing(step))
		for viewpoint, seat := range viewpoints {
			look := atStep.Look(seat)
			require.Equal(t, look.View(), tape.View(viewpoint))
			require.Equal(t, look.View(), rebuilt.View(viewpoint))
			require.Equal(t, tape.Round(step), look.View().(president.View).Round())
			for before := step; before > max(step-300, 0); before -= 1 + random.IntN(100) {
				from, to := m.At(before-1).Look(seat).Observed(), m.At(before).Look(seat).Observed()
				require.Equal(t, look.Observations(from)[:to-from], tape.Seen(viewpoint, before))
			}
		}
	}
}

// TestTape_MemoryPerStep checks that a step costs under 400 bytes, which rules out storing every seat's view.
func TestTape_MemoryPerStep(t *testing.T) {
	rules := president.Default(6)
	rules.Rounds = 100
	m, err := match.NewPresident(rules)
	require.NoError(t, err)
	// The match is seeded, because the tape also keeps the observations since its last snapshots, whose size varies.
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	bots := match.Bots{Levels: slices.Repeat([]ai.Level{ai.Easy}, 6), Pick: func(cards.Seat) func(int) int { return pick }}
	for m.Pending() != 0 {
		_, err := m.Step(t.Context(), bots)
		require.NoError(t, err)
	}
	heap := func() int {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int(stats.HeapAlloc)
	}
	before := heap()
	tape := table.NewTape(m, func(match.View) int { return 1 }, cards.Spectator, 0, 1, 2, 3, 4, 5)
	require.Less(t, (heap()-before)/tape.End(), 400)
	runtime.KeepAlive(m)
	runtime.KeepAlive(tape)
}

func TestTape_RejectsRepeatedStep(t *testing.T) {
	m, err := match.NewCore7(core7.Default())
	require.NoError(t, err)
	served, tape := serve(t, m, func() {})
	step := <-served.Steps()
	require.ErrorIs(t, served.Stop(), context.Canceled)
	tape.Add(step, true)
	require.Panics(t, func() { tape.Add(step, true) })
	require.Equal(t, 1, tape.End())
}
