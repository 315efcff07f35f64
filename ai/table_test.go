package ai_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func TestPlay_WholeMatches(t *testing.T) {
	for seed := range uint64(20) {
		start, err := core7.New(core7.Default())
		require.NoError(t, err)
		pick := seededPick(seed)
		bot := randomBot[core7.View, core7.Observation, core7.Action](pick)
		table := core7Table{Bots: []core7Bot{bot, bot}}
		end, actions, err := playFrom(t.Context(), &table, start)
		require.NoError(t, err)
		require.Equal(t, core7.Over, end.Phase())
		record := core7.Record{Actions: actions}
		for step, err := range record.Replay() {
			require.NoError(t, err)
			start = step.State
		}
		require.Equal(t, end, start)
	}
	table, start := newPresidentTable(t, 1)
	end, actions, err := playFrom(t.Context(), &table, start)
	require.NoError(t, err)
	require.Equal(t, president.Over, end.Phase())
	for _, a := range actions {
		start, err = start.Next(a)
		require.NoError(t, err)
	}
	require.Equal(t, end, start)
}

// A bot receives exactly its seat's view and observations, in order.
func TestPlay_PassesViewAndObservations(t *testing.T) {
	table, start := newPresidentTable(t, 3)
	observed := make([][]president.Observation, 4)
	var now president.State
	now = start
	table.Watch = func(m ai.Move[president.State, president.Action, president.Event]) {
		require.Equal(t, now, m.Before)
		now = m.State
		require.Equal(t, m.Action.By(), m.By)
		for seat := range observed {
			for _, e := range m.Events {
				observed[seat] = append(observed[seat], e.For(cards.Seat(seat)))
			}
		}
	}
	for seat, inner := range table.Bots {
		table.Bots[seat] = presidentFunc(func(ctx context.Context, v president.View, past []president.Observation) (president.Action, error) {
			require.Equal(t, now.View(cards.Seat(seat)), v)
			require.Equal(t, observed[seat], past)
			return inner.Choose(ctx, v, past)
		})
	}
	_, _, err := playFrom(t.Context(), &table, start)
	require.NoError(t, err)
}

// With any verb, printing a Move shows only public information.
func TestMove_Prints(t *testing.T) {
	start, err := core7.New(core7.Default())
	require.NoError(t, err)
	var logs [2][]string
	for i, text := range []string{"RRRRRRR", "RGBXXXX"} {
		hand, err := core7.ParseHand(text)
		require.NoError(t, err)
		first := core7bot.Func(func(_ context.Context, v core7.View, _ []core7.Observation) (core7.Action, error) {
			if v.Phase() == core7.Choosing {
				return core7.Choose(v.Seat(), hand), nil
			}
			return v.AppendLegal(nil)[0], nil
		})
		table := core7Table{Bots: []core7Bot{first, first}, Watch: func(m ai.Move[core7.State, core7.Action, core7.Event]) {
			for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%d", "%x", "%q"} {
				logs[i] = append(logs[i], fmt.Sprintf(verb, m), fmt.Sprintf(verb, &m))
			}
			_, err := json.Marshal(m)
			require.Error(t, err)
		}}
		_, _, err = playFrom(t.Context(), &table, start)
		require.NoError(t, err)
	}
	hidden := 3 * 14 // two hands chosen, and the first color locked
	require.Equal(t, logs[0][:hidden], logs[1][:hidden])
	require.Equal(t, "[0:locked] then core7/1 RGB 7/7 */- -", logs[0][hidden-1])
}

