package core7bot_test

import (
	"context"
	"math/rand/v2"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Every level acts legally in 100,000 positions of all phases (20,000 in a sample), most of which its own play would
// never reach.
func TestLegalEverywhere(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 1))
	bots := map[ai.Level]core7bot.Bot{}
	for _, level := range ai.Levels() {
		bot, err := core7bot.New(level, random.IntN)
		require.NoError(t, err)
		bots[level] = bot
	}
	phases, n := map[core7.Phase]int{}, 100_000
	if testing.Short() || !fulltest.Enabled() {
		n = 20_000
	}
	forEachState(n, random.IntN, func(s core7.State) {
		phases[s.Phase()]++
		for seat := range cards.Seat(core7.NumSeats) {
			view := s.View(seat)
			for _, level := range ai.Levels() {
				a, err := bots[level].Choose(context.Background(), view, nil)
				if !s.Pending().Has(seat) {
					require.ErrorIs(t, err, core7bot.ErrNothing, "%v at %v", level, view)
					continue
				}
				require.NoError(t, err, "%v at %v", level, view)
				require.NoError(t, view.Check(a), "%v: %v at %v", level, a, view)
			}
		}
	})
	for _, phase := range []core7.Phase{core7.Choosing, core7.Locking, core7.Discarding, core7.Over} {
		require.Greater(t, phases[phase], 1000, "positions while %v", phase)
	}
}

// checkIgnoresHiddenState checks that a bot's move depends only on its view and its random numbers, not on the
// opponent's hidden cards or on the observations.
func checkIgnoresHiddenState(t *rapid.T) {
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	record := core7test.Match(allRules[pick(len(allRules))], pick)
	cut := pick(len(record.Actions))
	state, err := core7.New(record.Rules)
	require.NoError(t, err)
	var past []core7.Observation
	seat := record.Actions[cut].Seat()
	for _, a := range record.Actions[:cut] {
		next, events, err := state.Apply(a)
		require.NoError(t, err)
		for _, e := range events {
			past = append(past, e.For(seat))
		}
		state = next
	}
	view, answer := state.View(seat), pick(1<<16)
	for _, level := range ai.Levels() {
		fixed := func(n int) int { return answer % n }
		want := chosenAction(t, level, view, fixed)
		world := view.Sample(pick)
		require.Equal(t, want, chosenAction(t, level, world.View(seat), fixed), "%v", level)
		bot, err := core7bot.New(level, fixed)
		require.NoError(t, err)
		got, err := bot.Choose(context.Background(), view, past)
		require.NoError(t, err)
		require.Equal(t, want, got, "%v with observations", level)
	}
}

func TestIgnoresHiddenState(t *testing.T) { rapid.Check(t, checkIgnoresHiddenState) }

func FuzzIgnoresHiddenState(f *testing.F) { rapidtest.Fuzz(f, rapid.MakeFuzz(checkIgnoresHiddenState)) }

// A policy does not depend on whether the opponent has locked. Package exploit relies on this.
func TestPolicyIgnoresOpponentLock(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 2))
	forEachState(3_000, random.IntN, func(s core7.State) {
		if s.Phase() != core7.Locking || s.Pending().Len() < core7.NumSeats {
			return
		}
		for a := range s.Legal(1) {
			locked, err := s.Next(a)
			require.NoError(t, err)
			for _, level := range ai.Levels() {
				policy, err := core7bot.Policy(level)
				require.NoError(t, err)
				require.Equal(t, policy.Moves(s.View(0)), policy.Moves(locked.View(0)), "%v", level)
			}
		}
	})
}

// The moves of Normal, Hard and Expert depend only on the rules, the phase, their hand, both hand sizes and the Round
// Wins, so their Recall can be constant.
func TestPolicyNeedsNoHistory(t *testing.T) {
	type situation struct {
		level     ai.Level
		rules     core7.Rules
		phase     core7.Phase
		hand      core7.Hand
		rest      int
		won, lost int
	}
	known, again := map[situation][]exploit.Share{}, 0
	forEachState(5_000, rand.New(rand.NewPCG(7, 8)).IntN, func(s core7.State) {
		if !s.Pending().Has(0) {
			return
		}
		view := s.View(0)
		for _, level := range ai.Levels()[2:] {
			policy, err := core7bot.Policy(level)
			require.NoError(t, err)
			at, moves := situation{level, view.Rules(), view.Phase(), view.Hand(), view.Count(1), view.Wins(0), view.Wins(1)}, policy.Moves(view)
			if before, ok := known[at]; ok {
				again++
				require.Equal(t, before, moves, "%v at %v", level, view)
			}
			known[at] = moves
		}
	})
	require.Greater(t, again, 1000)
}

