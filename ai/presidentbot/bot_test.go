package presidentbot_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// TestLegalEverywhere checks that the bots act legally in over 100,000 positions (30,000 in a sample), and that the
// positions cover the edge cases. Expert is asked in every exchange and in every 40th other position (400th in a sample).
func TestLegalEverywhere(t *testing.T) {
	var returns, reversed, last, forced, leads, late, decisions int
	levels := ai.Levels()
	var bots []presidentbot.Bot
	for i, level := range levels {
		bots = append(bots, newBot(t, level, uint64(i)))
	}
	matches, atLeast := 1700, 100_000
	if testing.Short() || !fulltest.Enabled() {
		matches, atLeast = 500, 30_000
	}
	expertInterval := fulltest.Size(400, 40)
	forEachPositionWith(t, 1, matches, presidenttest.Rules, func(m position) {
		v := m.state.View(m.seat)
		for _, b := range bots {
			if b.Level() == ai.Expert && decisions%expertInterval != 0 && v.Phase() != president.Returning {
				continue
			}
			a, err := b.Choose(background, v, m.past)
			if err := errors.Join(err, v.Check(a)); err != nil {
				t.Fatalf("%v: %v in %s: %v", b.Level(), a, m.state.Notation(), err)
			}
		}
		decisions++
		_, owner := v.Top()
		count := func(n *int, ok bool) {
			if ok {
				*n++
			}
		}
		count(&returns, v.Phase() == president.Returning)
		count(&reversed, v.Reversed())
		count(&last, v.Hand().Len() == 1)
		count(&forced, owner != cards.Nobody && len(v.AppendDistinct(nil)) == 1)
		count(&leads, owner == cards.Nobody)
		count(&late, v.Places().Len() > 0)
	})
	require.Greater(t, decisions, atLeast)
	for name, n := range map[string]int{
		"returns": returns, "reversed": reversed, "one card left": last, "forced passes": forced, "leads": leads, "late": late,
	} {
		require.Greater(t, n, 300, name)
	}
}

// redealt returns a match with the public actions of m, in which the current round is dealt so that it leads to other.
func redealt(t *testing.T, m position, other president.State) *president.Host {
	rules := m.state.Rules()
	actions := slices.Clone(m.actions)
	for i, a := range slices.Backward(actions) {
		v := other.View(a.Seat())
		switch a.Kind() {
		case president.KindReturn:
			actions[i] = president.Return(a.Seat(), v.Gave())
		case president.KindDeal:
			afterExchange := v.Hand() | other.Shown(a.Seat())
			dealt := (afterExchange | v.Gave()) &^ v.Got()
			if dealt.Len() != a.Cards().Len() { // the seat gave first, and got some of those cards back
				dealt |= v.Gave()
			}
			actions[i] = president.Deal(a.Seat(), dealt)
		}
		if a.Kind() == president.KindDeal && a.Seat() == 0 { // the round's first action
			break
		}
	}
	match, err := president.Record{Rules: rules, Actions: actions}.Host()
	require.NoError(t, err)
	require.True(t, match.State() == other)
	return match
}

// A bot's choice and history do not change when the hidden cards are dealt in another way that is consistent with its view.
func TestP28_IgnoresHiddenCards(t *testing.T) {
	random := rand.New(rand.NewPCG(30, 2))
	differ, n := 0, 0
	forEachPositionWith(t, 30, 30, presidenttest.Rules, func(m position) {
		v := m.state.View(m.seat)
		other := redealt(t, m, v.Sample(random.IntN))
		otherPast := other.Observations(m.seat, 0)
		if other.State() != m.state {
			differ++
		}
		n++
		for _, level := range ai.Levels() {
			if level == ai.Expert && n%16 != 0 {
				continue
			}
			want, err := newBot(t, level, 5).Choose(background, v, m.past)
			require.NoError(t, err)
			got, err := newBot(t, level, 5).Choose(background, other.View(m.seat), otherPast)
			require.NoError(t, err)
			require.Equal(t, want, got, "%v in %s", level, m.state.Notation())
		}
		require.Equal(t, m.past, otherPast)
	})
	require.Greater(t, differ, 1000)
}

// The same seeds produce the same match, regardless of GOMAXPROCS.
func TestSeedDeterminesMatch(t *testing.T) {
	play := func() []president.Action {
		random := rand.New(rand.NewPCG(33, 2))
		match, err := president.NewHost(president.Rules{Players: 5, Rounds: 2, Revolution: true})
		require.NoError(t, err)
		table := presidentbot.Table{
			Deal: func(s president.State) []president.Action { return s.Shuffled(random.IntN) },
		}
		for i, level := range ai.Levels() {
			table.Bots = append(table.Bots, newBot(t, level, uint64(i)))
		}
		require.NoError(t, table.Play(background, match))
		return match.Actions()
	}
	want := play()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(8))
	require.Equal(t, want, play())
	runtime.GOMAXPROCS(1)
	require.Equal(t, want, play())
}

