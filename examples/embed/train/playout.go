package train

import (
	"math/rand/v2"

	"github.com/cardverse/rules/president"
)

// Playout plays random matches directly on the engine until it has applied the given number of actions. It is the
// baseline for benchmarks of [Matches.Step].
func Playout(r president.Rules, actions int) {
	random := rand.NewPCG(1, 2)
	pick := func(n int) int { return uniformBelow(random.Uint64(), n) }
	initial, _ := president.New(r)
	var buffer [200]president.Action
	for s := initial; actions > 0; actions-- {
		switch s.Phase() {
		case president.Over:
			s = initial
			fallthrough
		case president.Dealing:
			for _, a := range s.Shuffled(pick) {
				s, _ = s.Next(a)
			}
		}
		legal := s.AppendDistinct(buffer[:0], s.Pending().First())
		s, _ = s.Next(legal[pick(len(legal))])
	}
}
