package arena_test

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

type (
	presidentArena = arena.Arena[president.State, president.View, president.Action, president.Event, president.Observation]
	entrant        = arena.Entrant[president.View, president.Observation, president.Action]
	bot            = ai.Bot[president.View, president.Observation, president.Action]
	botFunc        = ai.Func[president.View, president.Observation, president.Action]
)

// randomBot returns a bot that chooses a random distinct action.
func randomBot(pick func(n int) int) bot {
	return botFunc(func(_ context.Context, v president.View, _ []president.Observation) (president.Action, error) {
		list := v.AppendDistinct(nil)
		return list[pick(len(list))], nil
	})
}

// firstActionBot returns a bot that chooses the first distinct action, so it never passes when it can play.
func firstActionBot(func(n int) int) bot {
	return botFunc(func(_ context.Context, v president.View, _ []president.Observation) (president.Action, error) {
		return v.AppendDistinct(nil)[0], nil
	})
}

func newArena(t testing.TB, deals int) *presidentArena {
	start, err := president.New(president.Default(4))
	require.NoError(t, err)
	return &presidentArena{
		Start: start,
		Deal:  func(s president.State, pick func(n int) int) []president.Action { return s.Shuffled(pick) },
		Score: func(s president.State) []arena.Score {
			r, _ := s.Result()
			scores := make([]arena.Score, r.Players)
			for seat := range scores {
				scores[seat] = arena.Score{Points: r.Points[seat], Place: r.Standing(cards.Seat(seat))}
			}
			return scores
		},
		Seats: []entrant{{"first", firstActionBot}, {"any", randomBot}, {"any", randomBot}, {"any", randomBot}},
		Deals: deals,
		Seed:  1,
	}
}

// withoutTimes clears the report's decision times, which vary between runs, and returns it.
func withoutTimes(r arena.Report) arena.Report {
	for i := range r.Lines {
		r.Lines[i].Took = 0
	}
	return r
}

func TestRun_DoesNotDependOnWorkers(t *testing.T) {
	want, err := newArena(t, 30).Run(t.Context())
	require.NoError(t, err)
	for _, workers := range []int{1, 2, 7} {
		a := newArena(t, 30)
		a.Workers = workers
		got, err := a.Run(t.Context())
		require.NoError(t, err)
		require.Equal(t, withoutTimes(want), withoutTimes(got))
	}
	other := newArena(t, 30)
	other.Seed = 2
	got, err := other.Run(t.Context())
	require.NoError(t, err)
	require.NotEqual(t, withoutTimes(want), withoutTimes(got))
}

// Each entrant sits on each seat of each deal once, and all points are counted.
func TestRun_Counts(t *testing.T) {
	r, err := newArena(t, 25).Run(t.Context())
	require.NoError(t, err)
	require.Equal(t, 25, r.Deals)
	require.Equal(t, 100, r.Matches)
	require.Len(t, r.Lines, 2)
	one, three := r.Lines[0], r.Lines[1]
	require.Equal(t, []string{"first", "any"}, []string{one.Name, three.Name})
	require.Equal(t, []int{100, 300}, []int{one.Seats, three.Seats})
	require.Equal(t, 100*(4+3+2+1), one.Points+three.Points)
	require.Equal(t, []int{0, 300}, one.Met)
	require.Equal(t, []int{300, 600}, three.Met)
	require.Equal(t, 300, one.Beaten[1]+three.Beaten[0], "there are no ties in one round")
	require.Equal(t, 300, three.Beaten[1], "in each pair, one seat finishes ahead")
	for place := range 4 {
		require.Equal(t, 100, one.Places[place]+three.Places[place])
	}
	require.Positive(t, one.Decisions)
	mean, width := r.Mean(0)
	require.InDelta(t, float64(one.Points)/100, mean, 1e-12)
	require.Greater(t, mean-width, 2.5, "a bot that never passes beats random play")
}

// Four identical bots each score 10 points over the four rotations of any deal, so the variance is zero.
func TestMean_DuplicatePlayRemovesLuck(t *testing.T) {
	a := newArena(t, 10)
	a.Seats = []entrant{{"a", firstActionBot}, {"b", firstActionBot}, {"c", firstActionBot}, {"d", firstActionBot}}
	r, err := a.Run(t.Context())
	require.NoError(t, err)
	for line := range r.Lines {
		mean, width := r.Mean(line)
		require.Equal(t, 2.5, mean)
		require.Equal(t, 0.0, width)
	}
}

