package sim

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// NewHistory accepts a complete history in any round and in either rank order, and rejects an incomplete one.
func TestNewHistory(t *testing.T) {
	random := rand.New(rand.NewPCG(6, 2))
	reversed := 0
	for range fulltest.Size(20, 60) {
		rules := president.Rules{Players: 3 + random.IntN(4), Rounds: 1 + random.IntN(2), Revolution: true}
		forEachTurn(t, presidenttest.Match(rules, random.IntN), func(w observedState) {
			v := w.state.View(w.seat)
			h, ok := NewHistory(v, w.past)
			require.True(t, ok, "%s", w.state.Notation())
			began := len(w.past) - 1
			for w.past[began].Kind != president.Began {
				began--
			}
			_, ok = NewHistory(v, w.past[began:])
			require.True(t, ok, "the current round's observations suffice")
			for seat := range uint8(rules.Players) {
				for _, a := range h.moves[seat] {
					require.Equal(t, seat, a.round.Turn)
					hand := FromState(w.state).Hand[seat]
					if a.round.Reversed != w.state.Reversed() {
						hand = hand.Flip()
						reversed++
					}
					a.round.Hand[seat] = hand + a.later
					require.Equal(t, int(a.round.Size[seat]), a.round.Hand[seat].Len(), "hand size before the move")
					var list Moves
					require.Contains(t, list[:a.round.List(&list)], a.move, "the observed move is legal")
				}
			}
			for name, part := range map[string][]president.Observation{
				"nothing": nil, "no start": w.past[len(w.past)-1:], "no end": w.past[:len(w.past)-1],
			} {
				last := w.past[len(w.past)-1].Kind
				if name == "no start" && last == president.Began || name == "no end" && last != president.Played && last != president.Passed {
					continue
				}
				_, ok := NewHistory(v, part)
				require.False(t, ok, name)
			}
		})
	}
	require.Greater(t, reversed, 50)
}

// After any swaps, the determinization is consistent with the view: the hands have the right sizes and add up to the
// unplayed cards, known cards stay in place (P27), and a giver holds nothing better than its gift (P22).
func TestChainIsConsistentWithView(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 2))
	moved, partners := 0, 0
	for range fulltest.Size(15, 40) {
		rules := president.Rules{Players: 3 + random.IntN(4), Rounds: 1 + random.IntN(2), Revolution: random.IntN(3) > 0}
		forEachTurn(t, presidenttest.Match(rules, random.IntN), func(w observedState) {
			v := w.state.View(w.seat)
			h, _ := NewHistory(v, w.past)
			x := NewChain(v, v.Sample(random.IntN), &h, random)
			first := x.Current()
			for range 12 {
				x.Step()
			}
			world := x.Current()
			if world != first {
				moved++
			}
			sum := Counts(0)
			for seat := range world.Players {
				hand := world.Hand[seat]
				sum += hand
				require.Equal(t, int(world.Size[seat]), hand.Len())
				known, given := CountsOf(v.Known(cards.Seat(seat))), hand
				if world.Reversed {
					given = given.Flip()
				}
				for rank := uint8(1); rank <= 13; rank++ {
					require.GreaterOrEqual(t, given.Of(rank), known.Of(rank))
				}
				p := v.Partner()
				if cards.Seat(seat) == p && v.Role(v.Seat()) < v.Role(p) {
					if kept := given - known; kept != 0 {
						require.LessOrEqual(t, kept.highest(), uint8(v.Got().Lowest().Rank()))
						partners++
					}
				}
			}
			require.Equal(t, world.Left, sum)
			for seat := range world.Hand {
				if cards.Seat(seat) != w.seat {
					world.Hand[seat] = 0
				}
			}
			require.Equal(t, FromView(v), world)
		})
	}
	require.Greater(t, moved, 500)
	require.Greater(t, partners, 50)
}

// In small positions, the chain visits each determinization with its exact probability.
func TestChainMatchesExactDistribution(t *testing.T) {
	t.Run("round 1", func(t *testing.T) { checkDistribution(t, 1, 30_000) })
	t.Run("after an exchange", func(t *testing.T) { checkDistribution(t, 2, 480_000) }) // its weights slow the mixing
}

func checkDistribution(t *testing.T, round, samples int) {
	random := rand.New(rand.NewPCG(11, 2))
	rules := president.Default(4)
	rules.Rounds = round
	compared := 0
	for compared < fulltest.Size(1, 4) {
		var found *observedState
		forEachTurn(t, presidenttest.Random(rules, random.IntN), func(w observedState) {
			v := w.state.View(w.seat)
			r := FromView(v)
			isSmall := v.Places().Len() <= 1 && v.Unseen().Len() <= 7 && !r.Duel()
			allHidden := v.Known(v.Partner()) == 0 // forEachDeal would move a known card
			if found == nil && v.Round() == round && isSmall && allHidden {
				found = &w
			}
		})
		if found == nil {
			continue
		}
		v := found.state.View(found.seat)
		h, ok := NewHistory(v, found.past)
		require.True(t, ok)
		share, total := map[Round]float64{}, 0.0
		g, giftWeights := giftsOf(v), map[float64]bool{}
		forEachDeal(FromView(v), v.Seat(), func(world Round, weight float64) {
			giftWeight := g.weight(&world)
			if giftWeight == 0 {
				return
			}
			giftWeights[giftWeight] = true
			weight *= giftWeight
			for seat := range world.Players {
				if cards.Seat(seat) != v.Seat() && world.Size[seat] > 0 {
					likelihood := h.Likelihood(seat, world.Hand[seat])
					weight *= likelihood.Sum()
				}
			}
			share[world] += weight
			total += weight
		})
		if giftsMatter := len(giftWeights) > 1; len(share) < 10 || (round > 1 && !giftsMatter) {
			continue
		}
		compared++
		x := NewChain(v, v.Sample(random.IntN), &h, random)
		seen := map[Round]int{}
		for range samples {
			for range 40 { // closer samples are strongly correlated
				x.Step()
			}
			seen[x.Current()]++
		}
		distance := 0.0
		for world, part := range share {
			distance += abs(part/total-float64(seen[world])/float64(samples)) / 2
			delete(seen, world)
		}
		require.Empty(t, seen, "impossible determinizations")
		require.Less(t, distance, 0.03, "%d worlds", len(share))
	}
}

func abs(x float64) float64 { return max(x, -x) }

// forEachDeal calls do for each distribution of the unseen ranks among the other hands. Its weight is the number of
// deals of individual cards that give that distribution.
func forEachDeal(r Round, viewer cards.Seat, do func(r Round, weight float64)) {
	rest := r.Left
	for seat := range r.Players {
		rest -= r.Hand[seat]
	}
	if rest == 0 {
		do(r, 1)
		return
	}
	rank := rest.lowest()
	var place func(r Round, seat uint8, left uint8, weight float64)
	place = func(r Round, seat uint8, left uint8, weight float64) {
		if seat == r.Players {
			if left == 0 {
				forEachDeal(r, viewer, func(r Round, more float64) { do(r, weight*more) })
			}
			return
		}
		room := uint8(0)
		if cards.Seat(seat) != viewer {
			room = r.Size[seat] - uint8(r.Hand[seat].Len())
		}
		for n := uint8(0); n <= min(left, room); n++ {
			next := r
			next.Hand[seat] += cardsOf(rank, n)
			place(next, seat+1, left-n, weight*choose(int(left), int(n)))
		}
	}
	n := rest.Of(rank)
	place(r, 0, n, 1)
}
