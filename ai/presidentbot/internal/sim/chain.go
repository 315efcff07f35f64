package sim

import (
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Chain is a Metropolis chain over the determinizations of a view. It swaps cards between hidden hands, and visits each
// deal in proportion to how well it explains the history.
type Chain struct {
	now        Round
	likelihood [president.MaxPlayers]Likelihood // of each opponent's hand in now
	history    *History
	random     *rand.Rand
	opponents  []uint8                      // the seats with hidden cards
	known      [president.MaxPlayers]Counts // the cards that must stay in each hand (P27)
	forbidden  [president.MaxPlayers]Counts // the mask of the ranks that each hand cannot receive
}

// NewChain starts a chain at one determinization of a view. With an empty history, all are equally likely.
func NewChain(v president.View, world president.State, h *History, random *rand.Rand) *Chain {
	c := &Chain{now: FromState(world), history: h, random: random}
	for left := c.now.Active.Without(uint8(v.Seat())); left != 0; left = left.withoutFirst() {
		seat := left.first()
		c.opponents = append(c.opponents, seat)
		c.known[seat] = c.now.inCurrentOrder(CountsOf(v.Known(cards.Seat(seat))))
		c.forbidden[seat] = c.now.inCurrentOrder(forbiddenRanks(v, cards.Seat(seat)))
		c.likelihood[seat] = h.Likelihood(seat, c.now.Hand[seat])
	}
	return c
}

// forbiddenRanks returns the mask of the ranks that a seat must not receive in a swap, in normal order. A seat that gave
// its best cards to the viewer has kept nothing above them (P22), so it receives only lower ranks.
func forbiddenRanks(v president.View, seat cards.Seat) Counts {
	gaveToViewer := seat == v.Partner() && v.Role(v.Seat()) < v.Role(seat) && v.Got() != 0
	if !gaveToViewer {
		return 0
	}
	lowestGift := uint8(v.Got().Lowest().Rank())
	return oneOfEach.above(lowestGift - 1).mask()
}

// Weight returns the unnormalized likelihood of the current determinization.
func (c *Chain) Weight() float64 {
	product := 1.0
	for _, seat := range c.opponents {
		product *= c.likelihood[seat].Sum()
	}
	return product
}

// Current returns the current determinization.
func (c *Chain) Current() Round { return c.now }

// Models samples a model for each opponent, weighted by its play so far and its current hand.
func (c *Chain) Models() Models {
	models := AllHard
	for _, seat := range c.opponents {
		models[seat] = c.drawModel(&c.likelihood[seat])
	}
	return models
}

func (c *Chain) drawModel(l *Likelihood) Model {
	left := float64(c.random.Float64() * l.Sum()) // the conversion prevents a fused multiply-add, for portable results
	for model, part := range l {
		left -= part
		if left < 0 {
			return Model(model)
		}
	}
	return HardModel
}

// Step proposes to swap a card between two opponents, and accepts or rejects that.
func (c *Chain) Step() {
	if len(c.opponents) < 2 {
		return
	}
	a, b := c.drawOpponents()
	cardOfA, ok := c.drawCard(a)
	if !ok {
		return
	}
	cardOfB, ok := c.drawCard(b)
	if !ok || cardOfA == cardOfB || cardOfB&c.forbidden[a] != 0 || cardOfA&c.forbidden[b] != 0 {
		return
	}
	h := c.history
	newA, newB := h.lookup(a, c.now.Hand[a]-cardOfA+cardOfB), h.lookup(b, c.now.Hand[b]-cardOfB+cardOfA)
	// The Metropolis rule accepts with a probability of the new likelihood over the old one.
	threshold := float64(c.random.Float64() * (c.likelihood[a].Sum() * c.likelihood[b].Sum()))
	if h.productExceeds(threshold, &newA, &newB) {
		c.now.Hand[a], c.now.Hand[b] = newA.hand, newB.hand
		c.likelihood[a], c.likelihood[b] = newA.likelihood, newB.likelihood
	}
	h.store(newA)
	h.store(newB)
}

// drawOpponents picks two different opponents at random.
func (c *Chain) drawOpponents() (a, b uint8) {
	i, j := c.random.IntN(len(c.opponents)), c.random.IntN(len(c.opponents)-1)
	if j >= i {
		j++
	}
	return c.opponents[i], c.opponents[j]
}

// drawCard picks one of a seat's hidden cards at random. It reports false if there is none.
func (c *Chain) drawCard(seat uint8) (card Counts, ok bool) {
	hidden := c.now.Hand[seat] - c.known[seat]
	if hidden == 0 {
		return 0, false
	}
	index := c.random.IntN(hidden.Len())
	for rank, n := range hidden.Groups() {
		if index < int(n) {
			return cardsOf(rank, 1), true
		}
		index -= int(n)
	}
	return 0, false
}
