package president_test

import (
	"fmt"
	"iter"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestSamplesMatchView(t *testing.T) { rapid.Check(rapidtest.Checks(t, 50), samplesMatchView) }
func FuzzSamplesMatchView(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(samplesMatchView)) }

// samplesMatchView checks, at random states of a match, that each viewer's sample is a valid state that the viewer
// cannot distinguish from the real one.
func samplesMatchView(t *rapid.T) {
	pick := rapidPick(t)
	record := drawMatch(t)
	for _, s := range drawStates(t, statesOf(t, record), 12) {
		for _, viewer := range append(viewersOf(record.Rules), nonPlayerSeats[0]) {
			requireDeterminization(t, s, viewer, s.View(viewer).Sample(pick))
		}
	}
}

// requireDeterminization asserts that w is a valid state that the viewer cannot distinguish from s. It also checks,
// independently of Validate, that each giver gave its best cards (P22).
func requireDeterminization(t require.TestingT, s president.State, viewer cards.Seat, w president.State) {
	context := fmt.Sprintf("seat %v at %v: %v", viewer, s.Notation(), w.Notation())
	require.NoError(t, w.Validate(), context)
	if w.View(viewer) != s.View(viewer) {
		require.Fail(t, "the sample has a different view", context)
	}
	again, err := president.ParseState(w.Notation())
	if err != nil || again != w {
		require.Fail(t, "the sample does not round-trip through its notation", "%v: %v", context, err)
	}
	require.Equal(t, s.String(), w.String(), context)
	require.Equal(t, s.AppendLegal(nil, viewer), w.AppendLegal(nil, viewer), context)
	n := s.Rules().Players
	for seat := range cards.Seat(n) {
		v := w.View(seat)
		partner := v.Partner()
		if partner == cards.Nobody {
			continue
		}
		require.Equal(t, v.Gave(), w.View(partner).Got(), context)
		dealt := dealtHand(w, seat)
		if w.Phase() == president.Returning && w.Role(seat) != president.Ass && w.Role(seat) != president.ViceAss {
			continue // a taker
		}
		before := strings.Fields(w.Notation())[10]
		if c := strings.Index(before, seat.String()); c < n/2 || n == 3 && c < 2 {
			continue // a taker, according to the previous round's places
		}
		require.Equal(t, v.Gave(), v.Gave()&dealt, context)
		require.Less(t, (dealt &^ v.Gave()).Highest(), v.Gave().Lowest(), "the giver kept better cards: %v", context)
	}
}

func TestSampleOfATightPosition(t *testing.T) {
	s := parseState(t, tightPosition)
	pick := rand.New(rand.NewPCG(22, 1)).IntN
	for _, viewer := range viewersOf(s.Rules()) {
		for range 300 {
			requireDeterminization(t, s, viewer, s.View(viewer).Sample(pick))
		}
	}
	for range 300 {
		require.Equal(t, s.Hand(2), s.View(1).Sample(pick).Hand(2))
	}
}

// requireShare asserts that count is within 4.5 standard deviations of the binomial mean for the given samples and
// probability p.
func requireShare(t *testing.T, count, samples int, p float64, context ...any) {
	t.Helper()
	n := float64(samples)
	require.Less(t, math.Abs(float64(count)-n*p)/math.Sqrt(n*p*(1-p)), 4.5, append(context, count)...)
}

