package core7test_test

import (
	"flag"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

var exhaustive = flag.Bool("exhaustive", false, "walk every CORE7 match in TestExhaustive")

// byClause counts matches by their deciding clause.
type byClause [core7.C16 + 1]uint64

// TestExhaustive checks card conservation at every node and the result of every match. See the package documentation.
func TestExhaustive(t *testing.T) {
	wantNodes, wantMatches := countFromRules(core7.HandSize)
	require.EqualValues(t, 843_185_689, wantNodes)
	require.Equal(t, byClause{
		core7.C10: 14_527_296, core7.C11: 142_272_000, core7.C13: 42_656_640,
		core7.C14: 24_026_496, core7.C15: 12_017_664, core7.C16: 4_000_000,
	}, wantMatches)

	ties := 2 // leaves five cards, the fewest with which every clause can decide
	if testing.Short() {
		ties = 3
	}
	verifyMatches(t, core7.Default(), ties)
	for _, rules := range gametest.Options(core7.Default()) {
		verifyMatches(t, rules, ties)
	}
	if *exhaustive {
		nodes, matches := verifyMatches(t, core7.Default(), 0)
		require.Equal(t, wantNodes, nodes)
		require.EqualValues(t, 239_500_096, matches)
	}
}

// verifyMatches checks all matches that open with the given number of rounds of gray against gray.
func verifyMatches(t *testing.T, rules core7.Rules, ties int) (nodes, matches uint64) {
	start, err := core7.New(rules)
	require.NoError(t, err)
	// The counters are sharded by seat 1's hand, so that workers rarely contend.
	var shards [251][len(byClause{})]atomic.Uint64
	nodes, err = core7test.Walk(start, func(s core7.State, path []core7.Action) error {
		if n := len(path); n > 2 && n <= 2+2*ties && path[n-1].Color() != core7.Gray {
			return gametest.ErrSkipSubtree
		}
		if !conserved(s, path) {
			return fmt.Errorf("hands and pile do not add up to the chosen cards in %s", s.Notation())
		}
		if s.Phase() != core7.Over {
			return nil
		}
		got, _ := s.Result()
		if want, extra := referee(rules, path[:2], path[2:]); got != want || extra != 0 {
			return fmt.Errorf("got result %+v, want %+v after action %d", got, want, len(path)-extra)
		}
		shards[colorCounts(path[1].Hand())%uint64(len(shards))][got.By].Add(1)
		return nil
	})
	require.NoError(t, err)

	var got byClause
	for i := range shards {
		for clause := range got {
			got[clause] += shards[i][clause].Load()
			matches += shards[i][clause].Load()
		}
	}
	_, want := countFromRules(core7.HandSize - ties)
	if rules.FewerGrays {
		draws := countEqualGrayDraws(core7.HandSize - ties)
		want[core7.C15], want[core7.C16] = want[core7.C15]+want[core7.C16]-draws, draws
	}
	require.Equal(t, want, got)
	t.Logf("%v, %d opening ties: %d nodes, %d matches", rules, ties, nodes, matches)
	return nodes, matches
}

// oneCard and colorCounts represent a multiset of cards as a sum, with one byte for each color.
func oneCard(c core7.Color) uint64 { return 1 << (8 * c & 63) }

func colorCounts(h core7.Hand) uint64 {
	return uint64(h.Count(core7.Red))*oneCard(core7.Red) + uint64(h.Count(core7.Green))*oneCard(core7.Green) +
		uint64(h.Count(core7.Blue))*oneCard(core7.Blue) + uint64(h.Count(core7.Gray))*oneCard(core7.Gray)
}

// conserved reports whether each seat's hand and face-up cards together are exactly the cards that it chose.
func conserved(s core7.State, path []core7.Action) bool {
	held := [2]uint64{colorCounts(s.Hand(0)), colorCounts(s.Hand(1))}
	for round := range s.Rounds() {
		held[0] += oneCard(round.Played[0])
		held[1] += oneCard(round.Played[1])
		if round.Discarded != 0 {
			held[1-round.Winner] += oneCard(round.Discarded)
		}
	}
	for seat, choice := range path[:min(2, len(path))] {
		held[seat] -= colorCounts(choice.Hand())
	}
	return held[0] == 0 && held[1] == 0
}

// beats maps each color to the one that it defeats, by cycle (C2).
var beats = [2][core7.Gray + 1]core7.Color{
	{core7.Red: core7.Green, core7.Green: core7.Blue, core7.Blue: core7.Red},
	{core7.Red: core7.Blue, core7.Blue: core7.Green, core7.Green: core7.Red},
}

// referee implements C5 to C16 without using the engine. It returns the result of a sequence of locks and discards, or the
// zero Result if the match is undecided, and the number of actions that follow the end of the match.
func referee(rules core7.Rules, choices, actions []core7.Action) (result core7.Result, extra int) {
	beats := &beats[rules.Cycle]
	grays0, grays1 := choices[0].Hand().Count(core7.Gray), choices[1].Hand().Count(core7.Gray)
	left, wins, lastWinner := [2]int{7, 7}, [2]int{}, cards.Nobody
	for i := 0; i+2 <= len(actions); {
		a, b := actions[i].Color(), actions[i+1].Color()
		i, left[0], left[1] = i+2, left[0]-1, left[1]-1
		decisive := beats[a] == b || beats[b] == a // C5
		if decisive {
			lastWinner = seat0If(beats[a] == b)
			if wins[lastWinner]++; wins[lastWinner] < 3 && left[1-lastWinner] > 0 { // C7, C8
				left[1-lastWinner]--
				i++
			}
		}
		switch {
		case wins[0] == 3 || wins[1] == 3:
			result.By, result.Winner = core7.C10, lastWinner
		case left[0] > 0 && left[1] > 0:
			continue
		case left[0] > 0 || left[1] > 0:
			result.By, result.Winner = core7.C11, seat0If(left[0] > 0)
		case decisive:
			result.By, result.Winner = core7.C13, lastWinner
		case (a == core7.Gray) != (b == core7.Gray):
			result.By, result.Winner = core7.C14, seat0If(b == core7.Gray)
		case lastWinner != cards.Nobody:
			result.By, result.Winner = core7.C15, lastWinner
		case rules.FewerGrays && grays0 != grays1:
			result.By, result.Winner = core7.C15, seat0If(grays0 < grays1)
		default:
			result.By, result.Winner = core7.C16, cards.Nobody
		}
		result.Wins = wins
		return result, len(actions) - i
	}
	return result, 0
}

func seat0If(condition bool) cards.Seat {
	if condition {
		return 0
	}
	return 1
}

// countFromRules counts the nodes and matches for hands of the given size combinatorially. Any mix of colors may be
// chosen (C3), so a node is a sequence of colors played together with any multiset of unplayed cards for each seat.
func countFromRules(size int) (nodes uint64, matches byClause) {
	hands := func(n int) uint64 { return uint64((n + 1) * (n + 2) * (n + 3) / 6) }
	var round func(ways uint64, left, wins [2]int)
	round = func(ways uint64, left, wins [2]int) {
		nodes += 4 * ways * hands(left[0]-1) * hands(left[1]) // seat 0 has locked
		for _, outcome := range []struct {
			pairs    uint64 // out of the 16 pairs of colors
			winner   int
			tiebreak core7.Clause
		}{{3, 0, core7.C13}, {3, 1, core7.C13}, {6, -1, core7.C14}, {4, -1, core7.C15}} {
			ways, left, wins := ways*outcome.pairs, [2]int{left[0] - 1, left[1] - 1}, wins
			if w := outcome.winner; w >= 0 {
				if wins[w]++; wins[w] < 3 && left[1-w] > 0 {
					nodes += ways * hands(left[0]) * hands(left[1]) // a discard is due
					ways *= 4
					left[1-w]--
				}
			}
			n := ways * hands(left[0]) * hands(left[1])
			nodes += n
			switch {
			case max(wins[0], wins[1]) == 3:
				matches[core7.C10] += n
			case min(left[0], left[1]) > 0:
				round(ways, left, wins)
			case left != [2]int{}:
				matches[core7.C11] += n
			case outcome.tiebreak == core7.C15 && wins == [2]int{}:
				matches[core7.C16] += n
			default:
				matches[outcome.tiebreak] += n
			}
		}
	}
	nodes = 1 + hands(size) + hands(size)*hands(size)
	round(1, [2]int{size, size}, [2]int{})
	return nodes, matches
}

// countEqualGrayDraws counts the sequences of ties that end with a round of one color, and in which both seats play
// equally many grays. Of the ten tied pairs of colors, four are of one color, and three give each seat the only gray.
func countEqualGrayDraws(rounds int) uint64 {
	ways := map[int]uint64{0: 1} // by the difference in grays
	for range rounds - 1 {
		next := map[int]uint64{}
		for difference, n := range ways {
			next[difference-1] += 3 * n
			next[difference] += 4 * n
			next[difference+1] += 3 * n
		}
		ways = next
	}
	return 4 * ways[0]
}
