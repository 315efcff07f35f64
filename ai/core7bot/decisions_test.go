package core7bot_test

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/core7"
)

// decisions holds the checksums of each Revision's decisions. Never change an existing line.
var decisions = []string{
	"easy 66749a30 normal 71ada0b0 hard fc3c5f55 expert 79188ace",
	"easy 66749a30 normal 3aa33b97 hard 32652cb2 expert 9d6395ca",
	"easy 66749a30 normal 61268a0e hard 2be113e6 expert 54f1bd5a",
}

// Each level makes the same decisions as when its strength was computed.
func TestDecisions(t *testing.T) {
	var sums []string
	for _, level := range ai.Levels()[1:] { // Random plays as Easy does
		policy, err := core7bot.Policy(level)
		require.NoError(t, err)
		bot, err := core7bot.New(level, rand.New(rand.NewPCG(1, 1)).IntN)
		require.NoError(t, err)
		random, hash := rand.New(rand.NewPCG(5, 5)), fnv.New32a()
		for n := range 600 {
			match, err := core7.NewHost(core7.Rules{Cycle: core7.Cycle(n % 2)})
			require.NoError(t, err)
			for match.Pending() != 0 {
				view := match.View(match.Pending().First())
				a, err := bot.Choose(t.Context(), view, nil)
				require.NoError(t, err)
				fmt.Fprintln(hash, a, policy.Moves(view), policy.Recall(view))
				legal := view.AppendLegal(nil)
				_, err = match.Apply(legal[random.IntN(len(legal))])
				require.NoError(t, err)
			}
		}
		sums = append(sums, fmt.Sprintf("%v %08x", level, hash.Sum(nil)))
	}
	require.Len(t, decisions, core7bot.Revision+1)
	require.Equal(t, decisions[core7bot.Revision], strings.Join(sums, " "),
		"The bots' decisions changed. If intended, increment Revision, add a line and update ai/README.md.")
}