// The match is unaffected if a bot overwrites a list of actions or Watch overwrites the events. The observations have
// no spare capacity, so a bot can safely append to them.
func TestPlay_CallbacksCannotCorruptMatch(t *testing.T) {
	baseline, start := newPresidentTable(t, 5)
	want, _, err := playFrom(t.Context(), &baseline, start)
	require.NoError(t, err)
	table, _ := newPresidentTable(t, 5)
	for seat, inner := range table.Bots {
		table.Bots[seat] = presidentFunc(func(ctx context.Context, v president.View, past []president.Observation) (president.Action, error) {
			a, err := inner.Choose(ctx, v, past)
			list := v.AppendDistinct(nil)
			clear(list[:cap(list)])
			require.Equal(t, len(past), cap(past))
			return a, err
		})
	}
	table.Watch = func(m ai.Move[president.State, president.Action, president.Event]) { clear(m.Events) }
	end, _, err := playFrom(t.Context(), &table, start)
	require.NoError(t, err)
	require.Equal(t, want, end)
}

// A failing bot is reported as a BotError, and leaves a valid match that can be resumed.
func TestPlay_FailingBot(t *testing.T) {
	broken := errors.New("broken")
	bad := map[string]struct {
		choose presidentFunc
		want   error
	}{
		"an error": {func(context.Context, president.View, []president.Observation) (president.Action, error) {
			return president.Action{}, broken
		}, broken},
		"a panic": {func(context.Context, president.View, []president.Observation) (president.Action, error) {
			var list []president.Action
			return list[3], nil
		}, ai.ErrPanic},
		"no action": {func(context.Context, president.View, []president.Observation) (president.Action, error) {
			return president.Action{}, nil
		}, president.ErrNotYours},
		"another seat's action": {func(_ context.Context, v president.View, _ []president.Observation) (president.Action, error) {
			return president.Pass(v.Seat() + 1), nil
		}, president.ErrNotYours},
		"an illegal action": {func(_ context.Context, v president.View, _ []president.Observation) (president.Action, error) {
			return president.Play(v.Seat(), 0), nil
		}, president.ErrNoCards},
	}
	for name, c := range bad {
		t.Run(name, func(t *testing.T) {
			table, start := newPresidentTable(t, 9)
			table.Bots[2] = c.choose
			state, actions, err := playFrom(t.Context(), &table, start)
			var failure *ai.BotError
			require.ErrorAs(t, err, &failure)
			require.ErrorIs(t, err, c.want)
			require.Equal(t, cards.Seat(2), failure.Seat)
			require.Contains(t, err.Error(), "seat 2")
			require.NoError(t, state.Validate())
			require.True(t, state.Pending().Has(2))
			again := start
			for _, a := range actions {
				again, err = again.Next(a)
				require.NoError(t, err)
			}
			require.Equal(t, state, again)

			// With a fallback, the match resumes and finishes despite the failures.
			failures := 0
			table.Fallback = randomBot[president.View, president.Observation, president.Action](seededPick(1))
			table.Failed = func(e *ai.BotError) {
				if !errors.Is(e, president.ErrReturning) { // the reason for rejecting a play during an exchange
					require.ErrorIs(t, e, c.want)
				}
				require.Equal(t, cards.Seat(2), e.Seat)
				failures++
			}
			end, _, err := playFrom(t.Context(), &table, state)
			require.NoError(t, err)
			require.Equal(t, president.Over, end.Phase())
			require.Positive(t, failures)

			// If the fallback fails too, Play stops and the state is unchanged.
			table.Fallback = c.choose
			stopped, more, err := playFrom(t.Context(), &table, state)
			require.ErrorAs(t, err, &failure)
			require.Equal(t, state, stopped)
			require.Empty(t, more)
		})
	}
}

// The test runs on synctest's virtual clock, so that machine load cannot cause a timeout.
func TestPlay_StalledBot(t *testing.T) { synctest.Test(t, testStalledBot) }

