package presidenttest

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// A plan produces its situation for any picks, number of players and leader, both in the first round and after an
// exchange. This is why Situated cannot fail under the official rules.
func TestPlan_ForcesSituation(t *testing.T) {
	for _, situation := range Situations() {
		if situation == TiesAmongBest || situation == GiftsComeBack { // these need no plan
			continue
		}
		covered := map[[3]int]bool{} // players, leader rule and round
		for i := range 40 {
			for players := 3; players <= 6; players++ {
				pick := rand.New(rand.NewPCG(uint64(i), uint64(situation))).IntN
				if i == 0 {
					pick = func(int) int { return 0 }
				}
				if i == 1 {
					pick = func(n int) int { return n - 1 }
				}
				r := president.Rules{Players: players, Rounds: 3, Revolution: true, Leader: president.Leader(i / 3 % 3)}
				g, err := newGame(r, pick)
				require.NoError(t, err)
				for range i % 3 {
					g.playRound(g.biasedDeal(), g.pickStrategies(), nil)
				}
				leader := g.firstLeader()
				p := newPlan(situation, leader, players, pick)
				require.True(t, g.playRound(g.dealOut(p.reserved, highestFirst(p.reserved.undealt())), p.strategies(), situation.occurs), "%v, %v", situation, r)
				require.False(t, g.broken)
				began := false
				s, err := president.New(r)
				require.NoError(t, err)
				for _, a := range g.actions {
					next, events, err := s.Apply(a)
					require.NoError(t, err)
					for _, e := range events {
						if e.Kind() == president.Began && e.Number() == g.state.Round() {
							require.Equal(t, leader, e.Seat())
							began = true
						}
					}
					s = next
				}
				require.True(t, began)
				covered[[3]int{players, int(r.Leader), g.state.Round()}] = true
			}
		}
		require.Len(t, covered, 4*3*3, situation)
	}
}
