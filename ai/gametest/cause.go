package gametest

// This file narrows down a difference that a Differential has found: to a small match, and to the calls that cause it.

import (
	"maps"
	"reflect"
	"slices"
	"sort"
	"time"
)

// shrink minimizes a match that fails at its end, and plays the result. It also reports whether time ran out.
func (d Differential[S, A]) shrink(m Match[S, A], first *trial[S, A]) (small Match[S, A], last *trial[S, A], expired bool) {
	if first.kind == timedOut { // each attempt would wait, and leave a goroutine behind
		return m, first, false
	}
	const timeLimit = 20 * time.Second
	hangs, begin := 0, time.Now()
	play := func(c Match[S, A], only func(check) bool) *trial[S, A] {
		t := d.play(c, only)
		if t.kind == timedOut {
			hangs++
		}
		return t
	}
	// The checks take most of the time, and most attempts pass. So an attempt first gets only those of its last positions,
	// as many as it takes to show the difference.
	window := 2
	failsAtEnd := func(c Match[S, A]) bool {
		from := len(c.Actions) - window
		return !d.Thorough || from <= window || play(c, func(k check) bool { return k.step >= from }).diff != nil
	}
	for !failsAtEnd(m) {
		window *= 8
	}
	smallest := m // cut off after its failure
	small = d.Minimize(m, func(c Match[S, A]) bool {
		n := min(len(c.Actions), len(smallest.Actions))
		if slices.Equal(c.Actions[:n], smallest.Actions[:n]) && reflect.DeepEqual(c.Start, smallest.Start) {
			return n == len(smallest.Actions)
		}
		if expired = d.Timeout > 0 && time.Since(begin) > timeLimit; hangs >= 3 || expired || !failsAtEnd(c) {
			return false
		}
		// A position that is wrong before any action indicates a bug in the adapter, unless it is about legality.
		t := play(c, allChecks)
		if t.kind != first.kind || t.applied == 0 && !t.legality {
			return false
		}
		smallest = Match[S, A]{c.Start, c.Players, c.Actions[:t.applied]}
		return true
	})
	return small, d.play(small, allChecks), expired
}

// attribute finds the checks without which a match would pass: the one that fails, and earlier ones that change the engine.
// It returns them with a trial that has no other probes.
func (d Differential[S, A]) attribute(m Match[S, A], t *trial[S, A]) (*trial[S, A], map[check]bool) {
	const maxCauses = 8
	needed, earlier := map[check]bool{}, t.checks
	if n := len(earlier); t.inCheck {
		needed[earlier[n-1]], earlier = true, earlier[:n-1]
	}
	with := func(more []check) map[check]bool {
		set := maps.Clone(needed)
		for _, c := range more {
			set[c] = true
		}
		return set
	}
	// search adds to needed, from the checks that are not kept anyway.
	search := func(kept func(check) bool) {
		candidates := slices.DeleteFunc(slices.Clone(earlier), kept)
		fails := func(n int) bool {
			set := with(candidates[:n])
			next := d.play(m, func(c check) bool { return set[c] || kept(c) })
			// An earlier failure does not count: the other probes hide it, so its shorter record would pass Check.
			if next.diff == nil || next.applied < t.applied {
				return false
			}
			t = next
			return true
		}
		for len(candidates) > 0 && !fails(0) {
			if len(needed) > maxCauses {
				needed = with(candidates)
				return
			}
			n := sort.Search(len(candidates)-1, func(i int) bool { return fails(i + 1) })
			needed[candidates[n]], candidates = true, candidates[:n]
		}
	}
	// Without readings, an engine that queues its events until they are read fails in another way. So the readings
	// are kept unless the match passes without them.
	search(check.isReading)
	if t.kind != timedOut && d.play(m, func(c check) bool { return needed[c] }).diff == nil {
		search(func(c check) bool { return !c.isReading() && needed[c] })
	}
	return t, needed
}