// Choose does not modify the caller's observations.
func TestHistoryIsNotModified(t *testing.T) {
	forEachPosition(t, 20, 2, func(m position) {
		before := append([]president.Observation(nil), m.past...)
		_, err := newBot(t, ai.Expert, 1).Choose(background, m.state.View(m.seat), m.past)
		require.NoError(t, err)
		require.Equal(t, before, m.past)
	})
}

// Expert acts legally with no history, a partial one, or one that belongs to another view.
func TestIncompleteHistory(t *testing.T) {
	random := rand.New(rand.NewPCG(21, 2))
	var foreign []president.Observation
	forEachPosition(t, 21, 3, func(m position) {
		v, b := m.state.View(m.seat), newBot(t, ai.Expert, 1)
		from := random.IntN(len(m.past) + 1)
		to := from + random.IntN(len(m.past)-from+1)
		for _, past := range [][]president.Observation{
			nil, m.past[from:to], foreign, {{Kind: president.Began, Number: 1, Seat: 9}},
		} {
			a, err := b.Choose(background, v, past)
			require.NoError(t, err)
			require.NoError(t, v.Check(a))
		}
		foreign = m.past
	})
}

// A canceled context is not an error. If it is canceled before the search starts, Expert plays Hard's move.
func TestCancelled(t *testing.T) {
	ended, cancel := context.WithCancel(background)
	cancel()
	slow, err := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: presidentbot.MaxWorlds})
	require.NoError(t, err)
	hard := newBot(t, ai.Hard, 1)
	asked := 0
	forEachPosition(t, 2, 6, func(m position) {
		v := m.state.View(m.seat)
		want, err := hard.Choose(ended, v, m.past)
		require.NoError(t, err)
		got, err := slow.Choose(ended, v, m.past)
		require.NoError(t, err)
		require.Equal(t, want, got)
		list, err := slow.Assess(ended, v, m.past)
		require.NoError(t, err)
		require.Zero(t, list[0].Worlds)
		asked++
	})
	require.Greater(t, asked, 200)
}

// countdownContext is a context that is canceled after a number of calls to Err.
type countdownContext struct {
	context.Context
	left int
}

func (s *countdownContext) Err() error {
	if s.left--; s.left < 0 {
		return context.Canceled
	}
	return nil
}

// Cancellation stops the search between two determinizations, and the rollouts so far are kept.
func TestCancelledDuringSearch(t *testing.T) {
	s, err := president.New(president.Default(4))
	require.NoError(t, err)
	for _, a := range s.Shuffled(rand.New(rand.NewPCG(4, 4)).IntN) {
		s, err = s.Next(a)
		require.NoError(t, err)
	}
	b, err := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: presidentbot.MaxWorlds})
	require.NoError(t, err)
	list, err := b.Assess(&countdownContext{background, 10}, s.View(0), nil)
	require.NoError(t, err)
	require.Len(t, list, len(s.AppendDistinct(nil, 0)))
	for _, a := range list {
		require.Equal(t, 10, a.Worlds)
		require.LessOrEqual(t, a.Points, list[0].Points)
	}
}

// slowContext is a context whose Err method takes a millisecond.
type slowContext struct{ context.Context }

func (s slowContext) Err() error {
	time.Sleep(time.Millisecond)
	return s.Context.Err()
}

// The search stops at Budget.Time or at the context's deadline, whichever comes first. The fake clock advances only
// during sleeps, so each determinization takes one millisecond.
func TestTimeLimit(t *testing.T) {
	s, err := president.New(president.Default(4))
	require.NoError(t, err)
	for _, a := range s.Shuffled(rand.New(rand.NewPCG(4, 4)).IntN) {
		s, err = s.Next(a)
		require.NoError(t, err)
	}
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct{ limit, deadline, worlds int }{
			{10, 1000, 10}, {1000, 10, 10}, {10, 10, 10}, {1000, 1000, 20}, {0, 10, 10}, {0, 1000, 20},
		} {
			ctx, cancel := context.WithTimeout(t.Context(), time.Duration(c.deadline)*time.Millisecond)
			budget := presidentbot.Budget{Worlds: 20, Time: time.Duration(c.limit) * time.Millisecond}
			b, err := presidentbot.NewWith(ai.Expert, nil, budget)
			require.NoError(t, err)
			list, err := b.Assess(slowContext{ctx}, s.View(0), nil)
			require.NoError(t, err)
			require.InDelta(t, c.worlds, list[0].Worlds, 1, "%+v", c)
			cancel()
		}
	})
}

// If an endgame takes too long to solve, half of the time is left for sampling.
func TestTimeLimitInEndgames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		quick, err := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: 1, Nodes: 10_000})
		require.NoError(t, err)
		budget := presidentbot.Budget{Worlds: 20, Nodes: presidentbot.MaxNodes, Time: 20 * time.Millisecond}
		b, err := presidentbot.NewWith(ai.Expert, nil, budget)
		require.NoError(t, err)
		long := 0
		forEachPosition(t, 3, 40, func(m position) {
			v := m.state.View(m.seat)
			if v.Phase() != president.Playing || v.Places().Len() != v.Rules().Players-2 || len(v.AppendDistinct(nil)) == 1 {
				return
			}
			list, err := quick.Assess(background, v, m.past)
			require.NoError(t, err)
			if list[0].Exact {
				return
			}
			list, err = b.Assess(slowContext{background}, v, m.past)
			require.NoError(t, err)
			require.False(t, list[0].Exact)
			require.InDelta(t, 10, list[0].Worlds, 1)
			long++
		})
		require.Positive(t, long)
	})
}