// TestMean_Interval compares Mean with the textbook formula on fixed numbers.
func TestMean_Interval(t *testing.T) {
	r := arena.Report{Deals: 4, Matches: 16, Lines: []arena.Line{{
		Seats: 16, Points: 8 + 10 + 12 + 14, Products: []int{64 + 100 + 144 + 196},
	}}}
	mean, width := r.Mean(0)
	require.InDelta(t, 11.0/4, mean, 1e-12)
	// The sample variance of 8, 10, 12, 14 is 20/3, so the standard error is sqrt(20/3/4), or a quarter of that per
	// seat. Student's t for three degrees of freedom is 3.182446.
	require.InDelta(t, 3.182446*math.Sqrt(20.0/3/4)/4, width, 1e-6)
	r.Deals = 2
	_, width = r.Mean(0)
	require.False(t, math.IsInf(width, 1))
	r.Deals = 1
	_, width = r.Mean(0)
	require.True(t, math.IsInf(width, 1))
}

// TestDifference compares Difference with the textbook formula, applied to the differences of single deals.
func TestDifference(t *testing.T) {
	a := newArena(t, 1)
	a.Seats[3] = entrant{"last", firstActionBot}
	var whole arena.Report
	var differences []float64
	sum := 0.0
	for deal := range 12 {
		a.First = deal
		one, err := a.Run(t.Context())
		require.NoError(t, err)
		_, width := one.Difference(0, 1)
		require.True(t, math.IsInf(width, 1))
		x, _ := one.Mean(0)
		y, _ := one.Mean(1)
		differences = append(differences, x-y)
		sum += x - y
		if deal > 0 {
			one, err = arena.Merge(one, whole)
			require.NoError(t, err)
		}
		whole = one
	}
	squares := 0.0
	for _, d := range differences {
		squares += (d - sum/12) * (d - sum/12)
	}
	mean, width := whole.Difference(0, 1)
	require.InDelta(t, sum/12, mean, 1e-12)
	require.InDelta(t, 2.200985*math.Sqrt(squares/11/12), width, 1e-6) // Student's t for 11 degrees of freedom
	require.Positive(t, width)
	back, same := whole.Difference(1, 0)
	require.InDelta(t, -mean, back, 1e-12)
	require.InDelta(t, width, same, 1e-12)
	for _, line := range []int{-1, 3} {
		_, width = whole.Difference(0, line)
		require.True(t, math.IsInf(width, 1))
		_, width = whole.Difference(line, 0)
		require.True(t, math.IsInf(width, 1))
	}
}

func TestMerge(t *testing.T) {
	whole, err := newArena(t, 20).Run(t.Context())
	require.NoError(t, err)
	a, b := newArena(t, 8), newArena(t, 12)
	b.First = 8
	a.BotRevision, b.BotRevision = 3, 3
	left, err := a.Run(t.Context())
	require.NoError(t, err)
	right, err := b.Run(t.Context())
	require.NoError(t, err)
	merged, err := arena.Merge(right, left)
	require.NoError(t, err)
	whole.BotRevision = 3
	require.Equal(t, withoutTimes(whole), withoutTimes(merged))

	data, err := json.Marshal(merged)
	require.NoError(t, err)
	var read arena.Report
	require.NoError(t, json.Unmarshal(data, &read))
	require.Equal(t, merged, read)

	right.Lines[0].Name = "other"
	_, err = arena.Merge(left, right)
	require.ErrorIs(t, err, arena.ErrMerge)
	a.Seats[1] = a.Seats[0]
	more, err := a.Run(t.Context())
	require.NoError(t, err)
	_, err = arena.Merge(left, more)
	require.ErrorIs(t, err, arena.ErrMerge, "another number of seats")
	more = left
	more.BotRevision++
	_, err = arena.Merge(left, more)
	require.ErrorIs(t, err, arena.ErrMerge, "the bots have changed")
	_, err = arena.Merge(left, arena.Report{})
	require.ErrorIs(t, err, arena.ErrMerge)
}

// Deal numbers up to math.MaxInt do not overflow.
func TestRun_LargestDealNumbers(t *testing.T) {
	a := newArena(t, 2)
	a.First = math.MaxInt - 1
	r, err := a.Run(t.Context())
	require.NoError(t, err)
	require.Equal(t, 2, r.Deals)
	require.Equal(t, 8, r.Matches)
	last := newArena(t, 1)
	last.First = math.MaxInt
	half, err := last.Run(t.Context())
	require.NoError(t, err)
	a.Deals = 1
	other, err := a.Run(t.Context())
	require.NoError(t, err)
	both, err := arena.Merge(other, half)
	require.NoError(t, err)
	require.Equal(t, withoutTimes(r), withoutTimes(both))
}

