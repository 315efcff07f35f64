package presidentbot

import (
	"math"

	"github.com/cardverse/rules/ai/internal/student"
)

// tally contains the points of a candidate's rollouts.
//
// Samples from one Markov chain are correlated, but the chains are independent. The sampling error is therefore
// estimated from the differences between the chains, not between the rollouts.
type tally struct {
	worlds, sum int
	byChain     [chains]int // the parts of sum
}

// add counts the next rollout. The sampler takes its chains in rotation, so the rollout's number identifies its chain.
func (t *tally) add(points int) {
	t.byChain[t.worlds%chains] += points
	t.worlds++
	t.sum += points
}

// mean returns the mean points. There must be a rollout.
func (t *tally) mean() float64 { return float64(t.sum) / float64(t.worlds) }

// margin returns the half-width of the mean's 95% confidence interval. It is infinite for a single rollout.
func (t *tally) margin() float64 {
	used := min(t.worlds, chains)
	// Equal rollouts do not prove that the outcome is certain, so the sum starts as if one had differed by a point.
	squares := 1.0
	for chain, sum := range t.byChain[:used] {
		// The conversions prevent fused operations, which round differently on some machines.
		deviation := float64(sum) - float64(float64(t.worldsOf(chain))*t.mean())
		squares += float64(deviation * deviation)
	}
	standardError := math.Sqrt(squares*float64(used)/float64(used-1)) / float64(t.worlds)
	return float64(student.Critical(used) * standardError)
}

// worldsOf returns the number of rollouts that came from a chain.
func (t *tally) worldsOf(chain int) int {
	if chain < t.worlds%chains {
		return t.worlds/chains + 1
	}
	return t.worlds / chains
}
