package presidentbot

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The traces of the exchange (P22, P23) are about as frequent in Expert's samples as in the real deals: from every
// role, with either size of exchange, and in either rank order.
func TestSampler_AgreesWithTheExchange(t *testing.T) {
	const samples = 4 // each from a new chain, where a poor start would show most
	random := rand.New(rand.NewPCG(22, 23))
	counts := map[string]frequency{}
	forSomeLaterTurns(t, fulltest.Size(1500, 5000), random, func(match *president.Host) {
		v := match.View(match.State().Turn())
		s := newSampler(v, match.Observations(v.Seat(), 0), random)
		sampled := map[string]float64{}
		for range samples {
			world, _ := s.next()
			for trace, found := range exchangeTraces(v, world) {
				sampled[trace] += indicator(found) / samples
			}
		}
		for trace, found := range exchangeTraces(v, sim.FromState(match.State())) {
			for _, group := range []string{"all", v.Role(v.Seat()).String(), "exchange " + v.Rules().Exchange.String(), fmt.Sprint("reversed ", v.Reversed())} {
				name := trace + ": " + group
				counts[name] = counts[name].with(indicator(found), sampled[trace])
			}
		}
	})
	require.Len(t, counts, 37, "each trace, in each group that can see it")
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		f := counts[name]
		t.Logf("%s: %.1f%% of %.0f real deals, %.1f%% of samples", name, 100*f.real/f.n, f.n, 100*f.sampled/f.n)
		assert.Greater(t, f.n, 20.0, name)
		assert.InDelta(t, f.real/f.n, f.sampled/f.n, 0.03+3*f.standardError(), name)
	}
}

// The view alone shows that there was an exchange, so the Ass seldom has a 2 even without a history.
func TestSampler_WithoutHistory(t *testing.T) {
	random := rand.New(rand.NewPCG(22, 24))
	var weighted, uniform float64
	forSomeLaterTurns(t, 500, random, func(match *president.Host) {
		trace := "the " + president.Ass.String() + " has a 2"
		v := match.View(match.State().Turn())
		world, _ := newSampler(v, nil, random).next()
		weighted += indicator(exchangeTraces(v, world)[trace])
		uniform += indicator(exchangeTraces(v, sim.FromState(v.Sample(random.IntN)))[trace])
	})
	require.Greater(t, uniform, 100.0)
	require.Less(t, weighted, uniform/2)
}

// exchangeTraces returns the effects of the exchange that the viewer cannot see, and whether a deal has them.
func exchangeTraces(v president.View, world sim.Round) map[string]bool {
	traces := map[string]bool{}
	for seat := range cards.Seat(world.Players) {
		hand, role := world.Hand[seat], v.Role(seat)
		if world.Reversed {
			hand = hand.Flip()
		}
		hidden := hand - sim.CountsOf(v.Known(seat))
		exchanged := role == president.President || role == president.Ass ||
			role != president.Neutral && v.Rules().Exchange != president.ExchangeOne
		switch gift := v.Got().Lowest(); {
		case hidden == 0 || !exchanged:
		case seat == v.Partner():
			if same := v.Unseen().OfRank(gift.Rank()); role > v.Role(v.Seat()) && same != 0 && same.Lowest() < gift {
				traces["the viewer's giver has the gift's lowest rank"] = hidden.Of(uint8(gift.Rank())) > 0
			}
		case v.Unseen().OfRank(cards.Two) != 0:
			traces["the "+role.String()+" has a 2"] = hidden.Of(uint8(cards.Two)) > 0
		}
	}
	return traces
}

// frequency sums how often real deals and their samples have a trace.
type frequency struct{ n, real, sampled, squaredErrors float64 }

func (f frequency) with(real, sampled float64) frequency {
	return frequency{f.n + 1, f.real + real, f.sampled + sampled, f.squaredErrors + (real-sampled)*(real-sampled)}
}

// standardError returns that of the difference between the two frequencies.
func (f frequency) standardError() float64 { return math.Sqrt(f.squaredErrors) / f.n }

func indicator(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// forSomeLaterTurns plays fairly dealt matches between Easy, Normal and Hard under random house rules. It calls do for
// only a few turns, all after the first round, so that the calls are nearly independent.
func forSomeLaterTurns(t *testing.T, matches int, random *rand.Rand, do func(*president.Host)) {
	for range matches {
		rules := presidenttest.Rules(random.IntN)
		rules.Rounds, rules.Revolution = 4, true
		rules.Exchange = []president.Exchange{president.ExchangeTwo, president.ExchangeOne}[random.IntN(2)]
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		var bots []Bot // a Table would put this slow test under the race detector
		for range rules.Players {
			bot, err := New(ai.Easy+ai.Level(random.IntN(3)), nil)
			require.NoError(t, err)
			bots = append(bots, bot)
		}
		for match.Pending() != 0 {
			s, oneIn := match.State(), 120
			if s.Reversed() { // these bots seldom cause a revolution
				oneIn = 15
			}
			if s.Round() > 1 && s.Phase() == president.Playing && random.IntN(oneIn) == 0 {
				do(match)
			}
			actions := s.Shuffled(random.IntN)
			if seat := match.Pending().First(); seat != cards.Chance {
				a, err := bots[seat].Choose(t.Context(), match.View(seat), nil)
				require.NoError(t, err)
				actions = []president.Action{a}
			}
			_, err := match.Apply(actions...)
			require.NoError(t, err)
		}
	}
}