// Run starts no idle workers, which would only use memory.
func TestRun_NoMoreWorkersThanDeals(t *testing.T) {
	before, counts := runtime.NumGoroutine(), make(chan int, 4)
	a := newArena(t, 1)
	a.Workers = 10_000
	a.Seats[0].New = func(pick func(n int) int) bot {
		counts <- runtime.NumGoroutine() // before the idle ones have ended
		return firstActionBot(pick)
	}
	_, err := a.Run(t.Context())
	require.NoError(t, err)
	require.LessOrEqual(t, <-counts, before+100, "with an allowance for unrelated goroutines")
}

// newPacedArena returns an arena whose matches take a second of virtual time, so that no worker can fall behind.
func newPacedArena(t *testing.T, deals int) *presidentArena {
	a := newArena(t, deals)
	score := a.Score
	a.Score = func(s president.State) []arena.Score {
		time.Sleep(time.Second)
		return score(s)
	}
	return a
}

func TestRun_Canceled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		a := newPacedArena(t, 1000)
		a.Workers = 2
		calls := 0
		a.Progress = func(done int) {
			if calls++; done == 5 {
				cancel()
			}
		}
		r, err := a.Run(ctx)
		require.ErrorIs(t, err, context.Canceled)
		require.GreaterOrEqual(t, r.Deals, 5)
		require.Less(t, r.Deals, 1000)
		require.Equal(t, r.Deals, calls)
		require.Equal(t, 4*r.Deals, r.Matches)
	})
}

// Run succeeds if the context is canceled only after the last deal, but still reports a panic at that point.
func TestRun_CanceledAfterLastDeal(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	a := newArena(t, 3)
	a.Progress = func(done int) {
		if done == 3 {
			cancel()
		}
	}
	r, err := a.Run(ctx)
	require.NoError(t, err)
	require.Equal(t, 3, r.Deals)
	require.Error(t, ctx.Err())

	a.Progress = func(done int) {
		if done == 3 {
			panic("progress failed")
		}
	}
	r, err = a.Run(t.Context())
	require.ErrorIs(t, err, ai.ErrPanic)
	require.Equal(t, 3, r.Deals)
}

// A failed assertion in a callback ends the worker's goroutine. In a bubble, a hang would fail as a deadlock.
func TestRun_Goexit(t *testing.T) {
	for name, install := range map[string]func(a *presidentArena, exit func()){
		"New": func(a *presidentArena, exit func()) {
			a.Seats[0].New = func(pick func(int) int) bot { exit(); return randomBot(pick) }
		},
		"Choose": func(a *presidentArena, exit func()) {
			a.Seats[0].New = func(pick func(int) int) bot { return randomBot(func(n int) int { exit(); return pick(n) }) }
		},
		"Deal": func(a *presidentArena, exit func()) {
			a.Deal = func(s president.State, pick func(int) int) []president.Action { exit(); return s.Shuffled(pick) }
		},
		"Score": func(a *presidentArena, exit func()) {
			a.Score = func(president.State) []arena.Score { exit(); return make([]arena.Score, 4) }
		},
		"Progress": func(a *presidentArena, exit func()) { a.Progress = func(int) { exit() } },
	} {
		for _, everyWorker := range []bool{false, true} {
			synctest.Test(t, func(t *testing.T) {
				a := newArena(t, 10)
				a.Workers = 3
				var calls atomic.Int64
				install(a, func() {
					if calls.Add(1) == 7 || everyWorker {
						runtime.Goexit()
					}
				})
				r, err := a.Run(t.Context())
				require.ErrorIs(t, err, ai.ErrPanic, name)
				require.ErrorContains(t, err, "runtime.Goexit", name)
				require.Equal(t, 4*r.Deals, r.Matches, name)
			})
		}
	}
}

// A canceled run reports the same as a complete run of its first deals, even if later deals had finished.
func TestRun_CanceledReportsPrefix(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		a := newPacedArena(t, 30)
		a.First, a.Workers = 5, 2
		var slow atomic.Int64
		seat := a.Seats[0].New
		a.Seats[0].New = func(pick func(n int) int) bot {
			if slow.Add(1) == 4*8 { // block one deal while the other worker plays later ones
				<-ctx.Done()
				synctest.Wait() // until the cancellation has reached Run's own context
			}
			return seat(pick)
		}
		last := a.Score
		var matches atomic.Int64
		a.Score = func(s president.State) []arena.Score {
			if matches.Add(1) == 4*20 {
				cancel()
			}
			return last(s)
		}
		r, err := a.Run(ctx)
		require.ErrorIs(t, err, context.Canceled)
		require.Contains(t, []int{6, 7}, r.Deals, "the seventh or the eighth deal waits")
		b := newArena(t, r.Deals)
		b.First = 5
		want, err := b.Run(t.Context())
		require.NoError(t, err)
		require.Equal(t, withoutTimes(want), withoutTimes(r))
	})
}

