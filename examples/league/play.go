package main

import (
	"cmp"
	"context"
	"slices"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
)

// start returns the initial match, from which every deal is played.
func (c settings) start() (match.Match, error) {
	if c.Game == "core7" {
		return match.NewCore7(core7.Default())
	}
	return match.NewPresident(c.Rules)
}

// run plays the requested matches.
func (o options) run(ctx context.Context, progress func(done int)) (all arena.Report, err error) {
	m, err := o.start()
	if err != nil {
		return all, err
	}
	l := match.League{Levels: o.Levels, First: o.From, Deals: o.Deals, Seed: o.Seed, Workers: o.workers, Progress: progress}
	if !o.sure {
		return l.Play(ctx, m)
	}
	// Play in growing batches, so that the stopping point does not depend on the number of workers.
	for batch := firstBatch; ; batch += batch / 2 {
		before := all.Deals
		l.First, l.Deals = o.From+before, min(batch, o.Deals-before)
		l.Progress = func(done int) { progress(before + done) }
		report, err := l.Play(ctx, m)
		if before > 0 {
			report, _ = arena.Merge(all, report) // the bots are the same
		}
		all = report
		if err != nil || all.Deals == o.Deals || significant(all) {
			return all, err
		}
	}
}

const (
	// firstBatch is the number of deals played before the first significance test.
	firstBatch = 24
	// significance is the threshold in standard errors. The test is repeated after every batch, so two would be too
	// low. With three, equal levels give a false positive in 1 of 20 runs of a million deals.
	significance = 3
)

// ranking returns the indexes of a report's lines, strongest first.
func ranking(r arena.Report) []int {
	lines := make([]int, len(r.Lines))
	for i := range lines {
		lines[i] = i
	}
	slices.SortStableFunc(lines, func(a, b int) int {
		meanA, _ := r.Mean(a)
		meanB, _ := r.Mean(b)
		return cmp.Compare(meanB, meanA)
	})
	return lines
}

// significant reports whether all adjacent levels in the ranking differ significantly.
func significant(r arena.Report) bool {
	lines := ranking(r)
	for i := range lines[1:] {
		mean, width := r.Difference(lines[i], lines[i+1])
		if standardErrors(mean, width, r.Deals) < significance {
			return false
		}
	}
	return true
}
