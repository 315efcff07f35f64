package presidenttest_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

var exhaustive = flag.Bool("exhaustive", false, "walk the larger set of endgames in TestExhaustive")

// TestExhaustive compares the engine with the Model. Keep the bounds in step with the package documentation.
func TestExhaustive(t *testing.T) {
	type bound struct{ players, cards, deals int }
	bounds := []bound{{3, 3, 27}}
	if *exhaustive {
		bounds = append(bounds, bound{3, 4, 162}, bound{4, 4, 81})
	}
	for _, b := range bounds {
		t.Run(fmt.Sprintf("%d players, %d cards", b.players, b.cards), func(t *testing.T) {
			deals := smallDeals(b.players, b.cards)
			require.Len(t, deals, b.deals)
			compareEndgames(t, deals)
		})
	}
	if *exhaustive {
		t.Run("larger sets and tables", func(t *testing.T) {
			compareEndgames(t, [][]cards.Set{
				parseHands(t, "8c8d/8h8s/2c2d"), parseHands(t, "8c8d8h8s/3c/2c"), parseHands(t, "2c2d2h2s/3c3d3h3s/-"),
				parseHands(t, "3c/3d/8c/2c/2d"), parseHands(t, "3c/3d/8c/8d/2c/2d"),
			})
		})
	}

	// H1 and H6 apply at the start of a round, which no endgame reaches.
	t.Run("openings", func(t *testing.T) {
		depth, nodes := 1, uint64(0)
		if *exhaustive {
			depth = 2
		}
		pick := rand.New(rand.NewPCG(1, 2)).IntN
		for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
			for _, house := range []string{"", ",opener=3c,exchange=one", ",opener=3c,exchange=none"} {
				rules, err := president.ParseRules(fmt.Sprintf("%dx2+last%s", players, house))
				require.NoError(t, err)
				s, err := president.New(rules)
				require.NoError(t, err)
				m, err := presidenttest.NewModel(rules)
				require.NoError(t, err)
				for _, a := range presidenttest.Random(rules, pick).Actions {
					s = applyToBoth(t, s, m, []president.Action{a})
					if a.Kind() == president.KindDeal && s.Phase() != president.Dealing {
						nodes += compareTree(t, s, m, depth)
					}
				}
			}
		}
		require.NotZero(t, nodes)
		t.Logf("%d nodes", nodes)
	})
}

// smallDeals returns every way, ignoring suits, to deal total cards of the ranks 3, 8 and 2 so that no hand is empty.
func smallDeals(players, total int) (deals [][]cards.Set) {
	ranks := []cards.Rank{cards.Three, cards.Eight, cards.Two}
	var deal func(hands []cards.Set, dealt cards.Set, from int)
	deal = func(hands []cards.Set, dealt cards.Set, from int) {
		if dealt.Len() == total {
			if !slices.Contains(hands, 0) {
				deals = append(deals, hands)
			}
			return
		}
		for i := from; i < players*len(ranks); i++ {
			if free := (cards.Deck &^ dealt).OfRank(ranks[i%len(ranks)]); free != 0 {
				next := slices.Clone(hands)
				next[i/len(ranks)] |= cards.SetOf(free.Lowest())
				deal(next, dealt.With(free.Lowest()), i)
			}
		}
	}
	deal(make([]cards.Set, players), 0, 0)
	return deals
}

// trickRules returns every combination of H2, H3 and H5 with three choices for H4.
func trickRules(players int) (list []president.Rules) {
	r := president.Default(players)
	for _, r.Reenter = range []bool{false, true} {
		for _, r.Equal = range []president.Equal{president.EqualNever, president.EqualAnswers, president.EqualSkips} {
			for _, r.Enders = range []cards.Ranks{0, cards.RanksOf(cards.Eight), cards.RanksOf(cards.Two)} {
				for _, r.Penalty = range []bool{false, true} {
					list = append(list, r)
				}
			}
		}
	}
	return list
}

// compareEndgames plays out each deal with seat 0 leading, under all trickRules and in both rank orders.
func compareEndgames(t *testing.T, deals [][]cards.Set) {
	var endgames, nodes uint64
	for _, hands := range deals {
		for _, rules := range trickRules(len(hands)) {
			for _, reversed := range []bool{false, true} {
				s, m := stateAndModel(t, presidenttest.Position{Rules: rules, Hands: hands, Reversed: reversed})
				nodes += compareTree(t, s, m, -1)
				endgames++
			}
		}
	}
	require.Greater(t, nodes, endgames)
	t.Logf("%d endgames, %d nodes", endgames, nodes)
}
