package sim

import "slices"

// Likelihood holds, for each [Model], the unnormalized probability that a seat with a certain hand plays by that model
// and makes its observed moves.
type Likelihood [numModels]float64

// Sum returns the likelihood over all models.
func (l *Likelihood) Sum() float64 {
	sum := 0.0
	for _, x := range l {
		sum += x
	}
	return sum
}

// prior is the probability of each model before any move.
var prior = Likelihood{EasyModel: 0.1, NormalModel: 0.1, HardModel: 0.8}

// These constants keep the inference soft, so that unfamiliar play does not rule out the true hand.
const (
	// halvingGap is the difference in score that halves the probability of a move of the Hard model.
	halvingGap = Logit * 8 / 5
	// randomMoveRate is the probability that any model makes a random move.
	randomMoveRate = 0.02
)

// update multiplies l by each model's probability that the acting seat chooses m among its legal moves.
func (l *Likelihood) update(r *Round, m Move) {
	var list Moves
	moves := list[:r.List(&list)]
	if len(moves) < 2 {
		return
	}
	byChance := randomMoveRate / float64(len(moves))
	// The conversion prevents a fused multiply-add, which rounds differently on some machines.
	l[HardModel] *= float64((1-randomMoveRate)*hardProbability(r, moves, m)) + byChance
	l[EasyModel] *= fixedProbability(r.Easy() == m, byChance)
	l[NormalModel] *= fixedProbability(r.Normal() == m, byChance)
}

// fixedProbability returns the probability of a move for a model that has only one choice, apart from random moves.
func fixedProbability(isChoice bool, byChance float64) float64 {
	if isChoice {
		return 1 - randomMoveRate + byChance
	}
	return byChance
}

// hardProbability returns the probability of m under a softmax of Fast's scores.
func hardProbability(r *Round, moves []Move, m Move) float64 {
	var scores Scores
	Fast.Score(r, moves, &scores)
	bestScore := slices.Max(scores[:len(moves)])
	total, weightOfM := 0.0, 0.0
	for i, move := range moves {
		weight := halves[min((bestScore-scores[i])*stepsPerHalving/halvingGap, len(halves)-1)]
		total += weight
		if move == m {
			weightOfM = weight
		}
	}
	return weightOfM / total
}

const stepsPerHalving = 8

// halves[i] is one half to the power of i/stepsPerHalving.
var halves = func() (table [128]float64) {
	const step = 0.917004043204671231743541594794142 // the eighth root of one half
	x := 1.0
	for i := range table {
		table[i] = x
		x *= step
	}
	return table
}()

// partialLikelihood is the likelihood of some of a seat's moves, given its current hand. Each further move can only lower it.
type partialLikelihood struct {
	hand       Counts
	seat       uint8
	moves      uint8 // how many of History.moves it covers
	likelihood Likelihood
}

// Likelihood returns the likelihood of a seat's moves, given its current hand, which must not be empty.
func (h *History) Likelihood(seat uint8, hand Counts) Likelihood {
	p := h.lookup(seat, hand)
	for h.advance(&p) {
	}
	h.store(p)
	return p.likelihood
}

// advance extends p by one move. It reports false if no move is left.
func (h *History) advance(p *partialLikelihood) bool {
	if int(p.moves) >= len(h.moves[p.seat]) {
		return false
	}
	observed := &h.moves[p.seat][p.moves]
	r, hand := observed.round, p.hand
	if r.Reversed != h.reversed {
		hand = hand.Flip()
	}
	r.Hand[p.seat] = hand + observed.later
	p.likelihood.update(&r, observed.move)
	p.moves++
	return true
}

// productExceeds reports whether the product of two complete likelihoods exceeds threshold; if so, it completes a and b.
// Most calls fail, so it advances the two alternately and stops as soon as their product is too low.
func (h *History) productExceeds(threshold float64, a, b *partialLikelihood) bool {
	for threshold < a.likelihood.Sum()*b.likelihood.Sum() {
		behind, ahead := a, b
		if b.moves < a.moves {
			behind, ahead = b, a
		}
		if !h.advance(behind) && !h.advance(ahead) {
			return true
		}
	}
	return false
}

// Chains revisit the same hands often, so partial likelihoods are kept in a direct-mapped cache.
const (
	cacheBits = 12
	cacheSize = 1 << cacheBits
)

// lookup returns the cached likelihood of a hand, or a new one that covers no moves.
func (h *History) lookup(seat uint8, hand Counts) partialLikelihood {
	if h.cache == nil {
		h.cache = make([]partialLikelihood, cacheSize)
	}
	if cached := &h.cache[cacheSlot(seat, hand)]; cached.hand == hand && cached.seat == seat {
		return *cached
	}
	return partialLikelihood{hand: hand, seat: seat, likelihood: prior}
}

func (h *History) store(p partialLikelihood) { h.cache[cacheSlot(p.seat, p.hand)] = p }

// cacheSlot uses Fibonacci hashing.
func cacheSlot(seat uint8, hand Counts) uint64 {
	return (uint64(hand)*0x9e3779b97f4a7c15)>>(64-cacheBits) ^ uint64(seat)
}
