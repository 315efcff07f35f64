package gametest

import (
	"slices"
	"sort"
)

// minimizeBudget is the total number of actions in the matches that Minimize passes to its predicate, after which it
// tries no others. Counting actions rather than time keeps the result deterministic.
const minimizeBudget = 50_000

// longMatch is the number of actions beyond which Minimize takes only the steps that need few attempts, and adds a budget
// for them in proportion to the length.
const longMatch = 2000

// maxDeletedRun is the largest number of consecutive actions that Minimize tries to delete from the middle of a match.
const maxDeletedRun = 8

// Minimize returns a small legal match for which fails is still true, or m if it finds none. It cuts off the actions
// after the failure, replaces those before it with a start position unless keepStart is set, and deletes others.
//
// Simplify, if not nil, adds the steps that are specific to a game. It passes strictly simpler matches to try, which
// reports whether a match is legal and fails; simplify should then continue from that one.
func Minimize[S interface{ Next(A) (S, error) }, A any](
	m Match[S, A], keepStart bool, fails func(Match[S, A]) bool, simplify func(m Match[S, A], try func(Match[S, A]) bool),
) Match[S, A] {
	budget, improved := minimizeBudget, true
	if len(m.Actions) > longMatch {
		budget += 32 * len(m.Actions)
	}
	try := func(c Match[S, A]) bool {
		if budget < 0 {
			return false
		}
		if _, legal := stateAfter(c.Start, c.Actions); !legal {
			return false
		}
		budget -= 1 + len(c.Actions)
		if !fails(c) {
			return false
		}
		m, improved = c, true
		return true
	}
	for fails != nil && improved {
		improved = false
		whole := m
		// The result is unused: try stores each failing prefix in m, so the search leaves m at the shortest one it finds.
		sort.Search(len(whole.Actions), func(n int) bool { return try(Match[S, A]{whole.Start, whole.Players, whole.Actions[:n:n]}) })
		if !keepStart {
			replacePrefix(m, try)
		}
		if simplify != nil {
			simplify(m, try)
		}
		for size := 1; size <= maxDeletedRun && len(m.Actions) <= longMatch && budget >= 0; size++ {
			// Try to delete each run of size actions, from the end backward. A success shortens m, so min keeps i in range.
			for i := len(m.Actions) - size; i >= 0; i = min(i-1, len(m.Actions)-size) {
				try(Match[S, A]{m.Start, m.Players, slices.Concat(m.Actions[:i], m.Actions[i+size:])})
			}
		}
	}
	return m
}

// replacePrefix keeps the last 0, 1, 2, 3, 4, 6, 9, ... actions of m and starts from the position before them, until try
// accepts such a match.
func replacePrefix[S interface{ Next(A) (S, error) }, A any](m Match[S, A], try func(Match[S, A]) bool) {
	for kept := 0; kept < len(m.Actions); kept = max(kept+1, kept*3/2) {
		cut := len(m.Actions) - kept
		if start, legal := stateAfter(m.Start, m.Actions[:cut]); legal && try(Match[S, A]{start, m.Players, m.Actions[cut:]}) {
			return
		}
	}
}

// stateAfter returns the state after some actions, and reports whether they are legal.
func stateAfter[S interface{ Next(A) (S, error) }, A any](s S, actions []A) (S, bool) {
	for _, a := range actions {
		var err error
		if s, err = s.Next(a); err != nil {
			return s, false
		}
	}
	return s, true
}
