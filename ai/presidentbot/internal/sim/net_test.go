package sim

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// dealt returns a random round at its start.
func dealt(t testing.TB, rules president.Rules, random *rand.Rand) Round {
	s, err := president.New(rules)
	require.NoError(t, err)
	for _, a := range s.Shuffled(random.IntN) {
		s, err = s.Next(a)
		require.NoError(t, err)
	}
	return Of(s)
}

// TestScores compares the fast way with the plain one, by random weights and by those of Hard: what a move changes leads
// to the features of the hand that stays, and words with four lanes add up like numbers, which never get too large.
func TestScores(t *testing.T) {
	random := rand.New(rand.NewPCG(8, 8))
	var any Net
	for i := range any.In {
		var row [Hidden]int16
		for j := range row {
			row[j] = int16(random.IntN(1001) - 500)
		}
		any.In[i] = Pack(row)
	}
	for i := range any.Out {
		for j := range any.Out[i] {
			any.Out[i][j] = int16(random.IntN(4001) - 2000)
		}
	}
	for _, n := range []*Net{&any, &Baseline} {
		decisions := 0
		for range 60 {
			rules := president.Default(3 + random.IntN(4))
			rules.Revolution = random.IntN(3) > 0
			for r := dealt(t, rules, random); !r.Over(); {
				var list Moves
				var scores [len(list)]int
				k, sight := r.List(&list), r.Sight()
				sight.Scores(list[:k], n, &scores)
				for i, m := range list[:k] {
					require.Equal(t, plainScore(t, sight, m, n), scores[i], "%+v of %+v", m, r)
				}
				decisions++
				r.Do(list[random.IntN(k)])
			}
		}
		require.Greater(t, decisions, 1800)
	}
}

// plainScore is the plain way to score a move.
func plainScore(t *testing.T, s Sight, m Move, n *Net) int {
	if s.Turns(m) {
		s, m.Rank = s.Turned(), 14-m.Rank
	}
	var c Change
	if s.Change(m, &c); c.Certain > 0 {
		return c.Certain
	}
	features := s.Features()
	for _, x := range c.Gone() {
		at := slices.Index(features, x)
		features = slices.Delete(features, at, at+1)
	}
	features = append(features, c.New()...)
	s.hand -= some(m.Rank, m.N)
	s.count()
	for _, x := range s.Features() {
		if !slices.Contains(features, x) {
			t.Fatalf("feature %v is missing from %v", x, features)
		}
	}
	sum := 0
	for j, out := range n.Out[s.Table] {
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