// While returns are pending, all deals consistent with the view are equally likely. For seat 1, the hand dealt to seat
// 3 is any 13 of the 26 cards that neither it nor seat 2 holds. Each of those cards is therefore in that hand half of
// the time, and seat 3 gave 2h2s whenever it was dealt both.
func TestSampleWhileReturnsArePending(t *testing.T) {
	const samples = 20000
	for _, c := range []struct {
		returns       string
		viewer, giver cards.Seat
		dealt         float64 // the probability that a given unseen card was dealt to the giver
		gift          string
		gave          float64
	}{
		{"", 0, 2, 13.0 / 37, "Dc", 13.0 / 37},
		{"", 1, 3, 13.0 / 26, "2h2s", 13.0 / 26 * 12 / 25},
		{"", 2, 3, 13.0 / 39, "2h2s", 13.0 / 39 * 12 / 38},
		{"", 3, 2, 13.0 / 39, "2h", 13.0 / 39},
		{"", 3, 2, 13.0 / 39, "2c", 26.0 / 39 * 13 / 38},
		{"", cards.Spectator, 2, 13.0 / 52, "2s", 13.0 / 52},
		{"", cards.Spectator, 3, 13.0 / 52, "2h2s", 13.0 / 52 * 12 / 51},
		{"0:return=DdDh", cards.Spectator, 2, 13.0 / 52, "2s", 13.0 / 52},
		{"1:return=9d", 2, 3, 13.0 / 38, "2h2s", 13.0 / 38 * 12 / 37},
	} {
		v := afterActions(t, parseState(t, tightPosition), c.returns).View(c.viewer)
		unseen := v.Unseen()
		pick := rand.New(rand.NewPCG(22, 2)).IntN
		var counts [64]int
		gave := 0
		for range samples {
			w := v.Sample(pick)
			for card := range dealtHand(w, c.giver).All() {
				counts[card]++
			}
			if w.View(c.giver).Gave() == parseSet(t, c.gift) {
				gave++
			}
		}
		for card := range unseen.All() {
			if c.viewer == 1 && parseSet(t, "3c3d3h3s4c4d4h4s5c5d5h5s").Has(card) {
				continue // seat 2 must hold these
			}
			requireShare(t, counts[card], samples, c.dealt, "%v: %v dealt to seat %v, %v times", v, card, c.giver)
		}
		requireShare(t, gave, samples, c.gave, "%v: seat %v gave %v %v times", v, c.giver, c.gift)
	}
}

// determinizations returns all states with the same view as s and the same exchange. It tries every distribution of the
// hidden cards in notation, and keeps those that ParseState accepts.
func determinizations(t *testing.T, s president.State, viewer cards.Seat) (list []president.State) {
	v := s.View(viewer)
	n := s.Rules().Players
	fields := strings.Fields(s.Notation())
	hidden := cards.Set(0)
	var hands [president.MaxPlayers]cards.Set
	for seat := range cards.Seat(n) {
		if seat == viewer {
			hands[seat] = s.Hand(seat)
		} else {
			hidden |= s.Hand(seat)
		}
	}
	var hand func(rest cards.Set)
	hand = func(rest cards.Set) {
		if rest != 0 {
			card := rest.Lowest()
			for seat := range cards.Seat(n) {
				if seat != viewer && hands[seat].Len() < s.Hand(seat).Len() {
					hands[seat] = hands[seat].With(card)
					hand(rest.Without(card))
					hands[seat] = hands[seat].Without(card)
				}
			}
			return
		}
		var words []string
		for seat := range n {
			words = append(words, formatSet(hands[seat]))
		}
		fields[3] = strings.Join(words, "/")
		if w, err := president.ParseState(strings.Join(fields, " ")); err == nil && w.View(viewer) == v {
			list = append(list, w)
		}
	}
	hand(hidden)
	require.Contains(t, list, s)
	return list
}

// TestSamplesAreUniform runs a chi-square test on endgames without an exchange, both before and during a trick. The
// seed is fixed, so the test is deterministic. The expected numbers of determinizations are multinomial coefficients of
// the hidden hand sizes.
func TestSamplesAreUniform(t *testing.T) {
	for _, c := range []struct {
		late, trick string
		worlds      []int // for each seat, then for the spectator
	}{
		{"3x1+last 3c4d/5h6s7c/8d9h10s 0", "", []int{20, 10, 10, 560}},
		{"3x1+last 3c/2s/VdDh 0", "", []int{3, 3, 2, 12}},
		{"4x1+last 3c3d/4c/5c/6c6d 0", "", []int{12, 30, 30, 12, 180}},
		{"4x1+last -/4c4d/5c/6c6d 1 0", "", []int{30, 3, 6, 3, 30}},
		{"5x1+last 3c/4c/-/5c/6c 0 2", "", []int{6, 6, 24, 6, 6, 24}},
		{"6x1+last 3c/4c/5c/6c/7c/- 0 5", "", []int{24, 24, 24, 24, 24, 120, 120}},

		{"4x1+last 3c5d/4c4d/5c7c/6c6d 0", "0:play=3c 1:pass", []int{90, 30, 30, 30, 630}},
		{"4x1+last 9c/4c4d/5c/6c6d 0", "0:play=9c 1:pass", []int{30, 3, 6, 3, 30}},
		{"3x1+last 9c9dRc/4c4d7h/5c6d 0 r", "0:play=9c9d 1:play=4c4d", []int{3, 3, 2, 12}},
		{"3x1+last 9c9d9h9sRc/4c7h/5c6d 0", "0:play=9c9d9h9s 1:pass", []int{6, 3, 3, 30}},
	} {
		s := afterActions(t, endgame(t, c.late), c.trick)
		for i, viewer := range viewersOf(s.Rules()) {
			candidates := determinizations(t, s, viewer)
			require.Len(t, candidates, c.worlds[i], "seat %v at %v", viewer, c)
			requireUniform(t, s.View(viewer), candidates, func(w president.State) president.State { return w })
		}
	}
}