// TestErrors checks each error that a bot can return.
func TestErrors(t *testing.T) {
	require.ErrorIs(t, presidentbot.ErrNothing, ai.ErrNothing)
	require.EqualError(t, presidentbot.ErrNothing, "presidentbot: the seat has no legal action")
	for _, level := range []ai.Level{0, ai.Expert + 1, 255} {
		_, err := presidentbot.New(level, nil)
		require.ErrorIs(t, err, presidentbot.ErrLevel)
	}
	for _, budget := range []presidentbot.Budget{
		{}, {Worlds: -1}, {Worlds: presidentbot.MaxWorlds + 1}, {Worlds: 1, Nodes: -1},
		{Worlds: 1, Nodes: presidentbot.MaxNodes + 1}, {Worlds: 1, Time: -1},
	} {
		_, err := presidentbot.NewWith(ai.Expert, nil, budget)
		require.ErrorIs(t, err, presidentbot.ErrBudget)
	}
	_, err := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: presidentbot.MaxWorlds, Nodes: presidentbot.MaxNodes})
	require.NoError(t, err)
	s, err := president.New(president.Default(3))
	require.NoError(t, err)
	for _, level := range ai.Levels() {
		b, err := presidentbot.New(level, nil)
		require.NoError(t, err)
		require.Equal(t, level, b.Level())
		for _, v := range []president.View{{}, s.View(0), s.View(cards.Spectator)} {
			_, err = b.Choose(background, v, nil)
			require.ErrorIs(t, err, presidentbot.ErrNothing)
			_, err = b.Assess(background, v, nil)
			require.ErrorIs(t, err, presidentbot.ErrNothing)
		}
	}
	_, err = presidentbot.Bot{}.Choose(background, s.View(0), nil)
	require.ErrorIs(t, err, presidentbot.ErrLevel)
	_, err = presidentbot.Bot{}.Assess(background, s.View(0), nil)
	require.ErrorIs(t, err, presidentbot.ErrLevel)
}

// A nil pick function, or one that returns a number out of range, still yields legal actions.
func TestBadPick(t *testing.T) {
	for _, pick := range []func(int) int{nil, func(int) int { return -7 }, func(n int) int { return n }} {
		for _, level := range ai.Levels() {
			b, err := presidentbot.NewWith(level, pick, presidentbot.Budget{Worlds: 2})
			require.NoError(t, err)
			forEachPosition(t, 9, 1, func(m position) {
				v := m.state.View(m.seat)
				a, err := b.Choose(background, v, m.past)
				require.NoError(t, err)
				require.NoError(t, v.Check(a))
			})
		}
	}
}

// Choose does not allocate at the levels that do not search.
func TestNoAllocations(t *testing.T) {
	var views []president.View
	forEachPosition(t, 7, 8, func(m position) { views = append(views, m.state.View(m.seat)) })
	require.Greater(t, len(views), 200)
	for _, level := range []ai.Level{ai.Random, ai.Easy, ai.Normal, ai.Hard} {
		b := newBot(t, level, 1)
		// Each run covers all views, because AllocsPerRun rounds its average down.
		require.Zero(t, testing.AllocsPerRun(5, func() {
			for _, v := range views {
				_, _ = b.Choose(background, v, nil)
			}
		}), "%v", level)
	}
}

// Expert retains no memory between decisions.
func TestMemoryDoesNotGrow(t *testing.T) {
	heap := func() uint64 {
		forEachPosition(t, 7, 1, func(m position) {
			_, err := newBot(t, ai.Expert, 1).Choose(background, m.state.View(m.seat), m.past)
			require.NoError(t, err)
		})
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	first := heap()
	for range 3 {
		require.Less(t, heap(), first+1<<20)
	}
}

// BenchmarkChoose measures a decision at each level, averaged over random matches, including forced passes.
func BenchmarkChoose(b *testing.B) {
	for _, level := range ai.Levels() {
		b.Run(level.String(), func(b *testing.B) {
			one, err := presidentbot.New(level, rand.New(rand.NewPCG(1, 1)).IntN)
			require.NoError(b, err)
			var asked []position
			forEachPosition(b, 8, 12, func(m position) { asked = append(asked, m) })
			b.ReportAllocs()
			i := 0
			for b.Loop() {
				m := &asked[i*37%len(asked)]
				_, _ = one.Choose(background, m.state.View(m.seat), m.past)
				i++
			}
			b.ReportMetric(float64(i)/b.Elapsed().Seconds(), "decisions/s")
		})
	}
}
