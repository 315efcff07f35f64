package presidenttest

import "github.com/cardverse/rules/president"

// Perft counts the action sequences of the given length that can follow a state, like perft in chess. Depth 0 returns
// 1. Actions come from the full list, so plays that differ only in suits are all counted;
// see [PerftPlays].
//
// While both returns of the exchange are due, only the lowest seat acts, since their order changes nothing (P24). Deals
// are not counted, so sequences end with the round.
func Perft(s president.State, depth int) uint64 { return perft(s, depth, false, actionBuffer(depth)) }

// PerftPlays is like [Perft] but counts one play per rank and size, as listed by State.AppendDistinct.
func PerftPlays(s president.State, depth int) uint64 {
	return perft(s, depth, true, actionBuffer(depth))
}

// actionBuffer allocates one buffer for the action lists of all depths. Its size is an estimate: append grows a buffer
// that is too small.
func actionBuffer(depth int) []president.Action {
	const (
		spare           = 100
		actionsPerDepth = 40
		maxDepth        = 100 // the largest depth to allocate for
	)
	return make([]president.Action, 0, spare+actionsPerDepth*min(max(depth, 0), maxDepth))
}

func perft(s president.State, depth int, distinct bool, lists []president.Action) uint64 {
	switch {
	case depth < 0:
		return 0
	case depth == 0:
		return 1
	}
	base := len(lists)
	if seat := s.Pending().First(); distinct {
		lists = s.AppendDistinct(lists, seat)
	} else {
		lists = s.AppendLegal(lists, seat)
	}
	sum := uint64(0)
	for _, a := range lists[base:] {
		if next, err := s.Next(a); err == nil {
			sum += perft(next, depth-1, distinct, lists)
		}
	}
	return sum
}