func testStalledBot(t *testing.T) {
	table, start := newPresidentTable(t, 11)
	table.Limit = time.Millisecond
	release := make(chan struct{})
	defer close(release)
	table.Bots[0] = presidentFunc(func(context.Context, president.View, []president.Observation) (president.Action, error) {
		<-release
		return president.Action{}, nil
	})
	state, _, err := playFrom(t.Context(), &table, start)
	require.ErrorIs(t, err, ai.ErrStalled)
	require.NoError(t, state.Validate())
	require.True(t, state.Pending().Has(0))

	// A bot that watches its context sees the deadline before it counts as stalled.
	table.Bots[0] = presidentFunc(func(ctx context.Context, _ president.View, _ []president.Observation) (president.Action, error) {
		<-ctx.Done()
		return president.Action{}, ctx.Err()
	})
	_, _, err = playFrom(t.Context(), &table, start)
	require.ErrorIs(t, err, context.DeadlineExceeded)
}

func TestPlay_Canceled(t *testing.T) {
	table, start := newPresidentTable(t, 13)
	ctx, cancel := context.WithCancel(t.Context())
	count := 0
	table.Watch = func(ai.Move[president.State, president.Action, president.Event]) {
		if count++; count == 20 {
			cancel()
		}
	}
	state, actions, err := playFrom(ctx, &table, start)
	require.ErrorIs(t, err, context.Canceled)
	require.Len(t, actions, 20)
	require.NoError(t, state.Validate())
}

// Play succeeds if the context is canceled only after the last action.
func TestPlay_CanceledAfterLastAction(t *testing.T) {
	table, start := newPresidentTable(t, 13)
	ctx, cancel := context.WithCancel(t.Context())
	table.Watch = func(m ai.Move[president.State, president.Action, president.Event]) {
		if m.State.Phase() == president.Over {
			cancel()
		}
	}
	state, _, err := playFrom(ctx, &table, start)
	require.NoError(t, err)
	require.Equal(t, president.Over, state.Phase())
	require.Error(t, ctx.Err())
}

// dealtMatch returns a table of random bots, and a match in which seat 0 is to lead.
func dealtMatch(t *testing.T) (presidentTable, *president.Host) {
	table, start := newPresidentTable(t, 1)
	match := game.NewHost(start, 4)
	_, err := table.Step(t.Context(), match)
	require.NoError(t, err)
	return table, match
}

// Expert returns its best move so far when its context ends. A deadline is thinking time, but a cancellation is not.
func TestStep_ContextEndsDuringSearch(t *testing.T) {
	for _, c := range []struct {
		name       string
		limit      time.Duration
		asFallback bool
		want       error // also selects a cancellation before the deadline
	}{
		{name: "canceled", want: context.Canceled},
		{name: "canceled with a limit", limit: time.Hour, want: context.Canceled},
		{name: "canceled in the fallback", asFallback: true, want: context.Canceled},
		{name: "deadline"},
		{name: "deadline in the fallback", asFallback: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			if c.want != nil {
				time.AfterFunc(time.Second, cancel)
			}
			pick := seededPick(1)
			expert, err := presidentbot.New(ai.Expert, func(n int) int {
				<-ctx.Done() // the search has begun
				return pick(n)
			})
			require.NoError(t, err)
			table, match := dealtMatch(t)
			table.Bots[0], table.Limit = expert, c.limit
			if c.asFallback {
				table.Bots[0], table.Fallback = presidentFunc(panickingBot), expert
			}
			moved, err := table.Step(ctx, match)
			require.Error(t, ctx.Err(), c.name)
			require.Equal(t, c.want, err, c.name)
			require.Equal(t, c.want == nil, moved, c.name)
			require.Equal(t, moved, match.Made(0) == 1, c.name)
		})
	}
}

