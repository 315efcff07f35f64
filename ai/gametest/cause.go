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
	s := shrinker[S, A]{d: d, kind: first.kind, smallest: m, window: 2, begin: time.Now()}
	for !s.mayFail(m) { // widen the window until it shows the known failure
		s.window *= 8
	}
	small = d.Minimize(m, s.fails)
	return small, d.play(small, allChecks), s.expired
}

// shrinker decides which of the candidates of Minimize still show a difference.
type shrinker[S interface{ Next(A) (S, error) }, A comparable] struct {
	d        Differential[S, A]
	kind     differenceKind
	smallest Match[S, A] // the last match that failed, cut off after its failure
	window   int         // the number of final actions whose checks are enough to show the difference

	begin   time.Time
	expired bool
	hangs   int
}

// fails reports whether a candidate shows the same kind of difference.
func (s *shrinker[S, A]) fails(c Match[S, A]) bool {
	if s.followsSmallest(c) {
		return len(c.Actions) >= len(s.smallest.Actions)
	}
	if s.givesUp() || !s.mayFail(c) {
		return false
	}
	t := s.play(c, allChecks)
	loadedWrongly := t.applied == 0 && !t.aboutActions // a bug in the adapter, rather than the one being minimized
	if t.kind != s.kind || loadedWrongly {
		return false
	}
	s.smallest = Match[S, A]{c.Start, c.Players, c.Actions[:t.applied]}
	return true
}

// followsSmallest reports whether a candidate is a prefix or an extension of the smallest match, and so need not be played.
func (s *shrinker[S, A]) followsSmallest(c Match[S, A]) bool {
	n := min(len(c.Actions), len(s.smallest.Actions))
	return slices.Equal(c.Actions[:n], s.smallest.Actions[:n]) && reflect.DeepEqual(c.Start, s.smallest.Start)
}

// givesUp reports whether time has run out, which it records, or too many candidates have hung.
func (s *shrinker[S, A]) givesUp() bool {
	const timeLimit, maxHangs = 20 * time.Second, 3
	s.expired = s.d.Timeout > 0 && time.Since(s.begin) > timeLimit
	return s.expired || s.hangs >= maxHangs
}

// mayFail reports whether a candidate is worth playing with all checks. These take most of the time, and most candidates
// pass, so with Thorough a long one first gets only the checks of its last positions.
func (s *shrinker[S, A]) mayFail(c Match[S, A]) bool {
	from := len(c.Actions) - s.window
	if !s.d.Thorough || from <= s.window {
		return true
	}
	return s.play(c, func(k check) bool { return k.step >= from }).diff != nil
}

// play plays a candidate, and counts a hang.
func (s *shrinker[S, A]) play(c Match[S, A], only func(check) bool) *trial[S, A] {
	t := s.d.play(c, only)
	if t.kind == timedOut {
		s.hangs++
	}
	return t
}

// attribute finds the checks without which a match would pass: the one that fails, and earlier ones that change the engine.
// It returns them with a trial that has no other probes.
func (d Differential[S, A]) attribute(m Match[S, A], t *trial[S, A]) (*trial[S, A], map[check]bool) {
	s := causeSearch[S, A]{d: d, match: m, failing: t, passed: t.checks, needed: map[check]bool{}}
	if t.inCheck {
		last := len(t.checks) - 1
		s.needed[t.checks[last]] = true
		s.passed = t.checks[:last]
	}
	// Without readings, an engine that queues its events until they are read fails in another way. So the readings
	// are kept unless the match passes without them.
	s.narrow(check.isReading)
	if s.failing.kind != timedOut && d.play(m, s.isNeeded).diff == nil {
		s.narrow(s.isNeededProbe)
	}
	return s.failing, s.needed
}

// causeSearch replays a failing match with fewer and fewer checks.
type causeSearch[S interface{ Next(A) (S, error) }, A comparable] struct {
	d       Differential[S, A]
	match   Match[S, A]
	failing *trial[S, A] // the last trial that failed
	passed  []check      // the checks before the original failure, any of which may have changed the engine
	needed  map[check]bool
}

func (s *causeSearch[S, A]) isNeeded(c check) bool      { return s.needed[c] }
func (s *causeSearch[S, A]) isNeededProbe(c check) bool { return !c.isReading() && s.needed[c] }

// narrow adds to needed, from the checks that are not kept anyway. It repeatedly finds the shortest prefix of the
// candidates with which the match fails: the last check of that prefix is needed, and the later ones are not.
func (s *causeSearch[S, A]) narrow(kept func(check) bool) {
	const maxCauses = 8
	candidates := slices.DeleteFunc(slices.Clone(s.passed), kept)
	for len(candidates) > 0 && !s.failsWith(nil, kept) {
		if len(s.needed) > maxCauses {
			s.needed = s.neededWith(candidates)
			return
		}
		n := sort.Search(len(candidates)-1, func(i int) bool { return s.failsWith(candidates[:i+1], kept) })
		s.needed[candidates[n]] = true
		candidates = candidates[:n]
	}
}

// failsWith reports whether the match fails with the needed checks, the kept ones and some more.
func (s *causeSearch[S, A]) failsWith(more []check, kept func(check) bool) bool {
	selected := s.neededWith(more)
	t := s.d.play(s.match, func(c check) bool { return selected[c] || kept(c) })
	// An earlier failure does not count: the other probes hide it, so its shorter record would pass Check.
	if t.diff == nil || t.applied < s.failing.applied {
		return false
	}
	s.failing = t
	return true
}

// neededWith returns a new set of the needed checks and some more.
func (s *causeSearch[S, A]) neededWith(more []check) map[check]bool {
	set := maps.Clone(s.needed)
	for _, c := range more {
		set[c] = true
	}
	return set
}
