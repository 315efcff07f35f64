package presidentbot

import (
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/president"
)

// sampler samples determinizations from several Markov chains in rotation,
// because a single chain mixes slowly. Chains start on first use.
type sampler struct {
	search     *search
	history    sim.History
	hasHistory bool
	chains     []*sim.Chain
	turn       int
}

// Sampler parameters: the number of chains, the random candidates for each
// chain's start, and the burn-in and thinning, in card swaps. Without a history
// the distribution is uniform and needs no burn-in.
const (
	chains   = 24
	starts   = 16
	burnIn   = 100
	thinning = 6
)

func (s *search) newSampler(past []president.Observation) *sampler {
	x := &sampler{search: s}
	if s.view.Phase() == president.Playing {
		x.history, x.hasHistory = sim.NewHistory(s.view, past)
	}
	return x
}

// next returns the next determinization and a model for each seat.
func (x *sampler) next() (sim.Round, sim.Models) {
	if len(x.chains) < chains {
		chain := x.start()
		x.chains = append(x.chains, chain)
		return chain.Current(), chain.Models()
	}
	chain := x.chains[x.turn]
	x.turn = (x.turn + 1) % chains
	for range thinning {
		chain.Step()
	}
	return chain.Current(), chain.Models()
}

// start returns a new chain. With a history, it begins at the likeliest of several random deals and is burned in.
func (x *sampler) start() *sim.Chain {
	best := x.random()
	if !x.hasHistory {
		return best
	}
	for range starts - 1 {
		if chain := x.random(); chain.Weight() > best.Weight() {
			best = chain
		}
	}
	for range burnIn {
		best.Step()
	}
	return best
}

func (x *sampler) random() *sim.Chain {
	s := x.search
	return sim.NewChain(s.view, s.view.Sample(s.random.IntN), &x.history, s.random)
}