// The end of the context explains a bot's error, but not a panic or a stall.
func TestStep_BotFailsAfterDeadline(t *testing.T) {
	for _, c := range []struct {
		limit time.Duration
		then  func()
		want  error
	}{
		{0, func() {}, nil},
		{0, func() { panic("late") }, ai.ErrPanic},
		{time.Minute, func() { panic("late") }, ai.ErrPanic},
		{time.Minute, func() { time.Sleep(time.Hour) }, ai.ErrStalled},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			var reported error
			table, match := dealtMatch(t)
			table.Limit, table.Fallback = c.limit, table.Bots[0]
			table.Failed = func(e *ai.BotError) { reported = e }
			table.Bots[0] = presidentFunc(func(ctx context.Context, _ president.View, _ []president.Observation) (president.Action, error) {
				<-ctx.Done()
				c.then()
				return president.Action{}, ctx.Err()
			})
			moved, err := table.Step(ctx, match)
			time.Sleep(time.Hour) // until a stalled bot has returned
			require.False(t, moved)
			require.Equal(t, context.DeadlineExceeded, err)
			require.ErrorIs(t, reported, c.want)
		})
	}
}

func panickingBot(context.Context, president.View, []president.Observation) (president.Action, error) {
	panic("no cards")
}

func TestBotError_Stack(t *testing.T) {
	for _, limit := range []time.Duration{0, time.Hour} {
		table, match := dealtMatch(t)
		table.Bots[0], table.Limit = presidentFunc(panickingBot), limit
		var failure *ai.BotError
		require.ErrorAs(t, table.Play(t.Context(), match), &failure)
		require.EqualError(t, failure, "ai: the bot on seat 0: panic: no cards")
		require.Regexp(t, `panickingBot\(.*\n.*table_test.go:\d+`, failure.Stack())
	}
	require.Empty(t, (&ai.BotError{Err: ai.ErrStalled}).Stack())
	require.Empty(t, (*ai.BotError)(nil).Stack())
}

// With a Limit, a failed assertion in a bot ends a goroutine of the Table.
func TestStep_Goexit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table, match := dealtMatch(t)
		table.Limit = time.Hour
		table.Bots[0] = presidentFunc(func(context.Context, president.View, []president.Observation) (president.Action, error) {
			runtime.Goexit()
			return president.Action{}, nil
		})
		start := time.Now()
		_, err := table.Step(t.Context(), match)
		require.Zero(t, time.Since(start), "the bubble's clock advances only while Step waits")
		require.ErrorIs(t, err, ai.ErrPanic)
		require.ErrorContains(t, err, "runtime.Goexit")
		var failure *ai.BotError
		require.ErrorAs(t, err, &failure)
		require.Contains(t, failure.Stack(), "TestStep_Goexit")
	})
}

func TestStep_HugeLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, limit := range []time.Duration{math.MaxInt64, math.MaxInt64/2 + 1} {
			table, match := dealtMatch(t)
			table.Limit = limit
			table.Bots[0] = presidentFunc(func(ctx context.Context, v president.View, _ []president.Observation) (president.Action, error) {
				time.Sleep(time.Hour)
				return firstDistinct(v), ctx.Err()
			})
			_, err := table.Step(t.Context(), match)
			require.NoError(t, err)
		}
	})
}

func TestPlay_MissingBotOrDeal(t *testing.T) {
	table, start := newPresidentTable(t, 1)
	deal := table.Deal
	table.Deal = nil
	_, _, err := playFrom(t.Context(), &table, start)
	require.ErrorIs(t, err, ai.ErrSeats)
	table.Deal = func(president.State) []president.Action { return nil }
	_, _, err = playFrom(t.Context(), &table, start)
	require.ErrorIs(t, err, ai.ErrSeats)
	table.Deal = func(s president.State) []president.Action { return []president.Action{president.Pass(0)} }
	_, _, err = playFrom(t.Context(), &table, start)
	require.ErrorIs(t, err, president.ErrDealing)
	table.Deal = deal
	for _, bots := range [][]presidentBot{nil, table.Bots[:3], {nil, nil, nil, nil}} {
		table.Bots = bots
		_, _, err = playFrom(t.Context(), &table, start)
		require.ErrorIs(t, err, ai.ErrSeats)
	}
}