func TestRun_BadBot(t *testing.T) {
	broken := errors.New("broken")
	a := newArena(t, 3)
	a.Seats[2].New = func(func(n int) int) bot {
		return botFunc(func(context.Context, president.View, []president.Observation) (president.Action, error) {
			return president.Action{}, broken
		})
	}
	r, err := a.Run(t.Context())
	require.ErrorIs(t, err, broken)
	require.Zero(t, r.Deals)
}

func TestRun_InvalidConfiguration(t *testing.T) {
	for _, invalidate := range []func(*presidentArena){
		func(a *presidentArena) { a.Seats = nil }, func(a *presidentArena) { a.Deals = 0 }, func(a *presidentArena) { a.Deals = -1 },
		func(a *presidentArena) { a.Score = nil }, func(a *presidentArena) { a.Seats[2].New = nil },
		func(a *presidentArena) { a.First, a.Deals = math.MaxInt, 2 }, func(a *presidentArena) { a.First, a.Deals = 2, math.MaxInt },
	} {
		a := newArena(t, 1)
		invalidate(a)
		_, err := a.Run(t.Context())
		require.ErrorIs(t, err, arena.ErrArena)
	}
	for _, scores := range []int{0, 3, 5} {
		a := newArena(t, 1)
		a.Score = func(president.State) []arena.Score { return make([]arena.Score, scores) }
		r, err := a.Run(t.Context())
		require.ErrorIs(t, err, arena.ErrScore)
		require.Zero(t, r.Deals)
	}
	for _, line := range []int{-1, 0, 2} {
		mean, width := arena.Report{}.Mean(line)
		require.Zero(t, mean)
		require.Equal(t, math.Inf(1), width)
	}
}

func TestWriteCSV(t *testing.T) {
	r := arena.Report{Deals: 2, Matches: 4, Lines: []arena.Line{
		{Name: "one", Seats: 4, Points: 10, Places: []int{3, 1}, Beaten: []int{0, 3}, Met: []int{0, 4}, Products: []int{50, 0},
			Decisions: 6, Took: 4 * time.Second},
		{Name: "two", Seats: 4, Points: 5, Places: []int{1}, Beaten: []int{1, 0}, Met: []int{4, 0}, Products: []int{0, 13}},
	}}
	var out strings.Builder
	require.NoError(t, r.WriteCSV(&out))
	require.Equal(t, `name,seats,mean,interval,decisions_per_second,place_1,place_2,beats_one,beats_two
one,4,2.5000,0.0000,1.5000,0.7500,0.2500,,0.7500
two,4,1.2500,3.1766,0.0000,0.2500,0.0000,0.2500,
`, out.String())
}

// Seats that share a place do not beat each other, and a game may have no places.
func TestRun_Places(t *testing.T) {
	for _, game := range []struct{ bySeat, places, beaten []int }{
		{[]int{1, 1, 3, 4}, []int{2, 0, 1, 1}, []int{0, 2, 2, 1}},
		{[]int{0, 0, 0, 0}, []int{}, []int{0, 0, 0, 0}},
	} {
		a := newArena(t, 1)
		a.Seats = []entrant{{"a", firstActionBot}, {"b", firstActionBot}, {"c", firstActionBot}, {"d", firstActionBot}}
		a.Score = func(president.State) (scores []arena.Score) {
			for _, place := range game.bySeat {
				scores = append(scores, arena.Score{Place: place})
			}
			return scores
		}
		r, err := a.Run(t.Context())
		require.NoError(t, err)
		require.Equal(t, game.places, r.Lines[0].Places)
		require.Equal(t, game.beaten, r.Lines[0].Beaten)
	}
}

// Took is exact on synctest's virtual clock, which advances only while the bots sleep.
func TestRun_Took(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var decisions atomic.Int64
		a := newArena(t, 3)
		a.Seats[0].New = func(func(n int) int) bot {
			return botFunc(func(_ context.Context, v president.View, _ []president.Observation) (president.Action, error) {
				time.Sleep(time.Millisecond)
				decisions.Add(1)
				return v.AppendDistinct(nil)[0], nil
			})
		}
		r, err := a.Run(t.Context())
		require.NoError(t, err)
		require.EqualValues(t, decisions.Load(), r.Lines[0].Decisions)
		require.Equal(t, time.Duration(decisions.Load())*time.Millisecond, r.Lines[0].Took)
		require.Zero(t, r.Lines[1].Took)
		require.InDelta(t, 1000, r.Lines[0].PerSecond(), 1e-9)
	})
}
