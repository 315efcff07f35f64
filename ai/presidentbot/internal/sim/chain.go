package sim

import (
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Chain is a Metropolis chain over the determinizations of a view. It swaps cards between hidden hands, and visits each
// deal in proportion to how well it explains the exchange and the history.
type Chain struct {
	now        Round
	likelihood [president.MaxPlayers]Likelihood // of each opponent's hand in now
	history    *History
	gifts      gifts
	giftWeight float64 // of now
	random     *rand.Rand
	opponents  []uint8                      // the seats with hidden cards
	known      [president.MaxPlayers]Counts // the cards that must stay in each hand (P27)
}

// NewChain starts a chain at one determinization of a view.
func NewChain(v president.View, world president.State, h *History, random *rand.Rand) *Chain {
	c := &Chain{now: FromState(world), history: h, gifts: giftsOf(v), random: random}
	c.giftWeight = c.gifts.weight(&c.now)
	for left := c.now.Active.Without(uint8(v.Seat())); left != 0; left = left.withoutFirst() {
		seat := left.first()
		c.opponents = append(c.opponents, seat)
		c.known[seat] = c.now.inCurrentOrder(CountsOf(v.Known(cards.Seat(seat))))
		c.likelihood[seat] = h.Likelihood(seat, c.now.Hand[seat])
	}
	return c
}

// Weight returns the unnormalized likelihood of the current determinization, for comparing results of View.Sample. It
// omits a gift to the viewer, which those already respect.
func (c *Chain) Weight() float64 {
	product := c.gifts.hiddenWeight(&c.now)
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
	if !ok || cardOfA == cardOfB {
		return
	}
	next := c.now
	next.Hand[a] += cardOfB - cardOfA
	next.Hand[b] += cardOfA - cardOfB
	c.propose(&next, a, b)
}

// propose applies the Metropolis rule to a deal that differs in the hands of a and b: it accepts with a probability of
// the new weight over the old one.
func (c *Chain) propose(next *Round, a, b uint8) {
	giftWeight := c.gifts.weight(next)
	if giftWeight == 0 {
		return
	}
	h := c.history
	newA, newB := h.lookup(a, next.Hand[a]), h.lookup(b, next.Hand[b])
	oldWeight := c.likelihood[a].Sum() * c.likelihood[b].Sum() * c.giftWeight
	threshold := c.random.Float64() * oldWeight / giftWeight
	if h.productExceeds(threshold, &newA, &newB) {
		c.now, c.giftWeight = *next, giftWeight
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
