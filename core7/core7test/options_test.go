package core7test_test

import (
	"hash/crc32"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// The generators return the same matches for a seed as in v1.5.
func TestReleased_SeededOutput(t *testing.T) {
	pick, sum := rand.New(rand.NewPCG(1, 2)).IntN, crc32.NewIEEE()
	for range 30 {
		sum.Write([]byte(core7test.Case(pick).Notation()))
		sum.Write([]byte(core7test.Match(core7.Default(), pick).Notation()))
	}
	require.Equal(t, uint32(0xee8729eb), sum.Sum32(), "a released generator must not draw a new option; package optiontest does that")
}

// Minimize removes each option that a failure does not need, and keeps one that it needs.
func TestMinimize_Options(t *testing.T) {
	for name, rules := range gametest.Options(core7.Default()) {
		whole := core7test.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN)
		small := core7test.Minimize(whole, func(r core7.Record) bool { return len(r.Actions) > 0 })
		assert.Equal(t, core7.Default(), small.Rules, "Minimize does not remove Rules.%s", name)
		small = core7test.Minimize(whole, func(r core7.Record) bool { return r.Rules == rules })
		assert.Equal(t, rules, small.Rules, name)
	}
}

// A failure that needs FewerGrays ends up under the default cycle, from either one.
func TestMinimize_CycleWithFewerGrays(t *testing.T) {
	for _, rules := range cycles {
		rules.FewerGrays = true
		small := core7test.Minimize(core7test.Random(rules, nil), func(r core7.Record) bool { return r.Rules.FewerGrays })
		require.Equal(t, core7.Rules{FewerGrays: true}, small.Rules)
	}
}

// A short Comparison under FewerGrays finds each likely mistake in that tiebreak.
func TestComparison_FewerGrays(t *testing.T) {
	for name, isWrong := range map[string]func(r core7.Result, grays [2]int) bool{
		"the tiebreak is missing": func(r core7.Result, _ [2]int) bool { return r.By == core7.C15 && r.Wins[0] == 0 },
		"equal grays win":         func(r core7.Result, _ [2]int) bool { return r.Draw() },
		"it precedes Final Gray": func(r core7.Result, grays [2]int) bool {
			return r.By == core7.C14 && r.Wins[0] == 0 && grays[r.Winner] > grays[1-r.Winner]
		},
		"it precedes the last decisive round": func(r core7.Result, grays [2]int) bool {
			return r.By == core7.C15 && grays[r.Winner] > grays[1-r.Winner]
		},
	} {
		c := core7test.Comparison{
			Rules: func(r core7.Rules) core7.Rules { return core7.Rules{Cycle: r.Cycle, FewerGrays: true} }, FromBeginning: true,
			Found: func(*gametest.Difference) bool { return false },
			Start: func(s core7.State) core7test.Engine {
				var grays [2]int
				return core7test.Engine{
					Apply: func(a core7.Action) bool {
						legal := stateEngine(&s).Apply(a)
						if legal {
							grays[a.Seat()] += a.Hand().Count(core7.Gray)
						}
						return legal
					},
					Over: func() bool {
						result, over := s.Result()
						return over && !isWrong(result, grays)
					},
				}
			},
		}
		for seed := range uint64(3) {
			require.ErrorAs(t, c.Run(100, rand.New(rand.NewPCG(seed, 0)).IntN), new(*gametest.Difference), name)
		}
	}
}
