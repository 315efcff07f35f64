package gametest

import "slices"

// notation returns the text of a position, or a placeholder if the game has no Notation.
func (g Game[S, V, A, E, O]) notation(s S) string {
	if g.Notation == nil {
		return "a position (set Game.Notation to see it)"
	}
	return g.Notation(s)
}

// modified reports whether s has changed since its notation was before. Copies of a state share its slices and maps, so
// comparing them cannot detect this.
func (g Game[S, V, A, E, O]) modified(s S, before string) bool {
	now := g.notation(s)
	if now == before {
		return false
	}
	return !sameBytesInAnyOrder(now, before) || !g.mayRenderAs(s, before)
}

// mayRenderAs reports whether a Notation that iterates over maps could return text. It renders s until it finds the text,
// or sees too many different orders to expect a particular one.
func (g Game[S, V, A, E, O]) mayRenderAs(s S, text string) bool {
	// A map of two entries has its rarer order 1 time in 8, so three have 8 orders, the rarest of them 1 time in 512.
	const maxOrders, maxCalls = 8, 10_000
	seen := map[string]bool{}
	for range maxCalls {
		seen[g.notation(s)] = true
		if seen[text] || len(seen) > maxOrders {
			return true
		}
	}
	return false
}

// sameBytesInAnyOrder reports whether b is a permutation of a.
func sameBytesInAnyOrder(a, b string) bool {
	sorted := func(text string) []byte { return slices.Sorted(slices.Values([]byte(text))) }
	return slices.Equal(sorted(a), sorted(b))
}
