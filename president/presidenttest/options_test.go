package presidenttest_test

import (
	"hash/crc32"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The generators return the same matches for a seed as in v1.5.
func TestReleased_SeededOutput(t *testing.T) {
	pick, sum := rand.New(rand.NewPCG(1, 2)).IntN, crc32.NewIEEE()
	for range 30 {
		sum.Write([]byte(presidenttest.Case(pick).Notation()))
		sum.Write([]byte(presidenttest.Match(presidenttest.Rules(pick), pick).Notation()))
	}
	require.Equal(t, uint32(0x9ff5369b), sum.Sum32(), "a released generator must not draw a new option; package optiontest does that")
}

// Minimize removes each option that a failure does not need, and keeps one that it needs.
func TestMinimize_Options(t *testing.T) {
	for name, rules := range gametest.Options(president.Default(4)) {
		whole := presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN)
		small := presidenttest.Minimize(whole, func(r president.Record) bool { return len(r.Actions) > 0 })
		assert.Equal(t, president.Default(small.Rules.Players), small.Rules, "Minimize does not remove Rules.%s", name)
		small = presidenttest.Minimize(whole, func(r president.Record) bool { return r.Rules == rules })
		assert.Equal(t, rules, small.Rules, name)
	}
}