// The president of three players has received 7c7d and has yet to return cards. It knows that the last place holds 15
// of the 16 lower unseen cards, which gives 16 determinizations.
func TestSamplesAreUniformWhileOwnReturnIsDue(t *testing.T) {
	s := parseState(t, "president/1 3x2+last 2:returning 7c7d7h7s8c8d8h8s9c9d9h9s10c10d10h10sVcVdVhVs/"+
		"6sDcDdDhDsRcRdRhRsAcAdAhAs2c2d2h2s/3c3d3h3s4c4d4h4s5c5d5h5s6c6d6h - - - - n - 012 3/2/1 7c7d>-")
	var candidates []president.State
	for kept := range parseSet(t, "3c3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s").All() {
		low := parseSet(t, "3c3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s").Without(kept)
		fields := strings.Fields(s.Notation())
		fields[3] = strings.Join([]string{formatSet(s.Hand(0)), formatSet(s.Hand(1).Without(s.Hand(1).Lowest()).With(kept)), formatSet(low)}, "/")
		candidates = append(candidates, parseState(t, strings.Join(fields, " ")))
		require.True(t, candidates[len(candidates)-1].View(0) == s.View(0))
	}
	requireUniform(t, s.View(0), candidates, func(w president.State) president.State { return w })
}

// After an exchange between other seats, all distributions of their cards are equally likely. For seat 1, seat 0 holds
// any two of the five hidden cards or, after a play, of the remaining four. For the two partners, all determinizations
// are equally likely.
func TestSampledHandsAreUniformAfterAnExchange(t *testing.T) {
	start, err := presidenttest.Position{
		Rules: president.Rules{Players: 3, Rounds: 2, Revolution: true},
		Hands: []cards.Set{parseSet(t, "3cAd"), parseSet(t, "4c5c"), parseSet(t, "6h7s2s")}, Turn: 2, Before: []cards.Seat{0, 1, 2},
	}.State()
	require.NoError(t, err)
	type pairOfHands [2]cards.Set
	key := func(w president.State) pairOfHands { return pairOfHands{w.Hand(0), w.Hand(2)} }
	for trick, number := range map[string]int{"": 10, "2:play=6h": 6, "2:play=7s 0:pass": 6} {
		s := afterActions(t, start, trick)
		all := s.Hand(0) | s.Hand(2)
		var candidates []pairOfHands
		for hand := range pairsOf(all) {
			candidates = append(candidates, pairOfHands{hand, all &^ hand})
		}
		require.Len(t, candidates, number)
		requireUniform(t, s.View(1), candidates, key)
		for _, party := range []cards.Seat{0, 2} {
			candidates := determinizations(t, s, party)
			requireUniform(t, s.View(party), candidates, func(w president.State) president.State { return w })
		}
	}
}

// Given the hands, which the end of the round reveals here, every consistent exchange is equally likely. Seat 2 ended
// up with 2s, so that card was returned to it. If the other returned card is one of its 15 low cards, the gift was two
// of Ah, As and 2s. If it is Ad, the gift was any two of the 20 cards above those that seat 2 kept.
func TestSampledExchangesAreUniformGivenTheHands(t *testing.T) {
	s := parseState(t, "president/1 3x2+last 2:over -/-/3c 6s7c7d7h7s8c8d8h8s9c9d9h9s10c10d10hAhAs/"+
		"10sVcVdVhVsDcDdDhDsRcRdRhRsAc2c2d2h/3d3h3s4c4d4h4s5c5d5h5s6c6d6hAd2s - - - n 012 012 6/4/2 AhAs>3c2s")
	var candidates []string
	fields := strings.Fields(s.Notation())
	for back := range pairsOf(s.Hand(2) | s.Shown(2)) {
		for gift := range pairsOf(s.Shown(0) | back) {
			fields[len(fields)-1] = formatSet(gift) + ">" + formatSet(back)
			if w, err := president.ParseState(strings.Join(fields, " ")); err == nil {
				require.True(t, w.View(1) == s.View(1))
				candidates = append(candidates, w.Notation())
			}
		}
	}
	require.Len(t, candidates, 15*3+190)
	requireUniform(t, s.View(1), candidates, president.State.Notation)
}

