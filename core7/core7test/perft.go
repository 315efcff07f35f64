package core7test

import "github.com/cardverse/rules/core7"

// Perft returns the number of action sequences of the given length that can follow a state, like perft in chess. It is
// 1 for depth 0, and 0 for a depth below 0. Matches that end earlier do not count.
//
// When both seats may act, only the lower one does, because the order of choices and locks does not matter (C3, C4).
// Every sequence is played out. From the start of a match the first two levels have 120 actions each.
func Perft(s core7.State, depth int) uint64 {
	switch {
	case depth < 0:
		return 0
	case depth == 0:
		return 1
	}
	var buf [120]core7.Action
	sum := uint64(0)
	for _, a := range s.AppendLegal(buf[:0], s.Pending().First()) {
		if next, err := s.Next(a); err == nil {
			sum += Perft(next, depth-1)
		}
	}
	return sum
}
