package cards

// Pick returns pick(n) clamped to [0, n). It returns 0 without calling pick if
// pick is nil or n < 2. This module always calls pick through Pick, so a faulty
// source can bias results but cannot corrupt a match.
func Pick(pick func(n int) int, n int) int {
	if n < 2 || pick == nil {
		return 0
	}
	return min(max(pick(n), 0), n-1)
}

// Shuffle shuffles deck in place. Every order is equally likely if pick is
// uniform.
//
// The algorithm, Durstenfeld's Fisher-Yates shuffle, is part of the API: for i
// from len(deck)-1 down to 1, swap deck[i] and deck[pick(i+1)]. The same picks
// produce the same order on every platform and in every release.
//
// A nil pick does not shuffle: it only moves the first card to the end.
func Shuffle(deck []Card, pick func(n int) int) {
	for i := len(deck) - 1; i > 0; i-- {
		j := Pick(pick, i+1)
		deck[i], deck[j] = deck[j], deck[i]
	}
}