// A panic in Deal is reported like one in a bot. A nil context is never canceled.
func TestPlay_PanickingDeal(t *testing.T) {
	var nilCtx context.Context
	table, start := newPresidentTable(t, 1)
	deal := table.Deal
	table.Deal = func(s president.State) []president.Action { return s.Shuffled(nil)[7:] }
	match := game.NewHost(start, 4)
	err := table.Play(nilCtx, match)
	var failure *ai.BotError
	require.ErrorAs(t, err, &failure)
	require.ErrorIs(t, err, ai.ErrPanic)
	require.Equal(t, cards.Chance, failure.Seat)
	require.Empty(t, match.Actions())
	table.Deal = deal
	require.NoError(t, table.Play(nilCtx, match))
	require.Zero(t, match.Pending())
}

// The error includes the text of the panic value, or "no text" if it has none or its Error method panics.
func TestPlay_ReportsPanicValue(t *testing.T) {
	for value, text := range map[any]string{
		"no cards": "no cards", ai.ErrStalled: "timed out", ai.Hard: "hard", 7: "no text", (*fs.PathError)(nil): "no text",
	} {
		table, start := newPresidentTable(t, 1)
		table.Deal = func(president.State) []president.Action { panic(value) }
		err := table.Play(t.Context(), game.NewHost(start, 4))
		require.ErrorIs(t, err, ai.ErrPanic)
		require.EqualError(t, err, "ai: the bot on seat chance: panic: "+text)
	}
}

// Bots and a human play a match that is reloaded from its record after every Step. Each bot still receives all of its
// seat's observations, including those from before the reload.
func TestStep_HumanSeat(t *testing.T) {
	table, _ := newPresidentTable(t, 2)
	table.Bots[1] = nil
	match, err := president.NewHost(president.Default(4))
	require.NoError(t, err)
	for seat, inner := range table.Bots {
		if inner != nil {
			table.Bots[seat] = presidentFunc(func(ctx context.Context, v president.View, past []president.Observation) (president.Action, error) {
				transcript, err := president.RecordOf(match).For(v.Seat())
				require.NoError(t, err)
				require.Equal(t, transcript.Observations, past)
				return inner.Choose(ctx, v, past)
			})
		}
	}
	pick, submitted := seededPick(9), 0
	for match.Pending() != 0 {
		moved, err := table.Step(t.Context(), match)
		require.NoError(t, err)
		if moved {
			match, err = president.RecordOf(match).Host()
			require.NoError(t, err)
			continue
		}
		require.Equal(t, cards.SeatsOf(1), match.Pending())
		err = table.Play(t.Context(), match)
		require.ErrorIs(t, err, ai.ErrSeats)
		require.ErrorContains(t, err, "Table.Step")
		legal := match.View(1).AppendLegal(nil)
		_, err = match.Submit(1, submitted, legal[pick(len(legal))])
		require.NoError(t, err)
		submitted++
	}
	moved, err := table.Step(t.Context(), match)
	require.False(t, moved)
	require.NoError(t, err)
	require.Positive(t, submitted)
}

// BenchmarkPlay reports the time per round, which should not depend on the length of the match.
func BenchmarkPlay(b *testing.B) {
	for _, rounds := range []int{10, 100, 1000} {
		b.Run(fmt.Sprint(rounds, "rounds"), func(b *testing.B) {
			rules := president.Default(4)
			rules.Rounds = rounds
			for b.Loop() {
				match, err := president.NewHost(rules)
				require.NoError(b, err)
				pick := seededPick(1)
				table := presidentbot.Table{Deal: func(s president.State) []president.Action { return s.Shuffled(pick) }}
				for range 4 {
					bot, err := presidentbot.New(ai.Easy, pick)
					require.NoError(b, err)
					table.Bots = append(table.Bots, bot)
				}
				require.NoError(b, table.Play(b.Context(), match))
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*rounds), "µs/round")
		})
	}
}
