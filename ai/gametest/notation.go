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
	// A Notation that iterates over maps varies from call to call, so look for such variation before blaming the state.
	// One map's rarest order appears within maxCalls. With more than two orders there may be several maps, whose
	// combinations can be too rare to repeat.
	const maxCalls, maxOrders = 10_000, 2
	reordered := sameBytesInAnyOrder(now, before)
	orders := map[string]bool{}
	for range maxCalls {
		text := g.notation(s)
		orders[text] = true
		bytesVary := !sameBytesInAnyOrder(text, now)
		if text == before || bytesVary || reordered && len(orders) > maxOrders {
			return false
		}
	}
	return true
}

// sameBytesInAnyOrder reports whether b is a permutation of a.
func sameBytesInAnyOrder(a, b string) bool {
	sorted := func(text string) []byte { return slices.Sorted(slices.Values([]byte(text))) }
	return a == b || slices.Equal(sorted(a), sorted(b))
}
