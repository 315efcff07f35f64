package core7_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

func TestSamplesMatchView(t *testing.T) { rapid.Check(t, samplesMatchView) }
func FuzzSamplesMatchView(f *testing.F) { rapidtest.Fuzz(f, rapid.MakeFuzz(samplesMatchView)) }

// samplesMatchView checks, at every state of a match, that each viewer's sample is a reachable state that the viewer
// cannot distinguish from the real one.
func samplesMatchView(t *rapid.T) {
	pick := rapidPick(t)
	for _, s := range statesOf(t, drawMatch(t)) {
		for _, viewer := range viewers {
			v := s.View(viewer)
			w := v.Sample(pick)
			context := fmt.Sprintf("seat %v at %v: %v", viewer, s.Notation(), w.Notation())
			require.NoError(t, w.Validate(), context)
			if w.View(viewer) != v {
				require.Fail(t, "the sample has a different view", context)
			}
			if again, err := core7.ParseState(w.Notation()); err != nil || again != w {
				require.Fail(t, "the sample does not round-trip through its notation", "%v: %v", context, err)
			}
			require.Equal(t, s.String(), w.String(), context)
			require.Equal(t, s.AppendLegal(nil, viewer), w.AppendLegal(nil, viewer), context)
		}
	}
}

// determinizations returns all states with the same view as s. It tries every pair of hands and locks in notation, and
// keeps those that ParseState accepts.
func determinizations(t *testing.T, s core7.State, viewer cards.Seat) (list []core7.State) {
	v := s.View(viewer)
	var hands, locks [2][]string
	for seat := range cards.Seat(2) {
		for size := range 8 {
			for hand := range core7.Hands(size) {
				// Skip the hands that the view rules out directly.
				if hand.Len() == v.Count(seat) && (seat != viewer || hand == v.Hand()) {
					for _, lock := range "-RGBX" {
						hands[seat], locks[seat] = append(hands[seat], hand.String()), append(locks[seat], string(lock))
					}
				}
			}
		}
	}
	fields := strings.Fields(s.Notation())
	for i, first := range hands[0] {
		for j, second := range hands[1] {
			text := fmt.Sprintf("%v %v %v/%v %v/%v %v", fields[0], fields[1], first, second, locks[0][i], locks[1][j], fields[4])
			if w, err := core7.ParseState(text); err == nil && w.View(viewer) == v {
				list = append(list, w)
			}
		}
	}
	require.Contains(t, list, s)
	return list
}

// TestSamplesAreUniform runs a chi-square test on positions with few determinizations, with hidden hands of various
// sizes, with and without a lock. The seed is fixed, so the test is deterministic. There are (n+1)(n+2)(n+3)/6 hands of
// n cards; with a lock, there are four times as many as hands of n-1 cards.
func TestSamplesAreUniform(t *testing.T) {
	for _, c := range []struct {
		text   string
		worlds [3]int // for seat 0, for seat 1, for the spectator
	}{
		{"core7/1 RGB -/- -/- -", [3]int{1, 1, 1}},
		{"core7/1 RGB RRGGBBX/- -/- -", [3]int{1, 120, 120}},
		{"core7/1 RGB -/RRGGBBX -/- -", [3]int{120, 1, 120}},
		{"core7/1 RGB RRGGBBX/RXXXXXX R/- -", [3]int{120, 4 * 84, 120 * 4 * 84}},
		{"core7/1 RGB RGGBBX/RXXXXX -/X RX", [3]int{4 * 56, 84, 4 * 56 * 84}},
		{"core7/1 RGB RGGBX/RXXXX R/- RX,GG", [3]int{56, 4 * 35, 56 * 4 * 35}},
		{"core7/1 RBG GGBX/RXXX -/R RX,GG,XX", [3]int{4 * 20, 35, 4 * 20 * 35}},
		{"core7/1 RBG GGX/RXX G/- RX,GX,BX,XX", [3]int{20, 40, 800}},
		{"core7/1 RGB GX/RX -/- RX,GX,BX,XX,RR", [3]int{10, 10, 100}},
		{"core7/1 RGB G/B -/B RR,XX,RR,XX,RX,GX", [3]int{4, 4, 16}},
		{"core7/1 RGB RGXX/GX -/- RG:X,RG:X,RG", [3]int{10, 35, 350}},
		{"core7/1 RGB X/- -/- RR,RR,RR,RR,RG:G,XG", [3]int{1, 4, 4}},
		{"core7/1 RGB -/X -/- RR,RR,RR,RR,GR:G,GX", [3]int{4, 1, 4}},
	} {
		s, err := core7.ParseState(c.text)
		require.NoError(t, err, c.text)
		for i, viewer := range []cards.Seat{0, 1, cards.Spectator} {
			if c.worlds[i] > 1000 {
				continue // too slow to enumerate; the players' views have fewer
			}
			candidates := determinizations(t, s, viewer)
			require.Len(t, candidates, c.worlds[i], "seat %v at %v", viewer, c.text)
			requireUniform(t, s.View(viewer), candidates)
		}
	}
}

func requireUniform(t *testing.T, v core7.View, candidates []core7.State) {
	const expected = 120 // samples per candidate
	pick := rand.New(rand.NewPCG(uint64(len(candidates)), 7)).IntN
	counts := make(map[core7.State]int, len(candidates))
	for range expected * len(candidates) {
		counts[v.Sample(pick)]++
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
	for _, text := range []string{
		"core7/1 RGB -/- -/- -", "core7/1 RGB RRGGBBX/- -/- -", "core7/1 RGB RRGGBBX/RXXXXXX R/- -",
		"core7/1 RBG GGX/RXX -/X RX,GX,BX,XX", "core7/1 RGB RGXX/GX -/- RG:X,RG:X,RG",
	} {
		s, err := core7.ParseState(text)
		require.NoError(t, err, text)
		for _, viewer := range viewers {
			v := s.View(viewer)
			for _, bad := range []struct{ pick, as func(n int) int }{
				{nil, lowest}, {func(int) int { return math.MinInt }, lowest}, {func(n int) int { return n }, highest},
			} {
				w := v.Sample(bad.pick)
				require.NoError(t, w.Validate(), text)
				requireState(t, v.Sample(bad.as), w, text)
				require.True(t, w.View(viewer) == v, text)
			}
		}
	}
}