// Over all results of pick, a bot chooses each action as often as its weight in the Policy. It calls pick once.
func TestBotSamplesItsPolicy(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 3))
	forEachState(60, random.IntN, func(s core7.State) {
		for seat := range s.Pending().All() {
			for _, level := range ai.Levels() {
				policy, err := core7bot.Policy(level)
				require.NoError(t, err)
				want, total := map[core7.Action]int64{}, int64(0)
				for _, share := range policy.Moves(s.View(seat)) {
					want[share.Action] += share.Weight
					total += share.Weight
				}
				got, asked := map[core7.Action]int64{}, 0
				for k := range total {
					got[chosenAction(t, level, s.View(seat), func(n int) int {
						require.EqualValues(t, total, n)
						asked++
						return int(k)
					})]++
				}
				require.Equal(t, want, got, "%v at %v", level, s.View(seat))
				if total > 1 {
					require.EqualValues(t, total, asked)
				}
			}
		}
	})
}

// Every level is symmetric in the colors (C17): rotating them, or reversing the cycle and swapping two, permutes its
// moves in the same way.
func TestColorSymmetry(t *testing.T) {
	turn := func(c core7.Color) core7.Color { return map[core7.Color]core7.Color{1: 2, 2: 3, 3: 1, 4: 4}[c] }
	flip := func(c core7.Color) core7.Color { return map[core7.Color]core7.Color{1: 1, 2: 3, 3: 2, 4: 4}[c] }
	random := rand.New(rand.NewPCG(7, 4))
	for range 400 {
		record := core7test.Match(allRules[random.IntN(len(allRules))], random.IntN)
		reversed := record.Rules
		reversed.Cycle = core7.RedGreenBlue + core7.RedBlueGreen - reversed.Cycle
		record.Actions = record.Actions[:random.IntN(len(record.Actions)+1)]
		for _, renamed := range []struct {
			rules core7.Rules
			name  func(core7.Color) core7.Color
		}{{record.Rules, turn}, {reversed, flip}} {
			s, err := core7.New(record.Rules)
			require.NoError(t, err)
			r, err := core7.New(renamed.rules)
			require.NoError(t, err)
			for _, a := range record.Actions {
				s, err = s.Next(a)
				require.NoError(t, err)
				r, err = r.Next(rename(a, renamed.name))
				require.NoError(t, err)
			}
			for seat := range s.Pending().All() {
				for _, level := range ai.Levels() {
					policy, err := core7bot.Policy(level)
					require.NoError(t, err)
					want, got := map[core7.Action]int64{}, map[core7.Action]int64{}
					for _, share := range policy.Moves(s.View(seat)) {
						want[rename(share.Action, renamed.name)] = share.Weight
					}
					for _, share := range policy.Moves(r.View(seat)) {
						got[share.Action] = share.Weight
					}
					require.Equal(t, want, got, "%v at %v", level, s.View(seat))
				}
			}
		}
	}
}

// rename returns the action with its colors renamed.
func rename(a core7.Action, name func(core7.Color) core7.Color) core7.Action {
	switch a.Kind() {
	case core7.KindChoose:
		hand := core7.Hand{}
		for c := range a.Hand().All() {
			hand = hand.With(name(c))
		}
		return core7.Choose(a.Seat(), hand)
	case core7.KindLock:
		return core7.Lock(a.Seat(), name(a.Color()))
	}
	return core7.Discard(a.Seat(), name(a.Color()))
}

