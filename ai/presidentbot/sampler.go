package presidentbot

import (
	"math/rand/v2"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/president"
)

// sampler samples determinizations from several Markov chains in rotation,
// because a single chain mixes slowly. Chains start on first use.
type sampler struct {
	view       president.View
	random     *rand.Rand
	history    sim.History
	hasHistory bool
	chains     []*sim.Chain
	turn       int // the index of the next chain, once all have started
}

const (
	chains   = 24
	starts   = 16  // the random deals among which a chain chooses its start
	burnIn   = 100 // the proposed swaps before a chain's first sample
	thinning = 6   // the proposed swaps between two of its samples
)

// newSampler returns a sampler for a view in the playing phase.
func newSampler(view president.View, past []president.Observation, random *rand.Rand) *sampler {
	s := &sampler{view: view, random: random}
	s.history, s.hasHistory = sim.NewHistory(view, past)
	return s
}

// next returns the next determinization and a model for each seat.
func (s *sampler) next() (sim.Round, sim.Models) {
	if len(s.chains) < chains {
		chain := s.startChain()
		s.chains = append(s.chains, chain)
		return chain.Current(), chain.Models()
	}
	chain := s.chains[s.turn]
	s.turn = (s.turn + 1) % chains
	for range thinning {
		chain.Step()
	}
	return chain.Current(), chain.Models()
}

// startChain returns a new chain. It begins at the likeliest of several random deals and is burned in, except that
// without a history or an exchange, all deals are equally likely.
func (s *sampler) startChain() *sim.Chain {
	best := s.randomChain()
	if !s.hasHistory && !sim.HasExchange(s.view.Rules(), s.view.Round()) {
		return best
	}
	for range starts - 1 {
		if chain := s.randomChain(); chain.Weight() > best.Weight() {
			best = chain
		}
	}
	for range burnIn {
		best.Step()
	}
	return best
}

func (s *sampler) randomChain() *sim.Chain {
	return sim.NewChain(s.view, s.view.Sample(s.random.IntN), &s.history, s.random)
}
