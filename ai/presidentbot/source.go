package presidentbot

import (
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/president"
)

// source samples determinizations from several Markov chains in rotation,
// because a single chain mixes slowly. Chains start on first use.
type source struct {
	search  *search
	history sim.History
	known   bool // there is a history
	chains  []*sim.Worlds
	turn    int
}

// Sampler parameters: the number of chains, the random candidates for each
// chain's start, and the burn-in and thinning, in card swaps. Without a history
// the distribution is uniform and needs no burn-in.
const (
	chains = 24
	starts = 16
	warmUp = 100
	apart  = 6
)

func (s *search) newSource(past []president.Observation) *source {
	x := &source{search: s}
	if s.view.Phase() == president.Playing {
		x.history, x.known = sim.Recall(s.view, past)
	}
	return x
}

// next returns the next world.
func (x *source) next() (sim.Round, sim.Ways) {
	if len(x.chains) < chains {
		chain := x.start()
		x.chains = append(x.chains, chain)
		return chain.Now(), chain.Ways()
	}
	chain := x.chains[x.turn]
	x.turn = (x.turn + 1) % chains
	for range apart {
		chain.Step()
	}
	return chain.Now(), chain.Ways()
}

// start starts a chain.
func (x *source) start() *sim.Worlds {
	best := x.random()
	if !x.known {
		return best
	}
	for range starts - 1 {
		if chain := x.random(); chain.Likely() > best.Likely() {
			best = chain
		}
	}
	for range warmUp {
		best.Step()
	}
	return best
}

func (x *source) random() *sim.Worlds {
	s := x.search
	return sim.NewWorlds(s.view, s.view.Sample(s.random.IntN), &x.history, s.random)
}
