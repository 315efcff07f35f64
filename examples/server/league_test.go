package main

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/examples/server/internal/natstest"
	"github.com/cardverse/rules/examples/server/journal"
)

// A league that cannot be played ends with the reason.
func TestLeague_InvalidOptions(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	require.ErrorContains(t, league(ctx, []string{"-levels", "easy,hard"}), "players")
	require.ErrorContains(t, league(ctx, []string{"-work"}), "-nats")
}

// Releases up to v1.7, which do not shuffle the seats, use the queues "league" and "league-bots-N".
func TestQueueName(t *testing.T) {
	require.Equal(t, "league-shuf-2", queueName("league", 2))
}

func TestStanding_OneDeal(t *testing.T) {
	report, err := part{Levels: []ai.Level{ai.Easy, ai.Easy, ai.Easy}, Rounds: 1, Deals: 1}.play(t.Context())
	require.NoError(t, err)
	require.Equal(t, "easy 2.000 ±?", standing(report))
}

// A league that is split between two workers gives the result of a single run, even if one worker stops midway.
func TestLeague(t *testing.T) {
	nc, stop, err := journal.Start(journal.Node{Name: "league", Dir: t.TempDir()})
	require.NoError(t, err)
	defer stop()
	whole := part{Levels: []ai.Level{ai.Easy, ai.Normal, ai.Hard}, Rounds: 1, Seed: 3, Deals: 60}
	q, err := openQueue(t.Context(), nc, "test")
	require.NoError(t, err)
	first, stopFirst := context.WithCancel(t.Context())
	second, stopSecond := context.WithCancel(t.Context())
	defer stopSecond()
	defer stopFirst()
	go func() { _ = q.work(first) }()
	go func() { _ = q.work(second) }()
	for _, seed := range []uint64{3, 4} { // another run of the same name has its own results
		whole.Seed = seed
		want, err := whole.play(t.Context())
		require.NoError(t, err)
		small := whole
		small.Deals = 7
		parts, err := small.split(whole.Deals)
		require.NoError(t, err)
		require.NoError(t, q.enqueue(t.Context(), parts))
		got, err := q.collect(t.Context(), parts, func(r arena.Report) {
			if r.Deals > 10 {
				stopFirst()
			}
		})
		require.NoError(t, err)
		stopFirst()
		for _, r := range []arena.Report{want, got} {
			for i := range r.Lines {
				r.Lines[i].Took = 0
			}
		}
		require.Equal(t, want, got)
		require.True(t, got.Shuffled)
	}
}

// A run survives an outage and a redelivery without counting a part twice.
func TestLeague_Outage(t *testing.T) {
	ns := natstest.New(t)
	settings := options{nats: ns.URL}
	nc, stop, err := settings.connectLog(slog.New(slog.DiscardHandler))
	require.NoError(t, err)
	defer stop()
	q, err := openQueue(t.Context(), nc, "test")
	require.NoError(t, err)
	whole := part{Levels: []ai.Level{ai.Easy, ai.Easy, ai.Easy}, Rounds: 1, Seed: 3, Deals: 1}
	parts, err := whole.split(20)
	require.NoError(t, err)
	require.NoError(t, q.enqueue(t.Context(), parts))
	require.NoError(t, q.enqueue(t.Context(), parts)) // as a second coordinator would

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	sum := make(chan arena.Report, 1)
	go func() {
		r, err := q.collect(ctx, parts, func(arena.Report) {})
		assert.NoError(t, err)
		sum <- r
	}()
	ns.Stop()
	workerErr := make(chan error, 1)
	go func() { workerErr <- q.work(ctx) }()
	time.Sleep(500 * time.Millisecond) // the length of the outage
	ns.Start()
	select {
	case r := <-sum:
		require.Equal(t, 20, r.Deals)
	case err := <-workerErr:
		require.NoError(t, err, "the worker stopped")
	case <-time.After(time.Minute):
		require.Fail(t, "the run does not resume")
	}
	for _, part := range parts {
		_, err := q.js.Publish(t.Context(), q.subject("part", part), part)
		require.NoError(t, err)
	}
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		info, err := q.parts.Info(t.Context())
		require.NoError(c, err)
		require.Zero(c, info.NumPending)
		require.Zero(c, info.NumAckPending)
	}, 10*time.Second, 10*time.Millisecond)
	info, err := q.results.Info(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, 20, info.State.LastSeq, "a part was played twice")
}
