package sim

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president/presidenttest"
)

// Whatever the takers return (P24), the real deal is possible for every seat, and so is the start of a chain.
func TestGifts_RealDealIsPossible(t *testing.T) {
	random := rand.New(rand.NewPCG(22, 2))
	tied, highReturns := 0, 0
	for range fulltest.Size(40, 300) {
		rules := presidenttest.Rules(random.IntN)
		rules.Rounds = 3
		forEachTurn(t, presidenttest.Match(rules, random.IntN), func(w observedState) {
			v := w.state.View(w.seat)
			g, deal, start := giftsOf(v), FromState(w.state), FromState(v.Sample(random.IntN))
			require.Positive(t, g.weight(&deal), w.state.Notation())
			require.Positive(t, g.weight(&start), w.state.Notation())
			tied += bit(g.received.weight(&deal) < 1)
			highReturns += bit(g.hidden[0].weight(&deal) == highReturnWeight)
		})
	}
	require.Greater(t, tied, 20)
	require.Greater(t, highReturns, 20)
}

func TestP23_HiddenGiftWeight(t *testing.T) {
	counts := func(text string) Counts {
		set, err := cards.ParseSet(text, " ")
		require.NoError(t, err)
		return CountsOf(set)
	}
	for _, c := range []struct {
		giver, taker   string
		singles, pairs float64
	}{
		{"4c 2c", "5c Ac Ad", 0, 0},
		{"4c Rc", "5c Ac Ad 2c", 3, 3},
		{"4c Rc", "5c Rd Ac", 1 + 1.0/2, 1.0 / 2},
		{"2c 2d", "2h 2s", 2.0 / 3, 1.0 / 6},
	} {
		for size, want := range map[int]float64{1: c.singles, 2: c.pairs} {
			held := hiddenGift{size: size, taker: 1}
			deal := Round{Players: 2}
			played := hiddenGift{size: size, taker: 1, giverPlayed: counts(c.giver), takerPlayed: counts(c.taker)}
			require.InDelta(t, want+highReturnWeight, played.weight(&deal), 1e-9, "%+v, played", c)
			deal.Hand[0], deal.Hand[1] = counts(c.giver), counts(c.taker)
			deal.flip()
			require.InDelta(t, want+highReturnWeight, held.weight(&deal), 1e-9, "%+v, held after a revolution", c)
		}
	}
}

// After a gift of the ace of hearts, the giver may have the clubs and the diamonds, but not the spades.
func TestP23_ReceivedGiftWeight(t *testing.T) {
	const king, ace, two = uint8(cards.King), uint8(cards.Ace), uint8(cards.Two)
	g := receivedGift{returned: cardsOf(two, 1), rank: ace, unseen: 3, lower: 2}
	for kept, want := range map[Counts]float64{
		cardsOf(king, 4): 1, cardsOf(ace, 1): 2.0 / 3, cardsOf(ace, 2): 1.0 / 3, cardsOf(ace, 3): 0, cardsOf(two, 1): 0,
	} {
		var deal Round
		deal.Hand[g.giver] = kept + g.returned
		require.InDelta(t, want, g.weight(&deal), 1e-9, "%x", kept)
	}
}
