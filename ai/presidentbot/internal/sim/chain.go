package sim

import (
	"math/bits"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Chain is a Metropolis chain over the determinizations of a view. It swaps cards between hidden hands, and visits each
// deal in proportion to how well it explains the history.
type Chain struct {
	now        Round
	likelihood [president.MaxPlayers]Likelihood
	history    *History
	random     *rand.Rand
	others     []uint8                      // the seats with hidden cards
	fixed      [president.MaxPlayers]Counts // cards known to be in each hand
	below      [president.MaxPlayers]Counts // the ranks that a seat may receive; limited for a giver (P22)
}

// NewChain starts a chain at one determinization of a view. With an empty history, all are equally likely.
func NewChain(v president.View, world president.State, h *History, random *rand.Rand) *Chain {
	x := &Chain{now: FromState(world), history: h, random: random}
	for seat := range x.now.Players {
		at := cards.Seat(seat)
		if x.now.Active>>seat&1 == 0 || at == v.Seat() {
			continue
		}
		x.others = append(x.others, seat)
		x.fixed[seat], x.below[seat] = CountsOf(v.Known(at)), ^Counts(0)
		if at == v.Partner() && v.Role(v.Seat()) < v.Role(at) && v.Got() != 0 {
			x.below[seat] = 1<<(4*v.Got().Lowest().Rank()) - 1
		}
		if x.now.Reversed {
			x.fixed[seat], x.below[seat] = x.fixed[seat].Flip(), x.below[seat].Flip()
		}
	}
	for _, seat := range x.others {
		x.likelihood[seat] = h.Likelihood(seat, x.now.Hand[seat], x.now.Reversed)
	}
	return x
}

// Weight returns the unnormalized likelihood of the current determinization.
func (x *Chain) Weight() float64 {
	product := 1.0
	for _, seat := range x.others {
		product *= x.likelihood[seat].Sum()
	}
	return product
}

// Current returns the current determinization.
func (x *Chain) Current() Round { return x.now }

// Models samples a model for each opponent, given its history and its current hand.
func (x *Chain) Models() Models {
	all := AllHard
	for _, seat := range x.others {
		at := float64(x.random.Float64() * x.likelihood[seat].Sum()) // the conversion prevents FMA, for portable results
		for model, part := range x.likelihood[seat] {
			if at -= part; at < 0 {
				all[seat] = Model(model)
				break
			}
		}
	}
	return all
}

// Step proposes one swap, and accepts or rejects it.
func (x *Chain) Step() {
	n := len(x.others)
	if n < 2 {
		return
	}
	i, j := x.random.IntN(n), x.random.IntN(n-1)
	if j >= i {
		j++
	}
	a, b := x.others[i], x.others[j]
	mine, ok := x.draw(a)
	if !ok {
		return
	}
	other, ok := x.draw(b)
	if !ok || mine == other || other&^x.below[a] != 0 || mine&^x.below[b] != 0 {
		return
	}
	handA, handB := x.now.Hand[a]-mine+other, x.now.Hand[b]-other+mine
	threshold := float64(x.random.Float64() * (x.likelihood[a].Sum() * x.likelihood[b].Sum()))
	if likelyA, likelyB, ok := x.likelihoodsAbove(threshold, a, handA, b, handB); ok {
		x.now.Hand[a], x.now.Hand[b] = handA, handB
		x.likelihood[a], x.likelihood[b] = likelyA, likelyB
	}
}

// likelihoodsAbove returns the likelihoods of two hands, and reports whether their product exceeds threshold. Most
// proposals fail, so it stops as soon as the product is too low.
func (x *Chain) likelihoodsAbove(threshold float64, a uint8, handA Counts, b uint8, handB Counts) (_, _ Likelihood, ok bool) {
	h := x.history
	entryA, entryB := h.lookup(a, handA, x.now.Reversed), h.lookup(b, handB, x.now.Reversed)
	for !ok && threshold < entryA.likelihood.Sum()*entryB.likelihood.Sum() {
		if entryA.moves <= entryB.moves {
			ok = !h.advance(&entryA) && !h.advance(&entryB)
		} else {
			ok = !h.advance(&entryB) && !h.advance(&entryA)
		}
	}
	h.store(entryA)
	h.store(entryB)
	return entryA.likelihood, entryB.likelihood, ok
}

// draw picks one of a seat's hidden cards at random. It reports false if there is none.
func (x *Chain) draw(seat uint8) (Counts, bool) {
	hidden := x.now.Hand[seat] - x.fixed[seat]
	n := hidden.Len()
	if n == 0 {
		return 0, false
	}
	k := x.random.IntN(n)
	for {
		rank := uint8(bits.TrailingZeros64(uint64(hidden)) >> 2)
		if k -= int(hidden.Of(rank)); k < 0 {
			return rankCounts(rank, 1), true
		}
		hidden = hidden.above(rank)
	}
}
