package sim

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// dealtRound returns a random round before its first play.
func dealtRound(t testing.TB, rules president.Rules, random *rand.Rand) Round {
	s, err := president.New(rules)
	require.NoError(t, err)
	for _, a := range s.Shuffled(random.IntN) {
		s, err = s.Next(a)
		require.NoError(t, err)
	}
	return FromState(s)
}

func TestBaselineNeverChanges(t *testing.T) {
	net := &Baseline.blocks[0]
	stored := []any{net.In[:riskEnd], net.Out} // features that are added later have no rows in the file
	require.Equal(t, "ccf34abfc3409dc07d0866b48921312057a1eeafe406beef60056b1f7d8a9741",
		fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "{%v %v}", stored...))))
}

// A weights file stays readable when a feature is added.
func TestDecodeBlock_FewerFeatures(t *testing.T) {
	const lastRow = (riskEnd - 1) * Hidden * 2
	want := Baseline.blocks[0]
	want.In[riskEnd-1] = Lanes{}
	require.Equal(t, want, decodeBlock(baselineWeights[:lastRow]+baselineWeights[lastRow+Hidden*2:], 2))
}

// TestScores compares Policy.Score with referenceScore, for random weights and for the Baseline. It checks that a Change
// yields the features of the remaining hand, and that packed lanes add up without overflow.
func TestScores(t *testing.T) {
	random := rand.New(rand.NewPCG(8, 8))
	var randomNet Net
	for i := range randomNet.In {
		var row [Hidden]int16
		for j := range row {
			row[j] = int16(random.IntN(1001) - 500)
		}
		randomNet.In[i] = Pack(row)
	}
	for i := range randomNet.Out {
		for j := range randomNet.Out[i] {
			randomNet.Out[i][j] = int16(random.IntN(4001) - 2000)
		}
	}
	for _, p := range []*Policy{{blocks: []Net{randomNet}, full: true}, {blocks: []Net{randomNet}}, Baseline} {
		decisions := 0
		for range 60 {
			rules := president.Default(3 + random.IntN(4))
			rules.Revolution = random.IntN(3) > 0
			for r := dealtRound(t, rules, random); !r.Over(); {
				var list Moves
				var scores Scores
				var encoder Encoder
				encoder.init(&r, p.full)
				k := r.List(&list)
				p.Score(&r, list[:k], &scores)
				for i, m := range list[:k] {
					require.Equal(t, referenceScore(t, encoder, m, &p.blocks[0]), scores[i], "%+v of %+v", m, r)
				}
				decisions++
				r.Do(list[random.IntN(k)])
			}
		}
		require.Greater(t, decisions, 1800)
	}
}

// referenceScore scores a move without incremental updates or packed arithmetic.
func referenceScore(t *testing.T, s Encoder, m Move, n *Net) int {
	if s.Flips(m) {
		s, m.Rank = s.Flipped(), 14-m.Rank
	}
	var c Change
	if s.Change(m, &c); c.Override != 0 {
		return c.Override
	}
	features := slices.Clone(s.Features())
	for _, x := range c.Removed() {
		at := slices.Index(features, x)
		features = slices.Delete(features, at, at+1)
	}
	features = append(features, c.Added()...)
	s.hand -= cardsOf(m.Rank, m.N)
	s.addCards()
	for _, x := range s.Features() {
		if !slices.Contains(features, x) {
			t.Fatalf("feature %v is missing from %v", x, features)
		}
	}
	sum := 0
	for j, out := range n.Out[s.Kind] {
		unit := 0
		for _, x := range features {
			row := n.In[x]
			word := [...]uint64{row.A, row.B, row.C, row.D}[j/4]
			for range j % 4 {
				word = uint64(int64(word-uint64(int64(int16(word)))) >> 16)
			}
			unit += int(int16(word))
		}
		sum += max(unit, 0) * int(out)
	}
	return sum >> shift
}