// The one-card exchange between seats 1 and 2 is uniform too, as seat 0 sees it at the end of the match. If one of seat
// 2's 12 lower cards was returned, it had kept As and gave 2c, 2d or 2h. If As was returned, the best card that it kept
// is Dh, and it gave As, Ds, Rc, 2c, 2d or 2h.
func TestSampledExchangesOfOneCardAreUniformGivenTheHands(t *testing.T) {
	s := parseState(t, "president/1 4x2+last 2:over -/-/-/7s VcVdVhVsDcDdRdRhRsAcAdAh2s/5s6c6d6h6s7c7d7hDsRc2c2d2h/"+
		"3c3d3h3s4c4d4h4s5c5d5hDhAs/8c8d8h8s9c9d9h9s10c10d10h10s - - - n 0123 0123 8/6/4/2 Ah2s>10h10s,2h>3c")
	var candidates []string
	fields := strings.Fields(s.Notation())
	for back := range s.Shown(2).All() {
		for gift := range s.Shown(1).With(back).All() {
			fields[len(fields)-1] = fmt.Sprintf("Ah2s>10h10s,%v>%v", gift, back)
			if w, err := president.ParseState(strings.Join(fields, " ")); err == nil {
				require.True(t, w.View(0) == s.View(0))
				candidates = append(candidates, w.Notation())
			}
		}
	}
	require.Len(t, candidates, 12*3+1+5)
	requireUniform(t, s.View(0), candidates, president.State.Notation)
}

// pairsOf yields all two-card subsets of a set.
func pairsOf(set cards.Set) iter.Seq[cards.Set] {
	return func(yield func(cards.Set) bool) {
		for first := range set.All() {
			for second := range set.All() {
				if first < second && !yield(cards.SetOf(first, second)) {
					return
				}
			}
		}
	}
}

// requireUniform asserts that the samples of v are distributed uniformly over the candidates, and that no other state
// is sampled.
func requireUniform[K comparable](t *testing.T, v president.View, candidates []K, key func(president.State) K) {
	const expected = 100 // samples per candidate
	pick := rand.New(rand.NewPCG(uint64(len(candidates)), 7)).IntN
	counts := make(map[K]int, len(candidates))
	for range expected * len(candidates) {
		counts[key(v.Sample(pick))]++
	}
	chiSquare := 0.0
	for _, w := range candidates {
		off := float64(counts[w] - expected)
		chiSquare += off * off / expected
		delete(counts, w)
	}
	require.Empty(t, counts, "samples outside the candidates")
	if len(candidates) == 1 {
		require.Zero(t, chiSquare)
		return
	}
	// Chi-square with k degrees of freedom has mean k and variance 2k.
	k := float64(len(candidates) - 1)
	require.Less(t, math.Abs(chiSquare-k)/math.Sqrt(2*k), 4.0, "%v: chi-square %.1f over %v candidates", v, chiSquare, len(candidates))
}

// An out-of-range pick is clamped, and a nil pick function counts as 0, so the sample is still valid.
func TestSampleWithBadPicks(t *testing.T) {
	lowest, highest := func(int) int { return 0 }, func(n int) int { return n - 1 }
	random := rand.New(rand.NewPCG(4, 4))
	record := presidenttest.Random(president.Rules{Players: 4, Rounds: 2, Revolution: true}, random.IntN)
	states := []president.State{parseState(t, tightPosition)}
	for i, s := range statesOf(t, record) {
		if i%20 == 0 || s.Phase() != president.Playing {
			states = append(states, s)
		}
	}
	for _, s := range states {
		for _, viewer := range viewersOf(record.Rules) {
			v := s.View(viewer)
			for _, bad := range []struct {
				pick func(n int) int
				as   func(n int) int
			}{
				{nil, lowest},
				{func(int) int { return -1 }, lowest},
				{func(int) int { return math.MinInt }, lowest},
				{func(n int) int { return n }, highest},
				{func(int) int { return math.MaxInt }, highest},
			} {
				w := v.Sample(bad.pick)
				require.NoError(t, w.Validate(), s.Notation())
				requireState(t, v.Sample(bad.as), w, s.Notation())
				require.True(t, w.View(viewer) == v, s.Notation())
			}
		}
	}
}

// The sample of the zero View is the zero State.
func TestSampleOfZeroView(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	for range 10 {
		requireState(t, president.State{}, president.View{}.Sample(pick))
	}
}
