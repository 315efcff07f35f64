package presidenttest_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

var update = flag.Bool("update", false, "rewrite the tables in testdata")

const perftFile = "testdata/perft.txt"

// parseStart returns the state and the model for a line of perftFile, and the number of fields that describe them.
func parseStart(t *testing.T, fields []string) (president.State, *presidenttest.Model, int) {
	number := func(text string) int {
		n, err := strconv.Atoi(text)
		require.NoError(t, err)
		return n
	}
	head, err := president.ParseRecord("[Game \"president/1\"]\n[Revision \"1.1.0\"]\n[Rules \"" + fields[1] + "\"]\n\n")
	require.NoError(t, err)
	if fields[0] == "late" {
		p := presidenttest.Position{
			Rules: head.Rules, Hands: parseHands(t, fields[2]), Turn: cards.Seat(number(fields[3])), Reversed: fields[6] == "r",
		}
		if owner, top, ok := strings.Cut(fields[4], "="); ok {
			p.Top, p.Owner = parseSet(t, top), cards.Seat(number(owner))
		}
		for _, digit := range strings.Trim(fields[5], "-") {
			p.Passed = append(p.Passed, cards.Seat(digit-'0'))
		}
		s, m := stateAndModel(t, p)
		return s, m, 7
	}
	s, err := president.New(head.Rules)
	require.NoError(t, err)
	m, err := presidenttest.NewModel(head.Rules)
	require.NoError(t, err)
	seed := uint64(number(fields[2]))
	record := presidenttest.Random(head.Rules, rand.New(rand.NewPCG(seed, seed)).IntN)
	return applyToBoth(t, s, m, record.Actions[:number(fields[3])]), m, 4
}

// compareSequences plays every sequence of up to depth actions that the model lists, and asserts that the engine agrees.
func compareSequences(t *testing.T, s president.State, m *presidenttest.Model, depth int) {
	requireAgree(t, m, s)
	if depth == 0 {
		return
	}
	for _, a := range m.Legal(s.Pending().First()) {
		next, err := s.Next(a)
		after := m.Clone()
		if !after.Apply(a) || err != nil {
			require.Fail(t, "a legal action was rejected", "%v at %s: %v", a, s.Notation(), err)
		}
		compareSequences(t, next, after, depth-1)
	}
}

// Perft returns the counts in perftFile, which end at the first depth with a million sequences or at the end of the round.
// The engine also agrees with the model in every state, to the greatest depth that has at most maxNodes nodes in total.
// A sample checks the beginning of each line.
func TestPerft(t *testing.T) {
	data, err := os.ReadFile(perftFile)
	require.NoError(t, err)
	maxNodes, lastCount := uint64(5000), uint64(1_000_000)
	sample := !*update && !fulltest.Enabled()
	if sample {
		maxNodes, lastCount = 1000, 10_000
	} else if testing.Short() {
		maxNodes = 1000
	}
	lines := strings.Split(string(data), "\n")
	for i, line := range lines {
		if line == "" || line[0] == '#' {
			continue
		}
		fields := strings.Fields(line)
		s, m, width := parseStart(t, fields)
		counts := strings.Join(fields[:width], " ")
		t.Run(counts, func(t *testing.T) {
			compareDepth, n := 0, uint64(1)
			for depth, sum := 0, uint64(0); n < lastCount; depth++ {
				if n = presidenttest.Perft(s, depth); n == 0 {
					break
				}
				if sum += n; sum <= maxNodes {
					compareDepth = depth
				}
				counts += fmt.Sprint(" ", n)
			}
			compareSequences(t, s, m, compareDepth)
			if *update {
				lines[i] = counts
			}
			want := lines[i]
			if sample && n >= lastCount {
				want = strings.Join(fields[:min(len(fields), len(strings.Fields(counts)))], " ")
			}
			require.Equal(t, want, counts)
		})
	}
	if *update && !t.Failed() {
		require.NoError(t, os.WriteFile(perftFile, []byte(strings.Join(lines, "\n")), 0o644))
	}
}

// Perft counts nothing for a negative depth, for deals, or after the end of a round.
func TestPerft_EdgeCases(t *testing.T) {
	start, err := president.New(president.Default(3))
	require.NoError(t, err)
	for _, s := range []president.State{start, {}} {
		for depth, want := range []uint64{0, 1, 0, 0} {
			require.Equal(t, want, presidenttest.Perft(s, depth-1))
			require.Equal(t, want, presidenttest.PerftPlays(s, depth-1))
		}
	}
	// Seat 0 goes out. Seat 1 then ends the round at once; or it passes, seat 2 must pass, and seat 1 leads its last card.
	// The counts are the same whether or not another round follows.
	for rounds := 1; rounds <= 2; rounds++ {
		s, err := presidenttest.Late(president.Rules{Players: 3, Rounds: rounds}, parseHands(t, "Rc/Ac/3c3d"), 0)
		require.NoError(t, err)
		for depth, want := range []uint64{1, 1, 2, 1, 1, 0, 0} {
			require.Equal(t, want, presidenttest.Perft(s, depth))
		}
	}
	// Three cards of a rank: three singles, three pairs and a triple to lead. PerftPlays counts one of each size.
	s, err := presidenttest.Late(president.Default(3), parseHands(t, "RcRdRh/Ac/3c3d"), 0)
	require.NoError(t, err)
	require.Equal(t, uint64(7), presidenttest.Perft(s, 1))
	require.Equal(t, uint64(3), presidenttest.PerftPlays(s, 1))
}