// The same seed produces the same record for every pair of levels, regardless of GOMAXPROCS.
func TestSeedDeterminesMatch(t *testing.T) {
	play := func() (text string) {
		random := rand.New(rand.NewPCG(7, 5))
		for _, first := range ai.Levels() {
			for _, second := range ai.Levels() {
				one, err := core7bot.New(first, random.IntN)
				require.NoError(t, err)
				two, err := core7bot.New(second, random.IntN)
				require.NoError(t, err)
				table := ai.Table[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
					Bots: []ai.Bot[core7.View, core7.Observation, core7.Action]{one, two},
				}
				match, err := core7.NewHost(core7.Default())
				require.NoError(t, err)
				require.NoError(t, table.Play(context.Background(), match))
				require.Zero(t, match.Pending())
				text += core7.RecordOf(match).Notation()
			}
		}
		return text
	}
	before := runtime.GOMAXPROCS(1)
	defer runtime.GOMAXPROCS(before)
	once := play()
	runtime.GOMAXPROCS(8)
	require.Equal(t, once, play())
}

// Goroutines may share a Bot and a Policy. This test is meant for the race detector.
func TestConcurrentUse(t *testing.T) {
	for _, level := range ai.Levels() {
		bot, err := core7bot.New(level, func(n int) int { return n / 2 })
		require.NoError(t, err)
		policy, err := core7bot.Policy(level)
		require.NoError(t, err)
		done := make(chan error)
		for k := range uint64(4) {
			go func() {
				random, failed := rand.New(rand.NewPCG(k, 6)), error(nil)
				forEachState(200, random.IntN, func(s core7.State) {
					for seat := range s.Pending().All() {
						if _, err := bot.Choose(context.Background(), s.View(seat), nil); err != nil {
							failed = err
						}
					}
					for _, seat := range []cards.Seat{0, 1, 2, cards.Spectator, cards.Nobody} {
						policy.Recall(s.View(seat))
						policy.Moves(s.View(seat))
					}
				})
				done <- failed
			}()
		}
		for range 4 {
			require.NoError(t, <-done)
		}
	}
}

func TestErrors(t *testing.T) {
	require.ErrorIs(t, core7bot.ErrNothing, ai.ErrNothing)
	require.EqualError(t, core7bot.ErrNothing, "core7bot: the seat has no legal action")
	for _, level := range []ai.Level{0, ai.Expert + 1, 255} {
		_, err := core7bot.New(level, nil)
		require.ErrorIs(t, err, core7bot.ErrLevel)
		_, err = core7bot.Policy(level)
		require.ErrorIs(t, err, core7bot.ErrLevel)
	}
	start, err := core7.New(core7.Default())
	require.NoError(t, err)
	_, err = core7bot.Bot{}.Choose(context.Background(), start.View(0), nil)
	require.ErrorIs(t, err, core7bot.ErrLevel)
	ended, end := context.WithCancel(context.Background())
	end()
	for _, level := range ai.Levels() {
		bot, err := core7bot.New(level, nil)
		require.NoError(t, err)
		require.Equal(t, level, bot.Level())
		a, err := bot.Choose(ended, start.View(0), nil)
		require.NoError(t, err, "Choose ignores the context")
		require.NoError(t, start.View(0).Check(a))
		for _, view := range []core7.View{{}, start.View(cards.Spectator), start.View(5)} {
			_, err = bot.Choose(context.Background(), view, nil)
			require.ErrorIs(t, err, core7bot.ErrNothing)
		}
		for _, pick := range []func(int) int{nil, func(int) int { return -1 }, func(n int) int { return n }} {
			require.NoError(t, start.View(0).Check(chosenAction(t, level, start.View(0), pick)), "an invalid pick function still yields a legal action")
		}
	}
}

// BenchmarkChoose measures a decision at each level, averaged over self-play matches.
func BenchmarkChoose(b *testing.B) {
	for _, level := range ai.Levels() {
		b.Run(level.String(), func(b *testing.B) {
			random := rand.New(rand.NewPCG(7, 7))
			bot, err := core7bot.New(level, random.IntN)
			require.NoError(b, err)
			s := core7.State{}
			for b.Loop() {
				if s.Pending() == 0 {
					s, _ = core7.New(core7.Default())
				}
				a, err := bot.Choose(context.Background(), s.View(s.Pending().First()), nil)
				require.NoError(b, err)
				s, _ = s.Next(a)
			}
		})
	}
}
